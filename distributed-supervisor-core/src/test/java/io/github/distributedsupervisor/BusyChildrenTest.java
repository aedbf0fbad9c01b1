package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.exception.SupervisorException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Children that wait for something outside, while they are to move or get more messages. */
class BusyChildrenTest {

    private static final Duration LONG = Duration.ofMinutes(2);

    private final CompletableFuture<Integer> remote = new CompletableFuture<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private final List<String> lost = new CopyOnWriteArrayList<>();
    private final LogLines log = new LogLines();
    private TestCluster cluster;

    @SupervisedChild(reentrant = true)
    private final class Room extends Desk {}

    @Durable(false)
    private class Desk implements Child, Stateful<Integer> {
        private int count;

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // the supervisor waits for a future
        public Object onCall(Object message) {
            if (message.equals("endless")) {
                return new CompletableFuture<>();
            }
            if (message.equals("poll")) {
                waiting.incrementAndGet();
                return remote;
            }
            onCast(message);
            return count;
        }

        @Override
        public void onCast(Object message) {
            if (message.equals("wait")) {
                waiting.incrementAndGet();
                try {
                    remote.get();
                } catch (InterruptedException | ExecutionException e) {
                    throw new IllegalStateException(e);
                }
            }
            count++;
        }

        @Override
        public Integer captureState() {
            return count;
        }

        @Override
        public void restoreState(Integer state) {
            count = state;
        }
    }

    private void start(int nodes, UnaryOperator<DistributedSupervisorBuilder> settings) {
        cluster = TestCluster.of(
                nodes,
                builder -> settings.apply(builder.childType("room", arguments -> new Room())
                        .childType("desk", arguments -> new Desk())
                        .listener(new SupervisorListener() {
                            @Override
                            public void childStateNotCaptured(ChildId id, String type, String why) {
                                lost.add(id.name() + ": " + why);
                            }
                        })));
    }

    @AfterEach
    void stop() {
        remote.complete(0);
        log.close();
        cluster.close();
    }

    private TestCluster.Node last() {
        return cluster.nodes.get(cluster.nodes.size() - 1);
    }

    private static ChildSpec room(String name) {
        return ChildSpec.of("room").name(name);
    }

    /** Starts a room on the last node, and lets it wait. */
    private void occupy(ChildSpec room, String message) {
        int before = waiting.get();
        String name = cluster.first().startChild(room, last().self()).name();
        var unused = cluster.first().callAsync(name, message, LONG);
        await().until(() -> waiting.get() > before);
    }

    private CompletableFuture<Boolean> drainLast(Duration timeout) {
        return CompletableFuture.supplyAsync(
                () -> last().supervisor().drain(timeout), task -> new Thread(task).start());
    }

    private int add(String name) {
        return cluster.first().call(name, "add", LONG);
    }

    @Test
    @Tag("slow")
    void methodMayUseTheTimeOfTheDrainUnlessItsSpecHasAShutdown() {
        start(2, builder -> builder);
        occupy(room("usual"), "wait");
        occupy(room("own").shutdown(Shutdown.timeout(Shutdown.DEFAULT_TIMEOUT)), "wait");

        CompletableFuture<Boolean> drained = drainLast(LONG);
        await().during(Duration.ofSeconds(2)).until(() -> lost.size() == 1);
        remote.complete(0);

        assertThat(drained.join()).isTrue();
        assertThat(add("usual")).isEqualTo(2);
        assertThat(lost).singleElement().asString().contains("own: ", "ChildSpec.shutdown");
    }

    @Test
    @Tag("slow")
    void lostStateIsReportedWithItsSetting() {
        start(2, builder -> builder);
        occupy(room("usual"), "wait");
        occupy(room("endless").shutdown(Shutdown.infinity()), "wait");

        assertThat(drainLast(Duration.ofSeconds(8)).join()).isFalse();
        last().supervisor().close();

        assertThat(lost).hasSize(2).allMatch(why -> why.contains("drain-timeout"));
        assertThat(log.with("'usual' loses")).hasSize(1);
    }

