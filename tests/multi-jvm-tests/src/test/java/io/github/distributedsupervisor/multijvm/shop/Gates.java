package io.github.distributedsupervisor.multijvm.shop;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.stereotype.Component;

/** Holds work before a step, so that a fault meets it there. A gate has the name of its work, or the id of a cart. */
@Component
public class Gates {

    private final Map<String, CompletableFuture<Boolean>> closed = new ConcurrentHashMap<>();
    private final Map<String, Integer> caught = new ConcurrentHashMap<>();

    @SuppressWarnings("FutureReturnValueIgnored") // a closed gate stays as it is
    public void close(String name) {
        closed.putIfAbsent(name, new CompletableFuture<>());
    }

    public void openAll() {
        closed.values().forEach(gate -> gate.complete(true));
        closed.clear();
    }

    /** Counts the threads that this gate has held, and whose step has not ended yet. */
    public int caught(String name) {
        return caught.getOrDefault(name, 0);
    }

    /** Runs the step when the gate is open. Like a socket read, the wait ignores interruptions. */
    void pass(String name, Runnable step) {
        CompletableFuture<Boolean> gate = closed.get(name);
        if (gate == null) {
            step.run();
            return;
        }
        caught.merge(name, 1, Integer::sum);
        try {
            gate.join();
            step.run();
        } finally {
            caught.merge(name, -1, Integer::sum);
        }
    }
}
