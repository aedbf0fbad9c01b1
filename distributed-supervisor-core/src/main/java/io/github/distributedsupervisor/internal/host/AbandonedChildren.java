package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild.Stopped;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Counts and reports the children of this node that ignored their interruption when they were stopped. Their threads
 * still run.
 */
final class AbandonedChildren {

    private static final Logger LOG = LogText.logger(AbandonedChildren.class);

    private final ChildEvents events;
    private final LongAdder count = new LongAdder();

    /** By name, the end of the threads of instances that a restart has left behind. */
    private final Map<String, CompletableFuture<?>> leftBehind = new ConcurrentHashMap<>();

    AbandonedChildren(ChildEvents events) {
        this.events = events;
    }

    /** Reports a child once if it ignored its interruption when it was stopped. */
    void report(HostedChild child, Stopped stopped) {
        if (stopped.end() == Stopped.End.ABANDONED && child.abandon()) {
            report(child);
        }
    }

    /** Reports an instance that has ended without a stop. The child goes on, but only on this node while that thread runs. */
    void leaveBehind(HostedChild child) {
        report(child);
        String name = child.name;
        CompletableFuture<?> idle = leftBehind.merge(name, child.process().whenIdle(), CompletableFuture::allOf);
        var unused = idle.thenRunAsync(() -> leftBehind.remove(name, idle), Runnable::run);
    }

    /** Completes when no earlier instance of the child has a thread on this node. Null if that is so already. */
    @Nullable
    CompletableFuture<?> threadsOf(HostedChild child) {
        return leftBehind.get(child.name);
    }

    /** Counts the child, ends the call that it was handling, and tells the log and the listeners. */
    private void report(HostedChild child) {
        count.increment();
        child.mailbox.giveUpTakenCall("the child ignored its interruption and was abandoned");
        LOG.warn(
                "{} ignored its interruption and was abandoned. Its thread still runs, but it gets no more"
                        + " messages",
                child.process().isListener()
                        ? CurrentChild.describeListener(child.name)
                        : "child '" + child.name + "'");
        events.abandoned(child);
    }

    long count() {
        return count.sum();
    }
}
