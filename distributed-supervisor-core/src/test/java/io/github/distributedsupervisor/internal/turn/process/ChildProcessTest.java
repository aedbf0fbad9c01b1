package io.github.distributedsupervisor.internal.turn.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.exception.ChildStateUnreadableException;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.codec.CapturedState;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.hosting.Confirmation;
import io.github.distributedsupervisor.internal.turn.hosting.InstanceMaker;
import io.github.distributedsupervisor.internal.turn.hosting.PlainCodec;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessOwner;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.hosting.QuietOwner;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild.Stopped;
import io.github.distributedsupervisor.internal.turn.mailbox.Delivery;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
class ChildProcessTest {

    private static final Duration SOON = Duration.ofSeconds(25);
    private static final Shutdown SHUTDOWN = Shutdown.timeout(Duration.ofMillis(200));

    private final ExecutorService threads = Executors.newFixedThreadPool(4);
    private final RecordingScheduler scheduler = new RecordingScheduler();
    private final PlainCodec codec = new PlainCodec();
    private final Mailbox mailbox = new Mailbox(1_000);
    private final Map<String, AtomicInteger> sequences = new ConcurrentHashMap<>();
    private final Queue<Reply> replies = new ConcurrentLinkedQueue<>();
    private final Owner owner = new Owner();
    private final Busy child = new Busy();
    private volatile BooleanSupplier permit = () -> true;
    private final ChildProcess process = newProcess(mailbox);

    private ChildProcess newProcess(Mailbox messages) {
        return new ChildProcess(
                "room",
                7,
                messages,
                QuietOwner.services(threads, scheduler, error -> {}, () -> permit.getAsBoolean()),
                new InstanceMaker() {
                    @Override
                    public Child make() {
                        return child;
                    }

                    @Override
                    public void dispose(Child disposed) {
                        child.log.add("disposed");
                    }
                });
    }

    @AfterEach
    void end() {
        child.stubborn = false;
        child.gate.countDown();
        threads.shutdownNow();
        scheduler.shutdownNow();
    }

    @ParameterizedTest
    @ValueSource(ints = {10_000, 12_000})
    void tooManyRemindersAreRefusedButReplacingWorks(int stored) {
        CompletableFuture<Throwable> refused = new CompletableFuture<>();
        Child reminding = new Child() {
            @Override
            public void onStart(ChildContext context) {
                context.remind("1", SOON);
                refused.complete(catchThrowable(() -> context.remind("one-more", SOON)));
            }
        };
        ProcessOwner full = new QuietOwner() {
            @Override
            public Map<String, Long> reminders(RunningChild running) {
                return LongStream.range(0, stored).boxed().collect(Collectors.toMap(String::valueOf, due -> due));
            }
        };
        ProcessServices services = QuietOwner.services(threads, scheduler, error -> {}, permit);

        new ChildProcess("room", 7, new Mailbox(1), services, QuietOwner.maker(reminding)).start(null, SHUTDOWN, full);

        assertThat(refused).succeedsWithin(SOON).asString().contains("'room' already has " + stored + " reminders");
    }

    /** Records the scheduled tasks, so that a test can run them early. */
    private static final class RecordingScheduler extends ScheduledThreadPoolExecutor {
        final Queue<Runnable> scheduled = new ConcurrentLinkedQueue<>();

        RecordingScheduler() {
            super(1);
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable command, long delay, TimeUnit unit) {
            scheduled.add(command);
            return super.schedule(command, delay, unit);
        }
    }

    private static final class Owner extends QuietOwner {
        final CountDownLatch started = new CountDownLatch(1);
        final CountDownLatch abandoned = new CountDownLatch(1);
        final CompletableFuture<Throwable> failedToStart = new CompletableFuture<>();
        final CompletableFuture<StopReason> ended = new CompletableFuture<>();
        volatile Throwable failure;
        volatile Runnable onEnd = () -> {};
        final List<byte[]> checkpoints = new CopyOnWriteArrayList<>();
        final List<String> unreadable = new CopyOnWriteArrayList<>();
        volatile CompletableFuture<Checkpoint> checkpointResult =
                CompletableFuture.completedFuture(Checkpoint.IN_CLUSTER);

        @Override
        public void started(RunningChild process) {
            started.countDown();
        }

        @Override
        public void failedToStart(RunningChild process, Throwable cause) {
            failedToStart.complete(cause);
        }

        @Override
        public void ended(RunningChild process, StopReason reason, Throwable cause) {
            failure = cause;
            onEnd.run();
            ended.complete(reason);
        }

        @Override
        public void abandoned(RunningChild process) {
            abandoned.countDown();
        }

