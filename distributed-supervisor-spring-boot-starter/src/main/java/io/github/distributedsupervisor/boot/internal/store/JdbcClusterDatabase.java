package io.github.distributedsupervisor.boot.internal.store;

import io.github.distributedsupervisor.internal.group.GroupStore;
import io.github.distributedsupervisor.internal.store.ClusterDatabase;
import io.github.distributedsupervisor.internal.store.FencedStore;
import io.github.distributedsupervisor.internal.store.RowTable;
import io.github.distributedsupervisor.internal.transactions.MessageTable;
import io.github.distributedsupervisor.internal.transactions.RequestThreads;
import io.github.distributedsupervisor.internal.transactions.Transactions;
import io.github.distributedsupervisor.spi.StoredChild;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The store of one supervisor in the database mode.
 *
 * @param reads the store of the other mode, which loads the children
 * @param statements runs the statements about the list
 * @param tables the names of the tables
 * @param place where they are
 * @param owner the key of the rows
 * @param lease a statement about the list may take a third of it, but 1 to 10 seconds
 * @param toleranceMillis the outage tolerance
 * @param lockDirectory the folder for lock files
 * @param transactions gives the transactions of the application
 * @param messages the table of durable messages
 * @param requestThreads those of the application's web server
 * @param stillMembers registers the listener of {@link #watchStillMembers}
 */
public record JdbcClusterDatabase(
        JdbcChildStore reads,
        Statements statements,
        Tables tables,
        TablePlace place,
        Owner owner,
        Duration lease,
        long toleranceMillis,
        @Nullable Path lockDirectory,

        Function<RowInTransaction, Transactions> transactions,
        MessageTable messages,
        RequestThreads requestThreads,
        Consumer<Consumer<Set<String>>> stillMembers)
        implements ClusterDatabase {

    private static final int MOST_SECONDS = 10;
    private static final String ONLY_FENCED = "in the database mode, only a listed node may change the store";

    @Override
    public GroupStore openGroup() {
        int seconds = (int) Math.max(1, Math.min(MOST_SECONDS, lease.toSeconds() / 3));
        return new JdbcGroupStore(statements, seconds, tables, owner);
    }

    @Override
    public void watchStillMembers(Consumer<Set<String>> listener) {
        stillMembers.accept(listener);
    }

    @Override
    public FencedStore fencedFor(String node) {
        return reads.fencedFor(node);
    }

    @Override
    public Optional<RowTable> rowsFor(String node) {
        OwnedRowWrites writes = new OwnedRowWrites(statements, tables, owner, node, reads.savesTogether());
        return Optional.of(
                new JdbcRowTable(writes, transactions.apply(new RowInTransaction(writes, place, lease, true))));
    }

    @Override
    public Optional<String> refusal() {
        return reads.refusal();
    }

    @Override
    public Optional<Instant> readClock() {
        return reads.readClock();
    }

    @Override
    public Set<String> names() {
        return reads.names();
    }

    @Override
    public Map<String, byte[]> load(Collection<String> names) {
        return reads.load(names);
    }

    @Override
    public void save(StoredChild child) {
        throw new UnsupportedOperationException(ONLY_FENCED);
    }

    @Override
    public void forget(String name) {
        throw new UnsupportedOperationException(ONLY_FENCED);
    }

    @Override
    public @Nullable String writingTransaction() {
        return TransactionSynchronizationManager.isActualTransactionActive()
                        && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()
                ? Objects.requireNonNullElse(TransactionSynchronizationManager.getCurrentTransactionName(), "")
                : null;
    }
}
