package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The records that the store does not have yet, only the newest one of each name, and those who wait for them. Decides
 * what is saved next, and what shares a call. Any thread; completes no future and calls no store.
 */
final class UnsavedRecords {

    private static final int MOST_TOGETHER = 100;
    /** A larger record is saved alone, so that a batch stays short. */
    private static final int SMALL_BYTES = 64 * 1024;

    private static final int BATCH_BYTES = 768 * 1024;

    private static final int ENOUGH_REFUSALS = 3;

    private final Time time;
    private final boolean together;
    private final int atOnce;
    /** By name, oldest first. */
    private final Map<String, Unsaved> unsaved = new LinkedHashMap<>();

    private final Deque<Unsaved> ready = new ArrayDeque<>();
    /** The ready records that get only a quarter of the calls, because a record that was refused may wait for a lock again. */
    private final Set<Unsaved> postponed = new LinkedHashSet<>();

    private final Set<Attempt> attempts = new LinkedHashSet<>();

    /** Numbers the refusals of all records. */
    private long problems;

    /** The newest record of a name that is not saved yet, and the callers that wait for it. */
    private final class Unsaved {
        final String name;
        long sinceMillis = time.millis();
        ChildRecord record;

        List<Waiter> waiters = new ArrayList<>();
        int refusals;
        /** Why the store has refused the last attempt; null when it has not. */
        @Nullable
        String problem;

        long problemNumber;
        boolean waitsForRetry;

        /** Whether any of its unsaved changes is more than a new status. */
        boolean hasData;

        /** Whether a call with it has failed, so that it must not take others with it. */
        boolean alone;

        Unsaved(ChildRecord record) {
            this.name = record.name();
            this.record = record;
        }
    }

    /** One call of the store, for one record or for several small ones. */
    static final class Attempt {
        final List<Taken> records = new ArrayList<>(1);
        private boolean slow;
        private boolean postponed;
    }

    /** A record that is being saved. */
    static final class Taken {
        final String name;
        final ChildRecord record;

        private final Unsaved unsaved;
        private final List<Waiter> waiters;

        private Taken(Unsaved unsaved) {
            this.name = unsaved.name;
            this.unsaved = unsaved;
            this.record = unsaved.record;

            this.waiters = unsaved.waiters;
            unsaved.waiters = new ArrayList<>();
        }

        /** Whether no other record of this name has arrived since. */
        @SuppressWarnings("ReferenceEquality")
        private boolean isNewest() {
            return unsaved.record == record;
        }
    }

    record Waiter(long incarnation, Wait waits, CompletableFuture<WriteResult> result) {}

    /** @param earlier how often the store has refused this name before */
    record Refusal(int earlier, List<Waiter> waiters) {}

    /** @param together whether the store can save several records in one call */
    UnsavedRecords(Time time, boolean together, int atOnce) {
        this.time = time;
        this.atOnce = atOnce;
        this.together = together;
    }

    /** An older record never replaces a newer one. */
    synchronized void add(ChildRecord record, Waiter waiter, boolean onlyStatus) {
        Unsaved entry = unsaved.get(record.name());
        if (entry == null) {
            entry = new Unsaved(record);
            unsaved.put(record.name(), entry);
            ready.add(entry);
        } else if (replaces(record, entry.record)) {
            entry.record = record;
        }
        if (entry.waitsForRetry) {
            entry.waitsForRetry = false;
            ready.add(entry);
        }
        entry.hasData |= !onlyStatus;
        entry.waiters.add(waiter);
        entry.waiters.removeIf(each -> each.result().isDone());
    }

    /** The same change joins the save that is under way. */
    private static boolean replaces(ChildRecord record, ChildRecord waiting) {
        return isNewer(record, waiting) || (!isNewer(waiting, record) && !ChildRecord.same(record, waiting));
    }

    private static boolean isNewer(ChildRecord one, ChildRecord other) {
        return RowTable.Version.of(one).isAfter(RowTable.Version.of(other));
    }

    /** Gives up the ready records without new data, and returns those who waited. */
    synchronized List<Waiter> dropStatuses() {
        List<Waiter> waiters = new ArrayList<>();
        for (Unsaved entry : ready) {
            if (!entry.hasData) {
                unsaved.remove(entry.name);
                waiters.addAll(entry.waiters);
            }
        }
        ready.removeIf(entry -> !entry.hasData);
        return waiters;
    }

    /** Makes the records that are being saved ready again. Returns all who wait no longer after a failure. */
    synchronized List<Waiter> cancelAttempts() {
        for (Attempt attempt : attempts) {
            for (Taken taken : attempt.records) {
                taken.unsaved.waiters.addAll(taken.waiters);
                ready.add(taken.unsaved);
            }
        }
        attempts.clear();
        List<Waiter> waiters = new ArrayList<>();
        unsaved.values().forEach(entry -> waiters.addAll(takeImpatient(entry.waiters)));
        return waiters;
    }

    private static List<Waiter> takeImpatient(List<Waiter> waiters) {
        List<Waiter> taken = new ArrayList<>();
        waiters.removeIf(waiter -> waiter.waits() != Wait.UNTIL_DECIDED && taken.add(waiter));
        return taken;
    }

