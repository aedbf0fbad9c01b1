package io.github.distributedsupervisor.internal.topics;

import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.StreamEndedException;
import io.github.distributedsupervisor.exception.SupervisorClosedException;
import io.github.distributedsupervisor.internal.bridge.CommitOutcome;
import io.github.distributedsupervisor.internal.bridge.ThreadTransaction;
import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LimitedWarnings;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.operations.TopicStatistics;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The topics of a node. It connects publishers, local subscribers and the other nodes. Any thread; nothing waits. */
public final class Topics {

    static final long TICK_MILLIS = 1_000;

    /** How long a subscription waits for the other nodes before it begins anyway. */
    static final long CONFIRMATION_MILLIS = 2_000;

    private static final Logger LOG = LogText.logger(Topics.class);
    private static final int TICKS_BETWEEN_LOOKS = 10;
    private static final int STALLED_LOOKS = 6;
    private static final long SHUTDOWN_MILLIS = 5_000;

    /** The cluster as topics need it. The defaults describe a node that is always alone, and has no time. */
    public interface Nodes {

        Nodes ALONE = new Nodes() {};

        default String self() {
            return "";
        }

        /** All members and clients, with this one. The same object, until they change. */
        default Set<String> all() {
            return Set.of();
        }

        default String nameOf(String node) {
            return node;
        }

        /** False for a member that has said that it runs none. */
        default boolean mayHaveSupervisor(String node) {
            return true;
        }

        /** Why this node does not reach the nodes that are known to run; null if it does. */
        default @Nullable String whyCutOff() {
            return null;
        }

        default void deliver(String node, Envelope envelope, Consumer<Reply> replyTo) {
            replyTo.accept(Reply.Refused.NOT_HERE);
        }

        /** Runs an action after this time. */
        default void later(long millis, Runnable action) {}
    }

    /**
     * The dependencies of the topics.
     *
     * @param subscribers calls the subscribers, which may block
     * @param settings a quarter of its memory for messages may wait for subscribers, and a quarter for other nodes
     */
    public record Parts(
            Nodes nodes,
            MessageCodec codec,
            CallerContexts contexts,
            ThreadTransaction transactions,
            Executor subscribers,
            Time time,
            Settings settings) {}

    final Parts parts;
    final Subscriptions subscriptions;
    final LimitedWarnings warnings;
    final long instance = UUID.randomUUID().getLeastSignificantBits();

    private final long memory;
    private final AtomicLong sessions = new AtomicLong();
    private final AtomicLong published = new AtomicLong();

    /** The publications that have been accepted, and are neither sent nor dropped yet. */
    private final AtomicInteger unfinished = new AtomicInteger();

    private final AtomicBoolean ticking = new AtomicBoolean();
    private volatile List<Peer> peers = List.of();

    /** The nodes for which {@link #peers} was made. */
    private volatile @Nullable Set<String> seen;

    private volatile boolean endsStreams;
    private volatile boolean closed;

    // guarded by this object
    private String self = "";
    private int streams;

    // used by one tick at a time
    private int ticks;
    private boolean wasCutOff;

    public Topics(Parts parts) {
        this.parts = parts;
        // the largest message counts twice, and must not fill the memory alone
        this.memory = Math.max(
                parts.settings().messageMemory() / 4,
                4L * parts.settings().sizeLimits().message());
        this.subscriptions = new Subscriptions(memory);
        this.warnings = new LimitedWarnings(LOG, parts.time(), 5, Duration.ofMinutes(1));
    }

    /** Greets the other nodes, which then know that this one can publish. */
    public void start() {
        currentPeers();
    }

    long nextSession() {
        return sessions.incrementAndGet();
    }

    @SuppressWarnings("ReferenceEquality") // asked for each message
    private List<Peer> currentPeers() {
        if (seen != parts.nodes().all()) {
            followMembers();
            peers.forEach(peer -> peer.send(false));
        }
        return peers;
    }

