package io.github.distributedsupervisor.boot.internal.jdbc.members;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.rows.RecordColumns;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Makes the rows of one supervisor fit to own their children. Each change may be repeated, also by another node. */
final class OldRows {

    /** The phase of a row that a user has copied from another store with only its name and content. */
    private static final String COPIED = "COPIED";

    private static final int COPIES_AT_ONCE = 20;
    private static final int TIMES_AT_ONCE = 500;

    private final Statements statements;
    private final Dialect dialect;
    private final String table;
    private final Owner owner;

    OldRows(Statements statements, Tables tables, Owner owner) {
        this.statements = statements;
        this.dialect = statements.dialect();
        this.table = tables.child();
        this.owner = owner;
    }

    /** Changes a bounded number of rows. Returns false when none was left. */
    boolean changeSome() {
        return completeCopies() || clearDueTimes();
    }

    private boolean completeCopies() {
        List<Map.Entry<String, byte[]>> copies = statements
                .of(ConnectionPurpose.READ)
                .query(
                        "SELECT child_name, content FROM " + table + Owner.WHERE + " AND phase = ? AND due_at >= 0"
                                + dialect.limit(COPIES_AT_ONCE),
                        (row, number) -> Map.entry(row.getString(1), row.getBytes(2)),
                        owner.key(),
                        COPIED);
        for (Map.Entry<String, byte[]> copy : copies) {
            RecordColumns columns = columnsOf(copy.getKey(), copy.getValue());
            statements
                    .of(ConnectionPurpose.WRITE)
                    .touch(
                            "UPDATE " + table + " SET child_type = ?, phase = ?, removed = ?, incarnation = ?,"
                                    + " revision = ?" + Owner.WHERE + " AND child_name = ? AND phase = ?",
                            List.of(columns.type(), columns.phase(), columns.removed()),
                            List.of(columns.incarnation(), columns.revision()),
                            owner.key(),
                            copy.getKey(),
                            COPIED);
        }
        return !copies.isEmpty();
    }

    private RecordColumns columnsOf(String name, byte[] content) {
        try {
            return RecordColumns.of(content);
        } catch (IOException | RuntimeException e) {
            throw new InvalidSupervisorSetupException(
                    "The content that was copied into the table '" + table + "' for the child '" + name
                            + "' is no record of a child: " + e,
                    "Copy its bytes again, exactly as the old store has them, or delete the row.",
                    e);
        }
    }

    /**
     * The old nodes have changed rows without their due times. The coordinators fill in each time that is 0, so no harm
     * is done if this comes after another node has written the mark.
     */
    private boolean clearDueTimes() {
        for (Phase phase : Phase.values()) {
            List<String> names = statements
                    .of(ConnectionPurpose.READ)
                    .query(
                            "SELECT child_name FROM " + table + Owner.WHERE + " AND phase = ? AND due_at > 0"
                                    + dialect.limit(TIMES_AT_ONCE),
                            (row, number) -> row.getString(1),
                            owner.key(),
                            phase.name());
            if (!names.isEmpty()) {
                statements
                        .of(ConnectionPurpose.WRITE)
                        .touch(
                                "UPDATE " + table + " SET due_at = 0" + Owner.WHERE + " AND child_name IN ("
                                        + Sql.repeated("?", names.size()) + ")",
                                owner.key(),
                                names);
                return true;
            }
        }
        return false;
    }
}
