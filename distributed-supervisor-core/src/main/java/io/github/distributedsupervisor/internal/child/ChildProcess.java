package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.protocol.Reply;
import io.github.distributedsupervisor.internal.support.Timer;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one incarnation of a child on this node. The methods of the child run one at a time on a shared executor. Orders
 * of the supervisor (start, stop) come first, then timers that are due, then messages.
 */
public final class ChildProcess implements RunningChild {

    private static final AtomicIntegerFieldUpdater<ChildProcess> STEPS =
            AtomicIntegerFieldUpdater.newUpdater(ChildProcess.class, "steps");
    private static final int MESSAGES_PER_TURN = 64;
    private static final int CAPTURE_WAITS = -1;
    private static final Duration BRUTAL_PATIENCE = Duration.ofMillis(500);

    private final String name;
    private volatile long incarnation;
    private final Mailbox mailbox;
    private final ProcessServices services;
    private final ChildTimers timers;
    private final ChildInstance instance;
    private final Queue<Runnable> orders = new ConcurrentLinkedQueue<>();
    private final ChildThreads threads;
    private final AtomicReference<Turn> turn = new AtomicReference<>(Turn.NONE);
    private final ThreadSlot thread = new ThreadSlot();
    /** Counts the steps of this child. Never 0. Written only by the thread that runs the child. */
    private volatile int steps = 1;

    /** The step of the last {@link #captureIfChanged}, or {@link #CAPTURE_WAITS}. */
    private volatile int capturedStep;

    private volatile boolean open;
    private volatile boolean over;
    private volatile @Nullable StopReason ownEnd;
    /** Whether the child was over before the current turn. Used only by the thread that runs the child. */
    private boolean late;

    private volatile boolean interrupted;
    /** The stops that wait for the answer to a message. Used only by the thread that runs the child. */
    private List<StopOrder> stopsAfterAnswer = List.of();

    private volatile @Nullable StopOrder canBeGivenUp;
    private volatile @Nullable Runnable start;
    private final LimitedMethod starting = new LimitedMethod(this);
    private final AtomicBoolean startLimited = new AtomicBoolean();
    private volatile Shutdown shutdown = Shutdown.infinity();

    private enum Turn {
        NONE,
        WAITS_FOR_THREAD,
        RUNS
    }

    /** With the shared threads of the services. */
    public ChildProcess(String name, long incarnation, Mailbox mailbox, ProcessServices services, InstanceMaker maker) {
        this(name, incarnation, mailbox, services, maker, new ChildThreads(services.executor(), task -> {}, false));
    }

