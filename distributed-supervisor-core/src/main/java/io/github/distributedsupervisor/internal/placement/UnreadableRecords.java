package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RecordUpkeep;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;

/** Logs each unreadable record once, and has those loaded again whose rows somebody may have repaired. */
public final class UnreadableRecords {

    private static final Logger LOG = LogText.logger(UnreadableRecords.class);

    private final RecordUpkeep records;
    private final Set<String> logged = new HashSet<>();

    public UnreadableRecords(RecordUpkeep records) {
        this.records = records;
    }

    /**
     * Looks at the result of a pass.
     *
     * @param names the names that it has checked
     * @param coordinated the records that it has found and that this node coordinates
     */
    synchronized void see(Set<String> names, List<ChildRecord> coordinated) {
        List<ChildRecord> placeholders =
                coordinated.stream().filter(ChildRecord::unreadable).toList();
        for (ChildRecord record : placeholders) {
            ChildFailure why = record.history().lastFailure();
            if (!logged.contains(record.name()) && why != null) {
                LOG.error("child '{}' does not run: {}", record.name(), why.summary());
            }
        }
        logged.removeIf(names::contains);
        placeholders.forEach(record -> logged.add(record.name()));
        records.reloadUnreadable(
                placeholders.stream().filter(ChildRecord::isUnreadableInStore).toList());
    }
}
