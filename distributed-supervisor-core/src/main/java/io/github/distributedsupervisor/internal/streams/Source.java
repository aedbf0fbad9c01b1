package io.github.distributedsupervisor.internal.streams;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.github.distributedsupervisor.exception.StreamEndedException;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.work.BackgroundWork;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the publisher that a child has returned into the buffer of its stream. It requests one element at a time,
 * because the size of the next one is not known. Requests begin on the child's thread, so a publisher that computes its
 * elements there can use the state.
 */
final class Source implements Flow.Subscriber<Object>, BackgroundWork.Activity {

    /** An element that takes longer is sent at once, and lets other work in. */
    private static final long SLOW_NANOS = 1_000_000;
    /** The first read ends only after so many slow elements in a row, so that a pause of the JVM does not end it. */
    private static final int SLOW_AT_FIRST = 4;
    /** An endless publisher that a method has set off would otherwise keep the child's thread. */
    private static final int MOST_PUSHED = 100_000;
    /** The source that this thread reads or cancels. */
    private static final ThreadLocal<@Nullable Source> READ = new ThreadLocal<>();

    private final ServedStream stream;
    private final Origin origin;
    private final Child child;
    private final String name;
    private final Map<String, String> context;
    private final AtomicReference<Flow.@Nullable Subscription> subscription = new AtomicReference<>();
    private final AtomicReference<Demand> demand = new AtomicReference<>(Demand.NONE);
    private final AtomicBoolean submitted = new AtomicBoolean();
    /** Separate, because a read that waits for the child's thread must not hold back the demand that this thread waits for. */
    private final AtomicBoolean submittedBeside = new AtomicBoolean();

    private final AtomicInteger quietTicks = new AtomicInteger();
    /** False while the publisher has only computed elements on request, and only for this subscriber. */
    private volatile boolean mayBeShared;

    /** Whether the publisher is taken to keep its elements while there is no demand. */
    private volatile boolean canWait;

    private volatile @Nullable RecentElements noted;
    private volatile Arrival arrival = Arrival.ON_REQUEST;
    /** The step in which the child's thread was at the last tick, and since how many ticks. */
    private int busyStep;

    private int busyTicks;
    private int ticksWithoutDemand;
    /** The method that has pushed last, and how many elements. */
    private int pushingMethod;

    private int pushedByMethod;

    /** How the last element has come. */
    private enum Arrival {
        ON_REQUEST,
        PUSHED_BY_CHILD,
        FROM_OTHER_THREAD
    }

    /** The streams of one method of one instance, which may share a publisher. */
    record Origin(BackgroundWork work, String signature) {}

    private enum Demand {
        NONE,
        REQUESTED,
        ENDED
    }

    Source(ServedStream stream, Origin origin, Child child, Envelope envelope) {
        this.stream = stream;
        this.origin = origin;
        this.child = child;
        this.name = envelope.name();
        this.context = envelope.headers();
    }

    BackgroundWork work() {
        return origin.work();
    }

    ServedStream stream() {
        return stream;
    }

    Origin origin() {
        return origin;
    }

    /** Subscribes, and fills the buffer before the next message. So a short history and what follows it leave no gap. */
    void subscribeTo(Flow.Publisher<?> publisher) {
        work().add(this);
        read(() -> {
            publisher.subscribe(this);
            fill(SLOW_AT_FIRST, () -> false);
        });
    }

    private void readMore() {
        submitted.set(false);
        read(() -> {
            Runnable leaveContext = work().contexts().restore(context);
            try {
                fill(1, work()::messageWaits);
            } finally {
                leaveContext.run();
            }
        });
        work().stateMayHaveChanged();
    }

    private void read(Runnable requests) {
        try {
            asRead(requests);
        } catch (RuntimeException e) {
            fail(e);
        }
        stream.flush();
    }

    private void asRead(Runnable action) {
        Source outer = READ.get();
        READ.set(this);
        try {
            action.run();
        } finally {
            READ.set(outer);
        }
    }

