package io.github.distributedsupervisor.internal.turn.process;

import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.topics.Publication;
import io.github.distributedsupervisor.internal.turn.TransactionQueue.Waiting;
import io.github.distributedsupervisor.internal.turn.Turns;
import io.github.distributedsupervisor.internal.turn.Work;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.hosting.ChildThreads;
import io.github.distributedsupervisor.internal.turn.hosting.InstanceMaker;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessOwner;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.instance.ChildObject;
import io.github.distributedsupervisor.internal.turn.instance.ChildThread;
import io.github.distributedsupervisor.internal.turn.instance.Ending;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.instance.OwnerLink;
import io.github.distributedsupervisor.internal.turn.mailbox.Delivery;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import io.github.distributedsupervisor.internal.turn.rules.InstanceEnd;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules;
import io.github.distributedsupervisor.internal.turn.work.ChildTimers;
import io.github.distributedsupervisor.internal.turn.work.Invoker;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs one incarnation of a child on this node, and chooses its next step. Orders of the supervisor come first, then timers
 * that are due, then background steps and messages in turn. {@link ProcessStart} and {@link ProcessEnd} carry out its start and its end.
 */
public final class ChildProcess implements RunningChild, ChildThread.Steps {

    /** After so many steps, other children get the thread. */
    private static final int STEPS_IN_A_ROW = 64;

    private static final int CAPTURE_WAITS = -1;

    private final String name;
    private volatile long incarnation;
    private final Mailbox mailbox;
    private final ProcessServices services;
    private final OwnerLink link = new OwnerLink(this);
    private final ChildThread thread;
    private final Ending ending;
    private final ChildObject child;
    private final ChildTimers timers;

    /** Lets other work follow each timer, because a timer that is slower than its period is always due. */
    private boolean timerRanLast;

