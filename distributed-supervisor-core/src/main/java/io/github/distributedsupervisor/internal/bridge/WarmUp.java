package io.github.distributedsupervisor.internal.bridge;

/** Tells a node whether its application is ready. Until then it runs only the children that no ready node can run. */
public interface WarmUp {

    /** Called before the node joins. */
    void beginWarmUp();

    /** Returns when the other nodes know it. Can be repeated. */
    void endWarmUp();
}
