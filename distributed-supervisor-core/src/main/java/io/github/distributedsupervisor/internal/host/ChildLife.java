package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.exception.ChildDeclinedException;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.host.Departure.Kind;
import io.github.distributedsupervisor.internal.host.Departure.Stop;
import io.github.distributedsupervisor.internal.host.HostedChild.Stage;
import io.github.distributedsupervisor.internal.placement.decisions.FailedStarts;
import io.github.distributedsupervisor.internal.placement.decisions.SpecChanges;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.RestartHistory;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Portions;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessOwner;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild.Stopped;
import io.github.distributedsupervisor.internal.turn.rules.RestartDelay;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The life of a child on this node, from top to bottom: it starts, it restarts after an end of its own, and it leaves.
 * Only this class changes the {@link Stage} of a child. A change takes effect only after it was written into the
 * record. Control thread only.
 *
 * <pre>
 * STARTING    -&gt; RUNNING       started
 * STARTING    -&gt; ENDING        failedToStart
 * RUNNING     -&gt; ENDING        ended
 * ENDING      -&gt; BACKING_OFF   restart
 * BACKING_OFF -&gt; STARTING      startAgain
 * any stage   -&gt; LEAVING       leave, terminate
 * LEAVING     -&gt; RUNNING       stay
 * any stage   -&gt; GONE          forget
 * </pre>
 */
final class ChildLife {

    private static final Logger LOG = LogText.logger(ChildLife.class);

    /** For a departure for which nobody waits. */
    static final Consumer<NodeReply> NO_REPLY = reply -> {};

    private static final long SLOW_START_MILLIS = 1_000;

    /** Showing a slow start writes the record twice more, which would slow down the other large children of a busy node. */
    private static final long SLOW_LARGE_START_MILLIS = 10_000;

    final ColdStart coldStart = new ColdStart();
    final Departures departures;
    final Fencing fencing;
    final HandOffQueue handOffs;
    final AbandonedChildren abandoned;
    final LostStates lostStates;
    final ChildEvents events;
    final FailureReports failures;

    private final HostParts parts;
    private final HostedChildren children;
    private final DueRuns dueRuns;
    final ProcessOwner owner;
    private final CrashRestarts restarts;
    private final Timer control;
    private final Time time;

    /** The owner hears the events of the processes, and passes them to this class. */
    ChildLife(
            HostParts parts,
            HostedChildren children,
            DueRuns dueRuns,
            ChildEvents events,
            FailureReports failures,
            Function<ChildLife, ProcessOwner> ownerOf) {
        this.failures = failures;
        this.parts = parts;
        this.children = children;
        this.dueRuns = dueRuns;
        this.events = events;
        this.control = parts.threads().control();
        this.time = parts.time();
        this.restarts = new CrashRestarts(parts.settings().restartBackOff(), time);
        this.departures = new Departures(time, parts.settings().drainTimeout());
        this.fencing = new Fencing(parts.records(), parts.threads(), parts.node());
        this.abandoned = new AbandonedChildren(events);
        this.lostStates = new LostStates(events);
        this.handOffs = new HandOffQueue(parts.threads(), name -> {
            HostedChild child = children.find(name);
            return child != null && child.process().isUrgent();
        });
        this.owner = ownerOf.apply(this);
    }

    /** Runs an action on the control thread, unless the child has restarted or left by then. Any thread. */
    void onControl(RunningChild process, Consumer<HostedChild> action) {
        control.execute(() -> {
            HostedChild child = children.of(process);
            if (child != null) {
                action.accept(child);
            }
        });
    }

    // ---- it starts

