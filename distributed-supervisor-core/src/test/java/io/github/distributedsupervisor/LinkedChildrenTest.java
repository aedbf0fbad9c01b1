package io.github.distributedsupervisor;

import static io.github.distributedsupervisor.ThreadTenant.TENANT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.PresenceChange.Reason;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.exception.SupervisorException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Linked children on two nodes without a database. */
class LinkedChildrenTest {

    private static final Map<String, List<String>> LOGS = new ConcurrentHashMap<>();
    private static final Set<String> BROKEN = ConcurrentHashMap.newKeySet();
    private static final Map<String, CompletableFuture<Void>> GATES = new ConcurrentHashMap<>();
    private static final Duration MOMENT = Duration.ofMillis(10);

    private static TestCluster cluster;
    private static DistributedSupervisor supervisor;

    /** Its name is that of its parent, a slash, and its own. */
    @SupervisedChild("part")
    public static class Part implements Child {
        private ChildContext context;
        private String parent;
        private String own;

        @Override
        public void onStart(ChildContext given) {
            context = given;
            parent = given.id().substring(0, given.id().lastIndexOf('/'));
            own = given.id().substring(parent.length() + 1);
            if (BROKEN.contains(given.id())) {
                log(parent).add(own + " fails");
                throw new IllegalStateException("broken");
            }
            log(parent).add("+" + own);
        }

        @Override
        public Object onCall(Object message) {
            switch ((String) message) {
                case "crash" -> throw new IllegalStateException("asked to");
                case "end" -> context.terminate();
                case "remind" -> context.remind("later", MOMENT);
                case "call" -> context.supervisor().call(parent, "count");
                case "cast" -> context.supervisor().cast(parent, "count");
                case "nest" -> context.startLinked(ChildSpec.of(Part.class));
                case "hang" -> {
                    log(parent).add(own + " hangs");
                    GATES.get(parent).join(); // ignores its interruption
                }
                default -> {}
            }
            return context.node().name() + " " + TENANT.get();
        }

        @Override
        public void onStop(StopReason reason) {
            log(parent).add("-" + own + " " + reason);
            if (own.startsWith("slow")) {
                LockSupport.parkNanos(Duration.ofMillis(400).toNanos());
            }
        }
    }

    @SupervisedChild(
            value = "whole",
            answers = {IllegalArgumentException.class, SupervisorException.class})
    @Durable(false)
    public static class Whole implements Child, Stateful<Integer> {
        private final OnCrash onCrash;
        private final Map<String, ChildRef> parts = new HashMap<>();
        private ChildContext context;
        private int count;

        public Whole(OnCrash onCrash) {
            this.onCrash = onCrash;
        }

        @Override
        public void onStart(ChildContext given) {
            context = given;
            log(given.name()).add("+");
            for (String part : List.of("a", "b", "c")) {
                parts.put(part, given.startLinked(part(part), onCrash));
            }
        }

        @Override
        public Object onCall(Object message) {
            return switch ((String) message) {
                case "crash" -> throw new IllegalStateException("asked to");
                case "limited" ->
                    context.startLinked(part("d").intensity(0, Duration.ofMinutes(1)))
                            .name();
                case "temporary" ->
                    context.startLinked(part("d").restart(Restart.TEMPORARY)).name();
                case "many" ->
                    IntStream.range(0, 30)
                            .mapToObj(i -> context.startLinked(part("slow" + i)))
                            .toList()
                            .size();
                case "twice" -> context.startLinked(part("a"));
                case "stateful" -> context.startLinked(ChildSpec.of(Whole.class).args(onCrash));
                case "pinned" -> context.startLinked(part("d").preferredNode("any"));
                case "stop b" -> context.stopLinked(parts.get("b"));
                case "ask a" -> parts.get("a").call("where");
                default -> count;
            };
        }

