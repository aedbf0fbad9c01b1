package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.transactions.DurableListener;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one incarnation of a child on this node, through its {@link Stage}s. Orders of the supervisor (start, stop) come
 * first, then timers that are due, then background steps and messages in turn.
 */
public final class ChildProcess implements RunningChild, ChildThread.Steps {

    /** After so many steps, other children get the thread. */
    private static final int STEPS_IN_A_ROW = 64;

    private static final int CAPTURE_WAITS = -1;

    /** An answer that is open for longer, such as that to a long poll, no longer keeps other messages out of a stop. */
    private static final Duration SHORT_ANSWER = Duration.ofSeconds(2);

    private enum Stage {
        /** {@code onStart} has not returned, or the host has not recorded that. */
        STARTING,
        /** Takes turns. */
        OPEN,
        /** {@code onStop} is about to run, or runs. */
        STOPPING,
        /** Has ended for its host. A thread may still run code that has ignored its interruption. */
        OVER
    }

    private final String name;
    private volatile long incarnation;
    private final Mailbox mailbox;
    private final ProcessServices services;
    private final OwnerLink owner = new OwnerLink(this);
    private final ChildThread thread;
    private final Ending ending;
    private final ChildObject child;
    private final ChildTimers timers;

    /** Lets other work follow each timer, because a timer that is slower than its period is always due. */
    private boolean timerRanLast;

