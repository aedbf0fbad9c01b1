package io.github.distributedsupervisor.internal.support;

import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.RestartBackOff;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.spi.PlacementStrategy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a supervisor, with their defaults and their checks. No instance has a value that is out of range.
 * The methods of the builder say what each one means.
 *
 * <pre>{@code
 * Settings settings = Settings.of(draft -> draft.childThreads = 1);
 * }</pre>
 *
 * @param lockDirectory null for the default
 * @param restartIntensity null if the application has set none, which differs from setting the default values
 * @param restartBackOff the same
 * @param build empty for none
 * @param failoverSlice how many records a node reads or claims at a time after the loss of another node
 * @param directNodes with more members, a node pauses between retries for its lease and between routine checks
 */
public record Settings(
        Duration callTimeout,
        Duration startTimeout,
        Duration handoffTimeout,
        Duration drainTimeout,
        Duration sweepInterval,
        Duration stableAfter,
        int maxConcurrentMoves,
        Duration minResidency,
        int mailboxCapacity,
        int maxInFlight,
        long messageMemory,
        SizeLimits sizeLimits,
        int maxReceiptsSize,
        int maxStreams,
        int childThreads,
        boolean virtualThreads,
        int backupCount,
        @Nullable RestartIntensity restartIntensity,
        @Nullable RestartBackOff restartBackOff,
        Set<String> nodes,
        PlacementStrategy placement,
        String build,
        Quorum quorum,
        @Nullable Path lockDirectory,
        Duration lease,
        int historySize,
        int failoverSlice,
        int directNodes,
        boolean eventsSuppressed) {

    // These defaults are plain numbers, so that the starter can name them in the annotations of its properties.
    public static final int START_TIMEOUT_SECONDS = 30;
    public static final int HANDOFF_TIMEOUT_SECONDS = 10;
    public static final int DRAIN_TIMEOUT_SECONDS = 20;
    public static final int SWEEP_INTERVAL_SECONDS = 2;
    public static final int STABLE_AFTER_SECONDS = 1;
    public static final int MAX_CONCURRENT_MOVES = 32;
    public static final int MIN_RESIDENCY_SECONDS = 10;
    public static final int MAILBOX_CAPACITY = 10_000;
    public static final int MAX_IN_FLIGHT = 200_000;
    public static final int MAX_MESSAGE_MEGABYTES = 1;
    public static final int MAX_STATE_MEGABYTES = 4;
    public static final int MAX_RECEIPTS_MEGABYTES = 1;
    public static final int MAX_STREAMS = 20_000;
    public static final int CHILD_THREADS = 256;
    public static final int BACKUP_COUNT = 2;
    public static final int LEASE_SECONDS = 3;
    public static final int HISTORY_SIZE = 50_000;

    /** The longest duration that {@link #positive} accepts. */
    public static final Duration LONGEST = Duration.ofDays(365);

    private static final Duration SHORTEST_LEASE = Duration.ofMillis(300);
    private static final Duration NEVER = Duration.ofDays(36_500);

    /** The empty history reserves at least four bytes for each event. It may take a quarter of the heap. */
    private static final long LONGEST_HISTORY = Runtime.getRuntime().maxMemory() / 16;

    public static final Settings DEFAULT = of(draft -> {});

    public Settings {
        positive("callTimeout", callTimeout);
        positive("startTimeout", startTimeout);
        positive("handoffTimeout", handoffTimeout);
        positive("drainTimeout", drainTimeout);
        positive("sweepInterval", sweepInterval);
        require(sweepInterval.toMillis() > 0, "sweepInterval must be at least a millisecond", sweepInterval);
        stableAfter = calculable("stableAfter", stableAfter);
        positive("maxConcurrentMoves", maxConcurrentMoves);
        minResidency = calculable("minResidency", minResidency);
        positive("mailboxCapacity", mailboxCapacity);
        positive("maxInFlight", maxInFlight);
        positive("messageMemory", messageMemory);
        positive("maxMessageSize", sizeLimits.message());
        positive("maxStateSize", sizeLimits.state());
        positive("maxReceiptsSize", maxReceiptsSize);
        positive("maxStreams", maxStreams);
        positive("childThreads", childThreads);
        require(backupCount >= 0 && backupCount <= 6, "backupCount must be 0 to 6", backupCount);
        if (nodes.stream().anyMatch(String::isBlank)) {
            throw new IllegalArgumentException("nodes must be names or addresses, but one of " + nodes + " is blank");
        }
        nodes = Set.copyOf(nodes);
        Objects.requireNonNull(placement, "placement");
        require(
                build.length() <= 200 && build.equals(LogText.of(build)),
                "build must have at most 200 printable characters",
                LogText.of(build));
        Objects.requireNonNull(quorum, "quorum");
        if (lease.compareTo(SHORTEST_LEASE) < 0) {
            throw new IllegalArgumentException("lease must be at least " + SHORTEST_LEASE.toMillis() + " ms, but is "
                    + lease.toMillis() + " ms; write 3s for three seconds");
        }
        positive("lease", lease);
        require(historySize >= 0, "historySize must not be negative", historySize);
        require(
                historySize <= LONGEST_HISTORY,
                "historySize must be at most " + LONGEST_HISTORY
                        + " with this heap, because room for all events is reserved at once",
                historySize);
    }

    /** Values that are not checked yet. They begin as the defaults. */
    public static final class Draft {
        public Duration callTimeout = Duration.ofSeconds(5);
        public Duration startTimeout = Duration.ofSeconds(START_TIMEOUT_SECONDS);
        public Duration handoffTimeout = Duration.ofSeconds(HANDOFF_TIMEOUT_SECONDS);
        public Duration drainTimeout = Duration.ofSeconds(DRAIN_TIMEOUT_SECONDS);
        public Duration sweepInterval = Duration.ofSeconds(SWEEP_INTERVAL_SECONDS);
        public Duration stableAfter = Duration.ofSeconds(STABLE_AFTER_SECONDS);
        public int maxConcurrentMoves = MAX_CONCURRENT_MOVES;
        public Duration minResidency = Duration.ofSeconds(MIN_RESIDENCY_SECONDS);
        public int mailboxCapacity = MAILBOX_CAPACITY;
        public int maxInFlight = MAX_IN_FLIGHT;
        public long messageMemory = Runtime.getRuntime().maxMemory() / 8;
        public SizeLimits sizeLimits = new SizeLimits(MAX_MESSAGE_MEGABYTES << 20, MAX_STATE_MEGABYTES << 20);
        public int maxReceiptsSize = MAX_RECEIPTS_MEGABYTES << 20;
        public int maxStreams = MAX_STREAMS;
        public int childThreads = CHILD_THREADS;
        public boolean virtualThreads;
        public int backupCount = BACKUP_COUNT;
        public @Nullable RestartIntensity restartIntensity;
        public @Nullable RestartBackOff restartBackOff;
        public Set<String> nodes = Set.of();
        public PlacementStrategy placement = PlacementStrategy.partitionOwner();
        public String build = "";
        public Quorum quorum = Quorum.majority();
        public @Nullable Path lockDirectory;
        public Duration lease = Duration.ofSeconds(LEASE_SECONDS);
        public int historySize = HISTORY_SIZE;
        public int failoverSlice = 1_024;
        public int directNodes = 8;
        public boolean eventsSuppressed;

        private Draft() {}
    }

    /**
     * Returns the defaults with some changes.
     *
     * @throws IllegalArgumentException for a value that is out of range; the message begins with its name
     */
    public static Settings of(Consumer<Draft> changes) {
        Draft draft = new Draft();
        changes.accept(draft);
        return new Settings(
                draft.callTimeout,
                draft.startTimeout,
                draft.handoffTimeout,
                draft.drainTimeout,
                draft.sweepInterval,
                draft.stableAfter,
                draft.maxConcurrentMoves,
                draft.minResidency,
                draft.mailboxCapacity,
                draft.maxInFlight,
                draft.messageMemory,
                draft.sizeLimits,
                draft.maxReceiptsSize,
                draft.maxStreams,
                draft.childThreads,
                draft.virtualThreads,
                draft.backupCount,
                draft.restartIntensity,
                draft.restartBackOff,
                draft.nodes,
                draft.placement,
                draft.build,
                draft.quorum,
                draft.lockDirectory,
                draft.lease,
                draft.historySize,
                draft.failoverSlice,
                draft.directNodes,
                draft.eventsSuppressed);
    }

    /** Checks a duration: more than zero and at most a year. */
    public static Duration positive(String what, Duration value) {
        if (value.isZero() || value.isNegative() || value.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(what + " must be positive and at most a year, but is " + value);
        }
        return value;
    }

    private static void positive(String what, long value) {
        require(value > 0, what + " must be positive", value);
    }

    /** Shortens a time that means "never", so that it can be added to other times. */
    private static Duration calculable(String what, Duration time) {
        require(!time.isNegative(), what + " must not be negative", time);
        return time.compareTo(NEVER) > 0 ? NEVER : time;
    }

    private static void require(boolean holds, String rule, Object value) {
        if (!holds) {
            throw new IllegalArgumentException(rule + ", but is " + value);
        }
    }
}