    private synchronized void followMembers() {
        Set<String> all = parts.nodes().all();
        String before = self;
        self = parts.nodes().self();
        Map<String, Peer> staying = new HashMap<>();
        for (Peer peer : peers) {
            if (self.equals(before) && all.contains(peer.id)) {
                staying.put(peer.id, peer);
            } else {
                peer.removed();
            }
        }
        List<Peer> added = all.stream()
                .filter(node -> !node.equals(self) && !staying.containsKey(node))
                .map(node -> new Peer(node, this))
                .toList();
        peers = Stream.concat(staying.values().stream(), added.stream()).toList();
        if (published.get() > 0) { // a publisher counts before it reads the peers
            added.forEach(Peer::hasMissedMessages);
        }
        seen = all;
    }

    // ---- publishing

    /** Sends the message now, or after the commit that the current thread works for. */
    void publish(String topic, TopicMessage message) {
        String cutOff = closed ? null : parts.nodes().whyCutOff();
        if (cutOff != null) {
            throw new NodeUnavailableException("nothing was published to the topic '" + topic + "', because " + cutOff);
        }
        unfinished.incrementAndGet();
        Publication publication = new Publication(this, message);
        try {
            requireOpen();
            Publication.Holder turn = Publication.holder();
            if (turn != null) {
                message.publisher = turn.instance();
                message.publisher.publishesWith(this);
            }
            if (turn != null && turn.holds()) {
                parts.transactions().whenCompleted(publication::transactionEnded);
                turn.hold(publication);
            } else if (!parts.transactions().whenCompleted(publication::release)) {
                publication.release(CommitOutcome.COMMITTED);
            }
        } catch (RuntimeException e) {
            publication.release(CommitOutcome.ROLLED_BACK);
            throw e;
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new SupervisorClosedException("the supervisor is closed");
        }
    }

    /** @param message null for a publication that was rolled back */
    void finish(@Nullable TopicMessage message) {
        try {
            if (message != null) {
                send(message);
            }
        } finally {
            unfinished.decrementAndGet();
        }
    }

    private void send(TopicMessage message) {
        currentPeers();
        published.incrementAndGet();
        List<Peer> others = peers;
        for (Peer peer : others) {
            peer.offer(message, memory / others.size());
        }
        Backlog backlog = subscriptions.of(message.key);
        if (backlog != null) {
            subscriptions.append(backlog, message);
        }
    }

    void markLate(PublishingInstance publisher) {
        peers.forEach(peer -> peer.markLate(publisher));
    }

    // ---- subscribing

    /** The caller starts the reader. */
    Reader subscribe(String key, Reader.Wanted wanted, Flow.Subscriber<Object> subscriber) {
        currentPeers();
        Reader reader;
        Backlog created = null;
        synchronized (this) {
            requireOpen();
            if (wanted.endsAtGap()) {
                countStream(wanted.topic());
            }
            Backlog backlog = subscriptions.of(key);
            if (backlog == null) {
                backlog = subscriptions.add(key);
                created = backlog;
            }
            reader = new Reader(this, backlog, wanted, subscriber);
            subscriptions.countReaders(1);
            if (created != null) {
                for (Peer peer : peers) {
                    peer.subscribe(created);
                }
            }
        }
        if (created != null) {
            announce(created);
        }
        Gap known = endsStreams && wanted.endsAtGap() ? Gap.CLOSED : openGap();
        if (known != null) {
            reader.beginsWith(known);
        }
        return reader;
    }

    private void countStream(String topic) {
        if (streams >= parts.settings().maxStreams()) {
            throw new StreamEndedException(
                    StreamEndedException.Reason.OVERLOADED,
                    "the topic '" + topic + "' gets no further subscriber, because this node reads " + streams
                            + " streams of topics already, which is distributed-supervisor.streams.max-open",
                    null);
        }
        streams++;
    }

    private void announce(Backlog backlog) {
        peers.forEach(peer -> peer.send(false));
        backlog.confirmed();
        CompletableFuture<@Nullable Void> begun = backlog.begun;
        if (!begun.isDone()) {
            parts.nodes().later(CONFIRMATION_MILLIS, () -> begun.complete(null));
        }
        tickSoon();
    }

    /** Why a new subscriber misses messages from the beginning; null if it does not. */
    private @Nullable Gap openGap() {
        String cutOff = parts.nodes().whyCutOff();
        return cutOff != null
                ? Gap.unreachable(cutOff)
                : peers.stream()
                        .map(Peer::silence)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
    }