    /** The next call; null when nothing is ready, or enough calls are under way. */
    synchronized @Nullable Attempt begin() {
        Unsaved next = attempts.size() >= atOnce || gathers() ? null : takeNext();
        if (next == null) {
            return null;
        }
        Attempt attempt = new Attempt();
        attempt.records.add(new Taken(next));
        attempt.postponed = isPostponed(next);
        int bytes = 0;
        while (mayShare(next)
                && mayShare(ready.peek())
                && attempt.records.size() < MOST_TOGETHER
                && bytes < BATCH_BYTES) {
            Taken taken = new Taken(ready.remove());
            bytes += taken.record.bytes();
            attempt.records.add(taken);
        }
        attempts.add(attempt);
        return attempt;
    }

    /** Small records wait for the end of a call that is not slow, because a commit costs more than many rows. */
    private boolean gathers() {
        return !attempts.isEmpty()
                && mayShare(ready.peek())
                && ready.size() < MOST_TOGETHER
                && attempts.stream().anyMatch(each -> !each.slow);
    }

    /** Lets no record gather behind this call any longer. Its row may be locked. */
    synchronized void markSlow(Attempt attempt) {
        attempt.slow = true;
    }

    boolean sharesCalls() {
        return together;
    }

    private boolean mayShare(@Nullable Unsaved entry) {
        ChildRecord record = !together || entry == null || entry.alone ? null : entry.record;
        return record != null && !record.unreadable() && record.bytes() <= SMALL_BYTES;
    }

    private @Nullable Unsaved takeNext() {
        while (!ready.isEmpty() && isPostponed(ready.element())) {
            postponed.add(ready.remove());
        }
        if (postponed.isEmpty()
                || 4 * attempts.stream().filter(each -> each.postponed).count() >= atOnce
                || (atOnce == 1 && !ready.isEmpty())) {
            return ready.poll();
        }
        Unsaved oldest = postponed.iterator().next();
        postponed.remove(oldest);
        return oldest;
    }

    private static boolean isPostponed(Unsaved entry) {
        return entry.refusals > 0;
    }

    synchronized boolean isUnderWay(Attempt attempt) {
        return attempts.contains(attempt);
    }

    /** Returns false when the attempt was cancelled. Otherwise each of its records must be decided or refused now. */
    synchronized boolean end(Attempt attempt) {
        return attempts.remove(attempt);
    }

    /** Those who still wait for exactly this record, after its attempt was cancelled. */
    synchronized List<Waiter> waitingFor(Taken taken) {
        return List.copyOf(taken.isNewest() ? taken.unsaved.waiters : taken.waiters);
    }

    /** Notes that a record needs no further attempt, and returns those who waited for it. */
    synchronized List<Waiter> decided(Taken taken) {
        Unsaved entry = taken.unsaved;
        entry.refusals = 0;
        entry.problem = null;
        entry.alone = false;
        unsaved.remove(entry.name);
        if (taken.isNewest()) {
            taken.waiters.addAll(entry.waiters);
        } else {
            entry.sinceMillis = time.millis();
            unsaved.put(entry.name, entry); // at the end, because it is the newest now
            ready.add(entry);
        }
        return taken.waiters;
    }

    /** Ends a shared attempt that has failed. Its records are the next to be saved, each alone. */
    synchronized void separate(Attempt attempt) {
        if (attempts.remove(attempt)) {
            for (Taken taken : attempt.records) {
                taken.unsaved.alone = true;
                taken.unsaved.waiters.addAll(taken.waiters);
                ready.addFirst(taken.unsaved);
            }
        }
    }

    /**
     * Notes that the store has not taken a record.
     *
     * @param passes whether the cause soon ends by itself, so that everybody goes on waiting
     */
    synchronized Refusal refused(Taken taken, @Nullable String problem, boolean passes) {
        Unsaved entry = taken.unsaved;
        if (taken.isNewest()) {
            taken.waiters.addAll(entry.waiters);
            entry.waiters.clear();
        }
        Refusal refusal = new Refusal(entry.refusals++, passes ? List.of() : takeImpatient(taken.waiters));
        entry.waiters.addAll(taken.waiters);
        entry.problem = problem;
        entry.problemNumber = ++problems;
        entry.alone = true;
        if (!taken.isNewest()) {
            ready.add(entry);
        } else if (!passes && refusal.earlier() >= ENOUGH_REFUSALS && canBeDropped(entry.record)) {
            unsaved.remove(entry.name); // the store has no record of a child that never started
        } else {
            entry.waitsForRetry = true;
        }
        return refusal;
    }

    private static boolean canBeDropped(ChildRecord record) {
        return record.failedToStart() && !record.followsRow();
    }

    /** Makes a refused record ready again, unless a newer one has done that. */
    synchronized void retry(Taken refused) {
        if (refused.unsaved.waitsForRetry) {
            refused.unsaved.waitsForRetry = false;
            ready.add(refused.unsaved);
        }
    }

    synchronized boolean has(String name) {
        return unsaved.containsKey(name);
    }

    synchronized int size() {
        return unsaved.size();
    }

    /** Since when the oldest record has waited; the given time when there is none. */
    synchronized long oldestMillis(long otherwise) {
        return unsaved.isEmpty() ? otherwise : unsaved.values().iterator().next().sinceMillis;
    }

    /** An older one can be outdated for minutes, while its record waits for its next turn. */
    synchronized @Nullable String latestRefusal() {
        return unsaved.values().stream()
                .filter(entry -> entry.problem != null)
                .max(Comparator.comparingLong(entry -> entry.problemNumber))
                .map(entry -> entry.problem)
                .orElse(null);
    }
}
