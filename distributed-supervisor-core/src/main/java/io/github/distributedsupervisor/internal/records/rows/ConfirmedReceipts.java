package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.ReceiptEntries;
import io.github.distributedsupervisor.internal.records.RecordFormat;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Version;
import io.github.distributedsupervisor.internal.turn.transactions.StoredChild;
import io.github.distributedsupervisor.internal.turn.transactions.StoredReceipt;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The recent receipts whose rows this node has written. A child that is not transactional keeps its state when the database
 * goes back, so the save that brings back this state must also bring back its receipts. They belong to the last version that
 * this node has saved, and never go with a record that does not follow from it.
 *
 * <p>All children share one limit, beyond which the oldest receipts go, because a database loses its newest rows first.
 * Any thread.
 */
final class ConfirmedReceipts {

    /** An estimate for the objects around the content of a receipt. */
    private static final int OBJECT_BYTES = 300;

    private static final Set<String> WITH_HOST =
            Set.of(Phase.STARTING.name(), Phase.RUNNING.name(), Phase.RESTARTING.name(), Phase.STOPPING.name());

    private final long mostBytes;
    private final Map<String, OfChild> children = new HashMap<>();
    private final Deque<Kept> oldestFirst = new ArrayDeque<>();
    private long bytes;

    private static final class OfChild {

        final String name;
        final Map<UUID, Kept> receipts = new LinkedHashMap<>(2);
        Version last;

        /** Whether that version has a host, which may continue it without a take. */
        boolean hosted;

        /** No receipt was last written before this {@link LostChanges#count}. */
        long losses;

        OfChild(String name, Version last, boolean hosted, long losses) {
            this.name = name;
            this.last = last;
            this.hosted = hosted;
            this.losses = losses;
        }

        /** A host adds little to the revision, and a take a leap. A transactional child goes back with the database. */
        boolean isContinuedBy(StoredChild child) {
            boolean follows = hosted
                    ? child.revision() >= last.revision() && isNear(child.revision())
                    : last.equals(Version.of(child));
            return follows && !RecordFormat.isTransactional(child);
        }

        boolean isNear(long revision) {
            return Math.abs(revision - last.revision()) < RowRules.LEAP / 2;
        }
    }

    private static final class Kept {

        final OfChild child;
        final StoredReceipt receipt;

        /** The {@link LostChanges#count} before its last write. */
        long losses;

        Kept(OfChild child, StoredReceipt receipt, long losses) {
            this.child = child;
            this.receipt = receipt;
            this.losses = losses;
        }
    }

    ConfirmedReceipts(long mostBytes) {
        this.mostBytes = mostBytes;
    }

    /** Notes a confirmed save, which has begun at this {@link LostChanges#count}. */
    synchronized void saved(StoredChild child, long losses) {
        OfChild known = children.get(child.name());
        if (known != null && child.revision() < known.last.revision()) {
            return; // a late answer
        }
        if (known != null && !known.isContinuedBy(child)) {
            forget(child.name());
        }
        if (!RecordFormat.isTransactional(child)) {
            follow(child.name(), Version.of(child), WITH_HOST.contains(child.phase()), child.receipts(), losses);
        }
    }

    /** Notes a confirmed take. The record of an earlier host brings receipts whose rows last at least while they are recent. */
    void taken(@Nullable ChildRecord before, ChildRecord next, long losses) {
        boolean keepsState = next.live() && !next.transactional();
        List<StoredReceipt> brought =
                keepsState && next.host() != null ? ReceiptEntries.withRows(next.state()) : List.of();
        synchronized (this) {
            OfChild known = children.get(next.name());
            if (known != null && !(keepsState && before != null && known.last.equals(Version.of(before)))) {
                forget(next.name());
            }
            follow(next.name(), Version.of(next), next.host() != null, brought, losses);
        }
    }

    private void follow(String name, Version version, boolean hosted, List<StoredReceipt> receipts, long losses) {
        OfChild known = children.get(name);
        if (known != null) {
            known.last = version;
            known.hosted = hosted;
        }
        for (StoredReceipt receipt : receipts) {
            keep(children.computeIfAbsent(name, same -> new OfChild(name, version, hosted, losses)), receipt, losses);
        }
    }

    private void keep(OfChild child, StoredReceipt receipt, long losses) {
        child.losses = Math.min(child.losses, losses);
        Kept earlier = child.receipts.get(receipt.key());
        if (earlier != null && earlier.receipt.expiresAt() >= receipt.expiresAt()) {
            if (earlier.receipt.expiresAt() == receipt.expiresAt()) {
                earlier.losses = losses;
            }
            return;
        }
        Kept kept = new Kept(child, receipt, losses);
        child.receipts.put(receipt.key(), kept);
        oldestFirst.addLast(kept);
        bytes += bytesOf(kept);
        while (bytes > mostBytes) {
            forget(oldestFirst.removeFirst());
        }
    }

    /** For a child of this node. Null unless it is still recent. */
    synchronized @Nullable StoredReceipt find(ChildRecord own, UUID key, long now) {
        OfChild known = children.get(own.name());
        Kept kept = known == null || !known.isNear(own.revision()) ? null : known.receipts.get(key);
        return kept != null && kept.receipt.expiresAt() > now ? kept.receipt : null;
    }

    /** Some receipts of this record's state that were not written since the database has last gone back. */
    synchronized List<StoredReceipt> lost(StoredChild child, long losses, int limit) {
        OfChild known = children.get(child.name());
        if (known == null || known.losses >= losses || !known.isContinuedBy(child)) {
            return List.of();
        }
        List<StoredReceipt> lost = known.receipts.values().stream()
                .filter(kept -> kept.losses < losses)
                .limit(limit)
                .map(kept -> kept.receipt)
                .toList();
        if (lost.isEmpty()) {
            known.losses = losses;
        }
        return lost;
    }

    /** The children that may have {@link #lost} receipts. */
    synchronized List<String> affectedBy(long losses) {
        return children.values().stream()
                .filter(known -> known.losses < losses)
                .map(known -> known.name)
                .toList();
    }

    /** A higher revision would prove nothing, because after a loss another node can repeat the take of this one. */
    synchronized boolean isLastSaved(ChildRecord row) {
        OfChild known = children.get(row.name());
        return known != null && !row.unreadable() && known.last.equals(Version.of(row));
    }

    synchronized void forget(String name) {
        children.remove(name);
    }

    /** Frees the memory of those that are no longer recent. */
    synchronized void prune(long now) {
        for (int left = oldestFirst.size(); left > 0; left--) {
            Kept kept = oldestFirst.removeFirst();
            if (kept.receipt.expiresAt() > now) {
                oldestFirst.addLast(kept);
            } else {
                forget(kept);
            }
        }
    }

    /** Leaves a later receipt of the same key. */
    private void forget(Kept kept) {
        kept.child.receipts.remove(kept.receipt.key(), kept);
        if (kept.child.receipts.isEmpty()) {
            children.remove(kept.child.name, kept.child);
        }
        bytes -= bytesOf(kept);
    }

    private static int bytesOf(Kept kept) {
        return OBJECT_BYTES + kept.receipt.content().length;
    }
}
