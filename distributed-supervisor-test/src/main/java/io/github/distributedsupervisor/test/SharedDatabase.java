package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.test.internal.database.MemoryDatabase;
import java.util.function.IntConsumer;

/**
 * The database in memory that decides which nodes of a {@link SupervisorCluster} run children, and stores the children.
 * It keeps its content during an outage. Safe for use by several threads.
 */
public final class SharedDatabase {

    private final MemoryDatabase database;

    private final IntConsumer onCutOff;

    SharedDatabase(MemoryDatabase database, IntConsumer onCutOff) {
        this.onCutOff = onCutOff;
        this.database = database;
    }

    /** Lets each statement of each node fail. Calls to entities wait. Listeners stop after one lease, entities after three, and all others after the outage tolerance. */
    public void makeUnavailable() {
        database.stop();
    }

    /**
     * Lets each statement of one node fail. Other nodes take its entities and listeners. Its workers run on while the other nodes confirm it.
     *
     * @param node the number of the node
     */
    public void makeUnavailableFor(int node) {
        onCutOff.accept(node);
        database.cutOff(node);
    }

    /** Ends all outages. */
    public void makeAvailable() {
        database.repair();
    }
}
