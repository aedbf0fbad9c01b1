package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;

/** Makes the changes of this node's children: in their rows, and in the map if others need them or the database is down. Any thread. */
@SuppressWarnings("FutureReturnValueIgnored") // saves are repeated, and the map is repaired
record HostChanges(StoreWrites writes, RowParts parts, RowRepair repair, SleepingRows sleeping, Timer timer) {

    /** How long a running child waits for the map, so that operators read their own changes. */
    private static final long RUNNING_MILLIS = 100;

    /**
     * A refused save does not tell whether an earlier attempt has been applied. So a host whose lease has lapsed first looks whether
     * the entity was taken, and its caller then learns for certain that nothing is saved.
     */
    CompletableFuture<Outcome> save(ChildRecord before, ChildRecord update) {
        if (!LeasePromise.holdsAlone(before) || parts.holdsLeaseOf(before)) {
            return send(before, update);
        }
        return parts.rows()
                .read(before.name())
                .handleAsync(
                        (row, unknown) -> row != null
                                && row.filter(found -> wasTaken(found, before)).isPresent(),
                        Runnable::run)
                .thenComposeAsync(
                        taken -> {
                            if (!taken) {
                                return send(before, update);
                            }
                            repair.note(before.name());
                            return CompletableFuture.completedFuture(Outcome.neverSent(before));
                        },
                        Runnable::run);
    }

    private static boolean wasTaken(ChildRecord row, ChildRecord own) {
        return row.revision() - own.revision() >= RowRules.LEAP / 2;
    }

    private CompletableFuture<Outcome> send(ChildRecord before, ChildRecord update) {
        boolean unchanged = ChildRecord.same(before, update);
        if (unchanged && before.followsRow()) { // a second write could bring back a commit that the database has lost
            return CompletableFuture.completedFuture(Outcome.of(true, before).stored(true));
        }
        ChildRecord next = unchanged ? before : Registry.resultOf(before, update);
        return writes.save(next, waitFor(before, next), changesOnlyStatus(before, next))
                .thenComposeAsync(
                        result -> switch (result) {
                            case SAVED -> afterSave(before, next);
                            case SUPERSEDED -> {
                                repair.note(next.name());
                                yield CompletableFuture.completedFuture(Outcome.of(false, before));
                            }
                            case UNKNOWN ->
                                next.followsRow()
                                        ? CompletableFuture.completedFuture(Outcome.of(false, before))
                                        : withoutRow(before, next);
                        },
                        Runnable::run);
    }

    /** Whether a failover from the earlier row would continue the child with the same data. */
    private static boolean changesOnlyStatus(ChildRecord before, ChildRecord next) {
        return before.established()
                && next.live()
                && next.phase() != Phase.STOPPING
                && next.phase() != Phase.QUARANTINED
                && next.spec().equals(before.spec())
                && Arrays.equals(before.state(), next.state());
    }

    /**
     * The caller of a first start is told that the child is stored. A later start has been stored with its claim. A
     * child that follows its row never goes on without it.
     */
    private static Wait waitFor(ChildRecord before, ChildRecord next) {
        if (next.followsRow() || (next.established() && !before.established())) {
            return Wait.UNTIL_DECIDED;
        }
        return next.runsAgainAfter(before) ? Wait.NOT_AT_ALL : Wait.BRIEFLY;
    }

    @SuppressWarnings("ReferenceEquality") // a change of the state alone keeps the object
    CompletableFuture<Outcome> afterSave(ChildRecord before, ChildRecord next) {
        Outcome saved = Outcome.of(true, next).stored(true);
        boolean runsOn = next.continuesRunOf(before);
        if (runsOn && next.spec() == before.spec() && next.followsRow() == before.followsRow()) {
            return CompletableFuture.completedFuture(saved);
        }
        CompletableFuture<Outcome> published =
                next.phase() == Phase.PASSIVE ? tellOfSleep(before, next) : parts.publish(before, next);
        return parts.awaitMap(before, runsOn ? RUNNING_MILLIS : RowAcquirer.MAP_MILLIS, published)
                .thenApplyAsync(inTime -> saved, Runnable::run);
    }

    private CompletableFuture<Outcome> tellOfSleep(ChildRecord before, ChildRecord next) {
        sleeping.changed(1);
        if (RowRules.keepsStateInRow(next) && !parts.needsEntry(next)) {
            repair.note(next.name()); // a late copy of an earlier record may follow
            return parts.hints().withdraw(before);
        }
        CompletableFuture<Outcome> published = parts.publish(before, next);
        if (repair.isInTheWay(next)) {
            published.thenRunAsync(() -> parts.hints().dropSoon(next), Runnable::run);
        }
        return published;
    }

    /** Goes on when the map has the change. If the map is silent, the row may still come first. */
    private CompletableFuture<Outcome> withoutRow(ChildRecord before, ChildRecord next) {
        CompletableFuture<Outcome> result = parts.hints()
                .publish(before, next)
                .thenApplyAsync(outcome -> outcome.applied() ? outcome : Outcome.of(false, before), Runnable::run);
        timer.unlessDone(result, RowAcquirer.MAP_MILLIS, () -> {
            CompletableFuture<Boolean> stored = writes.isSaved(next);
            stored.thenAcceptAsync(
                    saved -> result.complete(
                            Outcome.of(saved, saved ? next : before).stored(saved)),
                    Runnable::run);
            result.whenCompleteAsync((outcome, failure) -> stored.complete(false), Runnable::run);
        });
        return result;
    }
}
