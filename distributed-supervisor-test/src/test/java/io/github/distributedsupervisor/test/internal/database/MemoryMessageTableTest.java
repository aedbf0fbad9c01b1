package io.github.distributedsupervisor.test.internal.database;

import io.github.distributedsupervisor.MessageTableContract;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import org.junit.jupiter.api.AfterEach;

class MemoryMessageTableTest extends MessageTableContract {

    private final MemoryDatabase database = new MemoryDatabase();
    private final MemoryStore store = database.connect(1).storeOf("rooms", 0);

    @AfterEach
    void close() {
        database.close();
    }

    @Override
    protected MessageTable table() {
        return store.messages();
    }

    @Override
    protected void save(StoredChild child) {
        store.onRows(rows -> rows.children.put(child.name(), child));
    }
}
