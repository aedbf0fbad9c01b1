package io.github.distributedsupervisor;

import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import io.github.distributedsupervisor.spi.PlacementStrategy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The methods of the builder for times, limits and placement. Unless a method names a default, it is that of the
 * starter's property. A method throws an {@link IllegalArgumentException} for a value that is out of range.
 *
 * <h2>Memory and threads</h2>
 *
 * <p>A message counts with its bytes, its context and 512 bytes more, until it is answered. An immutable message to a
 * local child is not encoded: its size is estimated, and {@code max-message-size} does not apply.
 *
 * <p>Large states need more room than their size. In a heap of up to 2 GB, the G1 collector gives a state of 600 KB a
 * whole megabyte. A node reads many records in portions of about 2 MB, but it estimates their size from the records
 * before, so a portion can be several times as large.
 *
 * <p>{@code startChildren} has 256 to 1,024 starts under way, more while they are fast. Start slow children in a
 * separate call, or they may wait for each other's threads and exceed {@code start-timeout}. A store that suddenly
 * slows down can also fail some.
 *
 * @param <B> the type of the builder
 */
abstract class SupervisorTuning<B extends SupervisorTuning<B>> {

    private Consumer<Settings.Draft> changes = draft -> {};
    private Settings settings = Settings.DEFAULT;

    SupervisorTuning() {}

    abstract B self();

    Settings settings() {
        return settings;
    }

    /** Keeps a change only if the settings accept it. */
    private B set(Consumer<Settings.Draft> change) {
        Consumer<Settings.Draft> all = changes.andThen(change);
        settings = Settings.of(all);
        changes = all;
        return self();
    }

    /**
     * Sets how long a call waits for its answer when it has no timeout of its own.
     *
     * @param timeout positive; by default 5 s
     * @return this
     */
    public B callTimeout(Duration timeout) {
        return set(draft -> draft.callTimeout = timeout);
    }

    /**
     * Sets how long a caller waits until a child is started or terminated.
     *
     * @param timeout positive
     * @return this
     */
    public B startTimeout(Duration timeout) {
        return set(draft -> draft.startTimeout = timeout);
    }

    /**
     * Sets how long a move waits until the child has handled its current message. After that, the move is tried again
     * later.
     *
     * @param timeout positive
     * @return this
     */
    public B handoffTimeout(Duration timeout) {
        return set(draft -> draft.handoffTimeout = timeout);
    }

    /**
     * Sets how long {@link DistributedSupervisor#close} waits until the children have left the node.
     *
     * @param timeout positive
     * @return this
     */
    public B drainTimeout(Duration timeout) {
        return set(draft -> draft.drainTimeout = timeout);
    }

    /**
     * Sets how often the supervisor compares records, members and local children to repair differences. It also
     * compares them when a node joins or leaves. While the nodes stay the same, at most every 15th comparison reads all
     * records. The others read only the changed ones.
     *
     * @param interval at least a millisecond
     * @return this
     */
    public B sweepInterval(Duration interval) {
        return set(draft -> draft.sweepInterval = interval);
    }

    /**
     * Sets when children are moved to balance the nodes, and how many are moved at the same time.
     *
     * @param newStableAfter how long the members must be unchanged before children are moved
     * @param newMaxConcurrentMoves how many children each coordinating node moves at the same time
     * @return this
     */
    public B rebalance(Duration newStableAfter, int newMaxConcurrentMoves) {
        return set(draft -> {
            draft.stableAfter = newStableAfter;
            draft.maxConcurrentMoves = newMaxConcurrentMoves;
        });
    }

    /**
     * Sets how long a child stays on its node, after a move or after its old node died, before it may be moved again to
     * balance the nodes. It still leaves a node that shuts down. Choose a time that is longer than a rolling restart of
     * all nodes: then a child that has moved once moves again only when its own node is restarted.
     *
     * @param residency not negative
     * @return this
     */
    public B minResidency(Duration residency) {
        return set(draft -> draft.minResidency = residency);
    }

    /**
     * Sets how many nodes must reach each other before they may run children, in a cluster without a database.
     *
     * @param newQuorum the same on all nodes; by default {@link Quorum#majority}
     * @return this
     */
    public B quorum(Quorum newQuorum) {
        return set(draft -> draft.quorum = newQuorum);
    }

    /**
     * Sets the folder of the lock files by which the nodes of one machine prove each other's death, in a cluster without
     * a database. Containers prove it only if they mount the same folder. Without a proof, a dead node counts as lost.
     *
     * @param folder on a local disk, and writable only for the application; by default one of this user in {@code
     *     java.io.tmpdir}
     * @return this
     */
    public B lockDirectory(Path folder) {
        return set(draft -> draft.lockDirectory = Objects.requireNonNull(folder));
    }

    /**
     * Sets how long a node runs its children when it cannot reach the other nodes. The children of a
     * lost node are started on other nodes after this time plus a third, counted from the last contact. The lease
     * should be shorter than Hazelcast's heartbeat timeout.
     *
     * @param newLease at least 300 ms; the same on all nodes
     * @return this
     */
    public B lease(Duration newLease) {
        return set(draft -> draft.lease = newLease);
    }

    /**
     * Sets how many events the cluster remembers for {@link SupervisorOperations#history(String)}. An event takes about
     * 150 bytes, at most 1,500, and there is one backup of it. The setting of the first node applies until all nodes
     * have stopped.
     *
     * @param events for all children together; 0 to record nothing; at most one for each 16 bytes of the heap
     * @return this
     */
    public B historySize(int events) {
        return set(draft -> draft.historySize = events);
    }

