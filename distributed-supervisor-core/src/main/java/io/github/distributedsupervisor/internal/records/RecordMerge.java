package io.github.distributedsupervisor.internal.records;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Merges the two records of a child when a split cluster is connected again. A pure function with these rules:
 *
 * <ul>
 *   <li>Only one side has continued to run the child. The newest record wins, even if Hazelcast treats
 *       its side as the smaller one.
 *   <li>A child that was removed on one side stays removed. But a failed start on one side does not remove a child that
 *       has run on the other, because a caller may already use it. Neither does an end that the side with the quorum
 *       never saw, once that side has taken the child over and has receipts of later calls.
 *   <li>Its tombstone keeps the receipts of the last calls, whichever side has them, unless one side has purged it.
 *   <li>If the sides have run different instances, the winner gets the highest incarnation, so that no earlier instance
 *       can look newer.
 * </ul>
 */
public final class RecordMerge {

    private RecordMerge() {}

    /**
     * Merges two records.
     *
     * @param existing the record of the larger side, or null
     * @param merging the record of the smaller side, whose children have stopped
     */
    public static ChildRecord merge(@Nullable ChildRecord existing, ChildRecord merging) {
        if (existing == null) {
            // its host may be on the larger side and still run it, or on a third side; if the host is gone, another
            // node claims the child
            return merging;
        }
        if (existing.startId().equals(merging.startId())) {
            return ofOneChild(existing, merging);
        }
        // the records belong to different children with the same name: the later one wins
        boolean smallerIsNewer = merging.incarnation() > existing.incarnation();
        // a dropped node may have compared its record with the store, which gave it the number of the next child
        smallerIsNewer |=
                merging.incarnation() == existing.incarnation() && hasRenumbered(existing) && !hasRenumbered(merging);
        return smallerIsNewer ? keep(merging, existing) : keep(existing, merging);
    }

    /** Merges two entries of a child that its row owns. They are only hints, so nothing is renumbered. */
    public static ChildRecord ofHints(@Nullable ChildRecord existing, ChildRecord merging) {
        return existing == null
                        || (merging.incarnation() >= existing.incarnation() && merging.revision() > existing.revision())
                ? merging
                : existing;
    }

    /** Whether one of two records was taken through its row. */
    public static boolean wasTaken(@Nullable ChildRecord existing, ChildRecord merging) {
        return merging.revision() >= Records.LEAP || (existing != null && existing.revision() >= Records.LEAP);
    }

    /** Whether a merge has given the record its numbers. */
    public static boolean hasRenumbered(ChildRecord record) {
        return record.changeId().getLeastSignificantBits() == record.incarnation();
    }

    private static ChildRecord ofOneChild(ChildRecord existing, ChildRecord merging) {
        if (hasOutlived(existing, merging) || hasOutlived(merging, existing)) {
            return hasEnded(merging) ? existing : merging;
        }
        if (existing.isPurged()) {
            return keep(existing, merging);
        }
        if (merging.isPurged()) {
            return existing.host() == null ? keep(merging, existing) : ended(existing.withoutState(), merging);
        }
        boolean merges = !hasEnded(merging);
        if (!existing.live()) {
            boolean onlyFailed = existing.onlyFailedToStart() && merges && merging.established();
            return onlyFailed ? keep(merging, existing) : keep(withReceipts(existing, existing, merging), merging);
        }
        if (merging.onlyFailedToStart() && existing.established()) {
            return keep(existing, merging);
        }
        if (!merges) {
            return existing.host() == null
                    ? keep(withReceipts(asRemoved(merging), merging, existing), existing)
                    : ended(withReceipts(existing, merging, existing), merging);
        }
        if (existing.phase() == Phase.STOPPING && merging.incarnation() > existing.incarnation()) {
            return keep(withReceipts(existing, existing, merging), merging);
        }
        boolean sameInstance = existing.incarnation() == merging.incarnation() && sameHost(existing, merging);
        boolean smallerIsNewer = existing.phase() != Phase.STOPPING && isNewer(merging, existing);
        ChildRecord winner = smallerIsNewer ? merging : existing;
        ChildRecord other = smallerIsNewer ? existing : merging;
        // with a higher incarnation, an outdated record would win a later merge against the newest one of this instance
        return sameInstance && !establishes(other, winner) ? winner : keep(winner, other);
    }

