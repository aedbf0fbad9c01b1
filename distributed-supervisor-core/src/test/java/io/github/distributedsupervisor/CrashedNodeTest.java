package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.instance.impl.OutOfMemoryHandlerHelper;
import com.hazelcast.internal.partition.impl.InternalPartitionServiceImpl;
import com.hazelcast.jet.impl.util.Util;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.internal.cluster.HazelcastEvents;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

@Tag("slow")
class CrashedNodeTest {

    private static final int COUNT = 60;

    @ParameterizedTest
    @EnumSource
    void childrenRestartElsewhereWithHigherIncarnation(SetUp setUp) {
        try (TestCluster cluster = setUp.start(3)) {
            cluster.startCounters(COUNT);
            await().until(cluster::settledWherePlaced);
            TestCluster.Node crashed = cluster.nodes.remove(1);
            Map<String, ChildInfo> lost = crashed.supervisor().localChildren();
            String crashedId = crashed.id();
            crashed.crash();
            await().until(cluster::allRunning);
            Map<String, ChildInfo> after = cluster.children();
            assertThat(lost).isNotEmpty().allSatisfy((name, before) -> {
                assertThat(after.get(name).incarnation()).isGreaterThan(before.incarnation());
                assertThat(after.get(name).node().id()).isNotEqualTo(crashedId);
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void whereisFindsChildrenBeforeCrashIsDetected(SetUp setUp) {
        try (TestCluster cluster = setUp.start(3)) {
            cluster.startCounters(COUNT);
            await().until(cluster::settledWherePlaced);
            cluster.nodes.remove(1).crash();
            for (int i = 0; i < COUNT; i++) {
                assertThat(cluster.first().whereis("counter-" + i)).isPresent();
            }
        }
    }

    @Test
    void crashWithoutBackupsLogsLostRecords() {
        Logger logger = (Logger) LoggerFactory.getLogger(HazelcastEvents.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        logger.addAppender(log);
        try (TestCluster cluster = TestCluster.of(2, builder -> builder.backupCount(0))) {
            cluster.nodes.remove(1).crash();

            await().untilAsserted(() -> assertThat(log.list)
                    .anySatisfy(event ->
                            assertThat(event.getFormattedMessage()).contains("partitions are lost", "backup-count")));
        } finally {
            logger.detachAppender(log);
        }
    }

    /** Counts the runs of its timer. */
    @SupervisedChild("ticking")
    static class TickingChild implements Child {
        static final List<AtomicLong> TICKS = new CopyOnWriteArrayList<>();

        @Override
        public void onStart(ChildContext context) {
            AtomicLong ticks = new AtomicLong();
            TICKS.add(ticks);
            context.scheduleAtFixedRate(Duration.ZERO, Duration.ofMillis(10), ticks::incrementAndGet);
        }
    }

    @Test
    void timersStopWhenTheirHazelcastMemberEnds() {
        try (TestCluster cluster = TestCluster.of(2, builder -> builder.childType(TickingChild.class))) {
            TestCluster.Node ended = cluster.nodes.get(1);
            String name = TestCluster.nameWhere("ticks-", ended.supervisor()::isMine);
            cluster.first().startChild(ChildSpec.of(TickingChild.class).name(name));

            OutOfMemoryHandlerHelper.tryShutdown(((HazelcastInstanceProxy) ended.hazelcast()).getOriginal());

            await().until(() -> TickingChild.TICKS.size() == 2);
            long last = TickingChild.TICKS.get(0).get();
            long soon = TickingChild.TICKS.get(1).get();
            await().until(() -> TickingChild.TICKS.get(1).get() > soon + 10);
            assertThat(TickingChild.TICKS.get(0)).hasValue(last);
        }
    }

    /** After an OutOfMemoryError in one of its threads, Hazelcast ends its member, but the process continues. */
    @Test
    void childrenStopWhenTheirHazelcastMemberEnds() {
        try (TestCluster cluster = TestCluster.of(2)) {
            TestCluster.Node ended = cluster.nodes.get(1);
            String name = TestCluster.nameWhere("outlives-", ended.supervisor()::isMine);
            cluster.first().startChild(ChildSpec.of(CounterChild.class).name(name));
            assertThat(ended.supervisor().<Long>call(name, "increment")).isEqualTo(1);

            OutOfMemoryHandlerHelper.tryShutdown(((HazelcastInstanceProxy) ended.hazelcast()).getOriginal());

            assertThatThrownBy(() -> ended.supervisor().call(name, "increment", Duration.ofSeconds(4)))
                    .isInstanceOf(RuntimeException.class);
            await().until(() -> cluster.first().<Long>call(name, "increment") == 1);
            await().until(() -> CounterChild.LIVE.get(name).get() == 1);
        }
    }

    /** Hazelcast itself would keep one table for each node that ever crashed. */
    @Test
    void oldPartitionTablesAreReleasedAfterCrash() {
        try (TestCluster cluster = TestCluster.of(3)) {
            cluster.nodes.remove(2).crash();
            HazelcastInstance left = cluster.nodes.get(0).hazelcast();
            await().until(() -> left.getCluster().getMembers().size() == 2);
            InternalPartitionServiceImpl partitions =
                    (InternalPartitionServiceImpl) Util.getNodeEngine(left).getPartitionService();
            await().until(() ->
                    partitions.getPartitionStateManager().snapshots().isEmpty());
        }
    }

    @ParameterizedTest
    @EnumSource
    void temporaryChildrenAreNotRestarted(SetUp setUp) {
        try (TestCluster cluster = setUp.start(2)) {
            for (int i = 0; i < COUNT; i++) {
                cluster.first()
                        .startChild(ChildSpec.of(CounterChild.class)
                                .name("temporary-" + i)
                                .restart(Restart.TEMPORARY));
            }
            await().until(cluster::settledWherePlaced);
            TestCluster.Node crashed = cluster.nodes.remove(1);
            int lost = crashed.supervisor().localChildren().size();
            crashed.crash();
            await().until(() -> cluster.children().size() == COUNT - lost && cluster.allRunning());
        }
    }

    @SupervisedChild("slow-start")
    static class SlowStart implements Child {
        static final CountDownLatch BEGUN = new CountDownLatch(1);

        @Override
        public void onStart(ChildContext context) throws Exception {
            BEGUN.countDown();
            new CountDownLatch(1).await();
        }
    }

    @Test
    void startOfTemporaryChildFailsWithItsNode() throws Exception {
        try (TestCluster cluster = TestCluster.of(3, builder -> builder.childType(SlowStart.class))) {
            String name = TestCluster.nameWhere("temporary-", cluster.first()::isMine);
            SupervisorNode other = cluster.nodes.get(1).self();
            CompletableFuture<ChildRef> start = cluster.first()
                    .startChildAsync(ChildSpec.of(SlowStart.class)
                            .name(name)
                            .restart(Restart.TEMPORARY)
                            .preferredNode(other.name()));
            SlowStart.BEGUN.await();
            cluster.nodes.remove(1).crash();

            assertThatThrownBy(start::join)
                    .hasCauseInstanceOf(ChildStartException.class)
                    .hasMessageContaining("its node was lost");
        }
    }

    @ParameterizedTest
    @EnumSource
    void openCallsFailWithOutcomeUnknown(SetUp setUp) {
        try (TestCluster cluster = setUp.start(2)) {
            TestCluster.Node other = cluster.nodes.get(1);
            String name = TestCluster.nameWhere("sleeper-", other.supervisor()::isMine);
            SleepingChild.entered = new CountDownLatch(1);
            cluster.first().startChild(ChildSpec.of(SleepingChild.class).name(name));
            CompletableFuture<String> answer = cluster.first().callAsync(name, "sleep", Duration.ofSeconds(20));
            await().until(() -> SleepingChild.entered.getCount() == 0);
            cluster.nodes.remove(other);
            other.crash();
            assertThatThrownBy(answer::join).hasCauseInstanceOf(OutcomeUnknownException.class);
        }
    }

    @ParameterizedTest
    @EnumSource
    void childrenRestartWhileMigrationsArePaused(SetUp setUp) {
        try (TestCluster cluster = setUp.start(3)) {
            cluster.startCounters(COUNT);
            await().until(cluster::settledWherePlaced);
            // Hazelcast does this itself when a member dies during a migration
            Util.getNodeEngine(cluster.nodes.get(0).hazelcast())
                    .getPartitionService()
                    .pauseMigration();
            cluster.nodes.remove(1).crash();
            await().until(cluster::allRunning);
        }
    }
}