    private void fill(int mostSlow, BooleanSupplier yields) {
        Time time = work().services().time();
        long before = time.nanos();
        int slow = 0;
        for (int i = 0; i < ElementBuffer.AHEAD && stream.hasRoom() && request(); i++) {
            long now = time.nanos();
            slow = now - before >= SLOW_NANOS ? slow + 1 : 0;
            before = now;
            if (slow >= mostSlow || yields.getAsBoolean()) {
                return;
            }
        }
    }

    private boolean request() {
        Flow.Subscription known = subscription.get();
        if (known == null || !demand.compareAndSet(Demand.NONE, Demand.REQUESTED)) {
            return false;
        }
        quietTicks.lazySet(0);
        known.request(1);
        return true;
    }

    /** Has the publisher cancelled if the stream has ended, or read if there is room. Runs no code of the application. */
    void followBuffer() {
        if (stream.hasEnded()) {
            boolean blocks = mayBlockTheChild();
            if (demand.getAndSet(Demand.ENDED) != Demand.ENDED) {
                work().cancel(this);
            }
            if (blocks) {
                besideTheChild(this::cancelSource);
            }
        } else if (demand.get() == Demand.NONE && subscription.get() != null && stream.hasRoom()) {
            submitRead();
        }
    }

    private void submitRead() {
        if (arrival != Arrival.FROM_OTHER_THREAD) {
            if (submitted.compareAndSet(false, true)) {
                work().submit(this::readMore);
            }
        } else if (submittedBeside.compareAndSet(false, true)) {
            besideTheChild(() -> {
                submittedBeside.set(false);
                request();
            });
        }
    }

    /** The child's thread may wait for the demand of such a publisher, as in {@code SubmissionPublisher.submit}. */
    boolean mayBlockTheChild() {
        return arrival == Arrival.FROM_OTHER_THREAD && demand.get() == Demand.NONE;
    }

    private void besideTheChild(Runnable action) {
        try {
            work().services().executor().execute(() -> {
                try {
                    action.run();
                } catch (RuntimeException e) {
                    fail(e);
                }
            });
        } catch (RejectedExecutionException e) {
            // the supervisor is closed, which ends the stream
        }
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        noteThread();
        if (!subscription.compareAndSet(null, given)) {
            given.cancel();
        } else if (demand.get() == Demand.ENDED) {
            cancelSource();
        } else {
            request();
        }
    }

    @Override
    public void onNext(Object element) {
        noteThread();
        if (demand.get() != Demand.ENDED) {
            encode(element);
        }
        if (stream.hasEnded()) {
            cancelSource(); // at once, because a subscriber without demand holds up a shared publisher
            stream.flush();
            return;
        }
        quietTicks.lazySet(0);
        demand.compareAndSet(Demand.REQUESTED, Demand.NONE);
        RecentElements recent = noted;
        if (recent != null) {
            recent.add(element);
        }
        Source read = READ.get();
        if (equals(read)) {
            arrival = Arrival.ON_REQUEST;
            return;
        }
        mayBeShared = true;
        if (read != null) {
            read.mayBeShared = true; // its request or end has released an element for this one
        }
        arrival = arrivalUnasked(read != null);
        boolean pushed = arrival == Arrival.PUSHED_BY_CHILD;
        // what the child pushes cannot wait for one subscriber: the publisher would drop it, or hold up the others
        if (pushed && pushesWithoutEnd()) {
            end(new Reply.Invalid("one method has pushed " + MOST_PUSHED
                    + " elements into a stream; put publishOn before an operator that makes so many"));
            cancelSource();
        } else if (stream.hasRoom() || pushed) {
            request();
        }
        stream.flush();
        if (arrival == Arrival.FROM_OTHER_THREAD && demand.get() == Demand.ENDED) {
            cancelSource(); // whoever has ended the stream meanwhile may have left that to the next element
        }
    }

