package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.RestartBackOff;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.exception.ChildDeclinedException;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.internal.calls.content.CallNumber;
import io.github.distributedsupervisor.internal.calls.content.CallRules;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.host.ChildDescriptions;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.HostParts;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.host.ProcessEvents;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.RecordFormat;
import io.github.distributedsupervisor.internal.records.RecordSaves;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
import io.github.distributedsupervisor.internal.streams.Streams;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import io.github.distributedsupervisor.internal.turn.ChildProcess;
import io.github.distributedsupervisor.internal.turn.ChildThreads;
import io.github.distributedsupervisor.internal.turn.InstanceEnd;
import io.github.distributedsupervisor.internal.turn.InstanceMaker;
import io.github.distributedsupervisor.internal.turn.OnceCall;
import io.github.distributedsupervisor.internal.turn.ProcessServices;
import io.github.distributedsupervisor.internal.turn.RestartDelay;
import io.github.distributedsupervisor.internal.turn.RunningChild;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.transactions.StoredChild;
import io.github.distributedsupervisor.internal.turn.transactions.Transactions;
import io.github.distributedsupervisor.spi.MessageCodec;
import io.github.distributedsupervisor.test.internal.probe.HandTime;
import io.github.distributedsupervisor.test.internal.probe.TestThread;
import io.github.distributedsupervisor.test.internal.transactions.MemoryTransactions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs one child on the thread of a test, in the {@link ChildHost} that a supervisor uses. This class replaces the rest
 * of the cluster: it keeps the record, claims the child, and sends messages.
 */
final class ProbedLife implements RecordSaves, ProbedTarget, MemoryTransactions.RowLocks {

    static final SupervisorNode NODE = new SupervisorNode("probe", "probe", "127.0.0.1:0", true, false, null);
    private static final Duration NEVER = Duration.ofDays(36_500);
    private static final long LONGEST_SETBACK_MILLIS = 1_000;

    /** Ends the deliveries to a child that always meets a conflict. */
    private static final int MOST_HINTS = 100;

    private final ProbedWorld world;
    private final String name;
    /** The spec of the child that the next message starts after an end; null for none. */
    private final @Nullable StoredSpec template;

    private final HandTime time;
    final TestThread thread;
    private final MessageCodec codec;
    private final CallRules calls;
    final ChildHost host;
    final Streams streams;
    private final Transactions transactions;
    /** Null for a child that is alone and not transactional. */
    private final @Nullable ProbedRepeats repeats;

    /** Such a child has a row, and some of its answers wait for that. */
    private final boolean fastFailover;

    private ChildRecord record;
    /** What the last start has thrown, if that is an answer. */
    private Reply.@Nullable Failed answerOfStart;
    /** What has ended the last instance. */
    private InstanceEnd crash = InstanceEnd.CRASH;

    private @Nullable StopReason stopReason;
    private @Nullable Throwable failure;
    private long session;
    private int restarts;
    /** The number of the next message. Each claim creates a new mailbox, which begins with 0. */
    private long sequence;

    ProbedLife(
            ProbedWorld world,
            ChildRecord first,
            Function<StoredSpec, InstanceMaker> makers,
            Class<?> type,
            @Nullable StoredSpec template) {
        this.world = world;
        this.name = first.name();
        this.template = template;
        this.time = world.time();
        this.thread = world.threads().get();
        this.codec = world.codec();
        this.calls = world.calls();
        this.record = first;
        this.fastFailover = world.isShared() || ChildClass.of(type).fastFailover();
        this.repeats = world.isShared() || ChildClass.of(type).transactional() ? new ProbedRepeats(this, type) : null;
        this.streams = ProbedStreams.of(codec, thread, time);
        this.transactions = new MemoryTransactions(world.application().get(), this, world.messages());
        ProcessServices services = new ProcessServices(
                thread,
                time.timer(),
                codec,
                world.settings().sizeLimits(),
                time,
                world.supervisor(),
                () -> NODE,
                Objects.requireNonNullElse(world.refs(), any -> new ProbedRef(this)),
                error -> {},
                world.name(),
                null,
                () -> true,
                calls);
        this.host = new Host(new HostParts(
                this,
                (node, request) -> CompletableFuture.completedFuture(null),
                (claimed, mailbox) -> new ChildProcess(
                        name(),
                        claimed.incarnation(),
                        mailbox,
                        services,
                        makers.apply(claimed.spec()),
                        streams.invoker(),
                        new ChildThreads(thread, task -> {}, false)),
                new ProbedNode(),
                world.events(),
                time,
                time,
                world.settings()));
    }

