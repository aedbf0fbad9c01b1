package io.github.distributedsupervisor.test;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.internal.bridge.MessagePolicies;
import io.github.distributedsupervisor.internal.bridge.SupervisorOfTest;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.node.NodePlan;
import io.github.distributedsupervisor.internal.node.SupervisorAssembly;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.test.internal.caller.CallerState;
import io.github.distributedsupervisor.test.internal.caller.CallerUser;
import io.github.distributedsupervisor.test.internal.probe.CallingThreads;
import io.github.distributedsupervisor.test.internal.probe.TurnThread;
import io.github.distributedsupervisor.test.internal.transactions.MemoryTransactions;
import io.github.distributedsupervisor.test.internal.transactions.TransactionsWithoutSql;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Role;

/** The bean behind {@link AutoConfigureTestSupervisor}, which has all supervisors of its application. */
@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
final class LocalSupervisors
        implements TestSupervisor,
                SupervisorOfTest,
                BeanPostProcessor,
                ApplicationListener<PayloadApplicationEvent<?>> {

    private static final Transactions WITHOUT_SQL = new TransactionsWithoutSql();

    final CallerState caller;

    final RunningTests tests;
    private final CallingThreads threads;
    private final List<LocalNode> nodes = new CopyOnWriteArrayList<>();
    private final Queue<Object> events = new ConcurrentLinkedQueue<>();
    private volatile Supplier<Transactions> application = () -> WITHOUT_SQL;

    private final AtomicBoolean started = new AtomicBoolean();

    LocalSupervisors() {
        this.tests = new RunningTests();
        this.caller = CallerState.create();
        this.threads = new CallingThreads(
                turns -> CallerUser.runWithout(() -> caller.runWithout(() -> TurnThread.run(turns))),
                TurnThread::run,
                () -> nodes.forEach(node -> {
                    node.presence.runAll();
                    node.subscribers.runAll();
                    node.used().ifPresent(children -> children.pass(Duration.ZERO));
                }));
    }

    @Override
    public Clock clock() {
        InstantSource ofChildren =
                () -> nodes.isEmpty() ? Instant.now() : nodes.get(0).now();
        return ofChildren.withZone(ZoneOffset.UTC);
    }

    /** Gives a system clock the time of the children. A fixed clock, a mock or a spy stays as it is. */
    private Clock advancing(Clock clock) {
        if (!Clock.systemUTC().getClass().isInstance(clock) || !clock.equals(Clock.system(clock.getZone()))) {
            return clock;
        }
        return clock().withZone(clock.getZone());
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Clock clock) {
            return advancing(clock);
        }
        return bean instanceof DataSource source ? caller.share(source, threads::isInTurn) : bean;
    }

    @Override
    public DistributedSupervisorBuilder builder(MessagePolicies policies) {
        LocalNode.Application parts = new LocalNode.Application(
                () -> application.get(),
                () -> caller.sendsInTest() ? WITHOUT_SQL : application.get(),
                policies,
                caller);
        return DistributedSupervisor.builder((HazelcastInstance) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {HazelcastInstance.class, SupervisorAssembly.Replacement.class},
                (proxy, method, arguments) -> {
                    if (method.getDeclaringClass() != SupervisorAssembly.Replacement.class) {
                        throw LocalSupervisor.needsNode("Hazelcast");
                    }
                    LocalSupervisor supervisor = new LocalSupervisor((NodePlan) arguments[0], threads, parts);
                    nodes.add(supervisor.node);
                    return supervisor;
                }));
    }

    @Override
    public void commitWith(Supplier<Transactions> given) {
        application = given;
    }

    @Override
    public void onApplicationEvent(PayloadApplicationEvent<?> event) {
        if (event.getPayload() == ReadinessState.ACCEPTING_TRAFFIC && !started.getAndSet(true)) {
            reset(); // what the start has done would otherwise be in the fixture of whichever class comes first
        }
        Runnable note = () -> events.add(event.getPayload());
        List<Runnable> ofTurn = CurrentChild.outgoing();
        if (ofTurn != null && CurrentChild.transaction() == CurrentChild.InTransaction.NO) {
            ofTurn.add(() -> MemoryTransactions.whenTurnCommits(note));
        } else if (caller.sendsInTest() || !(caller.whenCommitted(note) || MemoryTransactions.whenTurnCommits(note))) {
            note.run();
        }
    }

    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    @Override
    public List<SentMessage> sentMessages() {
        return nodes().stream()
                .flatMap(node -> node.sent.stream())
                .map(LocalNode.Sent::message)
                .toList();
    }

    @Override
    public List<SentMessage> sentMessages(String tenant) {
        return nodes().stream()
                .flatMap(node -> node.sent.stream()
                        .filter(sent -> sent.isFor(tenant, node.contexts().tenants())))
                .map(LocalNode.Sent::message)
                .toList();
    }

    @Override
    public <E> List<E> publishedEvents(Class<E> type) {
        caller.requireNoDoubt();
        return events.stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Override
    public void deliver() {
        List<String> stuck = threads.get(() -> nodes().stream()
                .flatMap(node -> node.delivery().deliver().stream())
                .toList());
        List<FailedMessage> failed = failedMessages();
        if (!failed.isEmpty()) {
            throw new AssertionError("these durable messages have failed: " + failed
                    + ". If the test expects that, call advance and failedMessages instead");
        }
        if (!stuck.isEmpty()) {
            throw new AssertionError(stuck
                    + " have not taken their durable messages. If they wait for a restart or a rate, call advance");
        }
    }

    @Override
    public void advance(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("time cannot go back by " + duration.negated());
        }
        threads.run(() -> nodes().forEach(node -> node.delivery().advance(duration)));
    }

    @Override
    public void setTime(Instant time) {
        Instant wanted = time.truncatedTo(ChronoUnit.MILLIS);
        threads.run(() -> {
            for (LocalNode node : nodes()) {
                if (!node.delivery().isEmpty() && wanted.isBefore(node.now())) {
                    throw new IllegalStateException("the time cannot go back from " + node.now() + " to " + wanted
                            + ", because there are children or messages. Call setTime before the test uses them");
                }
            }
            for (LocalNode node : nodes()) {
                if (node.delivery().isEmpty()) {
                    node.children().world.time().set(wanted.toEpochMilli());
                } else {
                    node.delivery().advance(Duration.between(node.now(), wanted));
                }
            }
        });
    }

    @Override
    public List<FailedMessage> failedMessages() {
        return nodes().stream()
                .flatMap(node -> node.delivery().failed().stream().map(new NamesInTest(node.scope())::shown))
                .toList();
    }

    @Override
    public void runJob(String name) {
        Map<String, LocalChildren> jobs = new TreeMap<>();
        nodes().forEach(node -> node.children().jobs().forEach(job -> jobs.put(job, node.children())));
        LocalChildren owner = jobs.get(name);
        if (owner == null) {
            throw new IllegalArgumentException(
                    "the context of this test has no job '" + name + "', but only "
                            + jobs.keySet() + ". A slice needs @EnableScheduling and an @Import of the job's bean."
                            + " A job with the cron expression \"-\" does not exist. Keep its schedule, because the kit runs no job by itself");
        }
        threads.run(() -> owner.runJob(name));
    }

    private List<LocalNode> nodes() {
        if (nodes.isEmpty()) {
            throw new IllegalStateException(
                    "the supervisor of this test is a mock, or distributed-supervisor.enabled is false");
        }
        caller.requireNoDoubt();
        return nodes;
    }

    @Override
    public void reset() {
        threads.run(() -> nodes.forEach(LocalNode::reset));
        forgetSends();
    }

    /** Returns an action that goes back to the present children and messages.  */
    Runnable mark() {
        Map<LocalNode, Runnable> marks = new HashMap<>();
        threads.run(() -> nodes.forEach(node -> marks.put(node, node.mark())));
        forgetSends();
        return () -> {
            threads.run(() ->
                    nodes.forEach(node -> marks.getOrDefault(node, node::reset).run()));
            forgetSends();
        };
    }

    private void forgetSends() {
        events.clear();
        caller.forgetSends();
    }
}
