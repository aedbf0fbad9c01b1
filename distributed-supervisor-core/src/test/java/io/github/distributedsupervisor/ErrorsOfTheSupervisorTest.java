package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.Hazelcast;
import io.github.distributedsupervisor.internal.turn.hosting.ChildWatch;
import io.github.distributedsupervisor.spi.PlacementStrategy;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The supervisor continues to work after an {@code Error} on one of its threads. */
@Tag("slow")
class ErrorsOfTheSupervisorTest {

    private static final int COUNT = 20;
    private static final Duration LEASE = Duration.ofSeconds(1);

    private static final AtomicBoolean FAIL = new AtomicBoolean();
    private static final AtomicInteger FAILED = new AtomicInteger();
    private TestCluster cluster = new TestCluster(builder -> builder);

    @AfterEach
    void stop() {
        FAIL.set(false);
        cluster.close();
    }

    private static String failing(PlacementStrategy.Request request) {
        if (FAIL.get()) {
            FAILED.incrementAndGet();
            throw new InternalError("as told");
        }
        return PlacementStrategy.partitionOwner().choose(request);
    }

    /** By default Awaitility fails when any thread has an uncaught exception, and these tests cause some. */
    private static ConditionFactory patiently() {
        return await().dontCatchUncaughtExceptions();
    }

    @Test
    void childrenFailOverAfterErrorsInReconciler() {
        cluster = TestCluster.of(3, builder -> builder.placement(ErrorsOfTheSupervisorTest::failing));
        cluster.startCounters(COUNT);
        patiently().until(cluster::settledWherePlaced);
        cluster.letChildrenRunWell();
        FAIL.set(true);
        cluster.nodes.remove(2).crash();
        patiently().until(() -> FAILED.get() > 2);

        FAIL.set(false);

        patiently().until(cluster::settledWherePlaced);
        assertThat(cluster.children()).hasSize(COUNT);
    }

    @Test
    void defaultPlacementIsUsedWhenStrategyThrowsError() {
        cluster = TestCluster.of(
                2,
                builder -> builder.placement(request -> {
                    throw new NoClassDefFoundError("as told");
                }));
        cluster.startCounters(COUNT);

        patiently().until(cluster::settledWherePlaced);
    }

    /** Remembers the last thread that the supervisor attaches, which renews the lease. */
    private static final class Threads implements ChildWatch {
        private volatile Executor last = Runnable::run;

        @Override
        public void attach(Executor singleThread) {
            last = singleThread;
        }
    }

    @Test
    void leaseIsRenewedAfterErrorOnItsThread() {
        Threads threads = new Threads();
        cluster = new TestCluster(builder -> {
            Hazelcast.getAllHazelcastInstances().stream()
                    .filter(member -> member.getConfig().getClusterName().equals(cluster.name()))
                    .forEach(member -> member.getUserContext().put(ChildWatch.KEY, threads));
            return builder.quorum(Quorum.majority()).lease(LEASE);
        });
        cluster.add();
        cluster.startCounters(1);
        AtomicInteger failed = new AtomicInteger();
        threads.last.execute(() -> {
            failed.incrementAndGet();
            throw new InternalError("as told");
        });

        patiently().until(() -> failed.get() == 1);
        patiently().during(LEASE.multipliedBy(2)).until(() -> cluster.first().<Long>call("counter-0", "count") == 0L);
    }
}