    private final ChildInstance instance;
    private final Turns turns;
    private final StopLimits limits;
    private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.STARTING);
    private volatile Shutdown shutdown = Shutdown.infinity();

    /** The next step of the start, until it runs. */
    private volatile @Nullable Runnable start;

    private volatile boolean stopIsOrdered;

    private final LimitedMethod starting;
    private final AtomicBoolean startLimited = new AtomicBoolean();

    /** The stops that wait for open turns. Used only by the thread that runs the child. */
    private List<StopOrder> postponedStops = List.of();

    private volatile @Nullable StopOrder canBeGivenUp;
    private volatile @Nullable StopReason ownEnd;

    /** Null unless it is a listener that has started. */
    private volatile QueueOwner.@Nullable Attempts attempts;

    /** Whether it was over before it got its thread, so that the next instance may run. Used only by that thread. */
    private boolean late;

    /** The step of the last {@link #captureIfChanged}, or {@link #CAPTURE_WAITS}. */
    private volatile int capturedStep;

    /** With the shared threads of the services, and without streams. */
    public ChildProcess(String name, long incarnation, Mailbox mailbox, ProcessServices services, InstanceMaker maker) {
        this(
                name,
                incarnation,
                mailbox,
                services,
                maker,
                Invoker.PLAIN,
                new ChildThreads(services.executor(), task -> {}, false));
    }

    public ChildProcess(
            String name,
            long incarnation,
            Mailbox mailbox,
            ProcessServices services,
            InstanceMaker maker,
            Invoker invoker,
            ChildThreads threads) {
        this.name = name;
        this.incarnation = incarnation;
        this.mailbox = mailbox;
        this.services = services;
        this.thread = new ChildThread(threads, this);
        this.ending = new Ending(name, services.fatal());
        this.child = new ChildObject(name, maker, ending);
        this.timers = new ChildTimers(services.timer(), thread::wake);
        this.instance =
                new ChildInstance(new InstanceParts(child, ending, owner, thread, mailbox, services), timers, invoker);
        this.turns = instance.turns;
        this.limits = new StopLimits(services.timer(), thread.slot, ending);
        this.starting = new LimitedMethod(limits);
    }

    // ---- starting

    @Override
    public void start(byte @Nullable [] state, Shutdown newShutdown, ProcessOwner newOwner) {
        shutdown = newShutdown;
        owner.connect(newOwner);
        mailbox.setConsumer(thread::wake);
        Runnable order = () -> create(state);
        start = order;
        thread.order(order);
        newOwner.busy(this);
    }

    /** Leaves {@code onStart} to a step of its own, because the lease can end during this one. */
    private void create(byte @Nullable [] state) {
        if (isOver() || starting.isOver()) {
            return; // abandoned before it began
        }
        Throwable failure = instance.create(state);
        if (failure == null) {
            Runnable next = this::callOnStart;
            start = next;
            thread.orders().addFirst(next);
        } else {
            endStart(failure);
        }
    }

    private void callOnStart() {
        if (isOver() || starting.isOver()) {
            child.dispose();
            return;
        }
        if (ending.wasInterrupted()) {
            Thread.currentThread().interrupt(); // the end of the last step has cleared it
        }
        endStart(instance.start());
    }

    private void endStart(@Nullable Throwable failure) {
        if (!starting.end() || isOver()) {
            Thread.interrupted(); // the interruption was for onStart, not for onStop
            instance.stop(StopReason.SUPERSEDED, failure == null);
        } else if (failure == null) {
            attempts = child.get() instanceof QueueOwner queue ? queue.attempts() : null;
            owner.owner().started(this);
        } else {
            finish();
            owner.owner().failedToStart(this, failure);
        }
    }

    @Override
    public void limitStart() {
        if (owner.isConnected() && !starting.isOver() && startLimited.compareAndSet(false, true)) {
            starting.limit(shutdown, () -> {
                finish();
                thread.wake(); // a start that waits for the lease disposes of its object
                owner.owner().abandoned(this);
                owner.owner()
                        .failedToStart(
                                this, new SupervisorException("onStart did not return and ignored its interruption"));
            });
        }
    }

    @Override
    public void open() {
        stage.compareAndSet(Stage.STARTING, Stage.OPEN);
        thread.wake();
    }

    // ---- steps

    @Override
    public void runSteps(boolean watched) {
        late = isOver();
        if (watched && owner.isConnected()) { // a process can be woken before its start
            owner.owner().busy(this);
        }
        LogContext log = new LogContext(services.name(), name, incarnation);
        for (int i = 0; (i < STEPS_IN_A_ROW || isOver()) && step(log); i++) {
            Thread.interrupted();
        }
        turns.transactions().rest();
    }

    /** Runs one order or turn. Returns false when there is nothing to do. */
    private boolean step(LogContext log) {
        log.enter(); // each time, because the child's code may have cleared the MDC
        Runnable leaveContext = child.enterContexts();
        try {
            return step();
        } finally {
            leaveContext.run();
        }
    }

    private boolean step() {
        boolean permitted = services.permit().getAsBoolean(); // read only once, because it can change during this step
        Runnable order = thread.orders().peek();
        if (order != null) {
            if (waitsForLease(order, permitted)) {
                return false;
            }
            thread.orders().poll();
            obey(order, permitted);
            return endIfRequested();
        }
        if (!isOpen()) {
            return false;
        }
        if (mustWait()) {
            return permitted && workForAnswer();
        }
        if (ending.isRequested()) {
            return endIfRequested();
        }
        // without the permit, this process may have been paused, and the child may now run on another node
        return permitted && (!turns.transactions().waits() || turns.overtake()) && takeTurn() && endIfRequested();
    }

    private void obey(Runnable order, boolean permitted) {
        if (!mustWait()) {
            thread.countStep();
        }
        boolean starts = order.equals(start);
        start = starts ? null : start;
        if (starts && !permitted) {
            finish(); // a stop arrived before the start could go on
        }
        order.run();
        continueStops();
    }

    /** Returns false when there is none. */
    private boolean takeTurn() {
        thread.countStep();
        if (turns.waiting() == Turns.Waiting.DURABLE_MESSAGE && instance.receive()) {
            return true;
        }
        boolean messageFirst = turns.waiting() == Turns.Waiting.MESSAGE && mailbox.hasNext();
        boolean othersFirst = timerRanLast;
        timerRanLast = false;
        if (!messageFirst && !othersFirst && timers.anyDue()) {
            Work due = timers.takeNext();
            if (due != null) {
                timerRanLast = due.kind() == TurnRules.WorkKind.TIMER;
                turns.take(due);
            }
            return true;
        }
        if (!messageFirst && (instance.background.runNext(false) || instance.receive())) {
            return true;
        }
        Delivery delivery = turns.holdTooMuch() ? null : mailbox.poll();
        if (delivery != null) {
            long now = services.time().nanos();
            if (delivery.isExpired(now)) { // the caller has stopped waiting, or is about to
                delivery.reply(delivery.canBeLate() ? Reply.Refused.LATE : Reply.Refused.NOT_HERE);
            } else {
                instance.handle(delivery, now);
            }
        }
        return delivery != null || (othersFirst && timers.anyDue());
    }

    /** Runs background work that the open answer may depend on. After a crash in it, that answer would never come. */
    private boolean workForAnswer() {
        boolean ran = instance.background.runNext(holdsOtherWork());
        if (ran && ending.crashed()) {
            turns.cutShort();
            continueStops();
            return endIfRequested();
        }
        return ran;
    }

    @Override
    public boolean anyLeft() {
        boolean waiting = isOpen()
                && (!turns.transactions().waits() || turns.canOvertake())
                && (mustWait()
                        ? instance.background.hasNext(holdsOtherWork())
                        : (mailbox.hasNext() && !turns.holdTooMuch())
                                || timers.anyDue()
                                || instance.hasDurableMessages()
                                || instance.background.hasNext(false));
        Runnable order = thread.orders().peek();
        if (!waiting && order == null) {
            return false; // without asking for the permit, which reads two clocks
        }
        boolean permitted = services.permit().getAsBoolean();
        return (waiting && permitted) || (order != null && !waitsForLease(order, permitted));
    }

    /** Whether an order is a step of the start, nothing has ended the start, and this node may not run children now. */
    private boolean waitsForLease(Runnable order, boolean permitted) {
        return order.equals(start) && !permitted && !stopIsOrdered && !isOver();
    }

    /** Whether messages and timers must wait until the open turns are complete. */
    private boolean mustWait() {
        return turns.anyOpen() && (!isReentrant() || ending.isRequested());
    }

    /** A reentrant child that waits to end may need any of its work for its open answers. */
    private boolean holdsOtherWork() {
        return !isReentrant() || ending.crashed();
    }

    @Override
    public void run(DueRun run) {
        timers.now(() -> instance.workFor(run));
    }

    @Override
    public void mergeState(byte[] other, byte @Nullable [] common) {
        thread.order(() -> {
            if (isOpen()) {
                instance.mergeState(other, common);
            }
        });
    }

    @Override
    public void captureIfChanged(Consumer<byte[]> keep) {
        if (!needsCapture() || capturedStep == thread.step() || capturedStep == CAPTURE_WAITS) {
            return;
        }
        capturedStep = CAPTURE_WAITS;
        thread.order(() -> {
            boolean betweenMessages = isOpen() && !mustWait() && !ending.isRequested();
            capturedStep = betweenMessages ? thread.step() : 0;
            if (betweenMessages) {
                instance.state.captureAhead(keep);
            }
        });
        thread.wakeOnReserve();
    }

    // ---- ending by itself

    /** Ends the child if it has asked for that or has crashed. Returns whether there may be more to do. */
    private boolean endIfRequested() {
        if (isOver()) {
            return !thread.orders().isEmpty();
        }
        if (turns.anyOpen() && !(isReentrant() && ending.crashed())) {
            if (ending.isRequested()) {
                turns.limitOpenTurns();
            }
            return !thread.orders().isEmpty();
        }
        if (ending.isRequested() && isOpen()) {
            beginStop();
            if (!ending.crashed()) {
                ownEnd = StopReason.NORMAL;
            } else if (ending.kind().counts() && !ending.wasInterrupted()) { // else a stop has probably caused it
                ownEnd = StopReason.CRASHED;
            }
            endByItself();
        }
        return true;
    }

    private void endByItself() {
        LimitedMethod stopping = new LimitedMethod(limits);
        // onStop runs anyway when a child stops by itself
        boolean brutal = shutdown.mode() == Shutdown.Mode.BRUTAL_KILL;
        stopping.limit(brutal ? Shutdown.timeout(StopLimits.BRUTAL_TIMEOUT) : shutdown, () -> {
            finish();
            owner.owner().abandoned(this);
            owner.owner().ended(this, ending.reason(), ending.failure());
        });
        instance.end();
        if (stopping.end()) {
            finish();
            owner.owner().ended(this, ending.reason(), ending.failure());
        }
    }

    // ---- stopping by order

    @Override
    public CompletableFuture<Stopped> stop(
            StopReason reason, boolean capture, Shutdown stopLimits, @Nullable Duration giveUpAfter) {
        StopOrder stop = new StopOrder(reason, capture, stopLimits);
        stopIsOrdered = true;
        Runnable order = () -> {
            thread.order(() -> stop(stop));
            thread.wakeOnReserve();
        };
        if (attempts != null && giveUpAfter != null) {
            Runnable resume = attempts.holdWhenIdle(order);
            stop.cancelWhenDone(List.of(resume::run));
        } else {
            order.run();
        }
        if (giveUpAfter != null) {
            canBeGivenUp = stop;
            stop.cancelWhenDone(List.of(limits.after(giveUpAfter, () -> giveUp(stop))));
        } else {
            limit(stop);
        }
        return stop.result;
    }

    private void stop(StopOrder stop) {
        if (!isOver() && turns.anyOpen()) {
            postpone(stop);
            return;
        }
        endIfRequested(); // the child may have asked for its end before this stop
        if (isOver()) {
            if (!stop.result.isDone()) { // a stop that was given up must leave the mailbox to the next instance
                mailbox.stopBegins();
            }
            disposeOfAbandoned(stop);
            stop.end(Stopped.End.DONE, null);
        } else if (stop.decide()) {
            mailbox.stopBegins();
            limit(stop);
            beginStop();
            byte[] state = instance.captureAndStop(stop.reason, stop.capture, stop.callsOnStop());
            finish();
            stop.end(Stopped.End.DONE, state);
        }
    }

    /**
     * Lets a stop wait for the open turns. A reentrant child handles messages meanwhile. New ones first wait for a moment,
     * so that short answers can end without being followed by others.
     */
    private void postpone(StopOrder stop) {
        postponedStops = Stream.concat(postponedStops.stream(), Stream.of(stop))
                .filter(each -> !each.result.isDone())
                .toList();
        if (isReentrant() && stop.postpone()) {
            mailbox.pause();
            stop.cancelWhenDone(List.of(limits.after(SHORT_ANSWER.minus(turns.ageOfOldestOpen()), mailbox::endPause)));
        }
    }

    private void continueStops() {
        List<StopOrder> stops = postponedStops;
        if (!stops.isEmpty() && !turns.anyOpen()) {
            postponedStops = List.of();
            stops.forEach(this::stop);
        }
    }

    /** Stops a child that was abandoned and whose method has returned since. Does nothing for any other child. */
    private void disposeOfAbandoned(StopOrder stop) {
        if (child.isDisposed()) {
            return;
        }
        if (ending.terminates() && child.isDurable()) {
            ending.takeBack(); // its tombstone would lack the receipt
        }
        if (ending.isRequested() && !ending.crashed()) {
            ownEnd = StopReason.NORMAL; // it has finished its work after all
        }
        instance.stop(stop.reason, stop.callsOnStop() && !late);
    }

    /** When the time is over, the child is interrupted. After twice the time, it is abandoned. */
    private void limit(StopOrder stop) {
        stop.cancelWhenDone(
                limits.start(stop.shutdown, stop.unlessDone(this::hurry), stop.unlessDone(() -> abandon(stop))));
    }

    @Override
    public void hurry() {
        if (attempts != null) {
            attempts.interrupt();
        }
        limits.interrupt();
        thread.order(turns::cutShort);
        thread.wakeOnReserve();
    }

    /** Ends a child whose thread does not return. */
    private void abandon(StopOrder stop) {
        // the child may already have stopped by itself and been abandoned
        Stopped.End end = isOver() ? Stopped.End.DONE : Stopped.End.ABANDONED;
        mailbox.stopBegins();
        finish();
        stop.end(end, null);
    }

    @Override
    public boolean giveUpStop() {
        StopOrder stop = canBeGivenUp;
        return stop != null && giveUp(stop);
    }

    /** Returns false when the stop has begun or was given up before. */
    private boolean giveUp(StopOrder stop) {
        boolean now = stop.decide();
        if (now) {
            stop.end(isOver() ? Stopped.End.DONE : Stopped.End.GIVEN_UP, null);
        }
        return now;
    }

    private void beginStop() {
        stage.updateAndGet(current -> current == Stage.OVER ? current : Stage.STOPPING);
        turns.transactions().rest();
        turns.cutShort();
        timers.close();
    }

    void finish() {
        stage.set(Stage.OVER);
        ending.hear(Ending.Heard.OWN_THREAD);
        timers.close();
        instance.abandon();
    }

    private boolean isOpen() {
        return stage.get() == Stage.OPEN;
    }

    private boolean isOver() {
        return stage.get() == Stage.OVER;
    }

    // ---- what the host asks and tells, on any thread

    @Override
    public String name() {
        return name;
    }

    @Override
    public long incarnation() {
        return incarnation;
    }

    @Override
    public void continueAs(long newIncarnation) {
        incarnation = newIncarnation;
        child.maker.continuedAs(newIncarnation);
    }

    @Override
    public void follow(Set<String> answers, Shutdown newShutdown) {
        instance.ends.follow(answers);
        shutdown = newShutdown;
    }

    @Override
    public void wake() {
        thread.wake();
    }

    @Override
    public void giveUpCheckpoint() {
        instance.giveUpSaves();
    }

    @Override
    public @Nullable StopReason ownEnd() {
        return ending.terminates() ? StopReason.TERMINATED : ownEnd;
    }

    @Override
    public int currentStep() {
        int step = thread.slot.watch() || mustWait() ? thread.step() : 0;
        return attempts != null ? attempts.oldest() : step;
    }

    @Override
    public StackTraceElement[] currentStack() {
        return attempts != null ? attempts.stackOfOldest() : thread.slot.stack();
    }

    @Override
    public Runnable interruptionOfCurrent() {
        return attempts != null ? attempts.interruptionOfCurrent() : () -> {};
    }

    @Override
    public Map<String, Long> recall(String publisher) {
        return attempts != null ? attempts.recall(publisher) : Map.of();
    }

    @Override
    public CompletableFuture<@Nullable Void> whenIdle() {
        return thread.slot.whenIdle();
    }

    @Override
    public boolean needsDatabase() {
        return isDurable() || isListener();
    }

    @Override
    public boolean isListener() {
        return child.maker.factory() instanceof DurableListener.Factory;
    }

    @Override
    public boolean isEntity() {
        return Optional.ofNullable(child.maker.factory())
                .flatMap(ChildFactory::childClass)
                .filter(type -> ChildClass.of(type).entity())
                .isPresent();
    }

    @Override
    public boolean isDurable() {
        return child.isDurable();
    }

    @Override
    public boolean isTransactional() {
        return turns.areTransactional();
    }

    @Override
    public Reply.@Nullable Failed answerOfStart() {
        return instance.answerOfStart;
    }

    @Override
    public boolean isReentrant() {
        return child.traits().reentrant();
    }

    @Override
    public boolean isUrgent() {
        return thread.isUrgent();
    }

    @Override
    public boolean isSaving() {
        return turns.isCommitting();
    }

    @Override
    public boolean awaitsAnswer() {
        return turns.anyOpen();
    }

    @Override
    public boolean delaysStop() {
        return thread.runs() || turns.anyOpen() || (attempts != null && attempts.any());
    }

    @Override
    public boolean needsCapture() {
        return instance.needsCapture();
    }

    @Override
    public boolean hasCrashed() {
        return ending.crashed();
    }

    @Override
    public InstanceEnd instanceEnd() {
        return ending.kind();
    }

    @Override
    public boolean hasTimers() {
        return timers.anyActive() || instance.awaitsDurableMessages() || instance.background.isActive();
    }
}
