package io.github.distributedsupervisor.internal.bridge;

/** An attempt at a message, an event or a run, as its method sees it. */
public interface Numbered {

    Numbered FIRST = new Given(1, false);

    record Given(int number, boolean isLast) implements Numbered {}

    /** Begins at 1. */
    int number();

    /** Whether it has reached a limit, so that no retry follows its failure. */
    boolean isLast();
}
