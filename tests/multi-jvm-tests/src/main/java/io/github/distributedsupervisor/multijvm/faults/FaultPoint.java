package io.github.distributedsupervisor.multijvm.faults;

/** The steps of a move between nodes. A process can wait at each of them until the test has killed a node. */
public enum FaultPoint {
    /** On the old node, before the state is captured. Checkpoints reach this step too. */
    CAPTURING,
    /** On the old node, in {@code onStop}. */
    STOPPING,
    /** On the old node, after the child has logged its stop. */
    STOPPED,
    /** On the new node, in {@code restoreState} of any child. */
    RESTORING,
    /** On the new node, at the beginning of {@code onStart}. The state is already restored. */
    STARTING,
    /** On the new node, at the end of {@code onStart}. */
    STARTED
}