    static ChildRecord created(StoredSpec spec, @Nullable ChildRecord previous, HandTime time) {
        long now = time.epochMillis();
        return ChildRecord.create(RunPlanner.begin(spec, now), previous, NODE.id(), UUID.randomUUID(), now);
    }

    /** Starts the successor of a child that has ended. */
    void beginAgain(StoredSpec spec) {
        record = created(spec, record, time);
        sequence = 0;
        begin();
    }

    /** Continues a child that has run before, in the place of {@link #begin}. */
    void takeOver() {
        if (record.phase() == Phase.PASSIVE) {
            planWake(record);
        } else if (takesMessages()) {
            claim(StartReason.HANDOFF);
        }
    }

    /** Returns whether a child has started on demand in the place of one that has ended. */
    boolean revive() {
        if (record.live() || template == null) {
            return false;
        }
        beginAgain(template);
        return true;
    }

    private void store(ChildRecord next) {
        if (record.live() && !next.live()) {
            world.ended().accept(record);
        }
        record = next;
    }

    private final class Host extends ChildHost {

        Host(HostParts parts) {
            super(parts);
        }

        @Override
        protected ProcessEvents newOwner(ProcessEvents.Parts shared) {
            return new Events(shared);
        }
    }

    /** Notes the failures of the child, and how it ended by itself. */
    private final class Events extends ProcessEvents {

        Events(Parts shared) {
            super(shared);
        }

        @Override
        public void failedToStart(RunningChild process, Throwable thrown) {
            failure = thrown;
            crash = process.instanceEnd();
            answerOfStart = process.answerOfStart();
            super.failedToStart(process, thrown);
        }

        @Override
        public void ended(RunningChild process, StopReason reason, @Nullable Throwable thrown) {
            stopReason = reason;
            crash = process.instanceEnd();
            failure = thrown == null ? failure : thrown;
            super.ended(process, reason, thrown);
        }

        @Override
        public void stateNotCaptured(RunningChild process, String why) {
            failure = new IllegalStateException("the state cannot be captured: " + why);
        }

        @Override
        public void stateUnreadable(RunningChild process, String why) {
            failure = new IllegalStateException("the state cannot be restored: " + why);
        }
    }

    void begin() {
        host.begin(record, StartReason.FIRST, reply -> {});
        thread.runAll();
        if (!record.established()) {
            Throwable thrown = Objects.requireNonNull(failure);
            if (thrown instanceof ChildDeclinedException declined) {
                throw declined;
            }
            if (answerOfStart != null
                    && failureOf(answerOfStart, List.of(thrown.getClass())) instanceof RuntimeException answer) {
                throw answer;
            }
            throw new ChildStartException(
                    "child '" + name() + "' failed to start: " + FailureText.summaryOf(thrown),
                    record.history().lastFailure());
        }
    }

    @Override
    public CompletableFuture<Outcome> compareAndSet(@Nullable ChildRecord expected, ChildRecord update) {
        store(update);
        restarts = Math.max(restarts, update.history().restarts()); // a tombstone has no history
        if (update.phase() == Phase.PASSIVE) {
            stopReason = StopReason.PASSIVATED;
            planWake(update);
        }
        return CompletableFuture.completedFuture(Outcome.of(true, record).stored(fastFailover));
    }

    @Override
    public @Nullable String whyNoFastFailover() {
        return null;
    }

    @Override
    public Transactions transactions() {
        return transactions;
    }

    /** Hints the child until it has no durable message that it may try now. */
    void deliverMessages() {
        for (int hints = 0; hints < MOST_HINTS && takesMessages() && hasDueMessage(); hints++) {
            hint();
        }
    }

    private boolean hasDueMessage() {
        return world.messages().heads("", 1).stream().anyMatch(head -> head.retryAt() <= time.epochMillis());
    }

    void hint() {
        transmit(
                Envelope.Kind.INVOKE, new Object[] {MessageContent.HINT}, Map.of(MessageContent.HINT, ""), reply -> {});
        awaitRestart();
    }

    @Override
    public boolean lock(StoredChild next) {
        return true; // no other node takes the child
    }

