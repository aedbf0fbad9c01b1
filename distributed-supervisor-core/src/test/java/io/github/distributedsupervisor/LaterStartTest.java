package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.Records;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.records.memory.MapRecords;
import io.github.distributedsupervisor.internal.records.memory.StoreSync;
import io.github.distributedsupervisor.internal.store.StoreSetup;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A child that starts again waits until the grid says that it runs. It does not wait for the store. */
class LaterStartTest {

    private static TestCluster cluster;

    @BeforeAll
    static void startTwoNodes() {
        cluster = TestCluster.of(2);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void restartedChildThatAnswersHasStatusRunning() {
        for (int i = 0; i < 100; i++) {
            ChildRef child = cluster.first().startChild(ChildSpec.of(CounterChild.class));
            assertThatThrownBy(() -> child.call("crash")).isInstanceOf(ChildInvocationException.class);

            child.call("count");

            assertThat(cluster.first().whereis(child.name()).orElseThrow().status())
                    .isEqualTo(ChildStatus.RUNNING);
        }
    }

    @Test
    void onlyFirstStartWaitsUntilRunningIsStored() throws Exception {
        MemoryStore store = new MemoryStore();
        Queue<Runnable> saves = new ConcurrentLinkedQueue<>();
        ScheduledThreadPoolExecutor withoutTimeouts = new ScheduledThreadPoolExecutor(1) {
            @Override
            public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
                return super.schedule(task, 1, TimeUnit.DAYS);
            }
        };
        Registry map = new Registry(
                new Registry.Place(cluster.nodes.get(0).hazelcast(), TestCluster.MAPS, "other", 1, true),
                Runnable::run,
                new Timer(withoutTimeouts),
                () -> false);
        StoreSetup setup = new StoreSetup(store, saves::add, new Timer(withoutTimeouts), Time.SYSTEM, problem -> {});
        Records registry = new MapRecords(map, new StoreSync(map, setup), Runnable::run);
        StoredSpec spec = new StoredSpec("counter", "child", new byte[0], Restart.PERMANENT, Shutdown.infinity());
        try {
            ChildRecord created = stored(
                    registry.compareAndSet(null, ChildRecord.create(spec, null, "a", UUID.randomUUID(), 1)), saves);
            ChildRecord first = stored(registry.compareAndSet(created, created.running(2)), saves);
            ChildRecord claimed = stored(registry.compareAndSet(first, first.claimedBy("b", 3)), saves);

            Outcome later = registry.compareAndSet(claimed, claimed.running(4)).get(10, TimeUnit.SECONDS);

            assertThat(store.children.get("child").revision()).isEqualTo(claimed.revision());
            saves.remove().run();
            assertThat(store.children.get("child").revision())
                    .isEqualTo(later.current().revision());
        } finally {
            withoutTimeouts.shutdownNow();
        }
    }

    /** Lets the store save a change, and checks that the change has waited for it. */
    private static ChildRecord stored(CompletableFuture<Outcome> change, Queue<Runnable> saves) {
        await().until(() -> !saves.isEmpty());
        saves.remove().run();
        assertThat(change.join().stored()).isTrue();
        return change.join().current();
    }
}
