package io.github.distributedsupervisor.test.internal.database;

import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.internal.bridge.MessagePolicies;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.records.rows.DatabaseOfBuilder;
import io.github.distributedsupervisor.test.internal.transactions.TransactionsWithoutSql;
import java.nio.file.Path;
import java.util.function.Supplier;

/** The way from one process of a node to the database. */
public final class DatabaseAccess {

    private final MemoryDatabase database;
    private final int node;
    private final Supplier<Path> lockFolder;
    private volatile MessagePolicies policies = MessagePolicies.USUAL;
    private final Transactions withoutSql = new TransactionsWithoutSql();
    private volatile Supplier<Transactions> transactions = () -> withoutSql;

    DatabaseAccess(MemoryDatabase database, int node, Supplier<Path> lockFolder) {
        this.database = database;
        this.node = node;
        this.lockFolder = lockFolder;
    }

    /** Puts the supervisor of this builder into the database set-up. It must have its name. */
    public void serve(DistributedSupervisorBuilder builder, long toleranceMillis) {
        DatabaseOfBuilder.set(builder, storeOf(builder.name(), toleranceMillis));
    }

    MemoryStore storeOf(String supervisor, long toleranceMillis) {
        database.register(supervisor);
        return new MemoryStore(database, this, supervisor, toleranceMillis, lockFolder.get());
    }

    /** Lets the rows of transactional children follow the transactions of the application. */
    public void commitWith(Supplier<Transactions> application) {
        transactions = application;
    }

    /** Called before the supervisor is built. */
    public void deliversMessages(MessagePolicies ofApplication) {
        policies = ofApplication;
    }

    MessagePolicies policies() {
        return policies;
    }

    Transactions transactions() {
        return transactions.get();
    }

    int node() {
        return node;
    }
}
