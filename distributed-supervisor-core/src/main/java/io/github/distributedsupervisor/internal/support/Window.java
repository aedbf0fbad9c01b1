package io.github.distributedsupervisor.internal.support;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;

/**
 * Lets a limited number of tasks be under way at a time, one for each name. It paces claims, moves and hand-offs. If
 * all began at once, their writes would time out in the queues of Hazelcast, and each child would be away until nearly
 * all have arrived. Control thread only, except where noted.
 */
public final class Window {

    private final ControlThread threads;
    private final IntSupplier limit;
    private final long slowMillis;
    private final Map<String, Task> urgent = new LinkedHashMap<>();
    private final Map<String, Task> waiting = new LinkedHashMap<>();
    /** The tasks under way that count for the limit, with the tick in which they began. */
    private final Map<String, Long> counted = new HashMap<>();

    private final Set<String> allWaiting = ConcurrentHashMap.newKeySet();
    private final Set<String> underWay = new HashSet<>();
    private long ticks;
    private boolean ticking;
    private boolean opening;
    private volatile boolean backedUp;

    /** Something that takes time. */
    public interface Task {

        /** Begins it. It must run {@code ended} once, on the control thread. */
        void begin(Runnable ended);
    }

    /**
     * Creates an empty window.
     *
     * @param limit how many tasks may be under way now; call {@link #open} when it has grown
     * @param slowMillis a task that takes about this long no longer holds up the others
     */
    public Window(ControlThread threads, IntSupplier limit, long slowMillis) {
        this.threads = threads;
        this.limit = limit;
        this.slowMillis = slowMillis;
    }

    /**
     * Begins a task when it is its turn. It takes the place of a task that waits under this name.
     *
     * @param first whether it goes before all tasks that are not urgent
     * @return false when a task with this name is under way; this one is then dropped
     */
    public boolean add(String name, boolean first, Task task) {
        if (underWay.contains(name)) {
            return false;
        }
        if (first) {
            hurry(name);
        }
        (first || urgent.containsKey(name) ? urgent : waiting).put(name, task);
        allWaiting.add(name);
        open();
        return true;
    }

    /** Makes the waiting task with this name urgent. Returns whether one waits or is under way. */
    public boolean hurry(String name) {
        Task task = waiting.remove(name);
        if (task != null) {
            urgent.put(name, task);
        }
        return has(name);
    }

    /** Whether a task with this name waits or is under way. */
    public boolean has(String name) {
        return waits(name) || underWay.contains(name);
    }

    /** Whether a task with this name waits for its turn. Any thread. */
    public boolean waits(String name) {
        return allWaiting.contains(name);
    }

    /** Whether tasks wait for their turn. Any thread. */
    public boolean isBackedUp() {
        return backedUp;
    }

    /** Begins as many tasks as the limit allows. */
    public void open() {
        if (opening) {
            return; // a task has ended at once, and the loop below goes on
        }
        opening = true;
        try {
            while (anyWaits() && counted.size() < limit.getAsInt()) {
                Map<String, Task> from = urgent.isEmpty() ? waiting : urgent;
                String name = from.keySet().iterator().next();
                begin(name, Objects.requireNonNull(from.remove(name)));
            }
        } finally {
            opening = false;
            backedUp = anyWaits();
            if (backedUp && !ticking) {
                ticking = true;
                var unused = threads.control().after(slowMillis / 2, this::tick);
            }
        }
    }

    private boolean anyWaits() {
        return !urgent.isEmpty() || !waiting.isEmpty();
    }

    private void begin(String name, Task task) {
        allWaiting.remove(name);
        underWay.add(name);
        counted.put(name, ticks);
        AtomicBoolean over = new AtomicBoolean();
        Runnable ended = () -> {
            if (!over.getAndSet(true)) {
                underWay.remove(name);
                counted.remove(name);
                open();
            }
        };
        try {
            task.begin(ended);
        } catch (RuntimeException | Error e) {
            ended.run();
            throw e;
        }
    }

    private void tick() {
        ticking = false;
        counted.values().removeIf(began -> began < ticks);
        ticks++;
        open();
    }
}
