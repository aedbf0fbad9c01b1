package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.support.ControlThread;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Lets a leaving node hand off only a few children at a time. The others keep running until it is their turn. A node
 * stops children faster than other nodes start them, so each child would otherwise be away until nearly all have moved.
 */
public final class HandOffQueue {

    static final int AT_A_TIME = 32;

    private record Waiting(String name, Runnable handOff) {}

    private final ControlThread threads;
    private final Set<String> underWay = new HashSet<>();
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private boolean limited;

    HandOffQueue(ControlThread threads) {
        this.threads = threads;
    }

    /** Limits the hand-offs for this time. After it, all begin at once. Any thread. */
    public void limitFor(long millis) {
        threads.control().execute(() -> {
            limited = true;
            threads.after(millis, () -> {
                limited = false;
                beginNext();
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
            if (reply.status() != NodeReply.Status.OK) {
                ended(name);
            }
            replyTo.accept(reply);
        };
        waiting.add(new Waiting(name, () -> handOff.accept(answer)));
        beginNext();
    }

    /** Called when the new node has answered the claim, or when no claim is sent. Any thread. */
    void ended(String name) {
        threads.control().execute(() -> {
            underWay.remove(name);
            beginNext();
        });
    }

    private void beginNext() {
        while (!waiting.isEmpty() && (!limited || underWay.size() < AT_A_TIME)) {
            Waiting next = waiting.remove();
            underWay.add(next.name());
            next.handOff().run();
        }
    }
}
