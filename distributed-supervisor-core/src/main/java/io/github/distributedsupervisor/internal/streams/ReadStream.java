package io.github.distributedsupervisor.internal.streams;

import io.github.distributedsupervisor.exception.StreamEndedException.Reason;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.LogText;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A stream on the node of its subscriber. Only one pull is under way at a time, so frames cannot overtake each other,
 * and a lost one ends the stream. It holds at most two frames. Any thread; one at a time calls the subscriber.
 */
final class ReadStream implements Flow.Subscription {

    private static final Logger LOG = LogText.logger(ReadStream.class);
    /** How often a stream that pulls nothing asks for its end, and how long an interruption waits behind elements. */
    private static final int CHECK_TICKS = 2;

    private static final int SHUTDOWN_TICKS = 5;

    private final Streams streams;
    private final MethodCall call;
    private final Streams.Route route;
    private final StreamMemory.Account account;
    private final Queue<ByteBuffer> frames = new ArrayDeque<>(2);
    private final CompletableFuture<@Nullable Void> observed = new CompletableFuture<>();
    /** Null when it has cancelled or got its last signal. */
    private Flow.@Nullable Subscriber<? super Object> subscriber;

    private Link link = Link.OPENING;
    private @Nullable End end;
    private long demand;
    /** True from the start, so that no signal overlaps {@code onSubscribe}. */
    private boolean signalling = true;

    private int ticksInLink;
    private int ticksWithoutElement;
    private int shutdownTicks;

    private enum Link {
        OPENING,
        IDLE,
        ASKING,
        ENDED
    }

    /**
     * @param failure runs on the subscriber's thread, because it can decode values; returns null for a completion
     * @param ofSource whether it waits until the subscriber has taken all elements
     */
    private record End(Supplier<@Nullable Throwable> failure, boolean ofSource) {}

    ReadStream(Streams streams, MethodCall call, Flow.Subscriber<? super Object> subscriber) {
        this.streams = streams;
        this.call = call;
        this.subscriber = subscriber;
        this.route = streams.new Route();
        this.account = streams.memory.new Account();
    }

    /** Sends the call on the thread that subscribes, which has the context of the caller. */
    void open() {
        Flow.Subscriber<? super Object> first = Objects.requireNonNull(subscriber);
        Map<String, String> header = Map.of();
        if (streams.read.take()) {
            streams.reading.add(this);
            header = route.open();
        } else {
            abort(streams.read.refusal("this node reads"));
        }
        tell(() -> first.onSubscribe(this));
        boolean wanted;
        synchronized (this) {
            signalling = false;
            wanted = link == Link.OPENING;
        }
        if (wanted) {
            try {
                var unused = call.send(Envelope.Kind.SUBSCRIBE, header, observed)
                        .whenCompleteAsync((nothing, failure) -> opened(failure), Runnable::run);
            } catch (RuntimeException e) {
                opened(e);
            }
        }
        proceed();
    }

    private void opened(@Nullable Throwable failure) {
        if (failure != null) {
            abort(() -> OpeningFailures.of(failure, description(), streams.shutsDown()));
            return;
        }
        synchronized (this) {
            enter(Link.IDLE);
        }
        proceed();
    }

    private void enter(Link next) {
        if (link != Link.ENDED) {
            link = next;
            ticksInLink = 0;
        }
    }

    private String description() {
        String node = route.nodeName();
        return "the stream of child '" + call.child() + "'" + (node == null ? "" : " on node '" + node + "'");
    }

    @Override
    public void request(long count) {
        if (count <= 0) {
            abort(() -> new IllegalArgumentException("non-positive subscription request: " + count + " (rule 3.9)"));
            return;
        }
        synchronized (this) {
            demand = demand + count < 0 ? Long.MAX_VALUE : demand + count;
            if (signalling) {
                return;
            }
        }
        proceed();
    }

    /** Pulls if there is room, and has the subscriber called if there is a signal for it. */
    private void proceed() {
        boolean signals;
        boolean pulls;
        synchronized (this) {
            signals = !signalling && hasSignal();
            signalling |= signals;
            boolean ahead = !streams.memory.isScarce();
            pulls = link == Link.IDLE
                    && (frames.isEmpty()
                            ? ahead || demand > 0
                            : ahead && frames.size() == 1 && demand > ElementBuffer.AHEAD);
            if (pulls) {
                enter(Link.ASKING);
            }
        }
        if (signals) {
            streams.parts.subscribers().execute(this::signalFrame);
        }
        if (pulls) {
            route.signal(Signal.Type.PULL, streams.memory.frameBytes(streams.read.taken()), this::replied);
        }
    }

    private boolean hasSignal() {
        return subscriber != null && (frames.isEmpty() ? end != null : demand > 0);
    }

    private void replied(Reply reply) {
        ByteBuffer elements = Frames.elementsOf(reply);
        if (elements == null) {
            ended(reply);
        } else if (!keeps(elements)) {
            abort(Frames.interruption(
                    Reason.OVERLOADED,
                    "unread elements fill their half of distributed-supervisor.mailbox.max-memory on this node"));
        }
        proceed();
    }

