package io.github.distributedsupervisor;

import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import io.github.distributedsupervisor.spi.PlacementStrategy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a supervisor for times, limits and placement. Each has a default. A setter throws an {@link
 * IllegalArgumentException} for a value that is out of range.
 *
 * @param <B> the type of the builder
 */
abstract class SupervisorTuning<B extends SupervisorTuning<B>> extends SupervisorLimits<B> {

    private static final int FAILOVER_SLICE = 1_024;
    private static final int DIRECT_NODES = 8;

    /** How long a call waits for its answer when it has no timeout of its own. */
    public static final Duration DEFAULT_CALL_TIMEOUT = Duration.ofSeconds(5);
    /** How long a caller waits until a child is started or terminated. */
    public static final Duration DEFAULT_START_TIMEOUT = Duration.ofSeconds(30);
    /**
     * How long a move waits until the child has handled its current message. After that, the move is tried again later.
     */
    public static final Duration DEFAULT_HANDOFF_TIMEOUT = Duration.ofSeconds(10);
    /** How long {@link DistributedSupervisor#close} waits until the children have left the node. */
    public static final Duration DEFAULT_DRAIN_TIMEOUT = Duration.ofSeconds(20);
    /** How often the supervisor compares records, members and local children to repair differences. */
    public static final Duration DEFAULT_SWEEP_INTERVAL = Duration.ofSeconds(2);
    /** How long the members must be unchanged before children are moved to balance the nodes. */
    public static final Duration DEFAULT_STABLE_AFTER = Duration.ofSeconds(1);
    /** How many children each coordinating node moves at the same time to balance the nodes. */
    public static final int DEFAULT_MAX_CONCURRENT_MOVES = 32;
    /** How long a child that has moved stays on its node before it may be moved again to balance the nodes. */
    public static final Duration DEFAULT_MIN_RESIDENCY = Duration.ofSeconds(10);
    /**
     * How many messages may wait for one child, and how many messages to it one node may send before they are answered.
     */
    public static final int DEFAULT_MAILBOX_CAPACITY = 10_000;
    /** How many messages sent by this node may wait for an answer or acknowledgement. */
    public static final int DEFAULT_MAX_IN_FLIGHT = 200_000;
    /** How many bytes a message, an answer or the arguments of a child may have when sent to another node: 1 MiB. */
    public static final int DEFAULT_MAX_MESSAGE_SIZE = 1 << 20;
    /** How many bytes the state of a child may have: 4 MiB. */
    public static final int DEFAULT_MAX_STATE_SIZE = 4 << 20;
    /** How many children of a node may handle messages at the same time. */
    public static final int DEFAULT_CHILD_THREADS = 256;
    /** How many backups of each record other members keep. */
    public static final int DEFAULT_BACKUP_COUNT = 2;

    /** How long a node runs its children when it cannot reach the other nodes. */
    public static final Duration DEFAULT_LEASE = Duration.ofSeconds(3);

    /** How many events of children the cluster remembers. */
    public static final int DEFAULT_HISTORY_SIZE = 50_000;

    private static final Duration SHORTEST_LEASE = Duration.ofMillis(300);
    private static final Duration NEVER = Duration.ofDays(36_500);
    /** The empty history reserves at least four bytes for each event. It may take a quarter of the heap. */
    private static final int HEAP_BYTES_FOR_EVENT = 16;

