package io.github.distributedsupervisor.internal.support;

/** The control thread of a node, and its timers. The host of the children needs no other threads. */
public interface ControlThread {

    /** The control thread. It starts, stops and moves the children of this node. Nothing may block it. */
    Timer control();

    /** The timer thread. Its actions must be short. */
    Timer timer();
}