        @Override
        public void onCast(Object message) {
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

        @Override
        public void onStop(StopReason reason) {
            log(context.name()).add("- " + reason);
        }
    }

    private static ChildSpec part(String name) {
        return ChildSpec.of(Part.class)
                .name(name)
                .backOff(MOMENT, MOMENT)
                .shutdown(Shutdown.timeout(Duration.ofSeconds(1)));
    }

    private static List<String> log(String parent) {
        return LOGS.computeIfAbsent(parent, any -> new CopyOnWriteArrayList<>());
    }

    @BeforeAll
    static void start() {
        cluster = TestCluster.of(
                2,
                builder -> builder.childType(Whole.class)
                        .childType(Part.class)
                        .propagate(new ThreadTenant())
                        .deriveContext("tenant", (type, id) -> id.startsWith("acme.") ? "acme" : null));
        supervisor = cluster.first();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @AfterEach
    void forgetTenant() {
        TENANT.remove();
    }

    private static SupervisorNode node(int index) {
        return cluster.nodes.get(index).self();
    }

    private static ChildSpec whole(String name, OnCrash onCrash) {
        return ChildSpec.of(Whole.class).name(name).args(onCrash).preferredNode(node(1).name());
    }

    private static void start(ChildSpec spec) {
        supervisor.startChild(spec);
        expect(spec.name().orElseThrow(), "+, +a, +b, +c");
    }

    private static void expect(String parent, String events) {
        await().untilAsserted(() -> assertThat(String.join(", ", log(parent))).isEqualTo(events));
        log(parent).clear();
    }

    private static String call(String parent, String part, String message) {
        return supervisor.call("@linked:" + parent + "/" + part, message);
    }

    private static void crash(String parent, String part) {
        assertThatThrownBy(() -> call(parent, part, "crash")).isInstanceOf(ChildInvocationException.class);
    }

    private static String stops(StopReason reason) {
        return "-c X, -b X, -a X, - X".replace("X", reason.name());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "RESTART_ONE  | -b CRASHED, +b",
                "RESTART_REST | -b CRASHED, -c HANDOFF, +b, +c",
                "RESTART_ALL  | -b CRASHED, -c HANDOFF, -a HANDOFF, +a, +b, +c"
            })
    void theParentChoosesWhatACrashRestarts(OnCrash onCrash, String events) {
        String name = onCrash.name();
        start(whole(name, onCrash));

        crash(name, "b");

        assertThat(call(name, "b", "where")).as("a call waits for the restart").startsWith(node(1).name());
        expect(name, events);
        supervisor.terminateChild(name);
        assertThat(String.join(", ", log(name))).isEqualTo(stops(StopReason.TERMINATED));
        await().untilAsserted(() ->
                assertThatThrownBy(() -> call(name, "a", "where")).isInstanceOf(ChildNotFoundException.class));
    }

    @Test
    void theyMoveCrashAndSleepWithTheirParent() {
        start(whole("moving", OnCrash.RESTART_ONE));
        List<Reason> ends = new CopyOnWriteArrayList<>();
        supervisor.watch("@linked:moving/a", change -> ends.add(change.reason()));
        await().until(() -> ends.size() == 1);

        supervisor.operations().move("moving", node(0));
        expect("moving", stops(StopReason.HANDOFF) + ", +, +a, +b, +c");
        assertThat(call("moving", "a", "where")).startsWith(node(0).name());
        await().until(() -> ends.contains(Reason.MOVED));

        assertThatThrownBy(() -> supervisor.call("moving", "crash")).isInstanceOf(ChildInvocationException.class);
        expect("moving", stops(StopReason.CRASHED) + ", +, +a, +b, +c");

        supervisor.update(whole("moving", OnCrash.RESTART_ONE)
                .preferredNode(node(0).name())
                .passivateAfter(MOMENT));
        expect("moving", stops(StopReason.PASSIVATED));
        await().until(() -> ends.get(ends.size() - 1) == Reason.PASSIVATED);
    }

