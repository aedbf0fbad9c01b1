package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.support.Threads;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The threads of a simulated process, in virtual time. */
final class SimulatedThreads implements Threads {

    private final SimulatedNode node;
    private final Simulation simulation;
    private final List<SimulatedThread> all = new ArrayList<>();
    private final SimulatedThread control;
    private final SimulatedThread timer;
    private final SimulatedThread others;
    private final Map<String, SimulatedThread> byRole = new HashMap<>();
    private int reads;
    private long readMillis;

    SimulatedThreads(SimulatedNode node, Simulation simulation) {
        this.node = node;
        this.simulation = simulation;
        this.control = newThread("control");
        this.timer = newThread("timer");
        this.others = newThread("others");
    }

    /** How often the passes of this process have read records. */
    int reads() {
        return reads;
    }

    SimulatedThread reconcile() {
        return byRole.get("reconcile");
    }

    SimulatedThread of(String role) {
        return byRole.get(role);
    }

    SimulatedThread group() {
        return byRole.get("group");
    }

    void slowDownReads(long millis) {
        readMillis = millis;
    }

    /** Continues after a pause of the process. */
    void resume() {
        all.forEach(thread -> thread.wake(simulation.between(0, 3)));
    }

    @Override
    public Timer control() {
        return timer().on(control);
    }

    @Override
    public @Nullable Thread hangingControl() {
        return null;
    }

    @Override
    public Timer timer() {
        return new Timer(timer);
    }

    @Override
    public Timer ownThread(String role) {
        return new Timer(newThread(role));
    }

    private SimulatedThread newThread(String role) {
        SimulatedThread thread = new SimulatedThread(node, simulation);
        all.add(thread);
        byRole.put(role, thread);
        return thread;
    }

    /** Delays each query like a message, because it reads records of other nodes. */
    @Override
    public Executor readers() {
        return query -> {
            reads++;
            node.after(readMillis + simulation.network.hop(), query);
        };
    }

    @Override
    public Executor store() {
        return node.storeCalls()::block;
    }

    @Override
    public Executor queries() {
        return others;
    }

    @Override
    public Executor audits() {
        return others;
    }
}
