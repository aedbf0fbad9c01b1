package io.github.distributedsupervisor.internal.turn.classes;

import java.util.List;

/** Finds the declarations with which a child would lose data, miss work or get another child's data. Other packages add theirs as services. */
public interface ChildRule {

    /** One mistake in a class. Both parts are whole sentences. */
    record Slip(String problem, String remedy) {}

    /** Returns the slips of a class, whose children are passivated if {@code sleeps} is true. */
    List<Slip> slipsOf(Class<?> type, boolean sleeps);
}
