package io.github.distributedsupervisor.internal.streams;

import io.github.distributedsupervisor.exception.StreamEndedException.Reason;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the streams that a node serves or reads, up to their limit. Any thread. */
final class Places {

    private final int limit;
    private final AtomicInteger taken = new AtomicInteger();

    Places(int limit) {
        this.limit = limit;
    }

    boolean take() {
        return taken.getAndUpdate(count -> count < limit ? count + 1 : count) < limit;
    }

    void giveBack() {
        taken.decrementAndGet();
    }

    int taken() {
        return taken.get();
    }

    Reply refusal(String who) {
        return Frames.interruption(
                Reason.OVERLOADED,
                who + " " + limit + " streams already, which is distributed-supervisor.streams.max-open");
    }
}