    /** The backlog that a slow subscriber leaves behind is not pushed. All at once, it would make the others fail. */
    private Arrival arrivalUnasked(boolean releasedByAnother) {
        if (!work().isOwnThread()) {
            canWait = true;
            return Arrival.FROM_OTHER_THREAD;
        }
        return releasedByAnother && canWait ? Arrival.ON_REQUEST : Arrival.PUSHED_BY_CHILD;
    }

    private void noteThread() {
        if (arrival != Arrival.FROM_OTHER_THREAD && !work().isOwnThread() && stream.waitsForSaves()) {
            work().emitsIndirectly(this);
        }
    }

    private boolean pushesWithoutEnd() {
        int method = work().methodNumber();
        pushedByMethod = method == pushingMethod ? pushedByMethod + 1 : 1;
        pushingMethod = method;
        return pushedByMethod > MOST_PUSHED;
    }

    private void encode(Object element) {
        ProcessServices services = work().services();
        try {
            byte[] bytes = services.codec().encode(Objects.requireNonNull(element, "it is null"));
            services.limits().checkMessage("an element", name, bytes);
            stream.accept(buffer -> buffer.add(bytes));
        } catch (MessageTooLargeException e) {
            end(Reply.TooLarge.of(e));
        } catch (RuntimeException e) {
            end(new Reply.Invalid("invalid element of a stream: " + FailureText.messageOf(e)));
        }
    }

    @Override
    public void onError(Throwable failure) {
        publisherEnded();
        fail(failure);
    }

    private void fail(Throwable failure) {
        if (failure instanceof StreamEndedException ended) {
            // the child passes on the stream of another one, so CLOSED is not about the node of this subscriber
            end(
                    ended.reason() == StreamEndedException.Reason.CLOSED
                            ? Frames.stopped(StopReason.NODE_STOPPING)
                            : Frames.interruption(ended.reason(), FailureText.messageOf(ended)));
        } else {
            end(work().failure(child, failure));
        }
    }

    @Override
    public void onComplete() {
        publisherEnded();
        end(Frames.COMPLETE);
    }

    private void publisherEnded() {
        demand.set(Demand.ENDED);
        subscription.set(null);
        work().remove(this);
    }

    private void end(Reply last) {
        stream.accept(buffer -> buffer.end(last));
        stream.flush();
    }

    void tick() {
        quietTicks.incrementAndGet();
        ticksWithoutDemand = isWaitedFor() ? 0 : ticksWithoutDemand + 1;
        int step = mayBlockTheChild() ? work().runningStep() : 0;
        busyTicks = step != 0 && step == busyStep ? busyTicks + 1 : 0;
        busyStep = step;
    }

    /** The ticks since the last request or element. */
    int quietTicks() {
        return quietTicks.get();
    }

    /** At how many ticks in a row the publisher had no demand. */
    int ticksWithoutDemand() {
        return ticksWithoutDemand;
    }

    /** For how many ticks the child has stayed in one method while this source lacked demand. */
    int busyTicks() {
        return busyTicks;
    }

    boolean mayBeShared() {
        return mayBeShared;
    }

    void hasProvedToWait() {
        canWait = true;
    }

    /** Notes the identities of the elements from now on. */
    void noteElements() {
        if (noted == null) {
            noted = new RecentElements();
        }
    }

    IntStream notedElements() {
        RecentElements recent = noted;
        return recent == null ? IntStream.empty() : recent.identities();
    }

    boolean isWaitedFor() {
        return demand.get() == Demand.REQUESTED;
    }

    @Override
    public void instanceStopped(StopReason reason) {
        demand.set(Demand.ENDED);
        if (reason == StopReason.FENCED || reason == StopReason.SUPERSEDED) {
            stream.abort(Frames.stopped(reason));
        } else {
            stream.interrupt(Frames.stopped(reason));
        }
    }

    @Override
    public void cancelSource() {
        Flow.Subscription known = subscription.getAndSet(null);
        if (known != null) {
            asRead(known::cancel);
        }
    }
}
