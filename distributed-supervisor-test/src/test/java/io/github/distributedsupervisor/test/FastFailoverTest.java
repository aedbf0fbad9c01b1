package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.internal.records.FastFailover;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.operations.NodeRole;
import io.github.distributedsupervisor.spi.ChildFactory;
import io.github.distributedsupervisor.test.internal.database.OtherNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.transaction.annotation.Transactional;

/** A child with {@code fastFailover} shows its state in no way once another node has taken its row. */
class FastFailoverTest {

    /** Each answer and exception of a cart has this word. */
    private static final String STATE = "three apples";

    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /** By child, what happens in its next {@code onStart}, or before its next element. */
    private static final Map<String, Runnable> HOOKS = new ConcurrentHashMap<>();

    private static final Map<String, AtomicInteger> CHECKPOINTS = new ConcurrentHashMap<>();

    private static SupervisorCluster cluster;
    private static DistributedSupervisor supervisor;
    private static OtherNode otherNode;

    public static class Refused extends RuntimeException {
        public Refused(String message) {
            super(message);
        }
    }

    public interface Cart {
        String read();

        String readWithKey(@RequestKey String key);

        CompletableFuture<String> readLater();

        Flow.Publisher<String> follow();

        String refuse();

        String refuseChecked() throws IOException;

        String crash();

        String readInTransaction();

        String refuseInTransaction();

        String crashInTransaction();
    }

    @Durable(fastFailover = true, separateSql = true)
    @SupervisedChild(value = "cart", onDemand = true, answers = Refused.class)
    public static class CartChild implements Cart, Child, Stateful<String> {
        private String state = STATE;
        private ChildContext context;

        @Override
        public void onStart(ChildContext started) {
            context = started;
            Runnable step = HOOKS.remove(context.name());
            if (step != null) {
                step.run();
            }
        }

        @Override
        public Object onCall(Object message) {
            if (message.equals("checkpoint")) {
                context.checkpoint();
                CHECKPOINTS
                        .computeIfAbsent(context.name(), name -> new AtomicInteger())
                        .incrementAndGet();
            }
            return state;
        }

        @Override
        public String read() {
            return state;
        }

        @Override
        public String readWithKey(String key) {
            return state;
        }

        @Override
        public CompletableFuture<String> readLater() {
            CompletableFuture<String> later = new CompletableFuture<>();
            String now = state;
            return later.completeOnTimeout(now, 10, TimeUnit.MILLISECONDS);
        }

        /** Emits when the test has got the subscription, so that the element needs a write of its own. */
        @Override
        public Flow.Publisher<String> follow() {
            return subscriber -> subscriber.onSubscribe(new Flow.Subscription() {
                private boolean asked;

                @Override
                public void request(long more) {
                    if (!asked) {
                        asked = true;
                        Runnable step = HOOKS.getOrDefault(context.name(), () -> {});
                        context.schedule(Duration.ofMillis(100), () -> {
                            step.run();
                            subscriber.onNext(state);
                        });
                    }
                }

                @Override
                public void cancel() {}
            });
        }

        @Override
        public String refuse() {
            throw new Refused(state);
        }

        @Override
        public String refuseChecked() throws IOException {
            throw new IOException(state);
        }

        @Override
        public String crash() {
            throw new IllegalStateException(state);
        }

        @Override
        @Transactional(readOnly = true)
        public String readInTransaction() {
            return state;
        }

        @Override
        @Transactional
        public String refuseInTransaction() {
            return refuse();
        }

        @Override
        @Transactional
        public String crashInTransaction() {
            return crash();
        }

        @Override
        public String captureState() {
            return state;
        }

        @Override
        public void restoreState(String saved) {
            state = saved;
        }
    }

    @SupervisedChild(value = "reentrant", onDemand = true, answers = Refused.class, reentrant = true)
    public static class ReentrantCart extends CartChild {}

    @Durable(transactional = true)
    @SupervisedChild(value = "transactional", onDemand = true, answers = Refused.class)
    public static class TransactionalCart extends CartChild {}

    @Durable
    public static class Ordinary implements Child, Stateful<String> {
        @Override
        public Object onCall(Object message) {
            return STATE;
        }

        @Override
        public String captureState() {
            return STATE;
        }

        @Override
        public void restoreState(String state) {}
    }

