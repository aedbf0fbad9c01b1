package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Version;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.operations.NodeReport;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Notices that the store went back in time, as after the restore of a backup or a failover to a replica that was behind.
 * A version never decreases, so it is enough to look again at a few rows whose saves were confirmed, and at each row that
 * a save replaces. Any thread.
 */
public final class LostChanges {

    private static final Logger LOG = LogText.logger(LostChanges.class);

    private static final int REMEMBERED = 1_000;
    private static final int SAMPLE = 8;

    /** A row that is missing after a longer time may have become a tombstone that has expired. */
    private static final long STAYS_MILLIS = 1_800_000;

    /** One restore shows in several ways within this time. */
    private static final long SAME_LOSS_MILLIS = 10_000;

    /** The repair takes seconds, so the health status stays for a monitor that asks only now and then. */
    private static final long STATUS_MILLIS = 60_000;

    private static final long PROBLEM_MILLIS = 3_600_000;

    private final String node;
    private final Time time;
    private final Consumer<String> listener;

    /** By name, in the order of their last saves. */
    private final Map<String, Confirmed> confirmed = new LinkedHashMap<>();

    private volatile Predicate<String> mayBeRenamed = name -> false;

    private long checks;
    private long count;
    private long writtenBack;
    private @Nullable Loss last;

    /**
     * A row as the store has confirmed it.
     *
     * @param check how many checks had ended when it was saved
     * @param seenAt when it was last known to exist, in epoch millis
     */
    record Confirmed(String name, Version version, long check, long seenAt) {}

    private record Loss(String problem, long millis) {}

    LostChanges(String node, Time time, Consumer<String> listener) {

        this.node = node;
        this.time = time;
        this.listener = listener;
    }

    public synchronized void saved(ChildRecord record) {
        confirmed.remove(record.name());
        if (!record.established()) {
            return; // its row may be deleted at once
        }
        confirmed.put(record.name(), new Confirmed(record.name(), Version.of(record), checks, time.epochMillis()));
        if (confirmed.size() > REMEMBERED) {
            confirmed.remove(confirmed.keySet().iterator().next());
        }
    }

    void expectRenaming(Predicate<String> names) {
        mayBeRenamed = names;
    }

    /** Whether a row that was not found may have got another name, which is no loss. It is then forgotten. Blocks. */
    boolean forgetIfRenamed(String name) {
        if (!mayBeRenamed.test(name)) {
            return false;
        }
        synchronized (this) {
            confirmed.remove(name);
        }
        return true;
    }

    /** The revision that the row of this child has at least, unless the store has lost it; 0 if none is known. */
    synchronized long confirmedRevision(String name) {
        Confirmed before = confirmed.get(name);
        return before == null ? 0 : before.version().revision();
    }

    /** Gets a row that lacks its {@link #confirmedRevision}, before a save replaces it. It may also be that of a later namesake. */
    synchronized void replacing(String name, Version row) {
        Confirmed before = confirmed.get(name);
        if (before != null && before.version().isAfter(row)) {
            found(name, row);
        }
    }

    /** The rows to look at: those that were last saved around the previous check, and the latest ones. */
    synchronized List<Confirmed> sample() {
        List<Confirmed> all = List.copyOf(confirmed.values());
        long older = all.stream().filter(row -> row.check() < checks).count();
        return IntStream.range(0, all.size())
                .filter(i -> Math.abs(i - older) <= SAMPLE || all.size() - i <= SAMPLE)
                .mapToObj(all::get)
                .toList();
    }

    /** Compares a sample with the versions that were read after it was taken. */
    synchronized void check(List<Confirmed> sample, Map<String, Version> rows) {
        checks++;
        long now = time.epochMillis();
        for (Confirmed before : sample) {
            Version row = rows.get(before.name());
            boolean mustExist = !before.version().removed() && now - before.seenAt() < STAYS_MILLIS;
            if (row == null ? mustExist : before.version().isAfter(row)) {
                found(before.name(), row);
                return;
            }
            // a later version that was only read may not have reached a synchronous replica
            if (row == null || (row.removed() && !before.version().removed())) {
                confirmed.remove(before.name(), before);
            } else {
                confirmed.replace(
                        before.name(), before, new Confirmed(before.name(), before.version(), before.check(), now));
            }
        }
    }

    private void found(String name, @Nullable Version row) {
        found("the row of child '" + name + "' is " + (row == null ? "gone" : "older than its last confirmed save"));
    }

    /** The write-back meets many such rows. Each would count as a new loss, and begin it again. */
    synchronized void foundInRepair(String evidence) {
        if (!needsWriteBack()) {
            found(evidence);
        }
    }

    public synchronized void found(String evidence) {
        count++;
        confirmed.clear();
        if (last != null && time.millis() - last.millis() < SAME_LOSS_MILLIS) {
            return;
        }
        String problem = "the database went back in time, as node " + node + " noticed at "
                + Instant.ofEpochMilli(time.epochMillis()) + ": " + evidence
                + ". Entities, durable workers, and children that were asleep or terminated are now as the database has"
                + " them. The other children run on. "
                + "To return to a backup, stop all nodes before you"
                + " restore it. If the database has failed over, use synchronous replication";
        last = new Loss(problem, time.millis());
        LOG.error("{}", problem);
        listener.accept(problem);
    }

    public synchronized boolean isRecent() {
        return needsWriteBack() || (last != null && time.millis() - last.millis() < STATUS_MILLIS);
    }

    public synchronized long count() {
        return count;
    }

    /** Takes the {@link #count} from before the records were written back. */
    public synchronized void writtenBack(long before) {
        writtenBack = before;
    }

    public synchronized boolean needsWriteBack() {
        return writtenBack != count;
    }

    /** Adds a recent loss to what operators see. */
    synchronized NodeReport.Store addTo(NodeReport.Store report) {
        Loss loss = last;
        long age = loss == null ? 0 : time.millis() - loss.millis();
        if (loss == null || age > PROBLEM_MILLIS) {
            return report;
        }
        return new NodeReport.Store(
                report.unsaved(),
                age < STATUS_MILLIS || needsWriteBack() ? Instant.now().minusMillis(age) : report.behindSince(),
                report.problem() == null ? loss.problem() : report.problem() + "; " + loss.problem());
    }
}
