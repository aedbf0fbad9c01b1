package io.github.distributedsupervisor.internal.cluster.database;

import io.github.distributedsupervisor.internal.records.LeaseRow;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows the rows of the short leases from one read to the next. Knows which stand still, and which have ended. Any thread. */
final class LeaseWatch {

    /** A lease that is forgotten is found to have ended once more. */
    private static final int MOST_ENDED = 1_000;

    /** So much of the time between two reads counts. In the rest, all processes or the database may have been paused. */
    private final long longestStepMillis;

    private final Set<String> asked = new HashSet<>();
    private final Map<String, Ended> ended = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Ended> eldest) {
            return size() > MOST_ENDED;
        }
    };

    private volatile Map<String, Seen> living = Map.of();
    private long readMillis;
    private boolean interrupted;

    /**
     * A row as it was read last.
     *
     * @param stillMillis for how long its beat was seen to stand still
     * @param renewedMillis when that beat was first seen
     */
    record Seen(LeaseRow row, long stillMillis, long renewedMillis) {}

    /**
     * @param row null if it was never seen
     * @param silentMillis its last renewal was sent before this time, unless its process has stopped its children and withdrawn it
     */
    private record Ended(@Nullable LeaseRow row, long silentMillis) {}

    LeaseWatch(ShortLeaseTimes times) {
        this.longestStepMillis = times.periodMillis() * 3 / 2;
    }

    /** Called before a read. Returns the ids whose rows were inserted before, so that their absence proves an end. */
    synchronized Set<String> beginRead() {
        Set<String> known = new HashSet<>(asked);
        known.addAll(living.keySet());
        return known;
    }

    /** Notes the rows of a read. Returns whether a lease has ended. */
    synchronized boolean see(Set<String> known, List<LeaseRow> rows, long nowMillis) {
        long step = Math.min(longestStepMillis, nowMillis - readMillis);
        Map<String, Seen> before = living;
        Map<String, Seen> now = new HashMap<>();
        for (LeaseRow row : rows) {
            Seen last = before.get(row.id());
            if (last == null || last.row().beat() != row.beat()) {
                now.put(row.id(), new Seen(row, 0, nowMillis));
            } else {
                // after an outage, the others may need longer to connect again
                long still = interrupted ? -row.endMillis() : last.stillMillis() + step;
                now.put(row.id(), new Seen(row, still, last.renewedMillis()));
            }
        }
        readMillis = nowMillis;
        interrupted = false;
        asked.removeAll(known);
        living = now;
        List<String> gone = known.stream().filter(id -> !now.containsKey(id)).toList();
        for (String id : gone) {
            Seen last = before.get(id);
            // this process may have missed renewals, but the one that has deleted the row has not
            ended.putIfAbsent(
                    id,
                    last == null
                            ? new Ended(null, nowMillis)
                            : new Ended(last.row(), nowMillis - last.row().endMillis()));
        }
        return !gone.isEmpty();
    }

    /** Called after a failed statement. The others may not have reached the database either. */
    synchronized void interrupt() {
        interrupted = true;
    }

    /** Called when this process has deleted a row. */
    synchronized void deleted(String id) {
        Map<String, Seen> rest = new HashMap<>(living);
        Seen last = Objects.requireNonNull(rest.remove(id));
        ended.putIfAbsent(id, new Ended(last.row(), last.renewedMillis()));
        living = rest;
    }

    /** Has the next read decide about a lease that was found in a record. Returns false if that was asked for already. */
    synchronized boolean ask(String id) {
        return asked.add(id);
    }

    synchronized boolean hasEnded(String id) {
        return ended.containsKey(id);
    }

    /** The process of a lease that has ended; null if its row was never seen. */
    synchronized @Nullable String nodeOf(String id) {
        Ended known = ended.get(id);
        LeaseRow row = known == null ? null : known.row();
        return row == null ? null : row.node();
    }

    /** The members of the living leases, and of those that may have been renewed after this time. */
    synchronized Set<String> membersRenewedAfter(long millis) {
        return Stream.concat(
                        living.values().stream().map(Seen::row),
                        ended.values().stream()
                                .filter(each -> each.silentMillis() > millis)
                                .flatMap(each -> Stream.ofNullable(each.row())))
                .map(LeaseRow::member)
                .collect(Collectors.toSet());
    }

    /** A time after the last renewal of a lease that has ended. */
    synchronized long silentSince(String id) {
        Ended known = ended.get(id);
        return known == null ? readMillis : known.silentMillis();
    }

    @Nullable
    Seen find(String id) {
        return living.get(id);
    }

    Collection<Seen> living() {
        return living.values();
    }
}
