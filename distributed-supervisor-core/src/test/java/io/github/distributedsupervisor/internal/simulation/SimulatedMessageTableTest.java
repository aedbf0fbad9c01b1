package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.MessageDeliveryContract;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.records.rows.MemoryRows;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;

class SimulatedMessageTableTest extends MessageDeliveryContract {

    private final Simulation simulation = new Simulation(Mode.ROWS, 10, Set.of(), false);
    private final SimulatedMessages messages = new SimulatedMessages(simulation, Set.of());
    private final MemoryRows.Tables tables = new MemoryRows.Tables();

    @BeforeEach
    void endFaults() {
        simulation.calmDown();
    }

    @Override
    protected MessageTable table() {
        return new SimulatedMessageTable(simulation, messages, new MemoryRows.Access() {
            @Override
            public <T> T run(Function<MemoryRows.Tables, T> statement) {
                return statement.apply(tables);
            }
        });
    }

    @Override
    protected void commit(MessageTable.NewMessage message) {
        long id = messages.rows.size() + 1L;
        messages.rows.put(id, new StoredMessage(id, message.receiver(), message.dueSince(), message.content(), null));
    }

    @Override
    protected void save(StoredChild child) {
        tables.children.put(child.name(), child);
    }
}
