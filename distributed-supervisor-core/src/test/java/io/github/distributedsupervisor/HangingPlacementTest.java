package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.spi.PlacementStrategy;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Children start and fail over while the placement strategy of the application hangs. */
@Tag("slow")
class HangingPlacementTest {

    private static final int COUNT = 20;

    private final CountDownLatch end = new CountDownLatch(1);
    private final AtomicInteger hanging = new AtomicInteger();
    private volatile boolean hangs;
    private final TestCluster cluster =
            TestCluster.of(3, builder -> builder.placement(this::choose).startTimeout(Duration.ofSeconds(5)));

    private String choose(PlacementStrategy.Request request) {
        while (hangs && end.getCount() > 0) {
            hanging.incrementAndGet();
            try {
                end.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        String current = request.current();
        return current != null ? current : request.candidates().get(0).id();
    }

    @AfterEach
    void stop() {
        end.countDown();
        cluster.close();
    }

    @Test
    void childrenStartAndFailOver() {
        cluster.startCounters(COUNT);
        cluster.letChildrenRunWell();
        hangs = true;
        await().until(() -> hanging.get() > 0);

        cluster.first().startChild(ChildSpec.of(CounterChild.class).name("late"));
        cluster.nodes.remove(2).crash();

        await().until(cluster::allRunning);
        assertThat(cluster.children()).hasSize(COUNT + 1);
    }
}
