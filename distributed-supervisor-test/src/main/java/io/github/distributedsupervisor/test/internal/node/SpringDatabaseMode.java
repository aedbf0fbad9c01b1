package io.github.distributedsupervisor.test.internal.node;

import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.internal.bridge.DatabaseOfTest;
import io.github.distributedsupervisor.internal.bridge.MessagePolicies;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import java.time.Duration;
import java.util.function.Supplier;

/** Lets the database of the test decide where the starter would choose the application's own database. */
record SpringDatabaseMode(NodeSetup setup) implements DatabaseOfTest {

    @Override
    public void installIn(DistributedSupervisorBuilder builder, long toleranceMillis, MessagePolicies policies) {
        Duration ofTest = setup.outageTolerance();
        setup.database().deliversMessages(policies);
        setup.database().serve(builder, ofTest == null ? toleranceMillis : ofTest.toMillis());
    }

    @Override
    public void commitWith(Supplier<Transactions> application) {
        setup.database().commitWith(application);
    }
}
