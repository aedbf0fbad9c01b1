package io.github.distributedsupervisor.test.entities;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Once;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.test.ClusterConfigurer;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a turn changes is saved together, and the next turn sees it. The rows own the children. */
class TurnsTest {

    private static final Duration DISTANT = Duration.ofDays(1);
    private static final String HANGS = "the run hangs until it is interrupted";

    /** What the children do, by the name that a call or reminder gives. */
    private static final Map<String, BiFunction<ChildContext, List<String>, Object>> SCRIPTS =
            new ConcurrentHashMap<>();

    interface Order {
        Object play(String script);

        CompletableFuture<Object> playAsync(String script);

        @Once
        Object playOnce(String script);

        Object playKeyed(@RequestKey String key, String script);

        List<String> lines();

        List<String> reminders();
    }

    @SupervisedChild(value = "plain", onDemand = true)
    @Durable(false)
    static class PlainOrder implements Order, Child, Stateful<List<String>> {
        private List<String> lines = new ArrayList<>();
        private ChildContext context;

        @Override
        public void onStart(ChildContext newContext) {
            context = newContext;
            play("start " + context.name());
        }

        @Override
        public Object play(String script) {
            return SCRIPTS.getOrDefault(script, (any, same) -> null).apply(context, lines);
        }

        @Override
        @SuppressWarnings("unchecked")
        public CompletableFuture<Object> playAsync(String script) {
            Object result = play(script);
            return result instanceof CompletableFuture<?> later
                    ? (CompletableFuture<Object>) later
                    : CompletableFuture.completedFuture(result);
        }

        @Override
        public Object playOnce(String script) {
            return play(script);
        }

        @Override
        public Object playKeyed(String key, String script) {
            return play(script);
        }

        @Override
        public void onSchedule(Due due) throws InterruptedException {
            if (HANGS.equals(play(due.name()))) {
                new CountDownLatch(1).await();
            }
        }

        @Override
        public void onStop(StopReason reason) {
            play("stop " + context.name());
        }

        @Override
        public List<String> lines() {
            return lines;
        }

        @Override
        public List<String> reminders() {
            return new ArrayList<>(context.reminders().keySet());
        }

        @Override
        public List<String> captureState() {
            return lines;
        }

        @Override
        public void restoreState(List<String> saved) {
            lines = saved;
        }
    }

    @Durable
    @SupervisedChild(value = "durable", onDemand = true)
    static class DurableOrder extends PlainOrder {}

    @Durable
    @SupervisedChild(value = "reentrant", onDemand = true, reentrant = true)
    static class ReentrantOrder extends PlainOrder {}

    private static SupervisorCluster cluster;

    private static SupervisorCluster newCluster() {
        return newCluster(supervisor -> {});
    }

    private static SupervisorCluster newCluster(Consumer<DistributedSupervisorBuilder> settings) {
        return SupervisorCluster.builder()
                .nodes(2)
                .database(Duration.ofMinutes(2))
                .childTypes(List.of(PlainOrder.class, DurableOrder.class, ReentrantOrder.class))
                .configurer(new ClusterConfigurer() {
                    @Override
                    public void supervisor(DistributedSupervisorBuilder supervisor, int node) {
                        supervisor.callTimeout(Duration.ofSeconds(40)).messageMemory(2 << 20);
                        settings.accept(supervisor);
                    }
                })
                .start();
    }

