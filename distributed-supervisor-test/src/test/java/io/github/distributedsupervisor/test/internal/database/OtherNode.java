package io.github.distributedsupervisor.test.internal.database;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RecordFormat;
import io.github.distributedsupervisor.internal.records.Records;
import io.github.distributedsupervisor.internal.records.RestartHistory;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Changes rows as a node would that the cluster does not see. */
public final class OtherNode {

    private final MemoryDatabase database;
    private final DatabaseAccess access;
    private final String supervisor;

    public OtherNode(MemoryDatabase database, String supervisor) {
        this.database = database;
        this.access = database.connect(99);
        this.supervisor = supervisor;
    }

    public ChildRecord row(String name) {
        try {
            return RecordFormat.fromBytes(database.run(access, supervisor, rows -> rows.children.get(name))
                    .content());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Takes a child from its host and quarantines it, so that no later instance answers for it. The history is emptied,
     * because the refusal of a call would quote its last failure, which the host has rightly shown before.
     */
    public void take(String name) {
        ChildRecord row = row(name);
        ChildRecord taken =
                row.quarantined(RestartHistory.NONE, row.changedAt()).withRevision(row.revision() + Records.LEAP);
        var unused = database.run(access, supervisor, rows -> rows.children.put(name, RecordFormat.toStored(taken)));
    }

    /** Deletes the rows of all short leases. */
    public void endLeases() {
        var unused = database.run(access, supervisor, rows -> {
            rows.leases.clear();
            return true;
        });
    }
}
