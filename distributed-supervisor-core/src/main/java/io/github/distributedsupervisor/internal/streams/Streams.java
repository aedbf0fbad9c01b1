package io.github.distributedsupervisor.internal.streams;

import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.turn.work.Invoker;
import io.github.distributedsupervisor.operations.OpenStreams;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The streams of a node. A stream is opened by an ordinary call. After that, its subscriber pulls frames of elements
 * from the node that has answered, one at a time and past the mailbox. Any thread; nothing waits.
 */
public final class Streams {

    /** Time is counted in ticks, so that a pause of this process does not look like the silence of another. */
    static final long TICK_MILLIS = 1_000;

    static final int SILENT_TICKS = 20;

    private static final Logger LOG = LogText.logger(Streams.class);

    final Parts parts;
    final StreamMemory memory;
    final Places read;
    final Set<ReadStream> reading = ConcurrentHashMap.newKeySet();
    private final Hosting hosting;
    private final ConcurrentMap<Long, Route> routes = new ConcurrentHashMap<>();
    private final AtomicLong ids;
    private final AtomicBoolean ticking = new AtomicBoolean();
    private volatile boolean shutsDown;

    /** The cluster as streams need it. */
    public interface Nodes {

        String self();

        boolean isMember(String node);

        String nameOf(String node);

        /** Sends a message to another node. */
        void deliver(String node, Envelope envelope, Consumer<Reply> replyTo);

        /** Runs an action after this time. */
        void later(long millis, Runnable action);
    }

    /**
     * The dependencies of the streams.
     *
     * @param subscribers calls the subscribers, which may block
     * @param space the memory for the messages of this node
     * @param limit how many streams the node may serve, and how many it may read
     */
    public record Parts(
            Nodes nodes, MessageCodec codec, Executor subscribers, Time time, SharedSpace space, int limit) {}

    public Streams(Parts parts) {
        this.parts = parts;
        this.memory = new StreamMemory(parts.space());
        this.read = new Places(parts.limit());
        this.hosting = new Hosting(parts.limit(), memory, parts.nodes());
        // greater than those of an earlier supervisor on this member, which other nodes may still know
        this.ids = new AtomicLong(parts.time().epochMillis() << 20);
    }

    /** Where a stream or a cancellable call of this node has been sent. */
    final class Route {

        private final long id = ids.incrementAndGet();

        private volatile @Nullable String node;
        private volatile @Nullable String nodeName;

        /** Returns the header for the call. */
        Map<String, String> open() {
            routes.put(id, this);
            tickSoon();
            return CallIds.header(id);
        }

        /** Kept, because a lost node has no name any more. */
        @Nullable
        String nodeName() {
            return nodeName;
        }

        void signal(Signal.Type type, int bytes, Consumer<Reply> replyTo) {
            String to = node;
            if (to != null) {
                send(to, new Signal(type, id, bytes), replyTo);
            }
        }

        /** The other node has ended it. */
        void close() {
            routes.remove(id);
        }

        void cancel() {
            if (routes.remove(id) != null) {
                signal(Signal.Type.CANCEL, 0, reply -> {});
            }
        }
    }

    /** A publisher that sends the call at each subscription. */
    public Flow.Publisher<Object> publisher(MethodCall call) {
        return subscriber -> new ReadStream(this, call, Objects.requireNonNull(subscriber, "subscriber")).open();
    }

    /** Sends a call whose work is cancelled when the returned future fails or is cancelled. */
    public CompletableFuture<@Nullable Object> cancellable(MethodCall call) {
        Route route = new Route();
        try {
            CompletableFuture<@Nullable Object> answer = call.send(Envelope.Kind.INVOKE, route.open(), null);
            var unused = answer.whenCompleteAsync(
                    (value, failure) -> {
                        if (failure != null) {
                            route.cancel();
                        }
                        route.close();
                    },
                    Runnable::run);
            return answer;
        } catch (RuntimeException e) {
            route.close();
            throw e;
        }
    }

    public Invoker invoker() {
        return hosting;
    }