    void readerLeft(Backlog backlog, boolean ofStream) {
        synchronized (this) {
            streams -= ofStream ? 1 : 0;
            subscriptions.countReaders(-1);
            if (backlog.hasReaders() || !backlog.equals(subscriptions.of(backlog.key))) {
                return;
            }
            subscriptions.remove(backlog);
            peers.forEach(peer -> peer.unsubscribe(backlog));
        }
        if (!closed) {
            peers.forEach(peer -> peer.send(false));
        }
    }

    // ---- other nodes

    public static boolean isForTopics(Envelope envelope) {
        return envelope.kind() == Envelope.Kind.STREAM_SIGNAL && envelope.name().equals(Frame.ADDRESS);
    }

    /** Takes what another node has sent. Runs no user code. */
    public Reply receive(Envelope envelope) {
        if (Frame.isQuestion(envelope)) {
            return Frame.answerWith(statistics());
        }
        Frame frame = Frame.of(envelope);
        if (frame == null) {
            return new Reply.Invalid("its node cannot read the messages of topics; run the same version on all nodes");
        }
        for (Peer peer : currentPeers()) {
            if (peer.id.equals(envelope.sender())) {
                return peer.receive(frame);
            }
        }
        return Reply.Refused.NOT_HERE;
    }

    public TopicStatistics statistics() {
        return new TopicStatistics(
                subscriptions.all().size(),
                subscriptions.readers(),
                subscriptions.bytes() + peers.stream().mapToLong(Peer::bytes).sum(),
                published.get(),
                Math.max(0, subscriptions.delivered.sum()),
                subscriptions.missed.sum());
    }

    /** Asks a node for its numbers. They are null if it knows no topics or is lost. */
    public CompletableFuture<@Nullable TopicStatistics> statisticsOf(String node) {
        String sender = parts.nodes().self();
        if (node.equals(sender)) {
            return CompletableFuture.completedFuture(statistics());
        }
        CompletableFuture<@Nullable TopicStatistics> numbers = new CompletableFuture<>();
        parts.nodes()
                .deliver(
                        node,
                        Frame.question(sender),
                        reply -> numbers.complete(
                                reply instanceof Reply.Answer answer ? Frame.numbersIn(answer) : null));
        return numbers;
    }

    /** A node without subscribers and open frames does not wake up for topics. */
    void tickSoon() {
        if (!ticking.get() && ticking.compareAndSet(false, true)) {
            parts.nodes().later(TICK_MILLIS, this::tick);
        }
    }

    private void tick() {
        ticking.set(false);
        boolean goesOn = true;
        try {
            goesOn = !closed && look();
        } catch (Throwable e) {
            FatalError.survived(LOG, "checking the topics", e);
        }
        if (goesOn) {
            tickSoon();
        }
    }

    /** Returns whether there is still something to watch. */
    private boolean look() {
        boolean hasSubscribers = !subscriptions.all().isEmpty();
        boolean busy = hasSubscribers;
        for (Peer peer : currentPeers()) {
            busy |= peer.tick(hasSubscribers);
        }
        String cutOff = parts.nodes().whyCutOff();
        if (cutOff != null && !wasCutOff) {
            subscriptions.tellAll(Gap.unreachable(cutOff));
        }
        wasCutOff = cutOff != null;
        if (++ticks % TICKS_BETWEEN_LOOKS == 0) {
            subscriptions.skipStalled(STALLED_LOOKS);
            warnings.summarize();
        }
        return busy;
    }

    // ---- ending

    /** Ends the streams after a few seconds, because a web server would wait for them. Callbacks and children go on. */
    public void beginShutdown() {
        parts.nodes().later(SHUTDOWN_MILLIS, this::endStreams);
    }

    private void endStreams() {
        endsStreams = true;
        subscriptions.endStreams();
    }

    /**
     * Refuses further publications and subscriptions, and ends the streams. Call it again as long as it returns true, because
     * subscribers on other nodes then still lack messages, or the farewell. Without that, they are told of a gap.
     */
    public boolean close() {
        synchronized (this) {
            closed = true;
        }
        if (!endsStreams) {
            endStreams();
        }
        subscriptions.all().forEach(backlog -> backlog.begun.complete(null));
        if (unfinished.get() > 0) {
            return true;
        }
        boolean waits = false;
        for (Peer peer : currentPeers()) {
            waits |= peer.leave();
        }
        return waits;
    }
}