    public ChildProcess(
            String name,
            long incarnation,
            Mailbox mailbox,
            ProcessServices services,
            InstanceMaker maker,
            ChildThreads threads) {
        this.threads = threads;
        this.name = name;
        this.incarnation = incarnation;
        this.mailbox = mailbox;
        this.services = services;
        this.timers = new ChildTimers(services.timer(), this::wake);
        this.instance = new ChildInstance(this, new ProcessContext(this, services, timers), maker, services);
    }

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
        instance.continuedAs(newIncarnation);
    }

    @Override
    public void giveUpCheckpoint() {
        instance.giveUpCheckpoint();
    }

    @Override
    public boolean isDurable() {
        return instance.isDurable();
    }

    @Override
    public void mergeState(byte[] other, byte @Nullable [] common) {
        order(() -> {
            if (open && !over) {
                instance.state().mergeState(other, common);
            }
        });
    }

    @Override
    public void start(byte @Nullable [] state, Shutdown newShutdown, ProcessOwner owner) {
        shutdown = newShutdown;
        instance.setOwner(owner);
        mailbox.setConsumer(this::wake);
        Runnable order = () -> {
            if (over || starting.isOver()) {
                return; // abandoned before it began
            }
            Throwable failure = instance.start(state);
            if (!starting.end() || over) {
                Thread.interrupted(); // the interruption was for onStart, not for onStop
                instance.stop(StopReason.SUPERSEDED, failure == null);
            } else if (failure == null) {
                owner.started(this);
            } else {
                finish();
                owner.failedToStart(this, failure);
            }
        };
        start = order;
        order(order);
        owner.busy(this);
    }

    @Override
    public void limitStart() {
        if (instance.hasOwner() && !starting.isOver() && startLimited.compareAndSet(false, true)) {
            starting.limit(shutdown, () -> {
                finish();
                instance.reportStartAbandoned();
            });
        }
    }

    @Override
    public void open() {
        open = true;
        wake();
    }

    @Override
    public CompletableFuture<Stopped> stop(
            StopReason reason, boolean capture, Shutdown limits, @Nullable Duration giveUpAfter) {
        StopOrder stop = new StopOrder(this, reason, capture, limits);
        order(stop);
        wakeOnReserve();
        if (giveUpAfter != null) {
            canBeGivenUp = stop;
            stop.cancelWhenDone(List.of(after(giveUpAfter, stop::giveUp)));
        } else {
            stop.limit();
        }
        return stop.result();
    }

    @Override
    public boolean giveUpStop() {
        StopOrder stop = canBeGivenUp;
        return stop != null && stop.giveUp();
    }

    @Override
    public void hurry() {
        interrupt();
        order(instance.messages()::giveUpAnswers);
        wakeOnReserve();
    }

    ChildInstance instance() {
        return instance;
    }

    Mailbox mailbox() {
        return mailbox;
    }

    boolean isOver() {
        return over;
    }

    /**
     * Whether the stop must wait for the answer to a message. The stop is then run again when the answer is complete.
     */
    boolean postpones(StopOrder stop) {
        if (instance.messages().awaitsAnswer()) {
            stopsAfterAnswer = Stream.concat(stopsAfterAnswer.stream(), Stream.of(stop))
                    .filter(each -> !each.result().isDone())
                    .toList();
            return true;
        }
        return false;
    }

    @Override
    public @Nullable StopReason ownEnd() {
        return instance.termination() != null ? StopReason.TERMINATED : ownEnd;
    }

    /** Stops a child that was abandoned and whose method has returned since. Does nothing for any other child. */
    void disposeOfAbandoned(StopReason reason, boolean callOnStop) {
        if (instance.isDisposed()) {
            return;
        }
        if (instance.termination() != null) {
            instance.takeBack(); // its tombstone would lack the receipt
        }
        if (instance.endRequested() && !instance.crashed()) {
            ownEnd = StopReason.NORMAL; // it has finished its work after all
        }
        instance.stop(reason, callOnStop && !late); // if it is late, the next instance may run already
    }

    /** Stops the child, on its thread. Returns its state if requested. */
    byte @Nullable [] end(StopReason reason, boolean capture, boolean callOnStop) {
        instance.messages().giveUpAnswers();
        open = false;
        timers.close();
        instance.background().stop(reason); // before the capture, because a cancellation may change the state
        instance.quiesce();
        byte[] state = capture ? instance.state().capture() : null;
        instance.stop(reason, callOnStop);
        finish();
        return state;
    }

    @Override
    public int currentStep() {
        return thread.watch() || mustWait() ? steps : 0;
    }

    @Override
    public StackTraceElement[] currentStack() {
        return thread.stack();
    }

    @Override
    public CompletableFuture<@Nullable Void> whenIdle() {
        return thread.whenIdle();
    }

    boolean isOwnThread() {
        return thread.isCurrent();
    }

    @Override
    public boolean awaitsAnswer() {
        return instance.messages().awaitsAnswer();
    }

    @Override
    public boolean isSaving() {
        DurableAnswers answers = instance.durableAnswers();
        return answers != null && answers.isSaving();
    }

    @Override
    public boolean isReentrant() {
        return instance.messages().reentrant();
    }

    /** How long the oldest open answer has been open. On the thread of the child. */
    Duration ageOfOpenAnswers() {
        return instance.messages().ageOfOpenAnswers();
    }

    @Override
    public boolean delaysStop() {
        return turn.get() == Turn.RUNS || awaitsAnswer();
    }

    @Override
    public boolean isUrgent() {
        return threads.urgent();
    }

    @Override
    public boolean needsCapture() {
        return instance.needsCapture();
    }

    @Override
    public boolean hasCrashed() {
        return instance.crashed();
    }

    @Override
    public Crash crash() {
        return instance.commits.crash();
    }

    @Override
    public void captureIfChanged(Consumer<byte[]> keep) {
        if (!needsCapture() || capturedStep == steps || capturedStep == CAPTURE_WAITS) {
            return;
        }
        capturedStep = CAPTURE_WAITS;
        order(() -> {
            boolean betweenMessages = open && !over && !mustWait() && !instance.endRequested();
            capturedStep = betweenMessages ? steps : 0;
            if (betweenMessages) {
                instance.state().captureAhead(keep);
            }
        });
        wakeOnReserve();
    }

    @Override
    public void follow(Set<String> answers, Shutdown newShutdown) {
        instance.messages().follow(answers);
        shutdown = newShutdown;
    }

    @Override
    public boolean hasTimers() {
        return timers.anyActive() || instance.background().isActive();
    }

    /** Stops the child after the current message. If a failure is given, the stop counts as a crash. */
    void requestEnd(@Nullable Throwable failure) {
        instance.requestEnd(failure);
        order(() -> {});
    }

    void order(Runnable action) {
        orders.add(action);
        wake();
    }

    @Override
    public void run(DueRun run) {
        timers.now(() -> instance.runs.handle(run));
    }

    @Override
    public void wake() {
        if (turn.compareAndSet(Turn.NONE, Turn.WAITS_FOR_THREAD)) {
            try {
                threads.usual().execute(this::turn);
            } catch (RejectedExecutionException e) {
                turn.set(Turn.NONE); // the supervisor is closed
            }
        }
    }

    /** Lets the child stop although other children have taken all threads. */
    private void wakeOnReserve() {
        execute(threads.reserve(), this::turn);
    }

    private static void execute(Executor executor, Runnable task) {
        try {
            executor.execute(task);
        } catch (RejectedExecutionException e) {
            // the supervisor is closed
        }
    }

    private void turn() {
        if (!turn.compareAndSet(Turn.WAITS_FOR_THREAD, Turn.RUNS)) {
            return; // another thread has taken this turn
        }
        boolean reports = thread.enter();
        late = over;
        try {
            if (reports) {
                instance.reportBusy();
            }
            LogContext log = new LogContext(services.name(), name, incarnation);
            for (int i = 0; (i < MESSAGES_PER_TURN || over) && step(log); i++) {
                Thread.interrupted();
            }
        } finally {
            thread.leave();
            turn.set(Turn.NONE);
            if (hasMoreToDo()) {
                wake();
            }
        }
    }

    private boolean hasMoreToDo() {
        boolean waiting = open
                && !over
                && (mustWait()
                        ? answerHasWork()
                        : mailbox.hasNext()
                                || timers.anyDue()
                                || instance.background().hasNext(false));
        if (!waiting && orders.isEmpty()) {
            return false; // without asking for the permit, which reads two clocks
        }
        boolean permitted = services.permit().getAsBoolean();
        return (waiting && permitted) || (!orders.isEmpty() && !startMustWait(permitted));
    }

    /** Runs one order, timer or message. Returns false when there is nothing to do. */
    private boolean step(LogContext log) {
        log.enter(); // each time, because the child's code may have cleared the MDC
        boolean permitted = services.permit().getAsBoolean(); // read only once, because it can change during this step
        if (startMustWait(permitted)) {
            return false;
        }
        Runnable order = orders.poll();
        if (order != null) {
            if (!mustWait()) {
                countStep();
            }
            boolean starts = order == start;
            start = starts ? null : start;
            if (starts && !permitted) {
                finish(); // a stop arrived before the start could begin
            } else {
                order.run();
            }
            stopIfAnswered();
            return endIfRequested();
        }
        if (!open || over) {
            return false;
        }
        if (mustWait()) {
            return permitted && workForAnswer();
        }
        if (instance.endRequested()) {
            return endIfRequested();
        }
        if (!permitted) {
            return false; // this process may have been paused, and the child may now run on another node
        }
        countStep();
        if (timers.anyDue()) {
            instance.guard(timers::runNext);
            instance.saveIfDurable();
            return endIfRequested();
        }
        if (instance.background().runNext(false)) {
            return endIfRequested();
        }
        Delivery delivery = mailbox.poll();
        if (delivery == null) {
            return false;
        }
        if (delivery.isExpired(services.time().nanos())) {
            delivery.reply(Reply.Refused.NOT_HERE); // the caller has stopped waiting
            return true;
        }
        instance.handle(delivery);
        return endIfRequested();
    }

    /** A reentrant child that waits to end may need any of its work for its open answers. */
    private boolean holdsOtherWork() {
        return !instance.messages().reentrant() || instance.crashed();
    }

    private boolean answerHasWork() {
        return instance.background().hasNext(holdsOtherWork());
    }

    /** Runs background work that the open answer may depend on. After a crash in it, that answer would never come. */
    private boolean workForAnswer() {
        boolean ran = instance.background().runNext(holdsOtherWork());
        if (ran && instance.crashed()) {
            instance.messages().giveUpAnswers();
            stopIfAnswered();
            return endIfRequested();
        }
        return ran;
    }

    int stepNumber() {
        return steps;
    }

    private void countStep() {
        STEPS.lazySet(this, Math.max(1, steps + 1)); // runs for each message, so it must be cheap
    }

    /** Whether the only order is the start and this node may not run children now. */
    private boolean startMustWait(boolean permitted) {
        return start != null && orders.peek() == start && orders.size() == 1 && !permitted;
    }

    /** Whether messages and timers must wait until the answers to earlier messages are complete. */
    private boolean mustWait() {
        return instance.messages().awaitsAnswer() && (!instance.messages().reentrant() || instance.endRequested());
    }

    /** Continues the stops that waited for an answer, when the answer is complete. */
    private void stopIfAnswered() {
        List<StopOrder> stops = stopsAfterAnswer;
        if (!stops.isEmpty() && !instance.messages().awaitsAnswer()) {
            stopsAfterAnswer = List.of();
            stops.forEach(StopOrder::run);
        }
    }

    /** Ends the child if it has asked for that or has crashed. Returns whether there may be more to do. */
    boolean endIfRequested() {
        if (over) {
            return !orders.isEmpty();
        }
        boolean waitsForAnswers = !(instance.messages().reentrant() && instance.crashed());
        if (instance.messages().awaitsAnswer() && waitsForAnswers) {
            return !orders.isEmpty();
        }
        if (instance.endRequested() && open) {
            open = false;
            instance.messages().giveUpAnswers();
            timers.close();
            if (!instance.crashed()) {
                ownEnd = StopReason.NORMAL;
            } else if (!interrupted) { // else a stop has probably caused the exception
                ownEnd = StopReason.CRASHED;
            }
            endByItself();
        }
        return true;
    }

    private void endByItself() {
        LimitedMethod ending = new LimitedMethod(this);
        boolean brutal =
                shutdown.mode() == Shutdown.Mode.BRUTAL_KILL; // onStop runs anyway when a child stops by itself
        ending.limit(brutal ? Shutdown.timeout(BRUTAL_PATIENCE) : shutdown, () -> {
            finish();
            instance.reportEndAbandoned();
        });
        instance.end();
        if (ending.end()) {
            finish();
            instance.reportEnded();
        }
    }

    /** Ends a child whose thread does not return. */
    void abandon() {
        finish();
        execute(threads.usual(), instance::quiesce);
    }

    void finish() {
        over = true;
        open = false;
        timers.close();
        instance.background().abandon();
    }

    void interrupt() {
        interrupted = true;
        thread.interrupt();
    }

    /** Whether a stop has interrupted this child. Can be called on any thread. */
    boolean wasInterrupted() {
        return interrupted;
    }

    /**
     * Starts the time limit of a shutdown. When it is over, {@code interruption} runs. After the same time again, {@code
     * giveUp} runs. The second time begins with the interruption, because after a pause of this process both would be
     * over at once.
     *
     * @return the timers, to be cancelled when the method has returned
     */
    List<Timer.Task> limit(Shutdown limits, Runnable interruption, Runnable giveUp) {
        return switch (limits.mode()) {
            case INFINITY -> List.of();
            case TIMEOUT -> {
                List<Timer.Task> timers = new CopyOnWriteArrayList<>();
                timers.add(after(limits.timeout(), () -> {
                    interruption.run();
                    timers.add(after(limits.timeout(), giveUp));
                }));
                yield timers;
            }
            case BRUTAL_KILL -> {
                interruption.run();
                yield List.of(after(BRUTAL_PATIENCE, giveUp));
            }
        };
    }

    Timer.Task after(Duration delay, Runnable action) {
        return services.timer().after(delay, action, action); // a closed supervisor has no time left
    }
}
