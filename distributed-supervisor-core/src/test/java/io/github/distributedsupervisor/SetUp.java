package io.github.distributedsupervisor;

import java.util.function.UnaryOperator;

/** Lets a test of behaviour that both set-ups share run in each. */
enum SetUp {
    MEMORY,
    DATABASE;

    /** Returns the customizer for the nodes of one new cluster. */
    UnaryOperator<DistributedSupervisorBuilder> with(UnaryOperator<DistributedSupervisorBuilder> customizer) {
        TestDatabase database = new TestDatabase();
        return builder -> customizer.apply(this == DATABASE ? database.serve(builder) : builder);
    }

    TestCluster start(int nodes) {
        return start(nodes, UnaryOperator.identity());
    }

    TestCluster start(int nodes, UnaryOperator<DistributedSupervisorBuilder> customizer) {
        return TestCluster.of(nodes, with(customizer));
    }
}