    @BeforeAll
    static void start() {
        cluster = newCluster();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Order order(String type, String id) {
        return cluster.supervisor().entity(type, id, Order.class);
    }

    private static String script(String name, BiFunction<ChildContext, List<String>, Object> steps) {
        SCRIPTS.put(name, steps);
        return name;
    }

    private static String action(String name, Consumer<ChildContext> steps) {
        return script(name, (context, lines) -> {
            steps.accept(context);
            return null;
        });
    }

    private static long incarnationOf(String name) {
        return cluster.supervisor().whereis(name).orElseThrow().incarnation();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "durable", "reentrant"})
    void reminderThatHasRunIsNoLongerPending(String type) {
        script("flush", (context, lines) -> lines.removeIf(line -> true));
        String add = script("add", (context, lines) -> {
            if (!context.reminders().containsKey("flush")) {
                context.remind("flush", Duration.ZERO);
            }
            return lines.add("mail");
        });
        script("timeout", (context, lines) -> lines.add("timed out"));
        String open = action("open", context -> context.remind("timeout", Duration.ZERO));
        String pay = script("pay", (context, lines) -> {
            // it pays only when the reminder is about to run, or has just run
            return !lines.isEmpty() && context.cancelReminder("timeout") && lines.add("paid");
        });
        for (int i = 0; i < 5; i++) {
            Order outbox = order(type, "outbox-" + i);
            callAtOnce(outbox, add, 200);
            await().until(() -> outbox.lines().isEmpty());

            Order order = order(type, "order-" + i);
            order.play(open);
            await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(1)).until(() -> {
                callAtOnce(order, pay, 200);
                return !order.lines().isEmpty();
            });
            assertThat(order.lines()).containsExactly("timed out");
        }
    }

    private static void callAtOnce(Order order, String script, int times) {
        IntStream.range(0, times)
                .mapToObj(i -> order.playAsync(script))
                .toList()
                .forEach(CompletableFuture::join);
    }

    @ParameterizedTest
    @ValueSource(strings = {"call", "timer", "reminder", "handler"})
    void crashTakesBackTheRemindersWithTheState(String turn) {
        AtomicInteger crashes = new AtomicInteger();
        String pay = script("pay-" + turn, (context, lines) -> {
            if (crashes.getAndIncrement() > 0) {
                return null; // a reminder is repeated
            }
            lines.add("paid");
            context.cancelReminder("unpaid");
            context.remind("ship", DISTANT);
            assertThat(context.reminders()).containsKey("ship").doesNotContainKey("unpaid");
            throw new IllegalStateException("told to");
        });
        Order order = order("durable", "crash-" + turn);
        order.play(action("order", context -> context.remind("unpaid", DISTANT)));
        long first = incarnationOf("durable:crash-" + turn);

        var unused = order.playAsync(script("begin-" + turn, (context, lines) -> {
            Runnable paying =
                    () -> assertThat(SCRIPTS.get(pay).apply(context, lines)).isNull();
            switch (turn) {
                case "call" -> paying.run();
                case "timer" -> context.schedule(Duration.ZERO, paying);
                case "reminder" -> context.remind(pay, Duration.ZERO);
                default -> context.consume(CompletableFuture.completedFuture(1), one -> paying.run(), e -> {});
            }
            return null;
        }));

        await().until(() -> incarnationOf("durable:crash-" + turn) > first);
        await().until(order::reminders, List.of("unpaid")::equals);
        assertThat(order.lines()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"durable,state", "durable,reminder", "durable,end", "durable,nothing", "reentrant,state"})
    void refusalForNowRollsBackACallWithoutAKey(String type, String change) {
        Order order = order(type, "once-" + change);
        order.play(script("add a line", (context, lines) -> lines.add("kept")));
        long first = incarnationOf(type + ":once-" + change);
        String refuse = script("refuse after " + change, (context, lines) -> {
            switch (change) {
                case "state" -> lines.add("refused");
                case "reminder" -> context.remind("ship", DISTANT);
                case "end" -> context.terminate();
                default -> {}
            }
            throw new RetryLaterException("not now");
        });

        assertThatThrownBy(() -> order.playOnce(refuse)).isInstanceOf(RetryLaterException.class);

        assertThat(order.lines()).containsExactly("kept");
        assertThat(order.reminders()).isEmpty();
        assertThat(incarnationOf(type + ":once-" + change) == first).isEqualTo(change.equals("nothing"));
    }

    @Test
    void refusalForNowTakesBackItsReminders() {
        Order order = order("durable", "refused");
        String refuse = action("refuse", context -> {
            context.remind("ship", DISTANT);
            throw new RetryLaterException("not now");
        });

        assertThatThrownBy(() -> order.playKeyed("k", refuse)).isInstanceOf(RetryLaterException.class);
        assertThat(order.reminders()).isEmpty();
    }

    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // a future is the answer of the script
    void openCallCanWaitForItsOwnReminder() {
        CompletableFuture<Object> rung = new CompletableFuture<>();
        script("deadline", (context, lines) -> rung.complete("rung"));

        assertThat(order("reentrant", "deadline")
                        .playAsync(script("wait for the deadline", (context, lines) -> {
                            context.remind("deadline", Duration.ZERO);
                            return rung;
                        }))
                        .join())
                .isEqualTo("rung");
    }

    @Test
    void runThatAStopInterruptsIsRepeatedWithoutItsChanges() {
        AtomicInteger runs = new AtomicInteger();
        script("slow", (context, lines) -> lines.add("billed") && runs.incrementAndGet() == 1 ? HANGS : null);
        Order order = cluster.supervisor()
                .startChild(ChildSpec.of("durable").name("slow").shutdown(Shutdown.timeout(Duration.ofMillis(300))))
                .as(Order.class);
        order.play(action("begin slowly", context -> context.remind("slow", Duration.ZERO)));
        await().until(() -> runs.get() == 1);

        cluster.supervisor().operations().restart("slow");

        await().until(() -> runs.get() == 2 && order.reminders().isEmpty());
        assertThat(order.lines()).containsExactly("billed");
    }

    @Test
    void remindersOfOnStartAndOnStopAreSaved() {
        action("start durable:edges", context -> context.remind("at-start-" + context.incarnation(), DISTANT));
        action("stop durable:edges", context -> context.remind("at-stop", DISTANT));
        cluster.supervisor().startChild(ChildSpec.of("durable").name("durable:edges"));
        cluster.supervisor().operations().restart("durable:edges");

        await().until(order("durable", "edges")::reminders, all -> all.size() == 3 && all.contains("at-stop"));
    }

    @Test
    void stopAbnormallyInAReminderSavesNothing() {
        AtomicInteger runs = new AtomicInteger();
        script("break", (context, lines) -> {
            if (runs.incrementAndGet() == 1) {
                lines.add("broken");
                context.stopAbnormally("told to");
            }
            return null;
        });
        Order order = order("durable", "broken");
        order.play(action("plan", context -> context.remind("break", Duration.ZERO)));

        await().until(() -> runs.get() > 0 && order.reminders().isEmpty());
        assertThat(order.lines()).isEmpty();
        assertThat(runs).as("the next instance repeats the run").hasValue(2);
    }

    @Test
    @Tag("slow")
    void callThatOnlySetsAReminderIsAnsweredWhenThatIsStored() {
        try (SupervisorCluster own = newCluster()) {
            Order order = own.supervisor().entity("durable", "7", Order.class);
            order.lines();
            own.database().makeUnavailable();
            CompletableFuture<Object> answer = order.playAsync(action("set", each -> each.remind("later", DISTANT)));
            await().during(Duration.ofSeconds(4)).until(() -> !answer.isDone());
            own.database().makeAvailable();
            answer.join();

            int host = own.supervisor(0).localChildren().isEmpty() ? 1 : 0;
            own.kill(host);
            Order again = own.supervisor(1 - host).entity("durable", "7", Order.class);
            assertThat(await().ignoreExceptions().until(again::reminders, any -> true))
                    .containsExactly("later");
        }
    }

    @Test
    @Tag("slow")
    void answersThatWaitCountAsMessagesAndGoWithTheirCallers() {
        AtomicInteger reads = new AtomicInteger();
        String read = script("read", (context, lines) -> {
            reads.incrementAndGet();
            return new byte[100_000];
        });
        // in an outage, an entity runs only as long as its lease
        try (SupervisorCluster own = newCluster(supervisor -> supervisor.lease(Duration.ofSeconds(40)))) {
            DistributedSupervisor supervisor = own.supervisor();
            Order order = supervisor.entity("durable", "7", Order.class);
            Order hasty =
                    supervisor.ref("durable:7").timeout(Duration.ofSeconds(1)).as(Order.class);
            order.lines();
            own.database().makeUnavailable();
            assertThatThrownBy(() -> hasty.play(script("change", (context, lines) -> lines.add("a"))));

            // an answer goes a moment after its caller, so a round may find the memory still full
            await("more answers than the memory holds").until(() -> {
                int before = reads.get();
                List<CompletableFuture<Object>> answers = IntStream.range(0, 100)
                        .mapToObj(i -> hasty.playAsync(read))
                        .toList();
                assertThat(answers).allSatisfy(each -> assertThatThrownBy(each::join));
                assertThat(reads.get() - before).as("answers of 100 KB in 2 MB").isLessThanOrEqualTo(30);
                return reads.get() > 30;
            });
            own.database().makeAvailable();
            assertThat(order.lines()).containsExactly("a");
        }
    }

    @ParameterizedTest
    @CsvSource({"timer, terminate", "handler, terminate", "thread, terminate", "reminder, terminate", "timer, stop"})
    void openLongPollDelaysNoWayToEnd(String from, String how) {
        String id = from + "-" + how;
        Order order = order("reentrant", id);
        order.lines();
        long first = incarnationOf("reentrant:" + id);
        CompletableFuture<Object> poll = order.playAsync(script("poll", (context, lines) -> new CompletableFuture<>()));
        Consumer<ChildContext> end = how.equals("stop") ? ChildContext::stop : ChildContext::terminate;
        action(id, end);
        order.play(action("end-" + id, context -> {
            switch (from) {
                case "timer" -> context.schedule(Duration.ZERO, () -> end.accept(context));
                case "handler" ->
                    context.consume(CompletableFuture.completedFuture(1), one -> end.accept(context), e -> {});
                case "thread" ->
                    CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS)
                            .execute(() -> end.accept(context));
                default -> context.remind(id, Duration.ZERO);
            }
        }));

        assertThatThrownBy(poll::join).hasCauseInstanceOf(OutcomeUnknownException.class);
        await().until(() -> cluster.supervisor()
                .whereis("reentrant:" + id)
                .map(info -> how.equals("stop") && info.incarnation() > first)
                .orElse(how.equals("terminate")));
    }

    @Test
    void repetitionOfALastCallCreatesNothing() {
        Order order = order("durable", "last");
        order.lines();
        cluster.loseAnswers("durable:last", 1);

        assertThat(order.playOnce(script("check out", (context, lines) -> {
                    context.terminate();
                    return "receipt";
                })))
                .isEqualTo("receipt");
        assertThat(cluster.supervisor().whereis("durable:last")).isEmpty();
    }

    /** Runs an action when the subscription of the child is cancelled. */
    private static void onCancel(ChildContext context, Runnable action) {
        Flow.Publisher<Object> endless = subscriber -> subscriber.onSubscribe(new Flow.Subscription() {
            @Override
            public void request(long count) {}

            @Override
            public void cancel() {
                action.run();
            }
        });
        context.consume(endless, element -> {}, failure -> {}, () -> {});
    }

    @Test
    void messageToItselfDoesNotBringBackATerminatedChild() {
        AtomicInteger starts = new AtomicInteger();
        action("start plain:echo", context -> starts.incrementAndGet());
        order("plain", "echo")
                .play(action("echo", each -> onCancel(each, () -> each.self().cast("gone"))));

        cluster.supervisor().terminateChild("plain:echo");

        await().during(Duration.ofSeconds(1)).until(() -> starts.get() == 1);
        assertThat(cluster.supervisor().whereis("plain:echo")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"plain, cancel", "durable, cancel", "plain, onStop", "durable, onStop"})
    void requestDuringAStopDoesNotChangeItsReason(String type, String where) {
        String name = type + ":" + where;
        Order order = order(type, where);
        order.play(script("fill " + name, (context, lines) -> {
            if (where.equals("cancel")) {
                onCancel(context, context::terminate);
            } else {
                action("stop " + name, ChildContext::terminate);
            }
            return lines.add("a");
        }));
        long first = incarnationOf(name);

        cluster.supervisor().operations().restart(name);

        await().until(() -> cluster.supervisor()
                .whereis(name)
                .map(info -> info.incarnation() > first)
                .orElse(true));
        assertThat(order.lines()).containsExactly("a");
    }
}