    @Override
    public void unlock(StoredChild next, boolean committed) {
        try {
            store(committed ? RecordFormat.fromBytes(next.content()) : record);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The child goes on from its row, which may have a commit that its host has not heard of. */
    @Override
    public void letGo(ChildRecord last) {
        stopReason = StopReason.SUPERSEDED;
        record = record.letGo(record.revision() + 1);
        if (record.phase() == Phase.STOPPING) {
            store(record.removed(null, time.epochMillis()));
        } else {
            thread.execute(() -> claim(StartReason.RESTART));
        }
    }

    private void planWake(ChildRecord asleep) {
        PlannedRun next = RunPlanner.first(asleep.spec());
        if (next != null) {
            time.schedule(() -> wakeIfStill(asleep), next.next() - time.epochMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void wakeIfStill(ChildRecord seen) {
        if (record == seen && record.phase() == Phase.PASSIVE) {
            resume(StartReason.WAKE);
        }
    }

    void resume(StartReason reason) {
        record = record.resumed(null, time.epochMillis());
        claim(reason);
    }

    private void claim(StartReason reason) {
        sequence = 0;
        record = record.claimedBy(NODE.id(), time.epochMillis());
        host.begin(record, reason, reply -> {});
        thread.runAll();
    }

    @Override
    public CompletableFuture<@Nullable Object> ask(
            Envelope.Kind kind, Object message, List<Class<?>> declared, Map<String, String> headers) {
        CompletableFuture<@Nullable Object> answer = new CompletableFuture<>();
        deliver(kind, message, headers, reply -> {
            if (reply instanceof Reply.Answer answered) {
                answer.complete(codec.decode(answered.payload().bytes(codec)));
            } else if (!(reply instanceof Reply.Accepted)) {
                answer.completeExceptionally(failureOf(reply, declared));
            }
        });
        return answer;
    }

    @Override
    public Exception failureOf(Reply reply, List<Class<?>> declared) {
        return world.failureOf(name, reply, declared);
    }

    @Override
    public @Nullable Object call(Envelope.Kind kind, Object message, List<Class<?>> declared)
            throws ExecutionException {
        CompletableFuture<@Nullable Object> answer = ask(kind, message, declared, Map.of());
        if (!answer.isDone()) {
            throw new IllegalStateException("child '" + name() + "', which is " + status()
                    + ", has not answered: use callAsync, then let time pass or complete what it waits for");
        }
        try {
            return answer.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public boolean tell(Envelope.Kind kind, Object message) {
        deliver(kind, message, Map.of(), reply -> {});
        return true;
    }

    void deliver(Envelope.Kind kind, Object message, Map<String, String> headers, Consumer<Reply> replyTo) {
        CurrentChild.requireNoTransaction(name(), false);
        if (!record.live()) {
            Reply kept = repeats == null ? null : repeats.receiptOf(kind, message, headers);
            if (kept != null) {
                replyTo.accept(kept);
                return;
            }
            throw new ChildNotFoundException("there is no child '" + name() + "' any more");
        }
        if (record.phase() == Phase.QUARANTINED) {
            throw new ChildUnavailableException("child '" + name() + "' is in quarantine");
        }
        if (repeats == null) {
            transmit(kind, message, headers, replyTo);
        } else {
            repeats.send(kind, message, headers, replyTo);
            settle();
        }
    }

    /** Runs what is waiting, with the repetitions that it needs. */
    void settle() {
        thread.runAll();
        awaitRestart();
        repeatMessages();
    }

    /** A rollback or a conflict is no crash, so a caller would hardly notice the next start. */
    private void awaitRestart() {
        for (long waited = 0; waited < LONGEST_SETBACK_MILLIS && restartsSoon() && !thread.isRunning(); waited++) {
            time.pass(Duration.ofMillis(1), thread::runAll);
        }
    }

    private boolean restartsSoon() {
        return record.phase() == Phase.RESTARTING && !crash.counts();
    }

    private void repeatMessages() {
        while (repeats != null && !thread.isRunning() && repeats.repeatNext()) {
            awaitRestart();
        }
    }

    boolean takesMessages() {
        return record.live() && record.phase() != Phase.QUARANTINED;
    }

    /** The reply that a call has got before the child ended; null when there is none. */
    @Nullable
    Reply receiptOf(ProbedRepeats.Sent sent) {
        byte[] remains = record.state();
        OnceCall call = sent.once() == null
                ? null
                : OnceCall.of(
                        sent.once(),
                        CallNumber.in(sent.headers()),
                        (Object[]) sent.message(),
                        sent.headers(),
                        calls,
                        codec);
        return call == null || remains == null || record.live() ? null : call.replyFrom(remains, time.epochMillis());
    }

    void transmit(Envelope.Kind kind, Object message, Map<String, String> headers, Consumer<Reply> replyTo) {
        answerOfStart = null;
        wakeIfStill(record);
        if (answerOfStart != null && kind.isAnswered()) {
            replyTo.accept(answerOfStart);
            return;
        }
        Payload payload =
                Payload.ofBytes(world.settings().sizeLimits().checkMessage("the message", name, codec.encode(message)));
        streams.transmit(
                ProbedStreams.NODE,
                new Envelope(
                        name(),
                        kind,
                        payload,
                        NEVER.toMillis(),
                        List.of(),
                        ProbedStreams.NODE,
                        session,
                        sequence++,
                        headers),
                reply -> {
                    if (reply instanceof Reply.Lost) { // as a channel does
                        session++;
                        sequence = 0;
                    }
                    replyTo.accept(reply);
                },
                host::deliver);
        thread.runAll();
    }

    /** The time of an expiry counts only after the child has gone to sleep. */
    void advance(Duration duration) {
        Duration untilAsleep = Duration.ofMillis(record.spec().passivateMillis());
        if (record.spec().notes().expireMillis() > 0 && untilAsleep.compareTo(duration) < 0) {
            pass(untilAsleep);
            pass(duration.minus(untilAsleep));
        } else {
            pass(duration);
        }
    }

    private void pass(Duration duration) {
        thread.runAll();
        time.pass(duration, thread::runAll);
        repeatMessages();
        deliverMessages();
        sweep();
    }

    /** Lets an idle child sleep, and a sleeping one expire. */
    void sweep() {
        host.stops().passivateIdle();
        thread.runAll();
        if (record.expiresAt() <= time.epochMillis()
                && world.messages().withMessages(List.of(name()), true).isEmpty()) {
            store(record.removed(null, time.epochMillis()));
        }
    }

    /** Stops the instance, if there is one, and writes its state into the record. */
    void release() {
        host.stops().release(name(), 0, "another", true, reply -> {});
        thread.runAll();
    }

    void move() {
        stop(StopReason.HANDOFF, this::release);
        if (record.live()) {
            claim(StartReason.HANDOFF);
        }
    }

    void update(StoredSpec wanted) {
        wakeIfStill(record);
        if (record.phase() != Phase.RUNNING) {
            throw notRunning();
        }
        host.update(Objects.requireNonNull(host.find(name)), wanted, NODE.id(), reply -> {});
        thread.runAll();
        if (record.phase() == Phase.RELEASED) {
            claim(StartReason.HANDOFF);
        }
    }

    /** Ends the child, whether it runs or not. */
    void end() {
        if (host.find(name) == null) {
            store(record.terminated(time.epochMillis()));
        } else {
            host.stops().terminate(name, null, 0, reply -> {});
            thread.runAll();
        }
    }

    /** Empties the tombstone. Returns whether it had anything. */
    boolean erase() {
        if (record.live()) {
            throw new ChildUnavailableException(
                    "child '" + name + "' is not purged yet, because it waits for an answer");
        }
        boolean found = !record.isPurged();
        record = found ? record.purged() : record;
        return found;
    }

    /** Changes the spec for an operator, whether the child runs or not. */
    void change(UnaryOperator<StoredSpec> update) {
        HostedChild hosted = host.find(name);
        if (hosted == null) {
            replace(record.withSpec(update.apply(record.spec())));
        } else {
            host.changeRuns(hosted, update, () -> {}, () -> {});
            thread.runAll();
        }
    }

    /** For a child that does not run. */
    void replace(ChildRecord next) {
        record = next;
        planWake(next);
    }

    void terminate() {
        stop(StopReason.TERMINATED, () -> host.stops().terminate(name(), null, 0, reply -> {}));
    }

    private void stop(StopReason reason, Runnable stop) {
        if (record.phase() != Phase.RUNNING) {
            throw notRunning();
        }
        stop.run();
        thread.runAll();
        if (host.count() > 0) {
            throw new IllegalStateException("child '" + name() + "' cannot stop yet, because it waits for an answer");
        }
        stopReason = reason;
    }

    IllegalStateException notRunning() {
        return new IllegalStateException("child '" + name() + "' does not run, but is " + status());
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public ProbedLife life() {
        return this;
    }

    ChildRecord record() {
        return record;
    }

    @Nullable
    ChildStatus status() {
        return record.live() ? ChildDescriptions.statusOf(record) : null;
    }

    Optional<Duration> restartsIn() {
        long usual = RestartDelay.millis(
                RestartBackOff.DEFAULT, name(), record.history().failures());
        HostedChild hosted = host.find(name());
        long delay = crash.counts() || hosted == null ? usual : hosted.pauseMillis();
        return record.phase() == Phase.RESTARTING
                ? Optional.of(Duration.ofMillis(record.changedAt() + delay - time.epochMillis()))
                : Optional.empty();
    }

    int restarts() {
        return restarts;
    }

    @Nullable
    StopReason stopReason() {
        return stopReason;
    }

    @Nullable
    Throwable failure() {
        return failure;
    }

    long incarnation() {
        return record.incarnation();
    }
}