    @Test
    @Tag("slow")
    void busyChildrenKeepNeitherThreadsNorPlacesFromAnIdleOneThatMustLeave() {
        start(2, builder -> builder.childThreads(70));
        List<String> idle = IntStream.range(0, 10).mapToObj(i -> "idle-" + i).toList();
        idle.forEach(
                name -> cluster.first().startChild(room(name), last().self()).call("add"));
        IntStream.range(0, 70).forEach(i -> occupy(room("busy-" + i), "wait"));

        CompletableFuture<Boolean> drained = drainLast(Duration.ofMinutes(10));

        await().until(() -> cluster.first().localChildren().keySet().equals(Set.copyOf(idle)));
        assertThat(idle).allMatch(name -> add(name) == 2);
        remote.complete(0);
        assertThat(drained.join()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void longPollShutsNobodyOutWhileItsRoomIsToMove(boolean drains) {
        start(2, builder -> builder);
        occupy(room("room"), "poll");
        SupervisorNode target = cluster.nodes.get(0).self();
        CompletableFuture<Boolean> moved = drains
                ? drainLast(LONG)
                : CompletableFuture.supplyAsync(
                        () -> cluster.first().operations().move("room", target), task -> new Thread(task).start());

        AtomicInteger said = new AtomicInteger();
        await().during(Duration.ofSeconds(12))
                .until(() -> cluster.nodes.stream()
                        .allMatch(node -> node.supervisor().<Integer>call("room", "add", Duration.ofSeconds(5))
                                == said.incrementAndGet()));
        remote.complete(0);

        assertThat(moved.join()).isTrue();
        await().until(() -> cluster.runsOn("room", target));
        assertThat(add("room")).isEqualTo(said.get() + 1);
    }

    @Test
    void longPollDoesNotBlockItsNodeAfterAFullMailbox() {
        start(2, builder -> builder.capacity(3, 100));
        CompletableFuture<Object> endless = cluster.first()
                .callAsync(
                        cluster.first().startChild(room("room"), last().self()).name(), "endless", LONG);
        cluster.first().cast("room", "wait");
        await().until(() -> waiting.get() == 1);
        IntStream.range(0, 3).forEach(i -> last().supervisor().cast("room", "add"));
        assertThatThrownBy(() -> cluster.first().call("room", "add", Duration.ofSeconds(1)))
                .isInstanceOf(SupervisorException.class);

        remote.complete(0);

        assertThat(cluster.first().<Integer>call("room", "add", Duration.ofSeconds(20)))
                .isGreaterThan(4);
        assertThat(endless).isNotDone();
    }

    @Test
    @Tag("slow")
    void pollThatOutlastsTheLimitFailsWhileTheStateMoves() {
        start(2, builder -> builder);
        cluster.first().startChild(room("room").shutdown(Shutdown.timeout(Duration.ofSeconds(2))), last().self());
        CompletableFuture<Object> poll = cluster.first().callAsync("room", "poll", LONG);
        add("room");

        assertThat(drainLast(LONG).join()).isTrue();

        assertThatThrownBy(poll::join).hasCauseInstanceOf(OutcomeUnknownException.class);
        // a late answer must not throw on the thread of the child, which await would report
        await().during(Duration.ofMillis(500)).until(() -> remote.complete(0) || lost.isEmpty());
        assertThat(add("room")).isEqualTo(2);
    }

    @Test
    void timeoutAndWarningNameTheThreads() {
        start(2, builder -> builder.childThreads(1));
        cluster.first().startChild(room("idle"), last().self());
        occupy(room("busy"), "wait");

        assertThatThrownBy(() -> cluster.first().call("idle", "add", Duration.ofMillis(300)))
                .hasMessageContaining("child-threads");
        await().until(() ->
                !log.with("all 1 distributed-supervisor.child-threads").isEmpty());
        assertThatThrownBy(() -> last().supervisor().call("idle", "add", Duration.ofMillis(100)))
                .hasMessageContaining("child-threads of this node are taken");
    }

    @Test
    void droppedCastsAreLoggedAndCounted() {
        start(1, builder -> builder);
        IntStream.range(0, 100).forEach(i -> cluster.first().cast("missing", "add"));

        await().until(() -> cluster.first().statistics().droppedMessages() == 100);
        assertThat(log.with("there is no child 'missing'")).isNotEmpty();
        cluster.setClocksForward(10_000);
        await().until(() -> !log.with("more warnings like this one").isEmpty());
    }

    @Test
    @Tag("slow")
    void castsToABusyChildOutlastTheirTimeAndItsMove() {
        start(2, builder -> builder);
        occupy(ChildSpec.of("desk").name("room"), "wait");
        cluster.nodes.forEach(
                node -> IntStream.range(0, 1_500).forEach(i -> node.supervisor().cast("room", "add")));
        Callable<Integer> inMailbox = () -> cluster.first()
                .operations()
                .child("room")
                .orElseThrow()
                .mailbox()
                .size();
        Callable<Boolean> noneDropped = () -> cluster.nodes.stream()
                .allMatch(node -> node.supervisor().statistics().droppedMessages() == 0);
        await().until(inMailbox, size -> size > 2_000);

        cluster.setClocksForward(40_000);
        await().during(Duration.ofSeconds(1)).until(noneDropped);
        CompletableFuture<Boolean> drained = drainLast(LONG);
        await().until(inMailbox, size -> size == 0);
        for (int i = 0; i < 4; i++) {
            cluster.setClocksForward(10_000);
            await().during(Duration.ofMillis(500)).until(noneDropped);
        }
        remote.complete(0);
        drained.join();
        last().supervisor().close();

        assertThat(add("room")).isEqualTo(3_002);
    }
}
