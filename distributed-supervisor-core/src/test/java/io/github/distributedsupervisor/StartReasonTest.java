package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.operations.HistoryEvent;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Listeners learn why a child was started. */
class StartReasonTest {

    private final List<String> told = new CopyOnWriteArrayList<>();
    private final TestCluster cluster = new TestCluster(this::telling);

    private DistributedSupervisorBuilder telling(DistributedSupervisorBuilder builder) {
        return builder.sweepInterval(Duration.ofSeconds(1)).listener(new SupervisorListener() {
            @Override
            public void childStarted(ChildId id, String type, StartReason reason) {
                told.add(id.name() + " " + reason);
            }
        });
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void awaitTold(String what) {
        await().untilAsserted(() -> assertThat(told).contains(what));
    }

    @Test
    void reportsFirstStartRestartAndWake() {
        cluster.add();
        DistributedSupervisor supervisor = cluster.first();
        ChildRef ref = supervisor.startChild(
                ChildSpec.of(FragileChild.class).name("sleepy").passivateAfter(Duration.ofSeconds(1)));
        awaitTold("sleepy FIRST");
        assertThatThrownBy(() -> ref.call("unchecked")).isInstanceOf(ChildInvocationException.class);
        awaitTold("sleepy RESTART");
        await().until(() -> supervisor.whereis("sleepy").orElseThrow().status() == ChildStatus.PASSIVE);
        ref.call("hello");
        awaitTold("sleepy WAKE");
        assertThat(told).hasSize(3);
    }

    @Test
    void operatorRestartIsReportedAsRestart() {
        cluster.add();
        cluster.add();
        await().until(cluster::settledWherePlaced);
        cluster.startCounters(4);
        for (String name : cluster.children().keySet()) {
            cluster.first().operations().restart(name);
            awaitTold(name + " RESTART");
        }
        assertThat(told).noneMatch(each -> each.endsWith("HANDOFF"));
    }

    @Tag("slow")
    @Test
    void moveWhoseClaimTakesEffectLateIsStillAMove() {
        TestDatabase database = new TestDatabase();
        try (TestCluster two = TestCluster.of(2, builder -> telling(database.serve(builder)))) {
            DistributedSupervisor supervisor = two.first();
            supervisor.startChild(ChildSpec.of(CounterChild.class).name("slow"));
            SupervisorNode from = supervisor.whereis("slow").orElseThrow().node();
            SupervisorNode to = supervisor.nodes().stream()
                    .filter(node -> !node.equals(from))
                    .findFirst()
                    .orElseThrow();

            database.losesAnswers = true;
            CompletableFuture<?> move =
                    CompletableFuture.runAsync(() -> supervisor.operations().move("slow", to));
            await().until(() -> database.lostAnswers.get() > 0);
            database.losesAnswers = false;

            await().until(() -> told.size() > 1 && move.isDone());
            assertThat(told).containsExactly("slow FIRST", "slow HANDOFF");
            await().untilAsserted(() -> assertThat(supervisor.operations().history("slow"))
                    .extracting(HistoryEvent::kind)
                    .containsExactly(HistoryEvent.Kind.MOVED, HistoryEvent.Kind.HANDED_OFF, HistoryEvent.Kind.STARTED));
        }
    }

    @Tag("slow")
    @Test
    void reportsMoveAndFailover() {
        cluster.add();
        TestCluster.Node other = cluster.add();
        await().until(cluster::settledWherePlaced);
        String name = TestCluster.nameWhere("child-", other.supervisor()::isMine);
        cluster.first().startChild(ChildSpec.of(CounterChild.class).name(name));
        cluster.nodes.remove(other);
        other.leave();
        awaitTold(name + " HANDOFF");

        TestCluster.Node third = cluster.add();
        await().until(cluster::settledWherePlaced);
        String lost = TestCluster.nameWhere("lost-", third.supervisor()::isMine);
        cluster.first().startChild(ChildSpec.of(CounterChild.class).name(lost));
        cluster.nodes.remove(third);
        third.crash();
        awaitTold(lost + " FAILOVER");
        assertThat(told).doesNotContain(lost + " HANDOFF").contains(name + " FIRST", lost + " FIRST");
    }
}
