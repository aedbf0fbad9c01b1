package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Pings the node to which a {@link Channel} sends. A message to a node that has just failed could never go to its successor, so that
 * node first shows that it answers. Guarded by the channel's lock.
 */
final class RouteProbe {

    private final Channels channels;
    private final Consumer<ShortLeases.Line> onPingEnded;

    /** The line whose answer the next message waits for. */
    private ShortLeases.@Nullable Line awaited;

    /** The line whose answer has just come, however long this thread has been paused since. */
    private ShortLeases.@Nullable Line answered;

    /** @param onPingEnded takes the lock of the channel, and calls {@link #pingEnded} */
    RouteProbe(Channels channels, Consumer<ShortLeases.Line> onPingEnded) {
        this.channels = channels;
        this.onPingEnded = onPingEnded;
    }

    /** Whether a message must wait for the answer to a ping. */
    boolean holdsBack(Pending next, ShortLeases.Line line) {
        if (line.equals(answered) || (next.isHarmlessTwice() ? !line.isSilent() : line.hasJustAnswered())) {
            return false;
        }
        if (!line.equals(awaited)) {
            awaited = line;
            // if the ping ends at once, this thread must not go on with the waiting messages of other channels
            Thread sender = Thread.currentThread();
            line.ping(() ->
                    channels.later(sender.equals(Thread.currentThread()) ? 1 : 0, () -> onPingEnded.accept(line)));
        }
        return true;
    }

    /** Sends what has waited if the node has answered. Otherwise the next check of the deadlines goes on. */
    void pingEnded(ShortLeases.Line line, Runnable send) {
        awaited = null;
        if (line.isAnswered()) {
            answered = line;
            try {
                send.run();
            } finally {
                answered = null;
            }
        }
    }

    /**
     * Whether the child can be had without this node. Called regularly while messages wait.
     *
     * @param slow whether a message has been under way for long
     */
    boolean findsGone(ShortLeases.Line line, boolean slow) {
        if (awaited != null || (slow && !line.hasJustAnswered())) {
            line.ping();
        }
        return line.isGone();
    }
}