    private Duration callTimeout = DEFAULT_CALL_TIMEOUT;
    private Duration startTimeout = DEFAULT_START_TIMEOUT;
    private Duration handoffTimeout = DEFAULT_HANDOFF_TIMEOUT;
    private Duration drainTimeout = DEFAULT_DRAIN_TIMEOUT;
    private Duration sweepInterval = DEFAULT_SWEEP_INTERVAL;
    private Duration stableAfter = DEFAULT_STABLE_AFTER;
    private int maxConcurrentMoves = DEFAULT_MAX_CONCURRENT_MOVES;
    private Duration minResidency = DEFAULT_MIN_RESIDENCY;
    private int mailboxCapacity = DEFAULT_MAILBOX_CAPACITY;
    private int maxInFlight = DEFAULT_MAX_IN_FLIGHT;
    private long messageMemory = Runtime.getRuntime().maxMemory() / 8;
    private int maxMessageSize = DEFAULT_MAX_MESSAGE_SIZE;
    private int maxStateSize = DEFAULT_MAX_STATE_SIZE;
    private int childThreads = DEFAULT_CHILD_THREADS;
    private boolean virtualThreads;
    private int backupCount = DEFAULT_BACKUP_COUNT;
    private @Nullable RestartIntensity restartIntensity;
    private @Nullable RestartBackOff restartBackOff;
    private Set<String> nodes = Set.of();
    private PlacementStrategy placement = PlacementStrategy.partitionOwner();
    private Quorum quorum = Quorum.majority();
    private @Nullable Path lockDirectory;
    private Duration lease = DEFAULT_LEASE;
    private int historySize = DEFAULT_HISTORY_SIZE;
    private boolean eventsSuppressed;

    SupervisorTuning() {}

    Settings settings() {
        return new Settings(
                callTimeout,
                startTimeout,
                handoffTimeout,
                drainTimeout,
                sweepInterval,
                stableAfter,
                maxConcurrentMoves,
                minResidency,
                mailboxCapacity,
                maxInFlight,
                messageMemory,
                new SizeLimits(maxMessageSize, maxStateSize),
                childThreads,
                virtualThreads,
                backupCount,
                restartIntensity,
                restartBackOff,
                nodes,
                placement,
                quorum,
                lockDirectory,
                lease,
                historySize,
                FAILOVER_SLICE,
                DIRECT_NODES,
                eventsSuppressed,
                maxStreams);
    }

    /**
     * Sets how long a call waits for its answer when it has no timeout of its own.
     *
     * @param timeout positive
     * @return this
     */
    public B callTimeout(Duration timeout) {
        callTimeout = Settings.positive("callTimeout", timeout);
        return self();
    }

    /**
     * Sets how long a caller waits until a child is started or terminated.
     *
     * @param timeout positive
     * @return this
     */
    public B startTimeout(Duration timeout) {
        startTimeout = Settings.positive("startTimeout", timeout);
        return self();
    }

    /**
     * Sets how long a move waits until the child has handled its current message. After that, the move is tried again
     * later.
     *
     * @param timeout positive
     * @return this
     */
    public B handoffTimeout(Duration timeout) {
        handoffTimeout = Settings.positive("handoffTimeout", timeout);
        return self();
    }

    /**
     * Sets how long {@link DistributedSupervisor#close} waits until the children have left the node.
     *
     * @param timeout positive
     * @return this
     */
    public B drainTimeout(Duration timeout) {
        drainTimeout = Settings.positive("drainTimeout", timeout);
        return self();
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
        if (Settings.positive("sweepInterval", interval).toMillis() == 0) {
            throw new IllegalArgumentException("sweepInterval must be at least a millisecond, but is " + interval);
        }
        sweepInterval = interval;
        return self();
    }

    /**
     * Sets when children are moved to balance the nodes, and how many are moved at the same time.
     *
     * @param newStableAfter how long the members must be unchanged before children are moved
     * @param newMaxConcurrentMoves how many children each coordinating node moves at the same time
     * @return this
     */
    public B rebalance(Duration newStableAfter, int newMaxConcurrentMoves) {
        if (newStableAfter.isNegative()) {
            throw new IllegalArgumentException("stableAfter must not be negative, but is " + newStableAfter);
        }
        stableAfter = calculable(newStableAfter);
        maxConcurrentMoves = Settings.positive("maxConcurrentMoves", newMaxConcurrentMoves);
        return self();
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
        if (residency.isNegative()) {
            throw new IllegalArgumentException("minResidency must not be negative, but is " + residency);
        }
        minResidency = calculable(residency);
        return self();
    }

    /** Shortens a time that means "never", so that it can be added to other times. */
    private static Duration calculable(Duration time) {
        return time.compareTo(NEVER) > 0 ? NEVER : time;
    }

