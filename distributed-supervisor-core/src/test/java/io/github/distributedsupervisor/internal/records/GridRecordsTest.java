package io.github.distributedsupervisor.internal.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.partition.Partition;
import io.github.distributedsupervisor.TestCluster;
import io.github.distributedsupervisor.internal.support.Timer;
import java.lang.reflect.Proxy;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class GridRecordsTest {

    @Test
    void unansweredReadFailsAsClosedOnceStopped() {
        ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
        try {
            GridRecords records = new GridRecords(
                    mapWithoutAnswers(), new PlainMapAccess(), Runnable::run, new Timer(scheduler), () -> true);

            assertThatThrownBy(() -> records.readUntilAnswered("child").get(10, TimeUnit.SECONDS))
                    .cause()
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessage("the supervisor is closed");
        } finally {
            scheduler.shutdownNow();
        }
    }

    @Test
    void memberThatIsSlowForAMinuteGetsFewRepetitionsOfARead() throws Exception {
        NoDelays scheduler = new NoDelays();
        try {
            AtomicInteger reads = new AtomicInteger();
            GridRecords records = new GridRecords(
                    map(method -> {
                        reads.incrementAndGet();
                        return scheduler.skippedMillis.get() < 60_000
                                ? new CompletableFuture<>()
                                : CompletableFuture.completedFuture(null);
                    }),
                    new PlainMapAccess(),
                    Runnable::run,
                    new Timer(scheduler),
                    () -> false);

            Future<CompletableFuture<?>> begun = scheduler.submit(() -> records.readUntilAnswered("child"));

            assertThat(begun.get().get(10, TimeUnit.SECONDS)).isNull();
            assertThat(reads).hasValueBetween(6, 20);
        } finally {
            scheduler.shutdownNow();
        }
    }

    @Test
    void changeIsRepeatedWhenMemberLeaves() throws Exception {
        ScheduledExecutorService scheduler = new NoTimeouts();
        try {
            AtomicInteger changes = new AtomicInteger();
            GridRecords records = new GridRecords(
                    map(method -> switch (method) {
                        case "getAsync" -> CompletableFuture.completedFuture(null);
                        case "submitToKey" ->
                            changes.getAndIncrement() == 0
                                    ? new CompletableFuture<>()
                                    : CompletableFuture.completedFuture(new Outcome(true, null));
                        default -> throw new UnsupportedOperationException(method);
                    }),
                    new PlainMapAccess(),
                    Runnable::run,
                    new Timer(scheduler),
                    () -> false);
            CompletableFuture<Outcome> outcome = records.compareAndSet(null, TestRecords.created(1), Condition.NONE);

            records.memberLeft();

            assertThat(outcome.get(10, TimeUnit.SECONDS).applied()).isTrue();
            assertThat(changes).hasValue(2);
        } finally {
            scheduler.shutdownNow();
        }
    }

    @Test
    void changeWithLateBackupIsNotBackedUp() throws Exception {
        String cluster = "late-" + UUID.randomUUID();
        HazelcastInstance first = Hazelcast.newHazelcastInstance(TestCluster.config(cluster));
        HazelcastInstance second = Hazelcast.newHazelcastInstance(TestCluster.config(cluster));
        ScheduledExecutorService scheduler = new NoTimeouts();
        CompletableFuture<Void> end = new CompletableFuture<>();
        try {
            ChildRecord record = TestRecords.created(1);
            Partition partition = first.getPartitionService().getPartition(record.name());
            await().until(() ->
                    partition.getOwner() != null && first.getPartitionService().isClusterSafe());
            HazelcastInstance backup = partition.getOwner().localMember() ? second : first;
            GridRecords records = new GridRecords(
                    first.getMap("records"), TestCluster.MAPS, Runnable::run, new Timer(scheduler), () -> false);
            TestCluster.block(backup, partition.getPartitionId(), end);

            Outcome outcome =
                    records.compareAndSet(null, record, Condition.NONE).get(30, TimeUnit.SECONDS);

            assertThat(outcome.applied()).isTrue();
            assertThat(outcome.backedUp()).isFalse();
        } finally {
            end.complete(null);
            scheduler.shutdownNow();
            second.getLifecycleService().terminate();
            first.getLifecycleService().terminate();
        }
    }

    /** Ignores timeouts, so that only Hazelcast or the loss of a member can end an attempt. */
    private static final class NoTimeouts extends ScheduledThreadPoolExecutor {
        NoTimeouts() {
            super(1);
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            return super.schedule(unit.toMillis(delay) < 500 ? task : () -> {}, delay, unit);
        }
    }

    /** Runs each task at once, and adds up the delays. */
    private static final class NoDelays extends ScheduledThreadPoolExecutor {
        final AtomicLong skippedMillis = new AtomicLong();

        NoDelays() {
            super(1);
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            skippedMillis.addAndGet(unit.toMillis(delay));
            return super.schedule(task, 0, unit);
        }
    }

    private static IMap<String, RecordValue> mapWithoutAnswers() {
        return map(method -> new CompletableFuture<>());
    }

    @SuppressWarnings("unchecked")
    private static IMap<String, RecordValue> map(Function<String, Object> answers) {
        return (IMap<String, RecordValue>) Proxy.newProxyInstance(
                GridRecordsTest.class.getClassLoader(),
                new Class<?>[] {IMap.class},
                (proxy, method, args) -> answers.apply(method.getName()));
    }
}