    @Test
    void aFailedFirstStartLeavesNone() {
        BROKEN.add("failing/c");

        assertThatThrownBy(() -> supervisor.startChild(whole("failing", OnCrash.RESTART_ONE)))
                .isInstanceOf(ChildStartException.class)
                .hasMessageContaining("@linked:failing/c")
                .hasMessageContaining("broken");

        assertThat(log("failing")).containsExactly("+", "+a", "+b", "c fails", "-b CRASHED", "-a CRASHED");
    }

    @Test
    void aFailedRestartIsRepeatedAndTheLaterOnesWaitForIt() {
        start(whole("retrying", OnCrash.RESTART_REST));
        BROKEN.add("retrying/b");

        crash("retrying", "b");

        await().until(() -> log("retrying").stream().filter("b fails"::equals).count() > 3);
        assertThat(log("retrying")).doesNotContain("+c");
        assertThat(call("retrying", "a", "where")).isNotEmpty();
        BROKEN.remove("retrying/b");
        await().untilAsserted(() -> assertThat(log("retrying")).endsWith("b fails", "+b", "+c"));
    }

    @Test
    void tooManyRestartsCrashTheParent() {
        start(whole("giving-up", OnCrash.RESTART_ONE));
        supervisor.call("giving-up", "limited");

        crash("giving-up", "d");

        expect("giving-up", "+d, -d CRASHED, " + stops(StopReason.CRASHED) + ", +, +a, +b, +c");
        assertThat(supervisor
                        .whereis("giving-up")
                        .orElseThrow()
                        .failures()
                        .get(0)
                        .message())
                .contains("@linked:giving-up/d");
        await().untilAsserted(() -> assertThat(supervisor.operations().history())
                .anyMatch(event -> "@linked:giving-up/d".equals(event.child())));
        supervisor.operations().purge("giving-up");
        assertThat(supervisor.operations().history())
                .noneMatch(event -> String.valueOf(event.child()).contains("giving-up"));
    }

    @Test
    void oneThatEndsForGoodLeavesTheOthersAlone() {
        start(whole("ending", OnCrash.RESTART_ALL));

        supervisor.call("ending", "temporary");
        crash("ending", "d");
        expect("ending", "+d, -d CRASHED");
        call("ending", "c", "end");
        expect("ending", "-c TERMINATED");
        assertThat(supervisor.<Boolean>call("ending", "stop b")).isTrue();
        assertThat(supervisor.<Boolean>call("ending", "stop b")).isFalse();
        crash("ending", "a");

        expect("ending", "-b TERMINATED, -a CRASHED, +a");
    }

    @Test
    void oneThatIgnoresItsInterruptionHoldsBackTheMoveButNotTheState() {
        start(whole("hanging", OnCrash.RESTART_ONE).shutdown(Shutdown.timeout(Duration.ofSeconds(3))));
        call("hanging", "a", "cast");
        await().until(() -> supervisor.<Integer>call("hanging", "count") == 1);
        GATES.put("hanging", new CompletableFuture<>());
        var unused = supervisor.callAsync("@linked:hanging/b", "hang");
        expect("hanging", "b hangs");

        CompletableFuture<?> move =
                CompletableFuture.runAsync(() -> supervisor.operations().move("hanging", node(0)));

        expect("hanging", "-c HANDOFF, -a HANDOFF, - HANDOFF");
        await().during(Duration.ofMillis(300)).until(() -> log("hanging").isEmpty());
        GATES.get("hanging").complete(null);
        await().until(() -> log("hanging").contains("+c"));
        assertThat(supervisor.<Integer>call("hanging", "count")).isOne();
        move.join();
    }

    private static void hang(String parent, String part) {
        GATES.put(parent, new CompletableFuture<>());
        var unused = supervisor.callAsync("@linked:" + parent + "/" + part, "hang");
        expect(parent, part + " hangs");
    }