        @Override
        public CompletableFuture<Checkpoint> save(RunningChild process, ChildChange change, Confirmation confirmation) {
            checkpoints.add(change.savedState());
            return checkpointResult;
        }

        @Override
        public void stateNotCaptured(RunningChild process, String why) {
            unreadable.add(why);
        }

        @Override
        public void stateUnreadable(RunningChild process, String why) {
            unreadable.add(why);
        }
    }

    /** Does what its fields and messages say. */
    @Durable(false)
    private static final class Busy implements Child, Stateful<String> {
        volatile boolean upgrades;
        final CompletableFuture<String> later = new CompletableFuture<>();
        final Queue<String> log = new ConcurrentLinkedQueue<>();
        final CountDownLatch gate = new CountDownLatch(1);
        final CountDownLatch entered = new CountDownLatch(1);
        final AtomicInteger inside = new AtomicInteger();
        final AtomicInteger most = new AtomicInteger();
        volatile ChildContext context;
        volatile boolean stubborn = true;
        volatile String startFailure;
        volatile boolean startHangs;
        volatile boolean stopHangs;
        volatile boolean stopWaits;
        volatile String state = "state";
        volatile Runnable whileRestoring = () -> {};
        volatile Runnable whileStarting = () -> {};

        @Override
        public void onStart(ChildContext newContext) {
            context = newContext;
            log.add("start");
            whileStarting.run();
            if (startHangs) {
                ignoreInterruption();
            }
            if (startFailure != null) {
                throw new IllegalStateException(startFailure);
            }
        }

        @Override
        public Object onCall(Object message) throws Exception {
            onCast(message);
            if (message.equals("later")) {
                return later;
            }
            return message + "!";
        }

        @Override
        public void onCast(Object message) throws Exception {
            most.accumulateAndGet(inside.incrementAndGet(), Math::max);
            try {
                switch ((String) message) {
                    case "wait" -> await();
                    case "ignore interruption" -> ignoreInterruption();
                    case "crash" -> throw new IllegalArgumentException("as told");
                    case "stop" -> context.stop();
                    case "checkpoint" -> context.checkpoint();
                    default -> Thread.yield();
                }
                log.add((String) message);
            } finally {
                inside.decrementAndGet();
            }
        }

        @Override
        public void onSchedule(Due due) {
            log.add("due " + due.name());
        }

        private void await() {
            entered.countDown();
            try {
                gate.await();
            } catch (InterruptedException e) {
                log.add("interrupted");
            }
        }

        private void ignoreInterruption() {
            entered.countDown();
            while (stubborn) {
                Thread.onSpinWait();
            }
        }

        @Override
        public void onStop(StopReason reason) {
            log.add("stop " + reason);
            if (stopHangs) {
                ignoreInterruption();
            }
            if (stopWaits) {
                await();
            }
        }

        @Override
        public String captureState() {
            log.add("capture");
            return state;
        }

        @Override
        public void restoreState(String newState) {
            if (newState.equals("broken")) {
                throw new IllegalArgumentException("as told");
            }
            log.add("restore " + newState);
            whileRestoring.run();
        }

        @Override
        public String upgradeState(Object old, int version) {
            return upgrades ? old + " of " + version : Stateful.super.upgradeState(old, version);
        }
    }

    // ---- methods that do not return

    private void assertThatItDoesNothingWhenItMay() {
        permit = () -> true;
        process.wake();
        await().during(Duration.ofMillis(100)).atMost(SOON).until(child.log::isEmpty);
    }

    private void assertThatItIsDisposedOfWhenItReturns() {
        child.stubborn = false;
        await().atMost(SOON).until(() -> child.log.contains("disposed"));
        assertThat(child.log).containsExactly("start", "stop SUPERSEDED", "disposed");
        assertThat(owner.started.getCount()).isOne();
    }

    @Test
    void stuckStartIsAbandonedWhenChildMustLeave() throws Exception {
        child.startHangs = true;
        process.start(null, SHUTDOWN, owner);
        child.entered.await();
        await().during(SHUTDOWN.timeout().multipliedBy(3))
                .atMost(SOON)
                .until(() -> !owner.failedToStart.isDone()); // there is no time limit until the child must leave

        process.limitStart();
        assertThat(owner.failedToStart.get(10, TimeUnit.SECONDS)).hasMessageContaining("onStart did not return");
        assertThat(owner.abandoned.await(10, TimeUnit.SECONDS)).isTrue();

        assertThatItIsDisposedOfWhenItReturns();
    }

