package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.support.ControlThread;
import io.github.distributedsupervisor.internal.support.Window;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Lets a leaving node hand off only a few children at a time. The others keep running until it is their turn. A node
 * stops children faster than other nodes start them, so each child would otherwise be away until nearly all have moved.
 */
public final class HandOffQueue {

    static final int AT_A_TIME = 32;

    /** {@link #limitFor} ends the wait for slow children. */
    private static final long SLOW_MILLIS = 3_600_000;

    private final ControlThread threads;
    private final Window window;
    private final Predicate<String> urgent;
    /** How each hand-off under way frees its place. */
    private final Map<String, Runnable> underWay = new HashMap<>();

    private boolean limited;

    /** @param urgent tells which children go before the others */
    HandOffQueue(ControlThread threads, Predicate<String> urgent) {
        this.urgent = urgent;
        this.threads = threads;
        this.window = new Window(threads, () -> limited ? AT_A_TIME : Integer.MAX_VALUE, SLOW_MILLIS);
    }

    /** Limits the hand-offs for this time. After it, all begin at once. Any thread. */
    public void limitFor(long millis) {
        threads.control().execute(() -> {
            limited = true;
            threads.control().after(millis, () -> {
                limited = false;
                window.open();
            });
        });
    }

    /**
     * Begins a hand-off when it is its turn. Control thread only.
     *
     * @param handOff gets the consumer for its reply. If it replies OK, {@link #ended} must follow
     */
    public void add(String name, Consumer<NodeReply> replyTo, Consumer<Consumer<NodeReply>> handOff) {
        Consumer<NodeReply> answer = reply -> {
            if (!reply.isOk()) {
                ended(name);
            }
            replyTo.accept(reply);
        };
        if (window.has(name)) {
            replyTo.accept(NodeReply.RETRY); // another coordinator has asked before
            return;
        }
        window.add(name, urgent.test(name), ended -> {
            underWay.put(name, ended);
            handOff.accept(answer);
        });
    }

    /** Called when the new node has answered the claim, or when no claim is sent. Any thread. */
    void ended(String name) {
        threads.control().execute(() -> {
            Runnable free = underWay.remove(name);
            if (free != null) {
                free.run();
            }
        });
    }
}
