package io.github.distributedsupervisor.internal.records;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.RestartBackOff;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.exception.ChildDeclinedException;
import io.github.distributedsupervisor.internal.support.AttemptCount;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The record of one child: everything that the cluster knows about its name.
 *
 * @param spec what is needed to start the child on any node
 * @param revision increases with each change. A change is applied only if the record still has the revision that the
 *     change was based on
 * @param changeId identifies the last change, so that its author can find out whether it was applied
 * @param phase the state of the child's life cycle
 * @param host the id of the member that runs the child; null when there is none
 * @param target in phase RELEASED, the id of the member that should claim the child; in phase PASSIVE, the short lease
 *     that has wished for it; with a host, null or its promise
 * @param incarnation the number of the newest instance. It only grows, so that writes of older instances can be refused
 * @param startId the id of the request that created the child
 * @param established whether the child has ever run, or was {@linkplain StartIds#ensured ensured}. If not, a failed start removes it
 * @param state the state of the child that was saved last, and its {@linkplain ReceiptFrame receipts}; null without both
 * @param history its restarts, failures and last move
 * @param changedAt when it entered this phase on this host, in epoch millis. For a sleeping child that expires, since
 *     when it is idle
 * @param followsRow whether its state belongs to other rows, such as its receipts and those of the application. Then only
 *     its own row counts, and no later copy in the map or on a node
 */
public record ChildRecord(
        StoredSpec spec,
        long revision,
        UUID changeId,
        Phase phase,
        @Nullable String host,
        @Nullable String target,
        long incarnation,
        UUID startId,
        boolean established,
        byte @Nullable [] state,
        RestartHistory history,
        long changedAt,
        boolean followsRow) {

    /** The type of the failure that explains why a record cannot be read. */
    public static final String UNREADABLE = "unreadable record";

    /** Stands for the type of a child whose record cannot be read. */
    public static final String UNKNOWN_TYPE = "unknown";

    /** After a run of this length, the next crash counts as the first one, also on another node. */
    private static final long STABLE_MILLIS =
            RestartBackOff.DEFAULT.resetAfter().toMillis();

    /** Marks a purged tombstone among the names of its exceptions, which every release reads and keeps. */
    private static final Set<String> PURGED = Set.of(";purged");

    private static final int RUN_BYTES = 100;
    private static final int FAILURE_BYTES = 4_000;

    public String name() {
        return spec.name();
    }

    /** Whether the name is taken. */
    public boolean live() {
        return phase != Phase.REMOVED;
    }

    /**
     * Whether the child was removed because its first start failed. The record keeps the failure for the caller of that
     * start.
     */
    public boolean failedToStart() {
        return !live() && history.lastFailure() != null && whyDeclined() == null;
    }

    /** The reason if the child was removed because it declined its first start, otherwise null. */
    public @Nullable String whyDeclined() {
        ChildFailure last = live() ? null : history.lastFailure();
        return last != null && last.type().equals(ChildDeclinedException.class.getName()) ? last.message() : null;
    }

    /** Whether a failed start is the only reason for this tombstone. Then a merge may bring the child back. */
    public boolean onlyFailedToStart() {
        return failedToStart() && !established;
    }

    /** Marks the tombstone of a failed start as terminated. It then counts as that of a child that has run. */
    public ChildRecord terminated(long now) {
        return change(phase, host, target, now).withEstablished(true);
    }

    /** Whether both records are the result of the same change, or both are null. */
    public static boolean same(@Nullable ChildRecord one, @Nullable ChildRecord other) {
        return one == null || other == null
                ? one == other
                : one.revision() == other.revision()
                        && one.changeId().equals(other.changeId())
                        && one.phase() == other.phase(); // two merges can calculate the same id
    }

    /** The estimated size of the parts that can be large. */
    public int bytes() {
        return spec.arguments().length
                + (state == null ? 0 : state.length)
                + RUN_BYTES * spec.runs().size()
                + FAILURE_BYTES * history.lastFailures().size();
    }

    /** This record without a large state and large arguments. A small record is returned as it is. */
    ChildRecord outline() {
        if (!live() || !(Outlines.isLarge(spec.arguments()) || Outlines.isLarge(state))) {
            return this;
        }
        return withSpec(spec.withArguments(Outlines.shortened(spec.arguments())))
                .with(incarnation, established, state == null ? null : Outlines.shortened(state), history)
                .numbered(revision, changeId, incarnation);
    }

    /**
     * Whether the state or the arguments are left out. Reads of many records return such outlines, because a node may
     * have no room for a second copy of all states. An outline is enough to decide about a child, but it cannot be
     * written: {@link Registry#read} returns the whole record.
     */
    public boolean isOutline() {
        return Outlines.isShortened(state) || Outlines.isShortened(spec.arguments());
    }

    /** Guards each write, because it would destroy what an outline leaves out. */
    public ChildRecord requireWhole() {
        if (isOutline()) {
            throw new IllegalArgumentException("the record of child '" + name()
                    + "' was read without its state or arguments; read it by its name before it is written");
        }
        return this;
    }

    /** When a sleeping child needs attention without being called, in epoch millis; the largest number for never. */
    public long dueAt() {
        return spec.notes().suspended() ? Long.MAX_VALUE : Math.min(wakesAt(), expiresAt());
    }

    /** When its first run or retry wakes a sleeping child, in epoch millis; the largest number for never. */
    public long wakesAt() {
        long earliestRetry = changedAt + StoredSpec.PlannedRun.LONGEST_RETRY_MILLIS;
        return spec.paused()
                ? Long.MAX_VALUE
                : spec.runs().stream()
                        .mapToLong(run -> run.awaitsRetry() ? Math.max(earliestRetry, run.attemptAt()) : run.next())
                        .min()
                        .orElse(Long.MAX_VALUE);
    }

    /** When a sleeping child is removed, in epoch millis; the largest number for never. A planned run keeps it. */
    public long expiresAt() {
        long idleMillis = spec.notes().expireMillis();
        boolean stays = phase != Phase.PASSIVE
                || idleMillis == 0
                || !spec.runs().isEmpty()
                || spec.paused()
                || spec.notes().suspended();
        return stays ? Long.MAX_VALUE : changedAt + idleMillis;
    }

    /** Whether a tombstone must keep receipts from this record. It cannot be made from an outline then. */
    public boolean hasReceipts(long now) {
        return ReceiptFrame.isNeeded(state, now);
    }

    private byte @Nullable [] receipts(long now) {
        return hasReceipts(now) ? ReceiptFrame.withoutState(Objects.requireNonNull(requireWhole().state)) : null;
    }

    public boolean hostedBy(String member) {
        return live() && member.equals(host);
    }

    /** Whether the same instance runs in both records, with the same pin. This is so after a checkpoint or a run. */
    public boolean continuesRunOf(ChildRecord before) {
        return phase == Phase.RUNNING
                && before.phase == Phase.RUNNING
                && incarnation == before.incarnation
                && Objects.equals(host, before.host)
                && Objects.equals(spec.pin(), before.spec.pin());
    }

    /** Whether this is the end of a start that was not the first one of the child. */
    public boolean runsAgainAfter(ChildRecord before) {
        return phase == Phase.RUNNING && before.phase != Phase.RUNNING && before.established;
    }

    /** Creates the record of a new child. Without a host it waits until a node can run it. */
    public static ChildRecord create(
            StoredSpec spec, @Nullable ChildRecord previous, @Nullable String host, UUID startId, long now) {
        return create(spec, previous, host, startId, now, now);
    }

    /** @param lowest the lowest incarnation that the child may get */
    public static ChildRecord create(
            StoredSpec spec,
            @Nullable ChildRecord previous,
            @Nullable String host,
            UUID startId,
            long lowest,
            long now) {
        return new ChildRecord(
                spec,
                previous == null ? 0 : previous.revision,
                UUID.randomUUID(),
                host == null ? Phase.RELEASED : Phase.STARTING,
                host,
                null,
                nextIncarnation(previous == null ? 0 : previous.incarnation, lowest),
                startId,
                StartIds.isEnsured(startId),
                previous == null ? null : previous.receipts(now),
                RestartHistory.NONE,
                now,
                previous != null && previous.followsRow);
    }

    /** Notes in a new record that the child is on this node because its first start has failed on another. */
    public ChildRecord movedAfter(ChildFailure failure, long now) {
        return with(
                incarnation,
                established,
                state,
                history.failed(failure).moved(Math.max(now, failure.at().toEpochMilli())));
    }

    /**
     * Creates a placeholder for a record that cannot be read. It keeps the name taken and contains the reason.
     *
     * @param why what is wrong and what to do
     */
    public static ChildRecord unreadable(String name, String why) {
        Instant now = Instant.now();
        ChildFailure failure = new ChildFailure(now, 0, UNREADABLE, why, "");
        return new ChildRecord(
                new StoredSpec(UNKNOWN_TYPE, name, new byte[0], Restart.PERMANENT, Shutdown.infinity()),
                0,
                UUID.randomUUID(), // a new one at each read, so that no change can be applied to an unreadable record
                Phase.UNREADABLE,
                null,
                null,
                0,
                UUID.randomUUID(),
                true,
                null,
                RestartHistory.NONE.failed(failure),
                now.toEpochMilli(),
                false);
    }

    /** Whether this is a placeholder for a record that cannot be read. */
    public boolean unreadable() {
        return phase == Phase.UNREADABLE;
    }

    /**
     * Whether this is a placeholder for an unreadable record in the store. Otherwise the unreadable record is in the
     * grid.
     */
    public boolean isUnreadableInStore() {
        return unreadable() && revision > 0;
    }

    /**
     * Claims the child for a host, with a new incarnation: after a hand-off, after a failover, or for a restart on the
     * same host.
     */
    public ChildRecord claimedBy(String newHost, long now) {
        return claimedBy(newHost, now, now);
    }

    /** @param lowest the lowest incarnation that the child may get */
    public ChildRecord claimedBy(String newHost, long lowest, long now) {
        // a claim can overtake a suspension, which is then decided again
        ChildRecord free = spec.notes().suspended() ? withSpec(spec.suspended(false)) : this;
        return free.change(Phase.STARTING, newHost, null, now)
                .with(nextIncarnation(incarnation, lowest), established, state, historyOfClaim(newHost, now));
    }

    private RestartHistory historyOfClaim(String newHost, long now) {
        RestartHistory before = historyOfRun(now);
        RestartHistory claimed =
                (established || underSuspicion()) && !newHost.equals(host) ? before.moved(now) : before;
        PoisonSuspicion suspicion = history.suspicion();
        if (phase == Phase.RELEASED || underSuspicion()) {
            return claimed;
        }
        return claimed.suspected(phase == Phase.RUNNING ? PoisonSuspicion.NONE : suspicion.withoutTrust());
    }

    /** Whether the death of its host has already been counted against the child. */
    public boolean underSuspicion() {
        return host != null && host.equals(history.suspicion().node());
    }

    /** Counts the death of the host against the child, because the child may have caused it. */
    public ChildRecord suspected(long ranMillis, ChildFailure failure, long now) {
        if (host == null) {
            throw new IllegalStateException("child " + name() + " has no host that could have died");
        }
        RestartHistory newHistory =
                history.suspected(history.suspicion().died(host, ranMillis)).failed(failure);
        return change(phase, host, target, now).with(incarnation, established, state, newHistory);
    }

    public boolean ranWell(long now) {
        return phase == Phase.RUNNING && now - changedAt >= PoisonSuspicion.WELL_MILLIS;
    }

    private RestartHistory historyOfLeaving(long now) {
        RestartHistory left = historyOfRun(now);
        if (ranWell(now)) {
            return left.suspected(PoisonSuspicion.TRUSTED);
        }
        // a host that has abandoned the child and now lets it go was not killed by it
        return underSuspicion() ? left.suspected(PoisonSuspicion.NONE) : left;
    }

    private RestartHistory historyOfRun(long now) {
        return phase == Phase.RUNNING && now - changedAt >= STABLE_MILLIS ? history.stable() : history;
    }

    public ChildRecord starting() {
        return change(Phase.STARTING, host, target, changedAt);
    }

    public ChildRecord running(long now) {
        return running(history, now);
    }

    public ChildRecord running(RestartHistory newHistory, long now) {
        return change(Phase.RUNNING, host, null, now).with(incarnation, true, state, newHistory);
    }

    /**
     * Records a crash. The next instance already gets a new incarnation, so that the crashed one can be fenced off.
     * It does not follow the clock, because a host that is cut off must not overtake the node that has claimed the child
     */
    public ChildRecord restarting(RestartHistory newHistory, long now) {
        return change(Phase.RESTARTING, host, null, now)
                .with(nextIncarnation(incarnation, 0), established, state, newHistory);
    }

    /** Puts the child into quarantine. It does not run until it is released. */
    public ChildRecord quarantined(RestartHistory newHistory, long now) {
        return change(Phase.QUARANTINED, null, null, now).with(incarnation, established, state, newHistory);
    }

    /**
     * Puts the child to sleep until the next message.
     *
     * @param idleMillis for how long it has been idle, which counts towards its expiry
     */
    public ChildRecord passive(byte @Nullable [] newState, long idleMillis, long now) {
        long since = spec.notes().expireMillis() == 0 ? now : now - Math.min(idleMillis, spec.passivateMillis());
        return change(Phase.PASSIVE, null, null, since)
                .with(incarnation, established, newState != null ? newState : state, historyOfLeaving(now));
    }

    /**
     * This record of a sleeping entity that has left early for the callers of other processes. It has done no harm, although it may
     * never get to run well.
     *
     * @param asker the short lease that is to take it; null for any
     */
    public ChildRecord yielded(@Nullable String asker) {
        RestartHistory cleared = history.suspicion().trusted() ? history : history.suspected(PoisonSuspicion.NONE);
        return phase != Phase.PASSIVE
                ? this
                : change(phase, null, asker, changedAt).with(incarnation, established, state, cleared);
    }

    /** Puts a child to sleep that keeps failing. Its next message, or the retry of a due run, starts it with all its restarts. */
    public ChildRecord resting(RestartHistory newHistory, long now) {
        List<StoredSpec.PlannedRun> runs = spec.runs().stream()
                .map(run -> {
                    String failure = AttemptCount.withCountsOf(run.notedFailure(), "the child cannot start");
                    return run.attemptAt() > now ? run : run.attempted(now, failure, now);
                })
                .toList();
        return withSpec(spec.withRuns(runs))
                .change(Phase.PASSIVE, null, null, now)
                .with(incarnation, established, state, newHistory.reset());
    }

    /** Makes the child claimable again, after a quarantine or a sleep. */
    public ChildRecord resumed(@Nullable String newTarget, long now) {
        RestartHistory newHistory = phase == Phase.QUARANTINED ? history.reset() : history.stable();
        return change(Phase.RELEASED, null, newTarget, now).with(incarnation, established, state, newHistory);
    }

    /** Changes the preferred or required node of the child. */
    public ChildRecord pinned(@Nullable NodePin pin) {
        return withSpec(spec.pinned(pin));
    }

    /** Changes the spec of the child. It stays in its phase, on its host. */
    public ChildRecord withSpec(StoredSpec newSpec) {
        return new ChildRecord(
                newSpec,
                revision,
                UUID.randomUUID(),
                phase,
                host,
                target,
                incarnation,
                startId,
                established,
                state,
                history,
                changedAt,
                followsRow);
    }

    public ChildRecord followsRow(boolean now) {
        return now == followsRow
                ? this
                : new ChildRecord(
                        spec,
                        revision,
                        changeId,
                        phase,
                        host,
                        target,
                        incarnation,
                        startId,
                        established,
                        state,
                        history,
                        changedAt,
                        now);
    }

    /**
     * This record of a child that follows its row, after its host has given it up without a write. The id of its change follows
     * from this one, so that it counts only while the row has that change. With the same id, the map would take it for a
     * repetition of this change, and would not write it.
     */
    public ChildRecord letGo(long newRevision) {
        UUID following = new UUID(~changeId.getMostSignificantBits(), changeId.getLeastSignificantBits());
        return change(phase == Phase.STOPPING ? phase : Phase.RELEASED, null, null, changedAt)
                .numbered(newRevision, following, incarnation)
                .followsRow(true);
    }

    public ChildRecord stopping(long now) {
        return change(Phase.STOPPING, host, null, now);
    }

    /** Saves a checkpoint of the child's state. */
    public ChildRecord checkpointed(byte[] newState) {
        return change(phase, host, target, changedAt).with(incarnation, established, newState, history);
    }

    /** Hands off the child, so that another node can claim it. Without a new state, the last one is kept. */
    public ChildRecord released(@Nullable String newTarget, byte @Nullable [] newState, long now) {
        return change(Phase.RELEASED, null, newTarget, now)
                .with(incarnation, established, newState != null ? newState : state, historyOfLeaving(now));
    }

    /**
     * Records that the host could not stop the child. The child stays on its host until its thread ends or the host
     * dies. If it had run only for a short time, this counts against the child like the death of its host, because a
     * child that kills its process right after the start looks the same.
     *
     * @param ranMillis how long it had run when the stop was requested
     */
    public ChildRecord abandoned(long ranMillis, ChildFailure failure) {
        RestartHistory newHistory = host == null || ranMillis >= PoisonSuspicion.WELL_MILLIS
                ? history
                : history.suspected(history.suspicion().died(host, ranMillis));
        return change(phase, host, target, changedAt).with(incarnation, established, state, newHistory.failed(failure));
    }

    /**
     * Creates a tombstone. It contains only what is needed to answer repeated requests, because it is kept for a long
     * time.
     *
     * @param failure why the child was removed; null when this was requested
     */
    public ChildRecord removed(@Nullable ChildFailure failure, long now) {
        boolean toBeTold = failure != null && !established; // for the caller of the start, in case the answer was lost
        RestartHistory last = toBeTold ? RestartHistory.NONE.failed(failure) : RestartHistory.NONE;
        return withSpec(spec.withoutArguments())
                .change(Phase.REMOVED, null, null, now)
                .with(incarnation, established, receipts(now), last);
    }

    /** A tombstone with nothing but the name and the type. Its incarnation is above that of any instance of the child. */
    public ChildRecord purged() {
        return withSpec(spec.withoutArguments().pinned(null).with(PURGED, SpecNotes.NONE))
                .change(Phase.REMOVED, null, null, changedAt)
                .with(incarnation + 1, true, null, RestartHistory.NONE);
    }

    public boolean isPurged() {
        return !live() && spec.answers().equals(PURGED);
    }

    /** Gives a child that does not run another state. The receipts stay. No state that an earlier instance has left is newer. */
    public ChildRecord withReplacedState(byte[] newState) {
        byte[] receipts = ReceiptFrame.union(null, state);
        return change(phase, host, target, changedAt)
                .with(incarnation + 1, established, ReceiptFrame.joined(receipts, newState), history);
    }

    /** Whether its host has made a promise that lets other nodes take the child early. */
    public boolean hasPromise() {
        return host != null && target != null;
    }

    /** The same change, with a promise of the host in the place of the target. */
    ChildRecord promising(String promise) {
        return change(phase, host, promise, changedAt).numbered(revision, changeId, incarnation);
    }

    public ChildRecord withoutState() {
        return with(incarnation, established, null, history);
    }

    /**
     * Creates the record that a host writes again when the current record is lost, or is older than the instance that
     * the host runs.
     */
    public ChildRecord rewrittenOver(@Nullable ChildRecord current, long now) {
        ChildRecord again = change(phase, host, target, now);
        // never lower than before, otherwise a store would ignore the record as outdated
        return current == null ? again : again.withRevision(Math.max(revision, current.revision));
    }

    /**
     * @param ran whether the child has ever run
     */
    ChildRecord withEstablished(boolean ran) {
        return with(incarnation, ran, state, history);
    }

    public ChildRecord withRevision(long newRevision) {
        return numbered(newRevision, changeId, incarnation);
    }

    public ChildRecord numbered(long newRevision, UUID newChangeId, long newIncarnation) {
        return new ChildRecord(
                spec,
                newRevision,
                newChangeId,
                phase,
                host,
                target,
                newIncarnation,
                startId,
                established,
                state,
                history,
                changedAt,
                followsRow);
    }

    ChildRecord change(Phase newPhase, @Nullable String newHost, @Nullable String newTarget, long now) {
        return new ChildRecord(
                spec,
                revision,
                UUID.randomUUID(),
                newPhase,
                newHost,
                newTarget,
                incarnation,
                startId,
                established,
                state,
                history,
                now,
                followsRow);
    }

    private ChildRecord with(
            long newIncarnation, boolean newEstablished, byte @Nullable [] newState, RestartHistory newHistory) {
        return new ChildRecord(
                spec,
                revision,
                changeId,
                phase,
                host,
                target,
                newIncarnation,
                startId,
                newEstablished,
                newState,
                newHistory,
                changedAt,
                followsRow);
    }

    private static long nextIncarnation(long previous, long lowest) {
        return Math.max(previous + 1, lowest);
    }

    @Override
    public String toString() {
        return "ChildRecord[" + name() + " " + phase + " host=" + host + " target=" + target + " incarnation="
                + incarnation + " revision=" + revision + "]";
    }
}
