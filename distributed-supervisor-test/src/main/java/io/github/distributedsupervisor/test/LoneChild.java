package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.RestartBackOff;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.bridge.Transaction;
import io.github.distributedsupervisor.internal.calls.content.CallRules;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.EventDispatcher;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.classes.ChildRules;
import io.github.distributedsupervisor.internal.turn.hosting.InstanceMaker;
import io.github.distributedsupervisor.internal.turn.hosting.ReflectiveChildFactory;
import io.github.distributedsupervisor.internal.turn.rules.RestartDelay;
import io.github.distributedsupervisor.spi.ChildFactory;
import io.github.distributedsupervisor.test.internal.probe.HandTime;
import io.github.distributedsupervisor.test.internal.probe.TestThread;
import io.github.distributedsupervisor.test.internal.transactions.CommitFaults;
import io.github.distributedsupervisor.test.internal.transactions.TransactionsWithoutSql;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Puts together the child of a {@link ChildProbe}, and lets its time pass. */
final class LoneChild implements InstanceMaker {

    /** Ends the deliveries to a child that always meets a conflict. */
    private static final int MOST_HINTS = 100;

    final ProbedLife life;
    final ProbedMessages messages;
    private final ChildSpec spec;
    private final ChildFactory factory;
    private final DefaultCodec codec;
    private final HandTime time = new HandTime();
    private final CommitFaults faults = new CommitFaults();
    private @Nullable Child child;

    /** The thread that has last asked for the object. */
    private volatile @Nullable Thread viewer;

    LoneChild(ChildSpec spec, ChildFactory factory, Class<? extends Child> type) {
        Set<String> packages = Set.of(type.getPackageName());
        this.spec = spec;
        this.factory = factory;
        this.codec = new DefaultCodec(type.getClassLoader(), packages);
        CallRules calls = CallRules.plain(type.getClassLoader(), packages, codec);
        this.messages = new ProbedMessages(codec, calls.contexts(), time, type, this::life);
        ProbedWorld world = new ProbedWorld(
                "",
                time,
                new Agenda(),
                new Roster(),
                added -> new TestThread(),
                codec,
                calls,
                ProbedNode.SETTINGS,
                TransactionsWithoutSql::new,
                messages.inbox,
                new EventDispatcher(List.of(), Thread::new),
                messages::supervisor,
                null,
                ended -> {});
        ChildFactory times =
                !ChildClass.of(type).declared().annotation().isEmpty() && !Modifier.isAbstract(type.getModifiers())
                        ? new ReflectiveChildFactory(type)
                        : factory;
        ChildRules.require(type, times.passivateAfter().isPresent());
        StoredSpec stored = StoredSpec.of(
                ChildTypes.completed(spec, times::passivateAfter, times::expireAfter),
                spec.name().map(TenantNames::plainOf).orElse("probe"),
                new byte[0],
                /* usual= */ null);
        this.life = new ProbedLife(
                world, ProbedLife.created(stored, null, UUID.randomUUID(), time), any -> this, type, null);
    }

    private ProbedLife life() {
        return life;
    }

    /** The time of an expiry counts only after the child has gone to sleep. */
    void advance(Duration duration) {
        StoredSpec stored = life.record().spec();
        Duration untilAsleep = Duration.ofMillis(stored.passivateMillis());
        if (stored.notes().expireMillis() > 0 && untilAsleep.compareTo(duration) < 0) {
            pass(untilAsleep);
            pass(duration.minus(untilAsleep));
        } else {
            pass(duration);
        }
    }

    private void pass(Duration duration) {
        life.thread.runAll();
        time.pass(duration, life.thread::runAll);
        life.channel.repeat();
        deliverMessages();
        life.sweep();
    }

    /** Hints the child until it has no durable message that it may try now. */
    void deliverMessages() {
        for (int hints = 0; hints < MOST_HINTS && life.takesMessages() && hasDueMessage(); hints++) {
            life.channel.hint();
        }
    }

    private boolean hasDueMessage() {
        return messages.inbox.heads("", 1).stream().anyMatch(head -> head.retryAt() <= time.epochMillis());
    }

    Optional<Duration> restartsIn() {
        ChildRecord record = life.record();
        long usual = RestartDelay.millis(
                RestartBackOff.DEFAULT, life.name(), record.history().failures());
        HostedChild hosted = life.host.find(life.name());
        long delay = life.host.crash.counts() || hosted == null ? usual : hosted.pauseMillis();
        return record.phase() == Phase.RESTARTING
                ? Optional.of(Duration.ofMillis(record.changedAt() + delay - time.epochMillis()))
                : Optional.empty();
    }

    void requireTransactional() {
        if (!life.record().followsRow()) {
            throw new IllegalStateException(
                    "child '" + life.name() + "' has no commits, because it is not @Durable(transactional = true)");
        }
    }

    void planFault(CommitFaults.Fault fault) {
        requireTransactional();
        faults.add(life.name(), fault);
    }

    @Override
    public Transaction watch(Transaction begun) {
        return faults.applyTo(life.name(), begun);
    }

    Child child() {
        if (child == null) {
            throw life.notRunning();
        }
        viewer = Thread.currentThread();
        return child;
    }

    @Override
    public boolean showsObjectToThisThread() {
        return Thread.currentThread().equals(viewer);
    }

    @Override
    public Child make() throws Exception {
        Object arguments = codec.decode(codec.encode(spec.arguments().toArray()));
        child = factory.create(Arrays.asList((Object[]) Objects.requireNonNull(arguments)));
        return Objects.requireNonNull(child, "the factory returned null");
    }

    @Override
    public Set<String> answers() {
        return spec.answers();
    }

    @Override
    public ChildFactory factory() {
        return factory;
    }

    @Override
    public void dispose(Child disposed) {
        factory.destroy(disposed);
        child = null;
    }
}