    private static boolean hasEnded(ChildRecord record) {
        return !record.live() || record.phase() == Phase.STOPPING;
    }

    /** No node claims a child after its confirmed end. So this termination or expiry has stayed on a node that was cut off. */
    private static boolean hasOutlived(ChildRecord successor, ChildRecord ended) {
        if (!hasEnded(ended) || hasEnded(successor) || successor.incarnation() <= ended.incarnation()) {
            return false;
        }
        return termOf(successor) > termOf(ended) // then the clocks of the two sides do not matter
                ? successor.hasReceipts(successor.changedAt())
                : successor.history().movedAt() > ended.changedAt()
                        && successor.hasReceipts(Math.max(ended.changedAt(), ReceiptFrame.until(ended.state())));
    }

    /**
     * In the database set-up, an incarnation is a million times a term in epoch seconds. In memory it is about
     * the time in epoch millis, and the result is 0.
     */
    private static long termOf(ChildRecord record) {
        return record.incarnation() / 100 > record.changedAt() ? record.incarnation() / 1_000_000 : 0;
    }

    /**
     * Gives the result for an ended child its receipts. Those of an outdated record were never answered, unless it is
     * this record that ends the child.
     */
    private static ChildRecord withReceipts(ChildRecord result, ChildRecord ended, ChildRecord other) {
        byte[] receipts;
        if (!isNewer(other, ended)) {
            receipts = result.live() ? ReceiptFrame.union(null, ended.state()) : null; // a tombstone has them
        } else {
            receipts = ReceiptFrame.union(hasEnded(other) ? null : ended.state(), other.state());
        }
        return receipts == null ? result : result.checkpointed(receipts);
    }

    private static boolean isNewer(ChildRecord one, ChildRecord other) {
        return one.incarnation() == other.incarnation()
                ? revisionOfHost(one) > revisionOfHost(other)
                : one.incarnation() > other.incarnation();
    }

    /** Leaves out a suspicion, because a node that is cut off can write one until its lease ends. */
    private static long revisionOfHost(ChildRecord record) {
        return record.revision() - (record.underSuspicion() ? 1 : 0);
    }

    /** Whether only the other record says that the child has run. A caller may already know that it was started. */
    private static boolean establishes(ChildRecord other, ChildRecord winner) {
        return other.established() && !winner.established() && other.startId().equals(winner.startId());
    }

    /** Lets the host stop the child and then remove the record. The name stays taken until then. */
    private static ChildRecord ended(ChildRecord running, ChildRecord removed) {
        return renewed(
                running.stopping(running.changedAt()),
                Math.max(running.incarnation(), removed.incarnation()) + 1,
                Math.max(running.revision(), removed.revision()));
    }

    private static ChildRecord asRemoved(ChildRecord record) {
        return record.live()
                ? renewed(record.removed(null, record.changedAt()), record.incarnation(), record.revision())
                : record;
    }

    private static boolean sameHost(ChildRecord one, ChildRecord other) {
        return one.host() == null || other.host() == null || one.host().equals(other.host());
    }

    /**
     * The winner, with a higher incarnation if the other record has reached the same one or knows that the child has
     * run.
     */
    private static ChildRecord keep(ChildRecord winner, ChildRecord other) {
        boolean establishes = winner.live() && establishes(other, winner);
        if (!establishes && other.incarnation() < winner.incarnation()) {
            return winner;
        }
        return renewed(
                establishes ? winner.withEstablished(true) : winner,
                Math.max(winner.incarnation(), other.incarnation()) + 1,
                Math.max(winner.revision(), other.revision()));
    }

    /**
     * Sets the new incarnation and revision. The change id is calculated from them, so that the same merge has the same
     * result on every node.
     */
    private static ChildRecord renewed(ChildRecord record, long incarnation, long revision) {
        return record.numbered(revision + 1, new UUID(revision, incarnation), incarnation);
    }
}