    @BeforeAll
    static void start() {
        AtomicInteger made = new AtomicInteger();
        ChildFactory job = new ChildFactory() {
            @Override
            public Child create(List<@Nullable Object> arguments) {
                return new CartChild();
            }

            @Override
            public boolean actsOnlyInRuns() {
                return true;
            }
        };
        cluster = SupervisorCluster.builder()
                .nodes(1)
                .database(Duration.ofSeconds(30))
                .childTypes(List.of(CartChild.class, ReentrantCart.class, TransactionalCart.class))
                .configurer(new ClusterConfigurer() {
                    @Override
                    public void supervisor(DistributedSupervisorBuilder builder, int node) {
                        builder.childType("lambda", arguments -> new CartChild())
                                .childType("ordinary", arguments -> new Ordinary())
                                .childType(
                                        "changing",
                                        arguments -> made.getAndIncrement() == 0 ? new CartChild() : new Ordinary())
                                .childType("job", job);
                    }
                })
                .start();
        supervisor = cluster.supervisor();
        otherNode = new OtherNode(cluster.database, supervisor.name());
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private interface Question {
        String ask(Cart cart) throws Exception;
    }

    private static Arguments way(String type, String name, Question question) {
        return Arguments.of(type, name, question);
    }

    static Stream<Arguments> ways() {
        return Stream.of(
                way("cart", "a read", Cart::read),
                way("cart", "a receipt", cart -> cart.readWithKey("key")),
                way("cart", "a later answer", cart -> cart.readLater().get()),
                way("cart", "a listed exception", Cart::refuse),
                way("cart", "a checked exception", Cart::refuseChecked),
                way("cart", "a crash", Cart::crash),
                way("reentrant", "a later answer", cart -> cart.readLater().get()),
                way("transactional", "a read", Cart::read),
                way("transactional", "a read-only transaction", Cart::readInTransaction),
                way("transactional", "a rollback", Cart::refuseInTransaction),
                way("transactional", "a crash", Cart::crashInTransaction));
    }

    private static String newName(String type) {
        return type + ":" + UUID.randomUUID();
    }

    /** The answer, or the messages of the exception and its causes. */
    private static String outcomeOf(Callable<String> call) {
        try {
            return call.call();
        } catch (Exception e) {
            return Stream.iterate((Throwable) e, each -> each != null, Throwable::getCause)
                    .map(Throwable::toString)
                    .toList()
                    .toString();
        }
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("ways")
    void replacedInstanceDoesNotAnswer(String type, String way, Question question) {
        String name = newName(type);
        Cart cart = supervisor.child(name, Cart.class);
        assertThat(outcomeOf(() -> question.ask(cart))).as(way).contains(STATE);
        assertThat(cart.read()).isEqualTo(STATE);
        otherNode.take(name);

        assertThat(outcomeOf(() -> question.ask(cart)))
                .as(way)
                .doesNotContain(STATE)
                .containsAnyOf("OutcomeUnknownException", "is quarantined");
    }

    @Test
    void replacedInstanceEmitsNothing() {
        String name = newName("cart");
        Cart cart = supervisor.child(name, Cart.class);
        assertThat(outcomeOf(() -> first(cart.follow()))).isEqualTo(STATE);
        HOOKS.put(name, () -> otherNode.take(name));

        assertThat(outcomeOf(() -> first(cart.follow())))
                .contains("StreamEndedException")
                .doesNotContain(STATE);
    }

    private static String first(Flow.Publisher<String> stream) throws Exception {
        CompletableFuture<String> first = new CompletableFuture<>();
        stream.subscribe(new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(1);
            }

            @Override
            public void onNext(String element) {
                first.complete(element);
            }

            @Override
            public void onError(Throwable failure) {
                first.completeExceptionally(failure);
            }

            @Override
            public void onComplete() {}
        });
        return first.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    void replacedInstanceDoesNotGetPastACheckpoint() {
        String name = newName("cart");
        supervisor.call(name, "checkpoint");
        otherNode.take(name);

        assertThat(outcomeOf(() -> supervisor.call(name, "checkpoint"))).doesNotContain(STATE);
        assertThat(CHECKPOINTS.get(name)).hasValue(1);
    }

    @Test
    void replacedInstanceDoesNotAnswerFromItsRestart() {
        String name = newName("transactional");
        Cart cart = supervisor.child(name, Cart.class);
        assertThat(cart.read()).isEqualTo(STATE);
        assertThat(outcomeOfCallDuringRestart(name, () -> {})).contains(STATE);
        assertThat(cart.read()).isEqualTo(STATE);

        assertThat(outcomeOfCallDuringRestart(name, () -> otherNode.take(name)))
                .doesNotContain(STATE)
                .containsAnyOf("OutcomeUnknownException", "is quarantined");
    }

    private static String outcomeOfCallDuringRestart(String name, Runnable beforeAnswer) {
        CompletableFuture<CompletableFuture<String>> waiting = new CompletableFuture<>();
        HOOKS.put(name, () -> {
            // not as the child itself
            CompletableFuture.runAsync(() -> waiting.complete(supervisor.callAsync(name, "read")))
                    .join();
            beforeAnswer.run();
            throw new Refused(STATE);
        });
        assertThat(outcomeOf(supervisor.child(name, Cart.class)::crash)).contains(STATE);
        return outcomeOf(() -> waiting.get().get());
    }

    @Test
    void mapConfirmsNothingInAnOutage() {
        String name = newName("cart");
        String unknown = newName("transactional");
        String ending = newName("cart");
        supervisor.call(ending, "read");
        supervisor.call(name, "read");
        supervisor.startChild(ChildSpec.of("ordinary").name("ordinary")).call("read");
        HOOKS.put(unknown, () -> {
            cluster.database().makeUnavailable();
            throw new Refused(STATE);
        });
        CompletableFuture<String> read;
        CompletableFuture<?> end;
        try {
            CompletableFuture<String> start = supervisor.callAsync(unknown, "read", PATIENCE);
            await().until(() -> supervisor.operations().local().store().problem() != null);
            read = supervisor.callAsync(name, "read", PATIENCE);
            end = onNewThread(() -> supervisor.terminateChild(ending));

            assertThat(supervisor.<String>call("ordinary", "read")).isEqualTo(STATE);
            assertThat(outcomeOf(() -> supervisor.call(name, "read", Duration.ofMillis(500))))
                    .contains("ChildCallTimeoutException");
            assertThat(read).isNotDone();
            assertThat(start).isNotDone();
            assertThat(end).isNotDone();
            assertThatThrownBy(() -> supervisor.operations().unpin(name)).hasMessageContaining("database");
        } finally {
            cluster.database().makeAvailable();
        }
        assertThat(read.join()).isEqualTo(STATE);
        end.join();
        await().until(() -> !otherNode.row(ending).live());
    }

    private static CompletableFuture<?> onNewThread(Runnable call) {
        return CompletableFuture.runAsync(call, task -> new Thread(task).start());
    }

    @Test
    void operatorGetsNoConfirmationBeforeTheOutageIsKnown() {
        String name = newName("cart");
        supervisor.call(name, "read");
        cluster.database().makeUnavailable();
        CompletableFuture<?> change = onNewThread(() -> supervisor.operations().unpin(name));
        try {
            await().until(() -> supervisor.operations().local().store().problem() != null);
            await().during(Duration.ofMillis(500)).until(() -> !change.isDone() || change.isCompletedExceptionally());
        } finally {
            cluster.database().makeAvailable();
        }
        await().until(change::isDone);
        assertThat(supervisor.<String>call(name, "read", PATIENCE)).isEqualTo(STATE);
    }

    @Test
    void instanceThatWasReplacedWhileItWokeAnswersNothing() {
        String name = newName("cart");
        supervisor.startChild(ChildSpec.of(CartChild.class).name(name).passivateAfter(Duration.ofMillis(50)));
        supervisor.call(name, "read");
        await().until(() -> otherNode.row(name).phase() == Phase.PASSIVE);
        CompletableFuture<Boolean> promised = new CompletableFuture<>();
        HOOKS.put(name, () -> {
            promised.complete(FastFailover.isPromised(otherNode.row(name)));
            otherNode.take(name);
        });

        assertThat(outcomeOf(() -> supervisor.call(name, "read")))
                .doesNotContain(STATE)
                .containsAnyOf("OutcomeUnknownException", "is quarantined");
        assertThat(promised).isCompletedWithValue(true);
    }

    @Test
    void rowHasThePromiseFromTheClaimOnAndNeedsNoNewFormat() {
        String name = newName("cart");
        CompletableFuture<Boolean> inOnStart = new CompletableFuture<>();
        HOOKS.put(name, () -> inOnStart.complete(FastFailover.isPromised(otherNode.row(name))));
        supervisor.call(name, "read");
        assertThat(inOnStart).isCompletedWithValue(true);

        HOOKS.put(
                name,
                () -> assertThat(FastFailover.isPromised(otherNode.row(name))).isTrue());
        assertThat(outcomeOf(supervisor.child(name, Cart.class)::crash)).contains(STATE);
        supervisor.call(name, "read");

        assertThat(otherNode.row(name).history().restarts()).isOne();
        assertThat(otherNode.row(name).followsRow()).isTrue();
    }

    @Test
    void factoryThatNamesNoClassGetsThePromiseWithTheStart() {
        supervisor.startChild(ChildSpec.of("lambda").name("of-lambda"));
        supervisor.startChild(ChildSpec.of("ordinary").name("without"));

        assertThat(FastFailover.isPromised(otherNode.row("of-lambda"))).isTrue();
        assertThat(FastFailover.isPromised(otherNode.row("without"))).isFalse();
    }

    @Test
    void instanceWithoutTheAnnotationDoesNotRunUnderThePromise() {
        supervisor.startChild(ChildSpec.of("changing").name("changing"));
        assertThat(outcomeOf(supervisor.child("changing", Cart.class)::crash)).contains(STATE);

        await().untilAsserted(() -> assertThat(
                        String.valueOf(otherNode.row("changing").history().lastFailure()))
                .contains("has now made an object without that"));
        assertThat(otherNode.row("changing").phase()).isNotEqualTo(Phase.RUNNING);
        supervisor.terminateChild("changing");
    }

    @Test
    void refusesAChildWhoseRunsMustNotOverlap() {
        assertThatThrownBy(() -> supervisor.startChild(ChildSpec.of("job").name("job")))
                .isInstanceOf(ChildStartException.class)
                .hasMessageContaining("acts only in its runs");
    }

    @Test
    void refusesAClusterWithoutRows() {
        try (SupervisorCluster inMemory = SupervisorCluster.builder()
                .nodes(1)
                .childTypes(List.of(CartChild.class))
                .start()) {
            assertThatThrownBy(() -> inMemory.supervisor()
                            .startChild(ChildSpec.of(CartChild.class).name("a")))
                    .isInstanceOf(ChildStartException.class)
                    .hasMessageContainingAll("fastFailover", "database set-up");
        }
    }

    @Test
    void runsInAProbe() {
        ChildProbe<CartChild> probe = ChildProbe.of(CartChild.class).start();

        assertThat(probe.as(Cart.class).read()).isEqualTo(STATE);
        assertThat(outcomeOf(probe.as(Cart.class)::crash)).contains(STATE);
    }

    @Test
    @Tag("slow")
    void standbyRunsTheChildBesideANodeThatHasLostTheDatabase() {
        try (SupervisorCluster two = SupervisorCluster.builder()
                .nodes(2)
                .database(Duration.ofSeconds(30))
                .childTypes(List.of(CartChild.class))
                .start()) {
            two.partition(0);
            await().until(() -> isStandby(two, 0) || isStandby(two, 1));
            int standby = isStandby(two, 0) ? 0 : 1;
            int active = 1 - standby;
            two.supervisor(active).call("cart:a", "read", PATIENCE);

            two.database().makeUnavailableFor(active);
            await().until(() -> !isStandby(two, standby));

            assertThat(two.supervisor(standby).<String>call("cart:a", "read", PATIENCE))
                    .isEqualTo(STATE);
            assertThat(two.supervisor(active).localChildren()).containsKey("cart:a");
            assertThat(outcomeOf(() -> two.supervisor(active).call("cart:a", "read", Duration.ofSeconds(1))))
                    .doesNotContain(STATE);
            two.verify();
        }
    }

    private static boolean isStandby(SupervisorCluster nodes, int index) {
        return nodes.supervisor(index).operations().role().orElseThrow().kind() == NodeRole.Kind.STANDBY;
    }
}
