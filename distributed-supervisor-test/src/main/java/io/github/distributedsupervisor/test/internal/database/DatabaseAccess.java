package io.github.distributedsupervisor.test.internal.database;

import io.github.distributedsupervisor.spi.ChildStore;
import java.nio.file.Path;
import java.util.function.Supplier;

/** The way from one process of a node to the database. */
public final class DatabaseAccess {

    private final MemoryDatabase database;
    private final int node;
    private final Supplier<Path> lockFolder;

    DatabaseAccess(MemoryDatabase database, int node, Supplier<Path> lockFolder) {
        this.database = database;
        this.node = node;
        this.lockFolder = lockFolder;
    }

    /** Returns the store that puts a supervisor into the database mode. */
    public ChildStore storeOf(String supervisor, long toleranceMillis) {
        return storeOf(supervisor, toleranceMillis, false);
    }

    /** The same, with rows that own the children if the application or the test wants that. */
    public ChildStore storeOf(String supervisor, long toleranceMillis, boolean rowsOwn) {
        database.register(supervisor);
        return new MemoryStore(
                database, this, supervisor, toleranceMillis, lockFolder.get(), rowsOwn || database.rowsOwn);
    }

    int node() {
        return node;
    }
}
