package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.KeyRows.Change;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells a listener which keys have changed, so that it need not go round all those that are held back. It decides only when a key is
 * read, and never which of its events may run. {@code docs/design/keys.md} has the rules. Used by one read at a time. Times are in
 * nanoseconds.
 */
final class KeyWatch {

    /** With fewer held keys, a round costs little. */
    static final int MANY_HELD = 2 * KeyRows.MANY_FAILED;

    static final int MOST_CHANGES = 1_000;

    /** Ids commit out of order, so a look begins at an id that was in use so long before the last look. */
    private static final long OVERLAP = 2 * KeyRows.LATE_MILLIS * Step.MILLI;

    private static final long LONGEST_GAP = KeyRows.NOTE_MILLIS / 2 * Step.MILLI;
    private static final long BETWEEN_MARKS = 250 * Step.MILLI;

    /** A round finds what no note has told of. Its pause grows with its cost. */
    private static final long PAUSE_PER_KEY = 500 * Step.MILLI;

    /** An event whose publisher has stopped before it could leave a note waits so long. */
    private static final long LONGEST_PAUSE = 60_000 * Step.MILLI;

    private final KeyRows rows;
    private final String receiver;
    private final LongSupplier nanos;

    /** The oldest comes first. */
    private final Deque<Mark> marks = new ArrayDeque<>();

    private Set<Long> seen = Set.of();
    private long lookedAt;
    private long roundAt;

    /** Each row that gets its id after this time has a higher one. */
    private record Mark(long at, long id) {}

    KeyWatch(KeyRows rows, String receiver, LongSupplier nanos) {
        this.rows = rows;
        this.receiver = receiver;
        this.nanos = nanos;
    }

    /** The changes since the last look, the oldest first. Null when a round must follow. Blocks. */
    @Nullable
    List<Change> look(int heldKeys) {
        long began = nanos.getAsLong();
        if (began - lookedAt > LONGEST_GAP) {
            marks.clear();
        }
        Mark from = dropOldMarks();
        long after = from == null ? 0 : from.id();
        // with the row of the mark itself, which shows that the ids have not gone back
        List<Change> changes = rows.changesAfter(receiver, Math.max(0, after - 1), from == null ? 1 : MOST_CHANGES);
        List<Change> unseen = changes.stream()
                .filter(change -> !seen.contains(change.id()))
                .sorted(Comparator.comparingLong(Change::id))
                .toList();
        seen = changes.stream().map(Change::id).collect(Collectors.toSet());
        lookedAt = began;
        if (seen.contains(KeyRows.HIGHEST) || changes.size() >= MOST_CHANGES) {
            reset();
            return null;
        }
        mark(seen.isEmpty() && after > 0 ? lowerMarks(after) : seen.stream().reduce(after, Math::max));
        boolean isOverdue = began - roundAt >= Math.min(LONGEST_PAUSE, heldKeys * PAUSE_PER_KEY);
        if (from == null || isOverdue || unseen.stream().anyMatch(change -> change.key() == KeyRows.NONE)) {
            roundAt = began;
            return null;
        }
        return unseen;
    }

    /**
     * A restore makes the table give out its ids again. So when no row is left from a mark on, the marks fall to the newest row, whose
     * id is returned. That costs later looks nothing, because no row lies between.
     */
    private long lowerMarks(long id) {
        long newest = rows.changesAfter(receiver, 0, 1).stream()
                .mapToLong(Change::id)
                .max()
                .orElse(0);
        if (newest >= id) {
            return id; // it has come since the look
        }
        List<Mark> earlier = List.copyOf(marks);
        marks.clear();
        earlier.forEach(mark -> marks.add(new Mark(mark.at(), newest)));
        seen = Set.of(newest);
        return newest;
    }

    /** Returns the newest mark that is old enough, which stays; null if there is none yet. */
    private @Nullable Mark dropOldMarks() {
        Mark usable = null;
        while (!marks.isEmpty() && lookedAt - marks.getFirst().at() >= OVERLAP) {
            usable = marks.removeFirst();
        }
        if (usable != null) {
            marks.addFirst(usable);
        }
        return usable;
    }

    private void mark(long id) {
        long now = nanos.getAsLong();
        if (marks.isEmpty() || now - marks.getLast().at() >= BETWEEN_MARKS) {
            marks.addLast(new Mark(now, id));
        }
    }

    /** Forgets all, so that rounds follow until it has watched for long enough. */
    void reset() {
        marks.clear();
    }
}