    private final ChildInstance instance;
    private final Turns turns;
    private final ProcessStart start;
    final ProcessEnd end;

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
        InstanceParts parts = new InstanceParts(child, ending, link, thread, mailbox, services);
        this.instance = new ChildInstance(parts, timers, invoker);
        this.turns = instance.turns;
        this.end = new ProcessEnd(parts, instance, timers);
        this.start = new ProcessStart(parts, instance, end);
    }

    @Override
    public void start(byte @Nullable [] state, Shutdown newShutdown, ProcessOwner newOwner) {
        end.shutdown = newShutdown;
        link.connect(newOwner);
        mailbox.setConsumer(thread::wake);
        start.order(state);
        newOwner.busy(this);
    }

    @Override
    public void limitStart() {
        start.limit();
    }

    @Override
    public void open() {
        end.open();
        thread.wake();
    }

    // ---- steps

    @Override
    public void runSteps(boolean watched) {
        end.threadBegins();
        if (watched && link.isConnected()) { // a process can be woken before its start
            link.owner().busy(this);
        }
        LogContext log = new LogContext(services.name(), name, incarnation);
        Publication.Holder outer = Publication.holdWith(turns.publications);
        try {
            for (int i = 0; (i < STEPS_IN_A_ROW || end.isOver()) && step(log); i++) {
                Thread.interrupted();
            }
        } finally {
            Publication.holdWith(outer);
        }
        turns.queue.release();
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
            if (start.waitsForLease(order, permitted)) {
                return false;
            }
            thread.orders().poll();
            obey(order, permitted);
            return end.ifRequested();
        }
        if (!end.isOpen()) {
            return false;
        }
        if (mustWait()) {
            return permitted && workForAnswer();
        }
        if (ending.isRequested()) {
            return end.ifRequested();
        }
        // without the permit, this process may have been paused, and the child may now run on another node
        return permitted
                && (!turns.queue.waits() || (canOvertake() && turns.queue.giveWay()))
                && takeTurn()
                && end.ifRequested();
    }

    private void obey(Runnable order, boolean permitted) {
        if (!mustWait()) {
            thread.countStep();
        }
        start.before(order, permitted);
        order.run();
        end.continueStops();
    }

    /** Returns false when there is none. */
    private boolean takeTurn() {
        thread.countStep();
        if (turns.queue.waiting() == Waiting.DURABLE_MESSAGE && instance.receive()) {
            return true;
        }
        boolean messageFirst = turns.queue.waiting() == Waiting.MESSAGE && mailbox.hasNext();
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
        Delivery delivery = turns.commits.held.areTooLarge() ? null : mailbox.poll();
        // asked again, because a call that came during a pause of this thread may follow a change by a successor
        if (delivery != null && !services.permit().getAsBoolean()) {
            mailbox.putBack(delivery);
            return false;
        }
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
            turns.open.cutShort();
            end.continueStops();
            return end.ifRequested();
        }
        return ran;
    }

    @Override
    public boolean anyLeft() {
        boolean waiting = end.isOpen()
                && (!turns.queue.waits() || canOvertake())
                && (mustWait()
                        ? instance.background.hasNext(holdsOtherWork())
                        : (mailbox.hasNext() && !turns.commits.held.areTooLarge())
                                || timers.anyDue()
                                || instance.hasDurableMessages()
                                || instance.background.hasNext(false));
        Runnable order = thread.orders().peek();
        if (!waiting && order == null) {
            return false; // without asking for the permit, which reads two clocks
        }
        boolean permitted = services.permit().getAsBoolean();
        return (waiting && permitted) || (order != null && !start.waitsForLease(order, permitted));
    }

    /** Whether a call is next, although a message or run waits for a connection. */
    private boolean canOvertake() {
        return turns.queue.canGiveWay() && mailbox.hasNext() && !turns.commits.held.areTooLarge();
    }

    /** Whether messages and timers must wait until the open turns are complete. */
    private boolean mustWait() {
        return turns.open.any() && (!isReentrant() || ending.isRequested());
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
            if (end.isOpen()) {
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
            boolean betweenMessages = end.isOpen() && !mustWait() && !ending.isRequested();
            capturedStep = betweenMessages ? thread.step() : 0;
            if (betweenMessages) {
                instance.state.captureAhead(keep);
            }
        });
        thread.wakeOnReserve();
    }

    @Override
    public CompletableFuture<Stopped> stop(
            StopReason reason, boolean capture, Shutdown limits, @Nullable Duration giveUpAfter) {
        return end.order(new StopOrder(reason, capture, limits), giveUpAfter);
    }

    @Override
    public void hurry() {
        end.hurry();
    }

    @Override
    public boolean giveUpStop() {
        return end.giveUp();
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
        instance.links.wake();
    }

    @Override
    public void follow(Set<String> answers, Shutdown newShutdown) {
        instance.ends.follow(answers);
        end.shutdown = newShutdown;
    }

    @Override
    public void wake() {
        thread.wake();
        instance.links.wake();
    }

    @Override
    public void giveUpCheckpoint() {
        instance.giveUpSaves();
    }

    @Override
    public @Nullable StopReason ownEnd() {
        return ending.terminates() ? StopReason.TERMINATED : end.ownEnd;
    }

    @Override
    public int currentStep() {
        int step = thread.slot.watch() || mustWait() ? thread.step() : 0;
        return instance.attempts != null ? instance.attempts.oldest() : step;
    }

    @Override
    public StackTraceElement[] currentStack() {
        return instance.attempts != null ? instance.attempts.stackOfOldest() : thread.slot.stack();
    }

    @Override
    public Runnable interruptionOfCurrent() {
        return instance.attempts != null ? instance.attempts.interruptionOfCurrent() : () -> {};
    }

    @Override
    public boolean hintListener() {
        return instance.attempts != null && instance.attempts.hinted();
    }

    @Override
    public Map<String, Long> recall(String publisher) {
        return instance.attempts != null ? instance.attempts.recall(publisher) : Map.of();
    }

    @Override
    public CompletableFuture<@Nullable Void> whenIdle() {
        return thread.slot.whenIdle().thenComposeAsync(idle -> instance.links.whenIdle(), Runnable::run);
    }

    @Override
    public boolean isOnlyDurable() {
        return child.isDurable() && !child.isTransactional();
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
        return link.transactions() != null;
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
        return turns.commits.areUnderWay();
    }

    @Override
    public boolean awaitsAnswer() {
        return turns.open.any();
    }

    @Override
    public boolean delaysStop() {
        return thread.runs() || turns.open.any() || (instance.attempts != null && instance.attempts.any());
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
        return timers.anyActive()
                || instance.awaitsDurableMessages()
                || instance.background.isActive()
                || instance.links.areActive();
    }
}