    @Test
    void abandonedStartNeverBegins() throws Exception {
        permit = () -> false;
        process.start(null, SHUTDOWN, owner);
        process.limitStart();
        owner.failedToStart.get(10, TimeUnit.SECONDS);

        assertThatItDoesNothingWhenItMay();
    }

    @Test
    void stuckOnStopIsAbandonedAfterCrash() throws Exception {
        start();
        child.stopHangs = true;
        cast("crash");

        assertThat(owner.ended.get(10, TimeUnit.SECONDS)).isEqualTo(StopReason.CRASHED);
        assertThat(owner.abandoned.await(10, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void interruptsOnStopAfterACrash() throws Exception {
        start();
        child.stopWaits = true;
        cast("crash");

        assertThat(owner.ended.get(10, TimeUnit.SECONDS)).isEqualTo(StopReason.CRASHED);
        await().atMost(SOON).until(() -> child.log.contains("interrupted"));
    }

    @Test
    void finishedProcessNeverBegins() throws Exception {
        permit = () -> false;
        process.start(null, SHUTDOWN, owner);
        process.end.finish();

        assertThatItDoesNothingWhenItMay();
    }

    @Test
    void disposesChildWhenAbandonedStartReturns() throws Exception {
        child.startHangs = true;
        process.start(null, SHUTDOWN, owner);
        child.entered.await();

        Stopped stopped = process.stop(StopReason.FENCED, true, SHUTDOWN, null).get(10, TimeUnit.SECONDS);
        assertThat(stopped.end()).isEqualTo(Stopped.End.ABANDONED);
        assertThatItIsDisposedOfWhenItReturns();
    }

    @Test
    void abandonedChildIsStoppedWhenItsHandlerReturns() throws Exception {
        startBusy("ignore interruption");
        Stopped stopped = process.stop(StopReason.FENCED, true, SHUTDOWN, null).get(10, TimeUnit.SECONDS);
        assertThat(stopped.end()).isEqualTo(Stopped.End.ABANDONED);
        assertThat(child.log).doesNotContain("stop FENCED");

        child.stubborn = false;
        await().atMost(SOON).until(() -> child.log.contains("disposed"));
        assertThat(child.log).contains("stop FENCED");
    }

    @Test
    void childThatEndsItselfIsNotHandedOff() throws Exception {
        start();
        call("later");
        await().atMost(SOON).until(process::awaitsAnswer);
        Future<Stopped> stop = process.stop(StopReason.HANDOFF, true, Shutdown.infinity(), null);
        child.context.stop();
        child.later.complete("done");

        assertThat(stop.get(10, TimeUnit.SECONDS).state()).isNull();
        assertThat(process.ownEnd()).isEqualTo(StopReason.NORMAL);
        assertThat(child.log).contains("stop NORMAL").doesNotContain("stop HANDOFF", "capture");
    }

    // ---- messages

    @Test
    void startsWhenPermissionReturns() throws Exception {
        Iterator<Boolean> looks = List.of(true, false).iterator();
        permit = () -> looks.hasNext() && looks.next();
        process.start(null, SHUTDOWN, owner);
        await().until(() -> !looks.hasNext());

        permit = () -> true;
        process.wake();
        assertThat(owner.started.await(10, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void onStartWaitsIfTheLeaseEndsDuringTheRestore() throws Exception {
        child.whileRestoring = () -> permit = () -> false;
        process.start(captured(1, "old"), SHUTDOWN, owner);
        await().atMost(SOON).until(() -> !child.log.isEmpty());
        process.mergeState(captured(1, "other"), null); // an order that is no stop
        await().during(Duration.ofMillis(100)).atMost(SOON).until(() -> child.log.size() == 1);

        permit = () -> true;
        process.wake();
        assertThat(owner.started.await(10, TimeUnit.SECONDS)).isTrue();
        assertThat(child.log).containsExactly("restore old", "start");
    }

    @Test
    void childWhoseStartIsGivenUpWithoutALeaseIsDisposedOf() throws Exception {
        child.whileRestoring = () -> permit = () -> false;
        process.start(captured(1, "old"), SHUTDOWN, owner);
        await().atMost(SOON).until(() -> !child.log.isEmpty());
        process.limitStart();
        owner.failedToStart.get(10, TimeUnit.SECONDS);

        await().atMost(SOON).until(() -> child.log.contains("disposed"));
        assertThat(child.log).containsExactly("restore old", "disposed");
    }

    @Test
    void anInterruptionDuringTheRestoreReachesOnStart() throws Exception {
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        child.whileRestoring = process::hurry;
        child.whileStarting = () -> interrupted.complete(Thread.interrupted());

        process.start(captured(1, "old"), SHUTDOWN, owner);

        assertThat(interrupted.get(10, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void childThatIsFencedDuringTheRestoreNeverStarts() throws Exception {
        CompletableFuture<Stopped> stopped = new CompletableFuture<>();
        child.whileRestoring = () -> {
            permit = () -> false;
            var unused = process.stop(StopReason.FENCED, true, Shutdown.infinity(), null)
                    .thenAccept(stopped::complete);
        };
        process.start(captured(1, "old"), SHUTDOWN, owner);

        assertThat(stopped.get(10, TimeUnit.SECONDS).state()).isNull();
        assertThat(child.log).containsExactly("restore old", "disposed");
        child.log.clear();
        assertThatItDoesNothingWhenItMay();
    }

    @Test
    void childThatIsAbandonedDuringTheRestoreNeverStarts() throws Exception {
        child.whileRestoring = child::ignoreInterruption;
        process.start(captured(1, "old"), SHUTDOWN, owner);
        child.entered.await();
        Stopped stopped = process.stop(StopReason.FENCED, true, SHUTDOWN, null).get(10, TimeUnit.SECONDS);
        assertThat(stopped.end()).isEqualTo(Stopped.End.ABANDONED);

        child.stubborn = false;
        await().atMost(SOON).until(() -> child.log.contains("disposed"));
        assertThat(child.log).containsExactly("restore old", "disposed");
    }

    private static final class Run implements RunningChild.DueRun {
        final CompletableFuture<Long> ended = new CompletableFuture<>();
        final CompletableFuture<Boolean> notDone = new CompletableFuture<>();
        volatile boolean planned = true;

        @Override
        public String name() {
            return "bill";
        }

        @Override
        public boolean isReminder() {
            return false;
        }

        @Override
        public long scheduledFor() {
            return 1;
        }

        @Override
        public boolean isPlanned() {
            return planned;
        }

        @Override
        public ChildChange.EndOfRun ended(long firedAt, String failure, Long again) {
            ended.complete(firedAt);
            return null;
        }

        @Override
        public void notDone() {
            notDone.complete(true);
        }
    }

    @Test
    void dueRunWaitsForPermission() throws Exception {
        start();
        CountDownLatch asked = new CountDownLatch(1); // a step that has begun keeps its permit
        permit = () -> {
            asked.countDown();
            return false;
        };
        process.wake();
        assertThat(asked.await(10, TimeUnit.SECONDS)).isTrue();
        Run run = new Run();
        process.run(run);
        await().during(Duration.ofMillis(100)).atMost(SOON).until(() -> !child.log.contains("due bill"));

        permit = () -> true;
        process.wake();
        run.ended.get(10, TimeUnit.SECONDS);
        assertThat(child.log).contains("due bill");
    }

    @Test
    void cancelledRunIsNotHandedOver() throws Exception {
        start();
        Run run = new Run();
        run.planned = false;
        process.run(run);

        run.notDone.get(10, TimeUnit.SECONDS);
        assertThat(child.log).doesNotContain("due bill");
    }

    @Test
    void stoppedChildGetsNoRun() throws Exception {
        start();
        process.stop(StopReason.HANDOFF, true, SHUTDOWN, null).get(10, TimeUnit.SECONDS);
        Run run = new Run();
        process.run(run);

        await().during(Duration.ofMillis(100)).atMost(SOON).until(() -> !run.ended.isDone());
        assertThat(child.log).doesNotContain("due bill");
    }

    @Test
    void handlesMessagesOnceAndOneByOne() throws Exception {
        start();
        List<Future<?>> senders = new ArrayList<>();
        ExecutorService others = Executors.newFixedThreadPool(4);
        for (int s = 0; s < 4; s++) {
            String sender = "sender-" + s;
            senders.add(others.submit(() -> {
                for (int i = 0; i < 200; i++) {
                    send(sender, Envelope.Kind.CALL, "m");
                }
            }));
        }
        for (Future<?> each : senders) {
            each.get();
        }
        others.shutdown();
        await().atMost(SOON).until(() -> replies.size() == 800);

        assertThat(child.most).hasValue(1);
        assertThat(child.log).hasSize(801);
        assertThat(replies).allMatch(reply -> reply instanceof Reply.Answer);
    }

    @Test
    void handlesNothingBeforeItIsOpened() throws Exception {
        process.start(null, SHUTDOWN, owner);
        owner.started.await();
        cast("early");
        await().during(Duration.ofMillis(100)).atMost(SOON).until(() -> !child.log.contains("early"));

        process.open();
        await().atMost(SOON).until(() -> child.log.contains("early"));
    }

    @Test
    void restoresStateBeforeItStarts() throws Exception {
        process.start(captured(1, "old"), SHUTDOWN, owner);
        owner.started.await();

        assertThat(child.log).containsExactly("restore old", "start");
    }

    private byte[] captured(int version, String state) {
        byte[] content = codec.encode(state);
        return ByteBuffer.allocate(4 + content.length)
                .putInt(version)
                .put(content)
                .array();
    }

    @Test
    void upgradesTheStateOfAnotherVersion() throws Exception {
        child.upgrades = true;
        process.start(captured(0, "old"), SHUTDOWN, owner);
        owner.started.await();

        assertThat(child.log).containsExactly("restore old of 0", "start");
        assertThat(owner.unreadable).isEmpty();
    }

    @Test
    void startFailsWhenStateIsUnreadable() throws Exception {
        for (byte[] unreadable : List.of(captured(2, "newer"), captured(1, "broken"), new byte[] {1})) {
            child.log.clear();
            Owner told = new Owner();
            newProcess(new Mailbox(10)).start(unreadable, SHUTDOWN, told);

            assertThat(told.failedToStart.get()).isInstanceOf(ChildStateUnreadableException.class);
            assertThat(child.log).containsExactly("disposed");
            assertThat(told.unreadable).hasSize(1);
        }
    }

    @Test
    void erasesTheStateOfTheOtherVersionAndNeverReturnsToIt() throws Exception {
        child.upgrades = true;
        process.start(captured(0, "old"), SHUTDOWN, owner);
        owner.started.await();
        byte[] both =
                process.stop(StopReason.HANDOFF, true, SHUTDOWN, null).get().state();
        assertThat(CapturedState.of(both).newest()).isEqualTo(captured(1, "state"));
        assertThat(CapturedState.of(both).other()).as("only its version").isEqualTo(new byte[Integer.BYTES]);

        // now the child is older than the newest state
        byte[] reversed = new CapturedState(captured(2, "newer"), captured(1, "mine")).toBytes(1_000);
        child.upgrades = false;
        child.log.clear();
        ChildProcess next = newProcess(new Mailbox(10));
        Owner told = new Owner();
        next.start(reversed, SHUTDOWN, told);
        assertThat(told.failedToStart.get()).isInstanceOf(ChildStateUnreadableException.class);
        assertThat(child.log).containsExactly("disposed");
        assertThat(told.unreadable).singleElement().asString().contains("version 2");
    }

    @Test
    void keepsNewestStateWhenBothAreTooLarge() {
        byte[] newest = captured(2, "newer");

        assertThat(new CapturedState(newest, captured(1, "old")).toBytes(newest.length + 10))
                .isEqualTo(newest);
    }

    @Test
    void checkpointWorksOnlyOnChildThread() throws Exception {
        start();
        cast("checkpoint");
        await().atMost(SOON).until(() -> !owner.checkpoints.isEmpty());

        assertThat(owner.checkpoints.get(0)).isEqualTo(captured(1, "state"));
        assertThatThrownBy(() -> child.context.checkpoint()).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void unconfirmedCheckpointCrashesChild() throws Exception {
        owner.checkpointResult = CompletableFuture.failedFuture(new IllegalStateException("lost"));
        start();
        cast("checkpoint");

        assertThat(owner.ended.get()).isEqualTo(StopReason.CRASHED);
        assertThat(owner.failure).hasMessageContaining("was not confirmed");
    }

    @Test
    void reportsWhyStartFailed() throws Exception {
        child.startFailure = "no";
        process.start(null, SHUTDOWN, owner);

        assertThat(owner.failedToStart.get()).hasMessage("no");
        assertThat(child.log).containsExactly("start", "disposed");
        assertThat(process.stop(StopReason.TERMINATED, false, Shutdown.infinity(), null)
                        .get())
                .isEqualTo(new Stopped(Stopped.End.DONE, null));
    }

    @Test
    void refusesExpiredMessages() throws Exception {
        start();
        Envelope envelope = envelope("a", Envelope.Kind.CALL, "late");
        mailbox.offer(new Delivery(envelope, Time.SYSTEM.nanos() - 1, replies::add));
        await().atMost(SOON).until(() -> !replies.isEmpty());

        assertThat(replies).containsExactly(Reply.Refused.LATE);
        assertThat(child.log).doesNotContain("late");
    }

    // ---- answers that come later

    @Test
    void nextMessageWaitsForPendingAnswer() throws Exception {
        start();
        call("later");
        call("next");
        await().during(Duration.ofMillis(100)).atMost(SOON).until(() -> replies.isEmpty());
        child.later.complete("at last");

        await().atMost(SOON).until(() -> replies.size() == 2);
        assertThat(child.log).containsExactly("start", "later", "next");
        assertThat(((Reply.Answer) replies.remove()).payload().value(codec)).isEqualTo("at last");
    }

    @Test
    void crashesWhenALaterAnswerFailsUnchecked() throws Exception {
        start();
        call("later");
        child.later.completeExceptionally(new IllegalArgumentException("as told"));

        assertThat(owner.ended.get()).isEqualTo(StopReason.CRASHED);
        assertThat(replies).singleElement().isInstanceOf(Reply.Failed.class);
    }

    @Test
    void answerEndsEachStopThatWaitsForIt() throws Exception {
        startAwaitingAnswer();
        CompletableFuture<Stopped> first = process.stop(StopReason.TERMINATED, false, Shutdown.infinity(), null);
        CompletableFuture<Stopped> second = process.stop(StopReason.FENCED, true, Shutdown.infinity(), null);

        child.later.complete("done");

        assertThat(first.get(10, TimeUnit.SECONDS).end()).isEqualTo(Stopped.End.DONE);
        assertThat(second.get(10, TimeUnit.SECONDS).end()).isEqualTo(Stopped.End.DONE);
    }

    @Test
    void waitsForALaterAnswerBeforeItStops() throws Exception {
        startAwaitingAnswer();
        CompletableFuture<Stopped> stopped =
                process.stop(StopReason.HANDOFF, true, Shutdown.timeout(Duration.ofMinutes(1)), null);
        assertThat(stillRunsAfter(stopped, 100)).isTrue();
        child.later.complete("at last");

        assertThat(stopped.get().end()).isEqualTo(Stopped.End.DONE);
        assertThat(replies).singleElement().isInstanceOf(Reply.Answer.class);
    }

    @Test
    void stopTimeoutReportsPendingAnswerAsLost() throws Exception {
        startAwaitingAnswer();
        Stopped stopped = process.stop(StopReason.TERMINATED, false, Shutdown.timeout(Duration.ofMillis(500)), null)
                .get();
        child.later.complete("too late");

        assertThat(stopped.end()).isEqualTo(Stopped.End.DONE);
        assertThat(child.log).endsWith("stop TERMINATED", "disposed");
        assertThat(replies).singleElement().isInstanceOf(Reply.Lost.class);
    }

    @Test
    void pauseLeavesTimeAfterTheInterruption() throws Exception {
        startAwaitingAnswer();
        CompletableFuture<Stopped> stopped = process.stop(StopReason.TERMINATED, false, SHUTDOWN, null);
        scheduler.execute(() -> sleep(3 * SHUTDOWN.timeout().toMillis())); // all timers are late

        assertThat(stopped.get().end()).isEqualTo(Stopped.End.DONE);
    }

    private static void sleep(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    // ---- stop

    @Test
    void waitsForTheCurrentMessageBeforeItStops() throws Exception {
        startBusy("wait");
        cast("behind");
        CompletableFuture<Stopped> stopped =
                process.stop(StopReason.HANDOFF, true, Shutdown.timeout(Duration.ofMinutes(1)), null);
        assertThat(stillRunsAfter(stopped, 100)).isTrue();
        assertThat(child.log).containsExactly("start");

        child.gate.countDown();
        assertThat(stopped.get().end()).isEqualTo(Stopped.End.DONE);
        assertThat(stopped.get().state()).isEqualTo(captured(1, "state"));
        assertThat(child.log).containsExactly("start", "wait", "capture", "stop HANDOFF", "disposed");
        assertThat(mailbox.size()).as("what waits is the caller's to refuse").isEqualTo(1);
    }

    @Test
    void killInterruptsAtOnceWithoutOnStop() throws Exception {
        startBusy("wait");
        Stopped stopped = process.stop(StopReason.TERMINATED, false, Shutdown.brutalKill(), null)
                .get();

        assertThat(stopped).isEqualTo(new Stopped(Stopped.End.DONE, null));
        assertThat(child.log).containsExactly("start", "interrupted", "wait", "disposed");
    }

    @Test
    void abandonsAKilledChildThatIgnoresItsInterruption() throws Exception {
        startBusy("ignore interruption");

        assertThat(process.stop(StopReason.TERMINATED, false, Shutdown.brutalKill(), null)
                        .get()
                        .end())
                .isEqualTo(Stopped.End.ABANDONED);
    }

    @Test
    void interruptsAfterTheTimeout() throws Exception {
        startBusy("wait");
        long begin = System.nanoTime();
        Stopped stopped = process.stop(StopReason.TERMINATED, false, Shutdown.timeout(Duration.ofMillis(200)), null)
                .get();

        assertThat(millisSince(begin)).isGreaterThanOrEqualTo(199);
        assertThat(stopped.end()).isEqualTo(Stopped.End.DONE);
        assertThat(child.log).containsExactly("start", "interrupted", "wait", "stop TERMINATED", "disposed");
    }

    @Test
    void abandonsStuckChildAfterTwiceTheTimeout() throws Exception {
        startBusy("ignore interruption");
        cast("behind");
        long begin = System.nanoTime();
        Stopped stopped = process.stop(StopReason.HANDOFF, true, Shutdown.timeout(Duration.ofMillis(150)), null)
                .get();

        assertThat(millisSince(begin)).isGreaterThanOrEqualTo(299);
        assertThat(stopped).isEqualTo(new Stopped(Stopped.End.ABANDONED, null));
        child.stubborn = false;
        await().atMost(SOON).until(() -> child.log.contains("ignore interruption"));
        await().during(Duration.ofMillis(100)).atMost(SOON).until(() -> !child.log.contains("behind"));
    }

    @Test
    void infiniteShutdownWaitsWithoutLimit() throws Exception {
        startBusy("wait");
        CompletableFuture<Stopped> stopped = process.stop(StopReason.TERMINATED, false, Shutdown.infinity(), null);
        assertThat(stillRunsAfter(stopped, 500)).isTrue();

        child.gate.countDown();
        assertThat(stopped.get().end()).isEqualTo(Stopped.End.DONE);
        assertThat(child.log).containsExactly("start", "wait", "stop TERMINATED", "disposed");
    }

    @Test
    void continuesWhenStopIsGivenUp() throws Exception {
        startBusy("wait");
        Stopped stopped = process.stop(StopReason.HANDOFF, true, Shutdown.infinity(), Duration.ofMillis(50))
                .get();
        assertThat(stopped).isEqualTo(new Stopped(Stopped.End.GIVEN_UP, null));

        child.gate.countDown();
        cast("next");
        await().atMost(SOON).until(() -> child.log.contains("next"));
        assertThat(child.log).containsExactly("start", "wait", "next");
    }

    @Test
    void secondStopHasNoEffect() throws Exception {
        start();
        process.stop(StopReason.TERMINATED, false, Shutdown.infinity(), null).get();
        Stopped again = process.stop(StopReason.TERMINATED, true, Shutdown.infinity(), null)
                .get();

        assertThat(again).isEqualTo(new Stopped(Stopped.End.DONE, null));
        assertThat(child.log).containsExactly("start", "stop TERMINATED", "disposed");
    }

    // ---- the child crashes or stops itself

    @Test
    void crashRunsOnStopAndInformsOwner() throws Exception {
        start();
        call("crash");

        assertThat(owner.ended.get()).isEqualTo(StopReason.CRASHED);
        assertThat(owner.failure).isInstanceOf(IllegalArgumentException.class).hasMessage("as told");
        assertThat(child.log).containsExactly("start", "stop CRASHED", "disposed");
        assertThat(replies).singleElement().isInstanceOfSatisfying(Reply.Failed.class, failed -> {
            assertThat(failed.crashed()).isTrue();
            assertThat(failed.message()).isEqualTo("as told");
        });
    }

    @Test
    void handlesNothingAfterACrash() throws Exception {
        start();
        cast("crash");
        cast("behind");
        owner.ended.get();
        await().during(Duration.ofMillis(100)).atMost(SOON).until(() -> !child.log.contains("behind"));

        assertThat(mailbox.size()).as("waits for the next instance").isEqualTo(1);
    }

    @Test
    void childStopsItselfAfterCurrentMessage() throws Exception {
        start();
        call("stop");

        assertThat(owner.ended.get()).isEqualTo(StopReason.NORMAL);
        assertThat(owner.failure).isNull();
        assertThat(child.log).containsExactly("start", "stop", "stop NORMAL", "disposed");
        assertThat(replies).singleElement().isInstanceOf(Reply.Answer.class);
    }

    /** When the process ends just before the stop would be given up, the result must be DONE. */
    @Test
    void stopOfEndedProcessIsNotGivenUp() throws Exception {
        startBusy("wait");
        cast("crash");
        CompletableFuture<CompletableFuture<Stopped>> stop = new CompletableFuture<>();
        owner.onEnd = () -> {
            scheduler.scheduled.clear();
            stop.complete(process.stop(StopReason.HANDOFF, true, Shutdown.infinity(), Duration.ofMinutes(1)));
            scheduler.scheduled.remove().run(); // the stop is given up before the process takes its next order
        };
        child.gate.countDown();

        assertThat(stop.get().get().end()).isEqualTo(Stopped.End.DONE);
    }

    // ---- timers

    @Test
    void runsTimersBetweenMessages() throws Exception {
        start();
        List<List<String>> waiting = new ArrayList<>();
        CountDownLatch ran = new CountDownLatch(1);
        cast("wait");
        child.entered.await();
        child.context.schedule(Duration.ZERO, () -> {
            waiting.add(CurrentChild.waiting());
            child.log.add("timer, inside " + child.inside);
            ran.countDown();
        });
        assertThat(ran.await(100, TimeUnit.MILLISECONDS))
                .as("while a message runs")
                .isFalse();

        child.gate.countDown();
        ran.await();
        assertThat(waiting).containsExactly(List.of("room"));
        assertThat(child.log).containsExactly("start", "wait", "timer, inside 0");
    }

    @Test
    void repeatsTimersUntilTheyAreCancelled() throws Exception {
        start();
        AtomicInteger runs = new AtomicInteger();
        var timer = child.context.scheduleAtFixedRate(Duration.ZERO, Duration.ofMillis(5), runs::incrementAndGet);
        await().atMost(SOON).until(() -> runs.get() >= 3);
        timer.cancel();
        timer.cancel();
        int after = runs.get() + 1; // one may be running

        await().during(Duration.ofMillis(100)).atMost(SOON).until(() -> runs.get() <= after);
    }

    @Test
    void aTimerThatIsAlwaysDueAlternatesWithMessages() throws Exception {
        start();
        AtomicInteger runs = new AtomicInteger();
        child.context.scheduleAtFixedRate(Duration.ZERO, Duration.ofMillis(1), () -> {
            runs.incrementAndGet();
            sleep(100);
        });
        await().atMost(SOON).until(() -> runs.get() >= 1);

        cast("hello");

        await().atMost(SOON).until(() -> !replies.isEmpty());
        int before = runs.get();
        await().atMost(SOON).until(() -> runs.get() > before + 1);
    }

    @Test
    void cancelsItsTimersWhenItStops() throws Exception {
        start();
        AtomicInteger runs = new AtomicInteger();
        child.context.scheduleAtFixedRate(Duration.ZERO, Duration.ofMillis(5), runs::incrementAndGet);
        await().atMost(SOON).until(() -> runs.get() >= 1);
        process.stop(StopReason.TERMINATED, false, Shutdown.infinity(), null).get();
        int after = runs.get();
        child.context.schedule(Duration.ZERO, runs::incrementAndGet);

        await().during(Duration.ofMillis(100)).atMost(SOON).until(() -> runs.get() == after);
        await().atMost(SOON)
                .until(() -> scheduler.getQueue().stream().allMatch(each -> ((Future<?>) each).isCancelled()));
    }

    @Test
    void crashesWhenATimerThrows() throws Exception {
        start();
        child.context.schedule(Duration.ofMillis(1), () -> {
            throw new IllegalStateException("timer");
        });

        assertThat(owner.ended.get()).isEqualTo(StopReason.CRASHED);
        assertThat(owner.failure).hasMessage("timer");
    }

    private void start() throws InterruptedException {
        process.start(null, SHUTDOWN, owner);
        owner.started.await();
        process.open();
    }

    /** Starts the child, and gives it a message that it handles until the test lets it go on. */
    private void startBusy(String message) throws InterruptedException {
        start();
        cast(message);
        child.entered.await();
    }

    /** Starts the child, and calls it. The test completes the answer. */
    private void startAwaitingAnswer() throws InterruptedException {
        start();
        call("later");
        await().atMost(SOON).until(() -> child.log.contains("later"));
    }

    private void cast(String message) {
        send("test", Envelope.Kind.CAST, message);
    }

    private void call(String message) {
        send("test", Envelope.Kind.CALL, message);
    }

    private void send(String sender, Envelope.Kind kind, String message) {
        long expiresAt = Time.SYSTEM.nanos() + TimeUnit.MINUTES.toNanos(1);
        mailbox.offer(new Delivery(envelope(sender, kind, message), expiresAt, replies::add));
    }

    private Envelope envelope(String sender, Envelope.Kind kind, String message) {
        int sequence =
                sequences.computeIfAbsent(sender, each -> new AtomicInteger()).getAndIncrement();
        return new Envelope("room", kind, Payload.of(message, codec), 60_000, List.of(), sender, 1, sequence, Map.of());
    }

    private static boolean stillRunsAfter(Future<?> future, long millis)
            throws InterruptedException, ExecutionException {
        try {
            future.get(millis, TimeUnit.MILLISECONDS);
            return false;
        } catch (TimeoutException e) {
            return true;
        }
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }
}