    /** Starts the first process of a child on this node, with the spec that the node demands. */
    void start(HostedChild child) {
        if (child.woke(child.process())) {
            String name = child.name; // the timer must not keep the child in memory
            long incarnation = child.wokenIncarnation;
            boolean isLarge = child.record().bytes() > Portions.LARGE_BYTES;
            control.after(
                    isLarge ? SLOW_LARGE_START_MILLIS : SLOW_START_MILLIS, () -> showIfStarting(name, incarnation));
        }
        CompletableFuture<Optional<StoredSpec>> checked = parts.node().beforeStart(child.record());
        if (checked == null) {
            startFirstProcess(child);
        } else {
            var unused = checked.whenCompleteAsync(
                    (wanted, failure) -> startAs(child, failure == null ? wanted.orElse(null) : null), control);
        }
    }

    /** The record of a child that wakes says from the beginning that it runs. That is corrected if its start is slow. */
    private void showIfStarting(String name, long incarnation) {
        HostedChild child = children.find(name);
        if (child != null && child.wokenIncarnation == incarnation && child.is(Stage.STARTING)) {
            child.writer.changeIf(
                    record -> record.phase() == Phase.RUNNING && child.is(Stage.STARTING),
                    ChildRecord::starting,
                    () -> {});
        }
    }

    private void startAs(HostedChild child, @Nullable StoredSpec wanted) {
        if (!child.is(Stage.STARTING)) {
            return; // it was fenced meanwhile
        }
        if (wanted == null) {
            startFirstProcess(child);
        } else if (wanted.notes().suspended()
                || !wanted.type().equals(child.record().spec().type())) {
            leave(child, departures.update(child, changeTo(wanted), null), NO_REPLY);
        } else {
            write(child, changeTo(wanted), () -> {
                if (child.is(Stage.STARTING)) {
                    child.startsAs(newProcess(child));
                    startFirstProcess(child);
                }
            });
        }
    }

    private void startFirstProcess(HostedChild child) {
        children.noteSleep(child);
        child.firstStartMillis = time.millis();
        startProcess(child);
    }

    private void startProcess(HostedChild child) {
        child.process().start(child.record().state(), child.record().spec().shutdown(), owner);
        if (child.hasInterruptedStart()) { // the request has come before the process began
            child.process().limitStart();
        }
    }

    private RunningChild newProcess(HostedChild child) {
        return parts.processes().apply(child.record(), child.mailbox);
    }

    /** Its {@code onStart} has returned. */
    void started(HostedChild child) {
        RunningChild process = child.process();
        boolean followsRow = child.writer.followsRow(process);
        child.writer.changeIf(
                record -> record.phase() != Phase.RUNNING || record.followsRow() != followsRow,
                record -> record.running(FailedStarts.afterStart(record.history()), time.epochMillis())
                        .followsRow(followsRow),
                () -> {
                    if (child.leaving()) {
                        return; // it is being stopped
                    }
                    child.opens(time.millis());
                    process.open();
                    events.started(child, child.takeStartReason());
                    coldStart.begun();
                    child.answerStart(NodeReply.ok(process.incarnation()));
                    child.runDeferred();
                    dueRuns.setAlarm(child);
                });
    }

    // ---- it gets another spec

    /** See {@link ChildHost#update}. */
    void update(HostedChild child, StoredSpec wanted, @Nullable String target, Consumer<NodeReply> replyTo) {
        if (SpecChanges.needsStop(child.record().spec(), wanted)) {
            leave(
                    child,
                    departures.update(child, changeTo(wanted), target),
                    reply -> replyTo.accept(child.ifStillOwn(reply)));
            return;
        }
        Runnable follow = () -> {
            child.process().follow(wanted.answers(), wanted.shutdown());
            children.noteSleep(child);
            dueRuns.setAlarm(child);
            replyTo.accept(child.ifStillOwn(ok(child)));
        };
        write(child, changeTo(wanted), follow, () -> replyTo.accept(NodeReply.RETRY));
    }

    private UnaryOperator<ChildRecord> changeTo(StoredSpec wanted) {
        return record -> record.withSpec(SpecChanges.merge(record.spec(), wanted, time.epochMillis()));
    }

    // ---- it ends by itself, and restarts