    @Test
    void oneThatIgnoresItsInterruptionGetsNoTwin() {
        start(whole("deaf", OnCrash.RESTART_ALL));
        hang("deaf", "c");

        crash("deaf", "b");

        expect("deaf", "-b CRASHED, -a HANDOFF, +a, +b");
        await().during(Duration.ofMillis(300)).until(() -> log("deaf").isEmpty());
        GATES.get("deaf").complete(null);
        await().until(() -> log("deaf").contains("+c"));
    }

    @Test
    void aParentThatHasLeftAThreadBehindStaysOnItsNode() {
        start(whole("staying", OnCrash.RESTART_ONE));
        hang("staying", "c");
        assertThatThrownBy(() -> supervisor.call("staying", "crash")).isInstanceOf(ChildInvocationException.class);
        await().until(() -> log("staying").contains("+c"));

        CompletableFuture<?> move =
                CompletableFuture.runAsync(() -> supervisor.operations().move("staying", node(0)));

        await().during(Duration.ofSeconds(1))
                .until(() -> call("staying", "a", "where").startsWith(node(1).name()));
        GATES.get("staying").complete(null);
        move.join();
        await().ignoreExceptions().until(() -> call("staying", "a", "where").startsWith(node(0).name()));
    }

    @Test
    void manySlowOnesDoNotCostTheParentItsState() {
        start(whole("crowded", OnCrash.RESTART_ONE).shutdown(Shutdown.timeout(Duration.ofSeconds(2))));
        supervisor.call("crowded", "many");
        supervisor.cast("crowded", "count");
        assertThat(supervisor.<Integer>call("crowded", "count")).isOne();

        supervisor.operations().move("crowded", node(0));

        assertThat(supervisor.<Integer>call("crowded", "count")).isOne();
        assertThat(log("crowded")).contains("- HANDOFF");
    }

    @Test
    void aLinkedChildCanHaveItsOwn() {
        start(whole("nesting", OnCrash.RESTART_ONE));
        call("nesting", "a", "nest");

        supervisor.terminateChild("nesting");

        assertThat(log("@linked:nesting/a")).containsExactly("+part", "-part TERMINATED");
    }

    @Test
    void mistakesAreRefusedWithTheirRemedy() {
        start(whole("mistaken", OnCrash.RESTART_ONE));

        assertThatThrownBy(() -> supervisor.call("mistaken", "twice")).hasMessageContaining("already started");
        assertThatThrownBy(() -> supervisor.call("mistaken", "stateful")).hasMessageContaining("keep the state");
        assertThatThrownBy(() -> supervisor.call("mistaken", "pinned")).hasMessageContaining("to the parent");
        assertThatThrownBy(() -> call("mistaken", "a", "remind")).hasMessageContaining("Use a timer");
        assertThatThrownBy(() -> call("mistaken", "b", "call")).hasMessageContaining("must not wait for its parent");
        assertThatThrownBy(() -> supervisor.register("@linked:mistaken/a", Runnable.class, () -> {}))
                .isInstanceOf(SupervisorException.class);
        assertThat(call("mistaken", "c", "where")).isNotEmpty();
    }

    @Test
    void theyHaveTheTenantOfTheirParent() {
        start(whole("whole:acme.1", OnCrash.RESTART_ONE));

        TENANT.set("acme");
        assertThat(call("whole:acme.1", "a", "where")).endsWith(" acme");
        assertThat(supervisor.<String>call("whole:acme.1", "ask a")).endsWith(" acme");
        assertThat(supervisor.operations().registrations("@linked:", null, 10).registrations())
                .hasSize(3);
        for (String other : Arrays.asList("globex", null)) {
            TENANT.set(other);
            assertThatThrownBy(() -> call("whole:acme.1", "a", "where")).isInstanceOf(ChildNotFoundException.class);
        }
    }
}
