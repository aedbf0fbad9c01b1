package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster works even if the clocks of its nodes differ or are changed. */
@Tag("slow")
class WrongClocksTest {

    private static final long HOUR = Duration.ofMinutes(61).toMillis();

    private TestCluster cluster = new TestCluster(builder -> builder);

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 1})
    void childrenOfDeadNodeStartElsewhereAtOnce(long sign) {
        TestCluster.Node wrong = cluster.add(cluster.clock(() -> sign * HOUR));
        TestCluster.Node right = cluster.add();
        TestCluster.Node dying = cluster.add();
        await().until(cluster::partitionsSpread);
        cluster.startCounters(60);

        cluster.nodes.remove(dying);
        dying.crash();

        await().until(cluster::allRunning);
        assertThat(wrong.supervisor().localChildren()).isNotEmpty();
        assertThat(right.supervisor().localChildren()).isNotEmpty();
    }

    @Test
    void incarnationGrowsWhenRemovedNameStartsAgain() {
        cluster.add();
        cluster.add();
        TestCluster.Node ahead = cluster.add(cluster.clock(() -> HOUR));
        await().until(cluster::partitionsSpread);
        String name = TestCluster.nameWhere("token-", ahead.supervisor()::isMine);
        String right = cluster.first().nodes().get(0).name();
        ChildSpec spec = ChildSpec.of(CounterChild.class).name(name).preferredNode(right);
        long before = incarnationOf(cluster.first().startChild(spec));
        cluster.first().terminateChild(name);
        // if the node that is ahead used its own clock, it would delete the record of the removed child now
        await().pollDelay(TestCluster.SWEEP.multipliedBy(3)).until(() -> true);

        cluster.nodes.remove(ahead);
        ahead.leave();

        assertThat(incarnationOf(cluster.first().startChild(spec))).isGreaterThan(before);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1})
    void rebuiltSupervisorWorksAfterClockWasSetBack(long hoursAhead) {
        cluster = new TestCluster(builder -> builder.sweepInterval(Duration.ofSeconds(20)));
        cluster.add();
        AtomicLong wrongMillis = new AtomicLong(hoursAhead * HOUR);
        TestCluster.Node node = cluster.add(cluster.clock(wrongMillis::get));
        ChildRef child =
                cluster.first().startChild(ChildSpec.of(RecordingChild.class).name("recording"));
        node.supervisor().cast(child.name(), 1);
        node.supervisor().close();
        cluster.nodes.remove(node);

        wrongMillis.addAndGet(-HOUR);
        TestCluster.Node again = cluster.add(node.hazelcast());

        await().untilAsserted(() -> assertThat(cluster.first().nodes()).hasSize(2));
        assertThat(again.supervisor().<Integer>call(child.name(), "size")).isEqualTo(1);
    }

    @Test
    void survivorSavesTerminationDespiteDifferentClocks() {
        TestDatabase database = new TestDatabase();
        cluster = new TestCluster(database::serve);
        cluster.add(cluster.clock(() -> -HOUR));
        TestCluster.Node dying = cluster.add();
        await().until(cluster::partitionsSpread);
        String name = TestCluster.nameWhere("ended-", dying.supervisor()::isMine);
        cluster.first().startChild(ChildSpec.of(CounterChild.class).name(name));
        database.refused = name;
        cluster.first().terminateChild(name);

        dying.crash();
        dying.supervisor().close();
        database.refused = null;

        await().until(() -> database.children.get(name).removed());
    }

    private static long incarnationOf(ChildRef child) {
        return child.call("incarnation");
    }
}