    void failedToStart(HostedChild child, Throwable thrown, ChildFailure failure) {
        if (child.leaving()) {
            return; // the running stop does the rest
        }
        if (child.process().instanceEnd().reported()) {
            events.notRenewed(child, StopReason.CRASHED);
        }
        Reply.Failed answer = child.process().answerOfStart();
        if (child.hasInterruptedStart()) {
            child.ends(time.millis());
            backOff(
                    child,
                    new CrashRestarts.Decision(
                            child.record().history(), CrashRestarts.Next.RESTART, 0, child.rollbacks));
        } else if (thrown instanceof ChildDeclinedException) {
            LOG.info("child '{}' declined to start: {}", child.name, failure.message());
            remove(child, FailureText.withoutStack(failure), NodeReply.declined(failure.message()));
        } else if (answer != null && !CrashRestarts.hasMuchToLose(child.record())) {
            removeUnwanted(child, failure, answer);
        } else if (CrashRestarts.repeatsStart(child.record(), child.wasTransactional(), thrown)) {
            failures.failedToStartAgain(child.name, child.record().spec().type(), failure);
            if (answer != null) {
                answerWaitingCalls(child, answer);
            }
            restart(child, failure);
        } else {
            remove(child, failure, NodeReply.failed(failure));
        }
    }

    /** They get the answer of {@code onStart} only if no other node can have had the child since their arrival. */
    private void answerWaitingCalls(HostedChild child, Reply.Failed answer) {
        Consumer<Reply> calls = child.mailbox.takeCalls(child.record().hasReceipts(time.epochMillis()));
        if (child.lease == null || child.lease.holds()) {
            calls.accept(answer);
        } else {
            child.mailbox.returnWaiting(); // so that no later message overtakes them
            calls.accept(Reply.Refused.NOT_HERE);
        }
    }

    /** It has crashed or stopped by itself. */
    void ended(HostedChild child, StopReason reason, @Nullable ChildFailure failure) {
        if (child.leaving()) {
            // the running stop does the rest, unless it is given up
            child.endsWhileLeaving(() -> ended(child, reason, failure));
        } else if (child.wasCreatedInVain()) {
            events.stopped(child, StopReason.NORMAL, null, 0);
            remove(child, null, NodeReply.RETRY);
        } else if ((failure != null && !child.process().instanceEnd().counts())
                || RestartDelay.isRestarted(child.record().spec().restart(), reason)) {
            restart(child, failure);
        } else {
            remove(child, failure, NodeReply.RETRY);
        }
    }

    private void remove(HostedChild child, @Nullable ChildFailure failure, NodeReply toStarters) {
        leave(child, departures.ownEnd(failure), removed -> child.answerStart(child.ifStillOwn(toStarters)));
    }

    /** Its {@code onStart} has thrown an answer, such as for an unknown id. Only the row of an earlier child stays. */
    private void removeUnwanted(HostedChild child, ChildFailure failure, Reply.Failed answer) {
        ChildRecord record = child.record();
        NodeReply reply = NodeReply.answered(failure, answer, record.state() != null);
        if (record.established() || record.followsRow() || record.state() != null) {
            remove(child, failure, reply);
            return;
        }

        leave(child, departures.ownEnd(failure), removed -> {
            Consumer<NodeReply> starters = child.takeStartWaiters();
            NodeReply certain = child.ifStillOwn(reply);
            var unused = parts.records()
                    .erase(child.record())
                    .whenCompleteAsync(
                            (erased, unknown) -> {
                                children.neverRan(record);
                                starters.accept(certain);
                            },
                            control);
        });
    }

