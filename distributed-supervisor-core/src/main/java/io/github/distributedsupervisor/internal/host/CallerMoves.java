package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.placement.decisions.Traffic;
import java.util.function.Consumer;

/** Hands a child off to the build of its caller, when the traffic has gone there. Any thread. */
record CallerMoves(HostParts parts, ChildStops stops) {

    /** The decision needs a view of the cluster, which costs too much for each call of a canary. */
    private static final long LOOK_MILLIS = 500;

    /**
     * Returns whether the message has begun a move. It then returns to its sender, so that it already runs the code of
     * that build.
     */
    boolean movesFor(HostedChild child, String sender, long nowMillis, Consumer<Reply> replyTo) {
        if (!parts.node().isOfOtherBuild(sender)) {
            child.ownBuildMillis = nowMillis;
            return false;
        }
        if (nowMillis < child.staysUntilMillis || !child.settled()) {
            return false;
        }
        child.staysUntilMillis = nowMillis + LOOK_MILLIS;
        String target = parts.node().nodeOfCaller(child.record(), sender, nowMillis - child.ownBuildMillis);
        if (target == null) {
            return false;
        }
        // a busy child gives its move up, and must answer its callers before the next attempt
        child.staysUntilMillis = nowMillis + parts.settings().handoffTimeout().toMillis() + Traffic.WINDOW_MILLIS;
        long incarnation = child.record().incarnation();
        parts.threads().control().execute(() -> {
            try {
                stops.release(child.name, incarnation, target, false, ChildLife.NO_REPLY);
            } finally {
                replyTo.accept(Reply.Refused.NOT_HERE);
            }
        });
        return true;
    }
}
