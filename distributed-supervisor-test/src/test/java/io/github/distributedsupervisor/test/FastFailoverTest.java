package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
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
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.operations.NodeRole;
import io.github.distributedsupervisor.spi.ChildFactory;
import io.github.distributedsupervisor.test.internal.database.OtherNode;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.annotation.Transactional;

/** A child with {@code fastFailover} shows its state in no way once its short lease is over, so that another node may take its row. */
class FastFailoverTest {

    /** Each answer and exception of a cart has this word. */
    private static final String STATE = "three apples";

    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /** By child, what happens in its next {@code onStart}, or before its next element. */
    private static final Map<String, Runnable> HOOKS = new ConcurrentHashMap<>();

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

        /** Emits when the test has got the subscription, in a turn of its own. */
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

    /** Its only call ends it. */
    @SupervisedEntity(value = "voucher", transactional = false)
    public static class Voucher implements Child, Stateful<String> {
        private ChildContext context;

        @Override
        public void onStart(ChildContext started) {
            context = started;
        }

        @Override
        public Object onCall(Object message) {
            HOOKS.remove(context.name()).run();
            context.terminate();
            return STATE;
        }

        @Override
        public String captureState() {
            return STATE;
        }

        @Override
        public void restoreState(String state) {}
    }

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
        ChildFactory job = new ChildFactory() {
            @Override
            public Child create(List<@Nullable Object> arguments) {
                return new CartChild();
            }

            @Override
            public Optional<Class<?>> childClass() {
                return Optional.of(CartChild.class);
            }

            @Override
            public boolean actsOnlyInRuns() {
                return true;
            }
        };
        cluster = SupervisorCluster.builder()
                .nodes(1)
                .database(Duration.ofSeconds(30))
                .childTypes(List.of(CartChild.class, ReentrantCart.class, TransactionalCart.class, Voucher.class))
                .configurer(new ClusterConfigurer() {
                    @Override
                    public void supervisor(DistributedSupervisorBuilder builder, int node) {
                        builder.childType("lambda", arguments -> new CartChild())
                                .childType("ordinary", arguments -> new Ordinary())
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

    private record Way(String type, String name, Question question) {}

    private static final List<Way> WAYS = List.of(
            new Way("cart", "a read", Cart::read),
            new Way("cart", "a receipt", cart -> cart.readWithKey("key")),
            new Way("cart", "a later answer", cart -> cart.readLater().get()),
            new Way("cart", "a stream", cart -> first(cart.follow())),
            new Way("cart", "a listed exception", Cart::refuse),
            new Way("cart", "a checked exception", Cart::refuseChecked),
            new Way("cart", "a crash", Cart::crash),
            new Way("reentrant", "a later answer", cart -> cart.readLater().get()),
            new Way("transactional", "a read", Cart::read),
            new Way("transactional", "a read-only transaction", Cart::readInTransaction),
            new Way("transactional", "a rollback", Cart::refuseInTransaction),
            new Way("transactional", "a crash", Cart::crashInTransaction));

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

    @Test
    void replacedInstanceDoesNotAnswer() {
        Map<Way, String> names = new LinkedHashMap<>();
        for (Way way : WAYS) {
            names.put(way, newName(way.type()));
            Cart cart = supervisor.child(names.get(way), Cart.class);
            assertThat(outcomeOf(() -> way.question().ask(cart))).as(way.name()).contains(STATE);
            assertThat(cart.read()).isEqualTo(STATE);
        }
        supervisor.startChild(ChildSpec.of("ordinary").name("ordinary")).call("read");
        Map<Way, CompletableFuture<String>> outcomes = new LinkedHashMap<>();
        cluster.database().makeUnavailableFor(0);
        try {
            await().during(Duration.ofMillis(1_400)).until(() -> true); // as long as another node waits
            otherNode.endLeases();
            names.values().forEach(otherNode::take);
            names.forEach((way, name) -> outcomes.put(
                    way,
                    CompletableFuture.supplyAsync(
                            () -> outcomeOf(() -> way.question().ask(supervisor.child(name, Cart.class))),
                            task -> new Thread(task).start())));

            assertThat(supervisor.<String>call("ordinary", "read")).isEqualTo(STATE);
            await().during(Duration.ofMillis(300))
                    .until(() -> outcomes.values().stream().noneMatch(Future::isDone));
        } finally {
            cluster.database().makeAvailable();
        }

        outcomes.forEach((way, outcome) ->
                assertThat(outcome.join()).as(way.name()).doesNotContain(STATE).contains("is quarantined"));
    }

    @Test
    void entityThatEndsItselfDuringALapseGivesItsAnswer() {
        String name = newName("voucher");
        CompletableFuture<Boolean> lapsed = new CompletableFuture<>();
        HOOKS.put(name, () -> {
            cluster.database().makeUnavailableFor(0);
            await().during(Duration.ofMillis(1_300)).until(() -> true);
            lapsed.complete(true);
        });
        CompletableFuture<String> answer = CompletableFuture.supplyAsync(
                () -> outcomeOf(() -> supervisor.call(name, "redeem", PATIENCE)), task -> new Thread(task).start());
        try {
            await().until(lapsed::isDone);
            await().during(Duration.ofMillis(300)).until(() -> !answer.isDone());
        } finally {
            cluster.database().makeAvailable();
        }

        assertThat(answer.join()).isEqualTo(STATE);
        await().until(() -> !otherNode.row(name).live());
    }

    @Test
    void readWritesNothing() {
        String name = newName("cart");
        Cart cart = supervisor.child(name, Cart.class);
        cart.read();
        long revision = otherNode.row(name).revision();

        assertThat(cart.read()).isEqualTo(STATE);

        assertThat(otherNode.row(name).revision()).isEqualTo(revision);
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
    void rowHasThePromiseFromTheClaimOnAndNeedsNoNewFormat() {
        String name = newName("cart");
        CompletableFuture<Boolean> inOnStart = new CompletableFuture<>();
        HOOKS.put(name, () -> inOnStart.complete(hasLease(name)));
        supervisor.call(name, "read");
        assertThat(inOnStart).isCompletedWithValue(true);

        HOOKS.put(name, () -> assertThat(hasLease(name)).isTrue());
        assertThat(outcomeOf(supervisor.child(name, Cart.class)::crash)).contains(STATE);
        supervisor.call(name, "read");

        assertThat(otherNode.row(name).history().restarts()).isOne();
        assertThat(otherNode.row(name).followsRow()).isTrue();
    }

    private static boolean hasLease(String name) {
        return LeasePromise.leaseOf(otherNode.row(name)) != null;
    }

    @Test
    void childWhoseClassIsUnknownOrWhoseRunsMustNotOverlapIsAnOrdinaryWorker() {
        supervisor.startChild(ChildSpec.of("lambda").name("of-lambda"));
        supervisor.startChild(ChildSpec.of("job").name("job"));

        assertThat(List.of("of-lambda", "job")).noneMatch(FastFailoverTest::hasLease);
    }

    @Test
    void runsInAProbe() {
        ChildProbe<CartChild> probe = ChildProbe.of(CartChild.class).start();

        assertThat(probe.as(Cart.class).read()).isEqualTo(STATE);
        assertThat(outcomeOf(probe.as(Cart.class)::crash)).contains(STATE);
    }

    @Test
    @Tag("slow")
    void standbyRunsTheChildOfANodeThatHasLostTheDatabase() {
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
            assertThat(outcomeOf(() -> two.supervisor(active).call("cart:a", "read", Duration.ofSeconds(1))))
                    .doesNotContain(STATE);
            two.verify();
        }
    }

    private static boolean isStandby(SupervisorCluster nodes, int index) {
        return nodes.supervisor(index).operations().role().orElseThrow().kind() == NodeRole.Kind.STANDBY;
    }
}