    /** Sends any message of a channel, and notes where streams and cancellable calls go. */
    public void transmit(
            String node, Envelope envelope, Consumer<Reply> replyTo, BiConsumer<Envelope, Consumer<Reply>> mailboxes) {
        long id = CallIds.of(envelope);
        Route route = id == CallIds.NONE ? null : routes.get(id);
        if (route != null) {
            route.node = node;
            route.nodeName = parts.nodes().nameOf(node);
        }
        Envelope sent = id != CallIds.NONE && route == null ? CallIds.cancelled(envelope) : envelope;
        if (node.equals(parts.nodes().self())) {
            receive(sent, replyTo, mailboxes);
        } else {
            parts.nodes().deliver(node, sent, replyTo);
        }
        if (route != null && !routes.containsKey(id)) {
            route.signal(Signal.Type.CANCEL, 0, reply -> {}); // the first one may have overtaken the call
        }
    }

    /** Receives any message. All but the signals of streams go on to the mailboxes. */
    public void receive(Envelope envelope, Consumer<Reply> replyTo, BiConsumer<Envelope, Consumer<Reply>> mailboxes) {
        long id = CallIds.of(envelope);
        if (envelope.kind() == Envelope.Kind.STREAM_SIGNAL) {
            signalled(envelope.sender(), Signal.of(envelope), replyTo);
        } else if (id == CallIds.NONE || id == CallIds.CANCELLED) {
            mailboxes.accept(envelope, replyTo);
        } else {
            mailboxes.accept(envelope, hosting.arrived(envelope, id, replyTo));
            tickSoon();
        }
    }

    private void send(String node, Signal signal, Consumer<Reply> replyTo) {
        String self = parts.nodes().self();
        if (node.equals(self)) {
            signalled(self, signal, replyTo);
            return;
        }
        try {
            parts.nodes().deliver(node, signal.toEnvelope(self), replyTo);
        } catch (RuntimeException e) {
            replyTo.accept(new Reply.Lost(FailureText.summaryOf(e)));
        }
    }

    private void signalled(String sender, @Nullable Signal signal, Consumer<Reply> replyTo) {
        if (signal == null) {
            replyTo.accept(new Reply.Invalid("its node cannot read a signal; run the same version on all nodes"));
        } else if (signal.type() == Signal.Type.COUNT) {
            replyTo.accept(Frames.numbers(count()));
        } else {
            hosting.signalled(sender, signal, replyTo);
        }
    }

    public OpenStreams count() {
        return new OpenStreams(hosting.open.taken(), read.taken(), memory.used());
    }

    /** Asks a node for its numbers. They are null if it knows no streams or is lost. */
    public CompletableFuture<@Nullable OpenStreams> countOn(String node) {
        CompletableFuture<@Nullable OpenStreams> numbers = new CompletableFuture<>();
        send(
                node,
                new Signal(Signal.Type.COUNT, 0, 0),
                reply -> numbers.complete(reply instanceof Reply.Answer answer ? Frames.numbersOf(answer) : null));
        return numbers;
    }

    /** A node without streams does not wake up for them. */
    private void tickSoon() {
        if (!(reading.isEmpty() && hosting.isEmpty()) && ticking.compareAndSet(false, true)) {
            parts.nodes().later(TICK_MILLIS, this::tick);
        }
    }

    private void tick() {
        try {
            hosting.tick();
            reading.forEach(stream -> stream.tick(shutsDown));
        } catch (Throwable e) {
            FatalError.survived(LOG, "checking the open streams", e);
        }
        ticking.set(false);
        tickSoon();
    }

    /** Ends the subscriptions of this node after a few seconds, because a web server would wait for endless ones. */
    public void beginShutdown() {
        shutsDown = true;
    }

    boolean shutsDown() {
        return shutsDown;
    }

    /** Ends all streams, and cancels what this node has asked of others. */
    public void close() {
        shutsDown = true;
        reading.forEach(ReadStream::nodeCloses);
        routes.values().forEach(Route::cancel);
        hosting.close();
    }
}
