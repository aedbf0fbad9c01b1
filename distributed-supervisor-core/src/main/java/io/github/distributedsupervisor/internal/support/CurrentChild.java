package io.github.distributedsupervisor.internal.support;

import java.util.ArrayList;
import java.util.List;

/**
 * Stores which child the current thread runs and which children wait for it. Calls use this to detect deadlocks: a
 * child must not wait for itself, directly or through others.
 */
public final class CurrentChild {

    // one object per thread is reused: setting and removing the value for each message measurably slows calls down
    private static final ThreadLocal<CurrentChild> CURRENT = ThreadLocal.withInitial(CurrentChild::new);

    private String name = "";
    private List<String> callers = List.of();

    private CurrentChild() {}

    /**
     * The children that are blocked while this thread waits, the current one last. Empty when the thread runs no child.
     */
    public static List<String> waiting() {
        CurrentChild current = CURRENT.get();
        if (current.name.isEmpty()) {
            return List.of();
        }
        List<String> chain = new ArrayList<>(current.callers);
        chain.add(current.name);
        return List.copyOf(chain);
    }

    /** Marks the thread as running a child. Call {@link #leave} on the result afterwards. */
    public static CurrentChild enter(String name, List<String> callers) {
        CurrentChild current = CURRENT.get();
        current.name = name;
        current.callers = callers;
        return current;
    }

    public void leave() {
        name = "";
        callers = List.of();
    }
}
