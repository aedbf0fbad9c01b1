package io.github.distributedsupervisor.internal.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/** The connection of one node to the store of its cluster. Calls take time, and fail while the store is down. */
final class SimulatedStore implements Executor {

    private final SimulatedNode node;
    private final Simulation simulation;
    private final List<Runnable> calls = new ArrayList<>();
    private boolean blocking;

    SimulatedStore(SimulatedNode node, Simulation simulation) {
        this.node = node;
        this.simulation = simulation;
    }

    /** Runs a call of the store. */
    @Override
    public void execute(Runnable call) {
        if (blocking) {
            call.run();
            return;
        }
        calls.add(call);
        node.after(simulation.between(1, simulation.storeMillis), () -> {
            if (calls.remove(call)) {
                call.run();
            }
        });
    }

    /** Runs a task that waits for the store, the map and other nodes. They answer at once meanwhile, because no thread can wait. */
    void block(Runnable task) {
        node.after(simulation.between(1, simulation.storeMillis), () -> {
            blocking = true;
            while (!calls.isEmpty()) {
                calls.remove(0).run();
            }
            task.run();
            blocking = false;
        });
    }

    boolean blocking() {
        return blocking;
    }
}
