package io.github.distributedsupervisor.boot.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.programs.Accounts.Account;
import io.github.distributedsupervisor.boot.programs.Attempt.ListedException;
import io.github.distributedsupervisor.boot.programs.Step.Ending;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.internal.records.PoisonSuspicion;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each rollback or crash starts a new instance. The child must not look as if its start had killed its node. */
@Tag("slow")
class RestartsAndLostNodesTest {

    private static final String CHILD = "account:overdrawn";

    @ParameterizedTest
    @EnumSource(names = {"LISTED_EXCEPTION", "CRASH"})
    void childThatKeepsRestartingIsNotBlamedForTheLossOfItsNode(Ending ending) {
        try (SupervisorCluster cluster =
                Stage.start(2, Clusters.h2(), "restart.backoff.initial=200ms", "restart.backoff.max=200ms")) {
            Account account = cluster.supervisor().child(CHILD, Account.class);
            account.book(5);
            long first = cluster.supervisor().whereis(CHILD).orElseThrow().incarnation();
            await().during(Duration.ofMillis(2 * PoisonSuspicion.WELL_MILLIS))
                    .atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(100))
                    .untilAsserted(() -> assertThatThrownBy(() -> account.bookAndThrow(ending))
                            .isInstanceOfAny(ListedException.class, ChildInvocationException.class));
            int host = cluster.awaitRunning(CHILD).node();

            assertThat(cluster.supervisor().whereis(CHILD).orElseThrow().incarnation())
                    .isGreaterThan(first);
            cluster.kill(host);

            DistributedSupervisor survivor = cluster.supervisor(1 - host);
            Account moved = survivor.child(CHILD, Account.class);
            Clusters.await()
                    .ignoreException(OutcomeUnknownException.class) // sent before the survivor has noticed the kill
                    .untilAsserted(() -> assertThat(moved.balance()).isEqualTo(5));
            assertThat(survivor.whereis(CHILD).orElseThrow().failures())
                    .extracting(ChildFailure::type)
                    .doesNotContain("node lost");
        }
    }
}