    private void restart(HostedChild child, @Nullable ChildFailure failure) {
        long now = time.millis();
        CrashRestarts.Decision decision = restarts.decide(
                child.record(),
                child.process().isEntity(),
                new CrashRestarts.Life(child.is(Stage.STARTING), child.ends(now), now - child.firstStartMillis),
                child.process().instanceEnd(),
                failure,
                child.rollbacks,
                FailedStarts.isUnreadable(failure) ? nodesFor(child.record()) : 1);
        child.rollbacks = decision.rollbacks();
        switch (decision.next()) {
            case RESTART, MOVE -> backOff(child, decision);
            case FAIL_CALLS_THEN_MOVE, FAIL_CALLS_THEN_SLEEP -> {
                String why = Objects.requireNonNull(failure).message();
                child.mailbox.failCalls("can start on no node: " + why);
                backOff(child, decision);
            }
            case SLEEP ->
                write(
                        child,
                        record -> record.resting(decision.history(), time.epochMillis()),
                        () -> forget(child, null));
            case QUARANTINE -> quarantine(child, decision.history());
        }
    }

    private int nodesFor(ChildRecord record) {
        NodePin pin = record.spec().pin();
        return pin != null && pin.required()
                ? 1
                : parts.node().countNodesFor(record.spec().type());
    }

    private void backOff(HostedChild child, CrashRestarts.Decision decision) {
        write(child, record -> record.restarting(decision.history(), time.epochMillis()), () -> {
            if (child.leaving()) {
                return; // it was fenced while the crash was written, and nobody would stop a new instance
            }
            RunningChild next = newProcess(child);
            child.backOffEnd = time.epochMillis() + decision.delayMillis();
            child.backsOff(next);
            child.runDeferred();
            Runnable backOffIsOver = () -> onControl(next, current -> startAgain(current, decision.next()));
            if (decision.delayMillis() == 0) {
                backOffIsOver.run();
            } else {
                parts.threads().timer().after(decision.delayMillis(), backOffIsOver);
            }
        });
    }

    private void startAgain(HostedChild child, CrashRestarts.Next next) {
        if (!child.is(Stage.BACKING_OFF)) {
            return;
        }
        if (next == CrashRestarts.Next.FAIL_CALLS_THEN_SLEEP) {
            leave(child, departures.rest(), NO_REPLY);
            return;
        }
        boolean stays = next == CrashRestarts.Next.RESTART || abandoned.threadsOf(child) != null;
        String other = stays ? null : parts.node().nextNodeFor(child.record());
        if (other == null) {
            child.startsAgain();
            startProcess(child);
        } else {
            leave(child, departures.handOff(child, other, true), NO_REPLY);
        }
    }

    private void quarantine(HostedChild child, RestartHistory history) {
        write(child, record -> record.quarantined(history, time.epochMillis()), () -> {
            RestartIntensity intensity = child.record().spec().intensity();
            ChildFailure last = history.lastFailure();
            LOG.error(
                    "child '{}' is quarantined: more than {} restarts within {}, or two fatal errors; the last failure: {}",
                    child.name,
                    intensity.maxRestarts(),
                    intensity.within(),
                    last == null ? "none" : last.summary());
            events.quarantined(child.record());
            forget(child, null);
        });
    }

    // ---- it leaves

    /** Lets a settled child leave for good. Its record says so before it stops, so that no node starts it again. */
    void terminate(HostedChild child, Consumer<NodeReply> replyTo) {
        child.addStartWaiter(replyTo);
        Runnable leave =
                () -> leave(child, departures.termination(child), reply -> child.answerStart(child.ifStillOwn(reply)));
        if (child.is(Stage.BACKING_OFF)) {
            leave.run();
        } else {
            child.leaves();
            write(child, record -> record.stopping(time.epochMillis()), leave);
        }
    }

    /** Stops an instance that was replaced by another one. Its record stays as it is. */
    void stopReplaced(HostedChild child) {
        leave(child, departures.replacement(child), NO_REPLY);
    }

