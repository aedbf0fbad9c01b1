package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisorNode;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster settles although one of its members takes no children any more. */
@NullMarked
@Timeout(240)
@Tag("slow")
class DrainedNodeTest {

    enum Leaving {
        DRAIN,
        OPERATOR,
        CLOSE
    }

    enum Split {
        NONE,
        BRIEF,
        SETTLED
    }

    @ParameterizedTest
    @CsvSource({"DRAIN,NONE", "DRAIN,BRIEF", "DRAIN,SETTLED", "OPERATOR,BRIEF", "OPERATOR,SETTLED", "CLOSE,BRIEF"})
    void verifiesAClusterWithADrainedNode(Leaving leaving, Split split) {
        try (SupervisorCluster cluster = SupervisorCluster.builder()
                .nodes(3)
                .childTypes(List.of(CounterChild.class))
                .start()) {
            DistributedSupervisor first = cluster.supervisor(0);
            SupervisorNode node = first.nodes().stream()
                    .filter(SupervisorNode::local)
                    .findFirst()
                    .orElseThrow();
            first.startChild(ChildSpec.of(CounterChild.class).name("counter"), node);
            switch (leaving) {
                case DRAIN -> assertThat(first.drain(Duration.ofSeconds(20))).isTrue();
                case OPERATOR -> first.operations().drain(node);
                case CLOSE -> first.close();
            }
            cluster.awaitRunning("counter").notOn(0);

            if (split != Split.NONE) {
                cluster.partition(0);
            }
            if (split == Split.SETTLED) {
                cluster.awaitSettled();
            }
            cluster.verify();

            assertThat(cluster.log().living()).singleElement().matches(life -> life.node() != 0);
        }
    }
}
