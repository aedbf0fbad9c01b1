package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.RecordLookup;
import io.github.distributedsupervisor.internal.support.Batches;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The map may have an outdated record, and a child's former host may still be running. So before another node gets a
 * child, this class reads its record for certain, and takes its row only if no other node can run it. It makes all
 * changes that do not come from a child's host. The row decides first. Any thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the map is repaired if a copy does not arrive
final class RowAcquirer {

    /** After this time a change goes on without the map. */
    static final long MAP_MILLIS = 1_000;

    private static final long ENTRY_MILLIS = 500;

    private final RowParts parts;
    private final RowRepair repair;
    private final Timer timer;
    private final Batches<ChildRecord, Optional<Long>> questions;
    private final Set<String> underWay = ConcurrentHashMap.newKeySet();

    /** @param valid the entry if that is ahead of the row, otherwise the row */
    private record Found(
            @Nullable ChildRecord row, @Nullable ChildRecord valid) {}

    RowAcquirer(RowParts parts, RowRepair repair, Timer timer) {
        this.parts = parts;
        this.repair = repair;
        this.timer = timer;
        this.questions =
                new Batches<>(timer, record -> Batches.FULL / Rows.PAGE, records -> parts.termsWithoutHost(records));
    }

    /** The valid record of a name whose entry was just read. Corrects the entry. */
    CompletableFuture<@Nullable ChildRecord> confirm(String name, @Nullable ChildRecord entry) {
        return parts.rows().read(name).thenApplyAsync(row -> validOf(entry, row), Runnable::run);
    }

    /** The record of a name that had no entry. See {@link RecordLookup#read(String, RecordLookup.Room)}. */
    CompletableFuture<@Nullable ChildRecord> readWithoutEntry(String name, RecordLookup.Room room) {
        return parts.rows().read(name, room).thenApplyAsync(row -> validOf(null, row), Runnable::run);
    }

    /** A reader needs only the host from the entry, so it copies no large state into the map. A take does, for its next attempt. */
    private @Nullable ChildRecord validOf(@Nullable ChildRecord entry, Optional<ChildRecord> found) {
        ChildRecord row = found.orElse(null);
        if (row == null) {
            return withoutRow(entry).valid();
        }
        if (row.phase() == Phase.RUNNING && RowRules.keepsStateInRow(row)) {
            if (entry == null) {
                parts.publish(null, RowRules.signpost(row));
                return row;
            }
            if (entry.followsRow() && row.continuesRunOf(entry) && entry.revision() < row.revision()) {
                return row;
            }
        }
        return compare(entry, row).valid();
    }

    /** Whether this change concerns an entity with a short lease, so that it needs neither the list of nodes nor the map. */
    static boolean isByLease(@Nullable ChildRecord before, ChildRecord after) {
        return LeasePromise.holdsAlone(after) || (before != null && LeasePromise.holdsAlone(before));
    }

    /** The entry of a child with a short lease only tells that its host has let it go, so its take can do without. */
    private CompletableFuture<@Nullable ChildRecord> entryFor(@Nullable ChildRecord expected, ChildRecord update) {
        if (LeasePromise.leaseOf(update) == null && !isByLease(expected, update)) {
            return parts.map().read(update.name());
        }
        return parts.skipsMap(update) || !parts.isActive()
                ? CompletableFuture.completedFuture(null)
                : timer.limit(parts.map().read(update.name()), ENTRY_MILLIS)
                        .exceptionallyAsync(silence -> null, Runnable::run);
    }

    private CompletableFuture<Found> find(String name, @Nullable ChildRecord entry) {
        return parts.rows()
                .read(name)
                .thenApplyAsync(
                        row -> row.map(found -> compare(entry, found)).orElseGet(() -> withoutRow(entry)),
                        Runnable::run);
    }

    private Found compare(@Nullable ChildRecord entry, ChildRecord row) {
        if (entry != null && entry.followsRow() && !row.unreadable()) {
            return compareFollower(entry, row);
        }
        if (entry != null && (parts.isAhead(entry, row) || (entry.unreadable() && !entry.isUnreadableInStore()))) {
            return new Found(row, entry);
        }
        if (!row.unreadable() && (entry == null ? !RowRules.rests(row) : !ChildRecord.same(entry, row))) {
            parts.publish(entry, row);
        }
        return new Found(row, row);
    }

    private Found compareFollower(ChildRecord entry, ChildRecord row) {
        if (parts.outlivesRow(entry, row)) {
            repair.note(entry.name());
            throw new IllegalStateException(
                    "the database has gone back, and child '" + entry.name() + "' has not stopped yet");
        }
        ChildRecord valid = parts.rules().ofFollower(entry, row);
        if (!ChildRecord.same(entry, valid)) {
            parts.overrule(entry, valid);
        }
        return new Found(row, valid);
    }

