package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.support.ControlThread;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tells those who wait for a child on which node it runs again. Control thread only, except where noted. */
public final class Arrivals {

    private final ControlThread threads;
    private final Map<String, List<Consumer<NodeReply>>> waiting = new ConcurrentHashMap<>();

    public Arrivals(ControlThread threads) {
        this.threads = threads;
    }

    /**
     * Waits for a child.
     *
     * @param mostMillis applies if nobody waits for it yet; otherwise the wait may end earlier
     * @param then gets the answer to WAKE, which has no node when the time is over, or the child will not come
     */
    void await(String name, long mostMillis, Consumer<NodeReply> then) {
        List<Consumer<NodeReply>> others = waiting.get(name);
        if (others != null) {
            others.add(then);
            return;
        }
        List<Consumer<NodeReply>> own = new ArrayList<>(List.of(then));
        waiting.put(name, own);
        Timer.Task limit = threads.control().after(mostMillis, () -> {
            if (waiting.remove(name, own)) {
                own.forEach(each -> each.accept(NodeReply.runsOn(null)));
            }
        });
        own.add(reply -> limit.cancel());
    }

    /** Any thread. */
    boolean isAwaited(String name) {
        return waiting.containsKey(name);
    }

    /** Ends the wait for a child, with its node or without one. */
    void arrived(String name, @Nullable String node) {
        answer(name, NodeReply.runsOn(node));
    }

    void answer(String name, NodeReply reply) {
        List<Consumer<NodeReply>> all = waiting.remove(name);
        if (all != null) {
            all.forEach(each -> each.accept(reply));
        }
    }
}
