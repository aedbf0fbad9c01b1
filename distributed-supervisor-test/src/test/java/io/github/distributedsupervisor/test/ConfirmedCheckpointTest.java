package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.exception.SupervisorException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The next instance of a child has every confirmed checkpoint. */
@Timeout(180)
@Tag("slow")
@SupervisorClusterTest(childTypes = LedgerChild.class, configurer = QuorumTest.OwnMachines.class)
class ConfirmedCheckpointTest {

    private static final int CHILDREN = 12;

    private volatile boolean calls = true;
    private SupervisorCluster cluster;

    @Test
    void confirmedCheckpointsSurviveNetworkSplit() throws InterruptedException {
        confirmedCheckpointsSurvive(() -> cluster.partition(0), () -> {});
    }

    @Test
    void confirmedCheckpointsSurvivePause() throws InterruptedException {
        confirmedCheckpointsSurvive(() -> cluster.pause(0), () -> {
            calls = false; // only calls that have begun may still be confirmed
            cluster.resume(0);
        });
    }

    /** @param end runs when the children have moved to other nodes */
    private void confirmedCheckpointsSurvive(Runnable fault, Runnable end) throws InterruptedException {
        ExecutorService callers = Executors.newCachedThreadPool();
        try {
            DistributedSupervisor cutOff = cluster.supervisor(0);
            List<String> names = IntStream.range(0, CHILDREN)
                    .mapToObj(i -> cutOff.startChild(ChildSpec.of(LedgerChild.class)
                                    .name("ledger-" + i)
                                    .preferredNode(cutOff.nodes().get(0).name()))
                            .name())
                    .toList();
            names.forEach(cluster::awaitRunning);
            Map<String, Long> confirmed = new ConcurrentHashMap<>();
            names.forEach(name -> callers.execute(() -> addUntilItFails(cutOff, name, confirmed)));

            await().atMost(Duration.ofSeconds(60)).until(() -> confirmed.size() == CHILDREN);

            fault.run();

            for (String name : names) {
                cluster.awaitRunning(name).notOn(0);
            }
            end.run();
            callers.shutdown();
            assertThat(callers.awaitTermination(60, TimeUnit.SECONDS)).isTrue();
            for (String name : names) {
                assertThat(cluster.supervisor(1).<Long>call(name, "count"))
                        .as(name)
                        .isGreaterThanOrEqualTo(confirmed.get(name));
            }
        } finally {
            callers.shutdownNow();
        }
    }

    private void addUntilItFails(DistributedSupervisor supervisor, String name, Map<String, Long> confirmed) {
        try {
            while (calls) {
                confirmed.put(name, supervisor.<Long>call(name, "add", Duration.ofSeconds(15)));
            }
        } catch (SupervisorException e) {
            // cut off
        }
    }
}
