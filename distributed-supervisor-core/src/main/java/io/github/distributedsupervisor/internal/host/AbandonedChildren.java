package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild.Stopped;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;

/**
 * Counts and reports the children of this node that ignored their interruption when they were stopped. Their threads
 * still run.
 */
final class AbandonedChildren {

    private static final Logger LOG = LogText.logger(AbandonedChildren.class);

    private final ChildEvents events;
    private final LongAdder count = new LongAdder();

    AbandonedChildren(ChildEvents events) {
        this.events = events;
    }

    /** Reports a child once if it ignored its interruption when it was stopped. */
    void report(HostedChild child, Stopped stopped) {
        if (stopped.end() == Stopped.End.ABANDONED && child.abandon()) {
            report(child);
        }
    }

    /** Counts the child, ends the call that it was handling, and tells the log and the listeners. */
    void report(HostedChild child) {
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
