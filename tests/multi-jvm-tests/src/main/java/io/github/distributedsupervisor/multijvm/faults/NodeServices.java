package io.github.distributedsupervisor.multijvm.faults;

/** The objects that all children of a process share. */
record NodeServices(NodeOptions options, WitnessFile file, FaultPoints points, LateWrites writes) {

    /** Whether this child ticks every 20 ms. */
    boolean isFine(String name) {
        int dash = name.lastIndexOf('-');
        return options.fine() > 0 && dash >= 0 && Integer.parseInt(name.substring(dash + 1)) < options.fine();
    }
}
