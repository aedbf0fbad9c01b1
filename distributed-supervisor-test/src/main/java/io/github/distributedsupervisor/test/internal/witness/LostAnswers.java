package io.github.distributedsupervisor.test.internal.witness;

import io.github.distributedsupervisor.ChildSpec;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts how many answers of each child a test still wants to lose, on whichever node. Any thread. */
public final class LostAnswers {

    private final ConcurrentMap<String, AtomicInteger> left = new ConcurrentHashMap<>();

    public void set(String child, int count) {
        if (count < 0) {
            throw new IllegalArgumentException("count must not be negative, but is " + count);
        }
        left.put(ChildSpec.checkName(child), new AtomicInteger(count));
    }

    boolean take(String child) {
        AtomicInteger count = left.get(child);
        return count != null && count.getAndUpdate(each -> Math.max(0, each - 1)) > 0;
    }
}
