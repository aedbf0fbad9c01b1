package io.github.distributedsupervisor.boot.internal.jdbc;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.TablePlace;
import io.github.distributedsupervisor.boot.internal.jdbc.members.JdbcGroupStore;
import io.github.distributedsupervisor.boot.internal.jdbc.members.JdbcLeaseStore;
import io.github.distributedsupervisor.boot.internal.jdbc.rows.Compression;
import io.github.distributedsupervisor.boot.internal.jdbc.rows.JdbcRowTable;
import io.github.distributedsupervisor.boot.internal.jdbc.rows.OwnedRowWrites;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.boot.internal.jdbc.transactions.RowInTransaction;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.RequestThreads;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.GroupStore;
import io.github.distributedsupervisor.internal.records.LeaseStore;
import io.github.distributedsupervisor.internal.records.rows.ClusterDatabase;
import io.github.distributedsupervisor.internal.records.rows.RowTable;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The database of one supervisor.
 *
 * @param statements runs the statements about the list
 * @param ofLeases runs those about the short leases
 * @param tables the names of the tables
 * @param place where they are
 * @param owner the key of the rows
 * @param lease a statement about the list or a short lease may take a third of it, but 1 to 10 seconds
 * @param toleranceMillis the outage tolerance
 * @param lockDirectory the folder for lock files
 * @param transactions gives the transactions of the application
 * @param messages the table of durable messages
 * @param requestThreads those of the application's web server
 * @param stillMembers registers the listener of {@link #watchStillMembers}
 * @param apartness answers {@link GroupStore#whyApartFrom}
 */
public record JdbcClusterDatabase(
        Statements statements,
        Statements ofLeases,
        Tables tables,
        TablePlace place,
        Owner owner,
        Duration lease,
        long toleranceMillis,
        @Nullable Path lockDirectory,

        Function<RowInTransaction, Transactions> transactions,
        MessageTable messages,
        RequestThreads requestThreads,
        Consumer<Consumer<Set<String>>> stillMembers,
        Function<Set<String>, Optional<String>> apartness)
        implements ClusterDatabase {

    private static final int MOST_SECONDS = 10;

    @Override
    public GroupStore openGroup() {
        return new JdbcGroupStore(statements, seconds(), tables, owner).explaining(apartness);
    }

    @Override
    public LeaseStore openLeases() {
        return new JdbcLeaseStore(ofLeases, seconds(), tables, owner);
    }

    private int seconds() {
        return (int) Math.max(1, Math.min(MOST_SECONDS, lease.toSeconds() / 3));
    }

    @Override
    public Group readGroup() {
        return new JdbcGroupStore(statements, statements.of(ConnectionPurpose.READ), tables, owner).read();
    }

    @Override
    public void watchStillMembers(Consumer<Set<String>> listener) {
        stillMembers.accept(listener);
    }

    /** Asks the database for the key of the table. */
    @Override
    public RowTable rowsFor(String node) {
        boolean batches = OwnedRowWrites.takesBatches(statements, tables.child());
        OwnedRowWrites writes =
                new OwnedRowWrites(statements, tables, owner, node, batches, Compression.of(statements));
        return new JdbcRowTable(writes, transactions.apply(new RowInTransaction(writes, place, lease, true)));
    }

    @Override
    public Optional<String> refusal() {
        return statements.refusals.latest();
    }

    @Override
    public Optional<Instant> readClock() {
        return Optional.of(DatabaseClock.read(statements));
    }

    @Override
    public Set<String> names() {
        String sql = "SELECT child_name FROM " + tables.child() + Owner.WHERE + " UNION SELECT child_name FROM "
                + tables.receipt() + Owner.WHERE;
        return Set.copyOf(statements
                .of(ConnectionPurpose.READ)
                .query(sql, (row, number) -> row.getString(1), owner.key(), owner.key()));
    }

    /** Whether the child has a row, which may be a tombstone. Blocks. */
    public boolean hasRow(String child) {
        String sql = "SELECT 1 FROM " + tables.child() + Owner.WHERE + " AND child_name = ?";
        return statements.of(ConnectionPurpose.READ).exists(sql, owner.key(), child);
    }
}