    /**
     * Sets how many nodes must reach each other before they may run children, in a cluster without a database.
     *
     * @param newQuorum the same on all nodes; by default {@link Quorum#majority}
     * @return this
     */
    public B quorum(Quorum newQuorum) {
        quorum = Objects.requireNonNull(newQuorum);
        return self();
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
        lockDirectory = Objects.requireNonNull(folder);
        return self();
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
        if (newLease.compareTo(SHORTEST_LEASE) < 0) {
            throw new IllegalArgumentException("lease must be at least " + SHORTEST_LEASE.toMillis() + " ms, but is "
                    + newLease.toMillis() + " ms; write 3s for three seconds");
        }
        lease = Settings.positive("lease", newLease);
        return self();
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
        if (events < 0) {
            throw new IllegalArgumentException("historySize must not be negative, but is " + events);
        }
        long most = Runtime.getRuntime().maxMemory() / HEAP_BYTES_FOR_EVENT;
        if (events > most) {
            throw new IllegalArgumentException("historySize must be at most " + most
                    + " with this heap, because room for" + " all events is reserved at once, but is " + events);
        }
        historySize = events;
        return self();
    }

    /**
     * Limits how many messages may wait.
     *
     * @param newMailboxCapacity for one child; also how many messages to it one node may send before they are answered
     * @param newMaxInFlight sent by this node to all children, still without an answer or acknowledgement
     * @return this
     */
    public B capacity(int newMailboxCapacity, int newMaxInFlight) {
        mailboxCapacity = Settings.positive("mailboxCapacity", newMailboxCapacity);
        maxInFlight = Settings.positive("maxInFlight", newMaxInFlight);
        return self();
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
        if (bytes <= 0) {
            throw new IllegalArgumentException("messageMemory must be positive, but is " + bytes);
        }
        messageMemory = bytes;
        return self();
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
        maxMessageSize = Settings.positive("maxMessageSize", newMaxMessageSize);
        maxStateSize = Settings.positive("maxStateSize", newMaxStateSize);
        return self();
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
        childThreads = Settings.positive("childThreads", threads);
        return self();
    }

    /**
     * Runs children on virtual threads, without a limit on how many run at the same time. This needs Java 21. On older
     * versions, children run on platform threads, limited by {@link #childThreads}.
     *
     * @param virtual false by default
     * @return this
     */
    public B virtualThreads(boolean virtual) {
        virtualThreads = virtual;
        return self();
    }

    /**
     * Sets how many backups of each record other members keep. To lose no record when the cluster splits in two halves,
     * use half the number of nodes.
     *
     * @param backups 0 to 6
     * @return this
     */
    public B backupCount(int backups) {
        if (backups < 0 || backups > 6) {
            throw new IllegalArgumentException("backupCount must be 0 to 6, but is " + backups);
        }
        backupCount = backups;
        return self();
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
        restartIntensity = Objects.requireNonNull(intensity);
        return self();
    }

    /**
     * Sets how long children of this node wait before they are restarted.
     *
     * @param backOff by default {@link RestartBackOff#DEFAULT}, except that an entity waits at most ten seconds
     * @return this
     */
    public B restartBackOff(RestartBackOff backOff) {
        restartBackOff = Objects.requireNonNull(backOff);
        return self();
    }

    /**
     * Sets which nodes accept children. The other nodes run none, but can send messages to them. Use the same value on
     * all nodes.
     *
     * @param namesOrAddresses names or addresses as in {@link SupervisorNode}; none, the default, for all nodes
     * @return this
     */
    public B nodes(String... namesOrAddresses) {
        for (String node : namesOrAddresses) {
            if (node.isBlank()) {
                throw new IllegalArgumentException(
                        "nodes must be names or addresses, but one of " + List.of(namesOrAddresses) + " is blank");
            }
        }
        nodes = Set.of(namesOrAddresses);
        return self();
    }

    /**
     * Sets the strategy that chooses the node for each child. Use the same strategy on all nodes.
     *
     * @param strategy by default {@link PlacementStrategy#partitionOwner()}
     * @return this
     */
    public B placement(PlacementStrategy strategy) {
        placement = Objects.requireNonNull(strategy);
        return self();
    }

    /** For tests: ignores the events of Hazelcast, so that only the periodic sweep repairs differences. */
    B suppressHazelcastEvents(boolean suppress) {
        eventsSuppressed = suppress;
        return self();
    }
}