    /**
     * Limits how many messages may wait.
     *
     * @param newMailboxCapacity for one child; also how many messages to it one node may send before they are answered
     * @param newMaxInFlight sent by this node to all children, still without an answer or acknowledgement
     * @return this
     */
    public B capacity(int newMailboxCapacity, int newMaxInFlight) {
        return set(draft -> {
            draft.mailboxCapacity = newMailboxCapacity;
            draft.maxInFlight = newMaxInFlight;
        });
    }

    /**
     * Limits the memory for messages that wait for the children of this node. The same limit applies separately to the
     * messages that this node is sending. The messages of one child may use only as much memory as is still free, so a
     * single child can fill at most half of it. Small immutable messages to children of the same node are passed by
     * reference, so their size is estimated.
     *
     * @param bytes positive; by default an eighth of the maximum heap
     * @return this
     */
    public B messageMemory(long bytes) {
        return set(draft -> draft.messageMemory = bytes);
    }

    /**
     * Limits the size of messages and states. Larger messages, answers and arguments are refused with a {@link
     * MessageTooLargeException}. The limit applies to their encoded size, also for a child of the same node. A larger
     * state is refused as a checkpoint, and a child moves without it.
     *
     * @param newMaxMessageSize in bytes, for a message, an answer, or the arguments of a child
     * @param newMaxStateSize in bytes, for the state of a child
     * @return this
     */
    public B sizeLimits(int newMaxMessageSize, int newMaxStateSize) {
        return set(draft -> draft.sizeLimits = new SizeLimits(newMaxMessageSize, newMaxStateSize));
    }

    /**
     * Limits the receipts in the record of one child. Further calls that need one are refused. It applies to open calls
     * with {@link Once}, and without a database separately to those with a {@link RequestKey}. A receipt counts with 35
     * bytes and its answer, and all of them are written with each state.
     *
     * @param bytes positive
     * @return this
     */
    public B maxReceiptsSize(int bytes) {
        return set(draft -> draft.maxReceiptsSize = bytes);
    }

    /**
     * Limits how many streams the children of this node serve, and how many this node reads. Further subscriptions are
     * refused.
     *
     * @param streams positive
     * @return this
     */
    public B maxStreams(int streams) {
        return set(draft -> draft.maxStreams = streams);
    }

    /**
     * Limits how many children of this node may handle messages at the same time. A thread that is idle for a minute
     * ends.
     *
     * @param threads the limit. A child that blocks counts, unless it waits for this library, for example for the
     *     answer to a call
     * @return this
     */
    public B childThreads(int threads) {
        return set(draft -> draft.childThreads = threads);
    }

    /**
     * Runs children on virtual threads, without a limit on how many run at the same time. This needs Java 21. On older
     * versions, children run on platform threads, limited by {@link #childThreads}.
     *
     * @param virtual false by default
     * @return this
     */
    public B virtualThreads(boolean virtual) {
        return set(draft -> draft.virtualThreads = virtual);
    }

    /**
     * Sets how many backups of each record other members keep. To lose no record when the cluster splits in two halves,
     * use half the number of nodes.
     *
     * @param backups 0 to 6
     * @return this
     */
    public B backupCount(int backups) {
        return set(draft -> draft.backupCount = backups);
    }

    /**
     * Limits how often a child may be restarted when its spec has no limit of its own. The limit is stored with the
     * child when it is started, so it also applies on other nodes later.
     *
     * @param intensity a child that exceeds it is quarantined. Without one, see {@link RestartIntensity#DEFAULT}
     * @return this
     * @see ChildSpec#intensity(int, Duration)
     */
    public B restartIntensity(RestartIntensity intensity) {
        return set(draft -> draft.restartIntensity = Objects.requireNonNull(intensity));
    }

    /**
     * Sets how long children of this node wait before they are restarted.
     *
     * @param backOff by default {@link RestartBackOff#DEFAULT}, except that an entity waits at most ten seconds
     * @return this
     */
    public B restartBackOff(RestartBackOff backOff) {
        return set(draft -> draft.restartBackOff = Objects.requireNonNull(backOff));
    }

    /**
     * Sets which nodes accept children. The other nodes run none, but can send messages to them. Use the same value on
     * all nodes.
     *
     * @param namesOrAddresses names or addresses as in {@link SupervisorNode}; none, the default, for all nodes
     * @return this
     */
    public B nodes(String... namesOrAddresses) {
        Set<String> nodes = Set.of(namesOrAddresses);
        return set(draft -> draft.nodes = nodes);
    }

    /**
     * Names the build of the application. A node gets a child only when a caller of its build asks for it, when the
     * former host leaves, or when no other build can run it. The starter derives a name from the class path. Without the
     * starter, the default is no name, so that all nodes count as one build.
     *
     * @param build at most 200 printable characters, the same on all replicas of this build; empty for no name
     * @return this
     */
    public B buildName(String build) {
        return set(draft -> draft.build = build);
    }

    /**
     * Sets the strategy that chooses the node for each child. Use the same strategy on all nodes.
     *
     * @param strategy by default {@link PlacementStrategy#partitionOwner()}
     * @return this
     */
    public B placement(PlacementStrategy strategy) {
        return set(draft -> draft.placement = strategy);
    }

    /** For tests: ignores the events of Hazelcast, so that only the periodic sweep repairs differences. */
    B suppressHazelcastEvents(boolean suppress) {
        return set(draft -> draft.eventsSuppressed = suppress);
    }
}
