package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.MessageTableContract;
import io.github.distributedsupervisor.internal.transactions.MessageTable;
import io.github.distributedsupervisor.internal.transactions.StoredChild;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class H2MessageTableTest extends MessageTableContract {

    private TestDatabase database;
    private MessageStore store;

    TestDatabase newDatabase() {
        return TestDatabase.inMemory();
    }

    @BeforeAll
    void open() {
        database = newDatabase();
        store = new MessageStore(database);
    }

    @AfterEach
    void clear() {
        store.table.clear();
        database.sql().execute("DELETE FROM supervised_child");
    }

    @AfterAll
    void close() {
        store.close();
    }

    @Override
    protected MessageTable table() {
        return store.table;
    }

    @Override
    protected void save(StoredChild child) {
        database.sql()
                .update(
                        "INSERT INTO supervised_child (cluster_name, supervisor_name, child_name, child_type, phase,"
                                + " removed, incarnation, revision, updated_at, content)"
                                + " VALUES ('shop', 'rooms', ?, ?, ?, ?, ?, 1, CURRENT_TIMESTAMP, ?)",
                        child.name(),
                        child.type(),
                        child.phase(),
                        child.removed(),
                        child.incarnation(),
                        child.content());
    }
}