    private synchronized boolean keeps(ByteBuffer elements) {
        if (link != Link.ENDED && elements.hasRemaining()) {
            if (!account.reserve(elements.capacity())) {
                return false;
            }
            frames.add(elements);
        }
        enter(Link.IDLE);
        return true;
    }

    private void ended(Reply reply) {
        if (reply instanceof Reply.Lost || reply instanceof Reply.Refused) {
            route.cancel();
            ended(Frames.interruption(
                    Reason.UNREACHABLE,
                    "the contact with that node was lost"
                            + (reply instanceof Reply.Lost lost ? " (" + lost.cause() + ")" : "")));
            return;
        }
        route.close();
        synchronized (this) {
            if (link != Link.ENDED) {
                end = Frames.isInterruption(reply)
                        ? new End(() -> Frames.exceptionOf(reply, description()), false)
                        : new End(() -> Frames.isCompletion(reply) ? null : call.failureOf(reply), true);
                enter(Link.ENDED);
            }
        }
    }

    /** Passes on at most one frame, so that an endless stream shares its thread with others. */
    private void signalFrame() {
        boolean more = true;
        while (more) {
            more = signalNext();
        }
        synchronized (this) {
            signalling = false;
        }
        proceed();
    }

    /** Returns whether the same frame has more. */
    private boolean signalNext() {
        Flow.Subscriber<? super Object> receiver;
        ByteBuffer frame;
        End last;
        synchronized (this) {
            if (!hasSignal()) {
                return false;
            }
            receiver = Objects.requireNonNull(subscriber);
            frame = frames.peek();
            last = end;
            ticksWithoutElement = 0;
            demand -= frame == null || demand == Long.MAX_VALUE ? 0 : 1;
        }
        if (frame == null) {
            signalEnd(receiver, Objects.requireNonNull(last));
            return false;
        }
        try {
            Object element = Objects.requireNonNull(streams.parts.codec().decode(Frames.nextElement(frame)));
            tell(() -> receiver.onNext(element));
        } catch (Throwable e) {
            abort(() -> e);
        }
        if (!frame.hasRemaining()) {
            frameEnded();
        }
        return frame.hasRemaining();
    }

    private synchronized void frameEnded() {
        ByteBuffer frame = frames.poll();
        if (frame != null) {
            account.release(frame.capacity());
        }
    }

    private void signalEnd(Flow.Subscriber<? super Object> receiver, End last) {
        Throwable failure = failureOf(last);
        if (failure != null) {
            observed.completeExceptionally(failure);
        }
        cancel();
        tell(failure == null ? receiver::onComplete : () -> receiver.onError(failure));
    }

    private static @Nullable Throwable failureOf(End last) {
        try {
            return last.failure().get();
        } catch (Throwable e) {
            return e;
        }
    }

    private void tell(Runnable signal) {
        try {
            signal.run();
        } catch (Throwable e) {
            cancel();
            LOG.warn("{} was cancelled, because its subscriber threw an exception", description(), e);
        }
    }

    void tick(boolean shutsDown) {
        boolean checks;
        boolean silent;
        boolean stalls;
        synchronized (this) {
            ticksInLink++;
            stalls = ++ticksWithoutElement > CHECK_TICKS;
            silent = link == Link.ASKING && ticksInLink >= Streams.SILENT_TICKS;
            checks = link == Link.IDLE && ticksInLink >= CHECK_TICKS;
            if (checks) {
                enter(Link.ASKING);
            } else if (end != null && !end.ofSource() && stalls) {
                dropFrames();
            }
        }
        if (shutsDown && ++shutdownTicks > SHUTDOWN_TICKS) {
            nodeCloses();
        } else if (silent) {
            ended(new Reply.Lost("it has been silent for " + Streams.SILENT_TICKS + " s"));
        } else if (checks) {
            route.signal(stalls ? Signal.Type.CHECK : Signal.Type.READING, 0, this::replied);
        }
        proceed();
    }

    void nodeCloses() {
        abort(Frames.interruption(Reason.CLOSED, OpeningFailures.CLOSED));
    }

    private void abort(Reply interruption) {
        abort(() -> Frames.exceptionOf(interruption, description()));
    }

    /** Fails the subscriber at once, without the elements that it has not taken. */
    private void abort(Supplier<@Nullable Throwable> failure) {
        synchronized (this) {
            if (end == null || !frames.isEmpty()) {
                end = new End(failure, false);
            }
            dropFrames();
        }
        route.cancel();
        proceed();
    }

    private void dropFrames() {
        enter(Link.ENDED);
        frames.clear();
        account.release(account.held());
    }

    @Override
    public void cancel() {
        synchronized (this) {
            subscriber = null;
            dropFrames();
        }
        if (streams.reading.remove(this)) {
            streams.read.giveBack();
        }
        route.cancel();
        observed.complete(null);
    }
}