    /** Stops a child because it may run on another node. Completes when its process has stopped. */
    CompletableFuture<?> fence(HostedChild child) {
        Departure departure = departures.fencing(child);
        if (!child.leaving()) {
            return stopAndLeave(child, departure, NO_REPLY);
        }
        // it may still run, until its record is written. A child whose stop is given up is fenced in stay()
        return child.abandoned() || child.process().giveUpStop()
                ? CompletableFuture.completedFuture(null)
                : stopProcess(child, departure, Objects.requireNonNull(departure.stop()));
    }

    /**
     * The one procedure for leaving: stops the process, tells the listeners, waits until no thread runs the child's
     * code, writes the last change, and forgets the child.
     *
     * @param replyTo hears OK when a hand-off or removal is written, and RETRY when the child does not leave now
     */
    void leave(HostedChild child, Departure departure, Consumer<NodeReply> replyTo) {
        var unused = stopAndLeave(child, departure, replyTo);
    }

    /** Completes when the process has stopped. */
    private CompletableFuture<?> stopAndLeave(HostedChild child, Departure departure, Consumer<NodeReply> replyTo) {
        Stop stop = departure.stop();
        if (stop != null && stop.mayStay() && threadsInTheWay(child, departure) != null) {
            replyTo.accept(NodeReply.RETRY);
            return CompletableFuture.completedFuture(null);
        }
        child.leaves();
        if (stop == null) {
            events.notRenewed(child, departure.kind().usualReason());
            letGo(child, departure, null, replyTo);
            return CompletableFuture.completedFuture(null);
        }
        // a stop that was under way when the child was fenced or replaced ends first, and tells its own reason
        Executor next = departure.kind().isOwned() ? Runnable::run : control;
        return stopProcess(child, departure, stop)
                .thenAcceptAsync(
                        stopped -> {
                            if (stop.mayStay() && stopped.end() == Stopped.End.GIVEN_UP) {
                                stay(child);
                                replyTo.accept(NodeReply.RETRY);
                            } else {
                                afterStop(child, departure, stop, stopped, replyTo);
                            }
                        },
                        next);
    }

    /** The threads of earlier instances, if the child could start on another node after this departure. Null for none. */
    private @Nullable CompletableFuture<?> threadsInTheWay(HostedChild child, Departure departure) {
        String target = departure.target();
        boolean elsewhere = departure.kind().isOwned()
                && departure.kind().keepsState()
                && (target == null || !child.record().hostedBy(target));
        return elsewhere ? abandoned.threadsOf(child) : null;
    }

    /** Seals the mailbox, and stops the process after its current message. Completes on the control thread. */
    private CompletableFuture<Stopped> stopProcess(HostedChild child, Departure departure, Stop stop) {
        Kind kind = departure.kind();
        RunningChild process = child.process();
        if (kind.isOwned() && kind.keepsState() && (process.isReentrant() || process.isListener())) {
            child.mailbox.sealAtStop(departure.target());
        } else {
            child.mailbox.seal(departure.target());
        }
        if (!kind.isOwned()) {
            process.giveUpCheckpoint();
        }
        Duration giveUpAfter = stop.mayStay() ? parts.settings().handoffTimeout() : null;
        return process.stop(stop.reason(), kind.keepsState(), stop.limit(), giveUpAfter)
                .thenApplyAsync(
                        stopped -> {
                            abandoned.report(child, stopped);
                            if (kind == Kind.FENCING) {
                                fencing.keep(child, stopped.state());
                            }
                            return stopped;
                        },
                        control);
    }

    /** Its stop was given up, because it was busy for too long. */
    private void stay(HostedChild child) {
        if (fencing.stops(child.record())) {
            leave(child, departures.fencing(child), NO_REPLY);
            return;
        }
        Runnable missedEnd = child.stays();
        child.mailbox.unseal();
        if (missedEnd == null) {
            child.runDeferred();
            dueRuns.setAlarm(child);
        } else {
            missedEnd.run();
        }
    }

