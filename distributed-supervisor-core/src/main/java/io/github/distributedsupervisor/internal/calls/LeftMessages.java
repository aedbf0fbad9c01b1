package io.github.distributedsupervisor.internal.calls;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The messages of a {@link Channel} that were sent to a node which has then lost their child. They must not run twice, so they wait
 * for that node, while the channel goes on with the new host. Later messages of the same origins wait behind them. Guarded by the
 * channel's lock.
 */
final class LeftMessages {

    private final List<Pending> sent = new ArrayList<>();
    private final List<Pending> behind = new ArrayList<>();

    void add(Pending pending) {
        sent.add(pending);
    }

    /** Returns whether it was one of those that wait for the old host. */
    boolean remove(Pending pending) {
        return sent.remove(pending);
    }

    /** Keeps an unsent message if an earlier one of its origin waits here. Returns whether it did. */
    boolean keeps(Pending next) {
        return hasEarlierThan(next) && behind.add(next);
    }

    private boolean hasEarlierThan(Pending next) {
        return sent.stream().anyMatch(each -> each.origin.equals(next.origin) && each.arrival < next.arrival);
    }

    /** Takes back a message that the old host has refused. */
    void refused(Pending pending) {
        behind.add(pending);
    }

    /** Removes the messages that may be sent now. */
    List<Pending> takeFree() {
        List<Pending> free = new ArrayList<>();
        behind.removeIf(each -> !hasEarlierThan(each) && free.add(each));
        return free;
    }

    void takeExpired(long nowNanos, List<Pending> expired) {
        Pending.takeExpired(sent.iterator(), nowNanos, false, expired);
        Pending.takeExpired(behind.iterator(), nowNanos, false, expired);
    }

    Stream<Pending> all() {
        return Stream.concat(sent.stream(), behind.stream());
    }

    int size() {
        return sent.size() + behind.size();
    }
}
