package io.github.distributedsupervisor.boot.once;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Lets children work only while Spring would let their beans work. Spring opens and closes the gate; a child enters it
 * for its work. It is closed at first.
 *
 * @param <T> those who enter
 */
final class Gate<T> {

    private final Set<T> inside = new HashSet<>();
    private boolean open;

    synchronized void open() {
        open = true;
    }

    synchronized void close() {
        open = false;
    }

    synchronized boolean isOpen() {
        return open;
    }

    /** Returns false when the gate is closed. */
    synchronized boolean enter(T who) {
        if (open) {
            inside.add(who);
        }
        return open;
    }

    synchronized void leave(T who) {
        inside.remove(who);
        notifyAll();
    }

    /** Nobody can leave during the action. */
    synchronized void forEachInside(Consumer<T> action) {
        inside.forEach(action);
    }

    /** Returns whether all have left in time. */
    synchronized boolean awaitEmpty(Duration timeout) {
        long left = TimeUnit.NANOSECONDS.convert(timeout);
        try {
            while (!inside.isEmpty() && left > 0) {
                long before = System.nanoTime();
                TimeUnit.NANOSECONDS.timedWait(this, left);
                left -= System.nanoTime() - before;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return inside.isEmpty();
    }
}