    private Found withoutRow(@Nullable ChildRecord entry) {
        if (entry != null && entry.live()) {
            repair.note(entry.name());
            throw new IllegalStateException("child '" + entry.name() + "' has no row, and the cause is not known yet");
        }
        return new Found(null, null);
    }

    /** Changes a record if it is still the valid one, and no other node can run its child. Fails if the outcome is unknown. */
    CompletableFuture<Outcome> take(@Nullable ChildRecord expected, ChildRecord update) {
        String name = update.requireWhole().name();
        if (!underWay.add(name)) {
            return refused(expected);
        }
        // only a host can be ahead of its row, so other records need no second read
        boolean likelyTheRow = expected == null || (expected.host() == null && expected.revision() >= RowRules.LEAP);
        return CompletableFuture.completedFuture(likelyTheRow)
                .thenComposeAsync(
                        direct -> direct
                                ? write(new Found(expected, expected), update, RowTable.ANY_TERM)
                                : refused(expected),
                        Runnable::run)
                .thenComposeAsync(
                        outcome -> outcome.applied()
                                ? CompletableFuture.completedFuture(outcome)
                                : readAndTake(expected, update),
                        Runnable::run)
                .whenCompleteAsync(
                        (outcome, failure) -> {
                            underWay.remove(name);
                            if (failure != null) {
                                repair.note(name);
                            }
                        },
                        Runnable::run);
    }

    private CompletableFuture<Outcome> readAndTake(@Nullable ChildRecord expected, ChildRecord update) {
        return entryFor(expected, update)
                .thenComposeAsync(entry -> find(update.name(), entry), Runnable::run)
                .thenComposeAsync(
                        found -> {
                            ChildRecord row = found.row();
                            if (row != null && row.changeId().equals(update.changeId())) {
                                // a repeated statement has met its first attempt, and only a write waits for a
                                // synchronous replica
                                return commit(found, row, RowTable.ANY_TERM);
                            }
                            return ChildRecord.same(found.valid(), expected)
                                    ? takeFromHost(found, update)
                                    : refused(found.valid());
                        },
                        Runnable::run);
    }

    private CompletableFuture<Outcome> takeFromHost(Found found, ChildRecord update) {
        ChildRecord valid = found.valid();
        String self = parts.self();
        if (valid == null || valid.host() == null) {
            return write(found, update, RowTable.ANY_TERM);
        }
        if (parts.rows().writes.isWaiting(valid.name())) {
            return refused(valid);
        }
        boolean atOtherMember = parts.hasMemberAsHost(valid) && !valid.hostedBy(self);
        if (!parts.mayRunElsewhere(valid) && (!atOtherMember || LeasePromise.leaseOf(valid) != null)) {
            return write(found, update, RowTable.ANY_TERM);
        }
        if (atOtherMember || LeasePromise.holdsAlone(valid)) {
            return refused(valid);
        }
        return questions
                .add(valid)
                .thenComposeAsync(
                        term -> term.isPresent() ? write(found, update, term.get()) : refused(valid), Runnable::run);
    }

    private CompletableFuture<Outcome> write(Found found, ChildRecord update, long term) {
        return commit(found, parts.rules().taken(found.valid(), update, parts.lowestIncarnation()), term);
    }

    private CompletableFuture<Outcome> commit(Found found, ChildRecord next, long term) {
        ChildRecord before = found.valid();
        return parts.rows()
                .take(
                        found.row(),
                        next,
                        isByLease(before, next) && term == RowTable.ANY_TERM ? RowTable.UNLISTED : term)
                .thenComposeAsync(
                        written -> {
                            if (!written) {
                                return refused(before);
                            }
                            parts.rows().writes.losses().saved(next);
                            ChildRecord likely = before != null && parts.needsEntry(before) ? before : null;
                            boolean wakes =
                                    before != null && before.phase() == Phase.PASSIVE && next.phase() == Phase.RUNNING;
                            ChildRecord entry =
                                    wakes && RowRules.keepsStateInRow(next) ? RowRules.signpost(next) : next;
                            return parts.awaitMap(next, MAP_MILLIS, parts.publish(likely, entry))
                                    .thenApplyAsync(
                                            inTime -> Outcome.of(true, next).stored(true), Runnable::run);
                        },
                        Runnable::run);
    }

    private static CompletableFuture<Outcome> refused(@Nullable ChildRecord current) {
        return CompletableFuture.completedFuture(Outcome.of(false, current));
    }
}