    private void afterStop(
            HostedChild child, Departure departure, Stop stop, Stopped stopped, Consumer<NodeReply> replyTo) {
        Kind kind = departure.kind();
        if (kind.isOwned() && kind.keepsState()) {
            lostStates.check(child, stopped, stop.limit(), departures.drain());
        }
        events.stopped(child, stop.reason());
        if (!child.abandoned() || kind == Kind.REMOVAL) {
            letGo(child, departure, stopped.state(), replyTo);
            return;
        }
        UnaryOperator<ChildRecord> abandonment = stop.ifAbandoned();
        if (abandonment != null) {
            write(child, abandonment, () -> {});
            replyTo.accept(NodeReply.RETRY); // the coordinator must not wait for this child
        }
        Consumer<NodeReply> later = abandonment == null ? replyTo : NO_REPLY;
        // while a thread runs the code of the child, it must not start on another node
        var unused = child.process()
                .whenIdle()
                .whenCompleteAsync((idle, failure) -> letGo(child, departure, stopped.state(), later), control);
    }

    /** Writes the last change and forgets the child. One that this node does not own any more is forgotten first. */
    private void letGo(HostedChild child, Departure departure, byte @Nullable [] state, Consumer<NodeReply> replyTo) {
        CompletableFuture<?> threads = threadsInTheWay(child, departure);
        if (threads != null && !threads.isDone()) {
            replyTo.accept(NodeReply.RETRY); // the coordinator must not wait for this child
            var unused =
                    threads.whenCompleteAsync((idle, failure) -> letGo(child, departure, state, NO_REPLY), control);
            return;
        }
        UnaryOperator<ChildRecord> change = departure.change().with(state);
        switch (departure.kind()) {
            case SLEEP, SHUTDOWN -> write(child, change, () -> forget(child, null));
            case HAND_OFF -> {

                // without a reply, the coordinator would never move it again
                Runnable notWritten = () -> replyTo.accept(NodeReply.RETRY);
                write(child, change, () -> handOver(child, departure.target(), replyTo), notWritten);
            }
            case REMOVAL -> {
                NodeReply removed = ok(child);
                write(child, change, () -> {
                    replyTo.accept(removed);
                    forget(child, null);
                });
            }
            case FENCING -> {
                forget(child, null);
                fencing.release(child, change);
            }
            case REPLACEMENT -> {
                forget(child, null);
                if (child.followsRow()) {
                    parts.records().letGo(child.record());
                }
                parts.node().replacedHasLeft(child.name);
            }
        }
    }

    private void handOver(HostedChild child, @Nullable String target, Consumer<NodeReply> replyTo) {
        forget(child, target);
        replyTo.accept(ok(child));
        if (target == null) {
            handOffs.ended(child.name);
        } else {
            NodeRequest claim =
                    new ChildRequest.Claim(child.name, child.record().incarnation(), StartReason.HANDOFF);
            var unused = parts.peers()
                    .apply(target, claim)
                    .whenCompleteAsync((reply, failure) -> handOffs.ended(child.name), Runnable::run);
        }
    }

    /**
     * Removes a child from this node, and returns its waiting messages to their senders.
     *
     * @param betterNode where the senders should look for the child first; null when this is not known
     */
    private void forget(HostedChild child, @Nullable String betterNode) {
        child.hasLeft();
        dueRuns.forget(child);
        children.remove(child);
        child.mailbox.seal(betterNode);
        child.answerStart(NodeReply.RETRY);
        child.runDeferred();
    }

    private static NodeReply ok(HostedChild child) {
        return NodeReply.ok(child.record().incarnation());
    }

    /** Changes the record of a child after its earlier changes are written, then runs an action. */
    void write(HostedChild child, UnaryOperator<ChildRecord> update, Runnable then) {
        write(child, update, then, () -> {});
    }

    /** @param otherwise runs instead when the change was not written */
    void write(HostedChild child, UnaryOperator<ChildRecord> update, Runnable then, Runnable otherwise) {
        child.writer.change(update, then, otherwise);
    }
}
