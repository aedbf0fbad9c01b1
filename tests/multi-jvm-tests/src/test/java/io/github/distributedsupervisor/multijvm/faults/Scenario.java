package io.github.distributedsupervisor.multijvm.faults;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The settings of a scenario. The module's README lists the system properties that change them. */
final class Scenario {

    /** The seed of all random choices. */
    static final long SEED = Long.getLong("faults.seed", System.nanoTime());
    /** How long it may take after a fault until all nodes are together again and run all children. */
    static final Duration WHOLE_AGAIN = Duration.ofSeconds(60);

    final String name;
    int nodes = 5;
    int children = Integer.getInteger("faults.children", 500);
    int declared;
    Duration lease = Duration.ofSeconds(6);
    Duration tick = Duration.ofMillis(100);
    int fine = 50;
    int callsPerSecond = Integer.getInteger("faults.calls", 20);
    int tries = 3;
    boolean defaults;
    boolean oneMachine;
    String heap = "160m";

    @Nullable
    FaultNetwork network;

    private Scenario(String name) {
        this.name = name;
    }

    static Scenario named(String name) {
        return new Scenario(name);
    }

    /** Three nodes with 1,000 children and the default settings. No call is made twice. */
    static Scenario withDefaults(String name) {
        Scenario scenario = new Scenario(name);
        scenario.defaults = true;
        scenario.nodes = 3;
        scenario.children = 1_000;
        scenario.callsPerSecond = 100;
        scenario.tries = 1;
        scenario.fine = 0;
        scenario.heap = "384m";
        return scenario;
    }

    /** The value of {@code -Dfaults.rounds}, or this default. */
    static int rounds(int otherwise) {
        return Integer.getInteger("faults.rounds", otherwise);
    }

    Scenario nodes(int number) {
        nodes = number;
        return this;
    }

    Scenario children(int number) {
        children = number;
        return this;
    }

    /** At its start, each node starts all children that do not run yet. */
    Scenario declared() {
        declared = children;
        return this;
    }

    /** The nodes see each other's lock files. Otherwise each stands for a machine of its own. */
    Scenario onOneMachine() {
        oneMachine = true;
        return this;
    }

    /** All children log that they run at this interval. By default, the first 50 do it more often. */
    Scenario tick(Duration period) {
        tick = period;
        fine = 0;
        return this;
    }

    Scenario heap(String most) {
        heap = most;
        return this;
    }

    Scenario in(FaultNetwork ownNetwork) {
        network = ownNetwork;
        return this;
    }

    FaultCluster start() throws Exception {
        System.out.println(name + ": seed=" + SEED);
        return FaultCluster.start(this);
    }
}
