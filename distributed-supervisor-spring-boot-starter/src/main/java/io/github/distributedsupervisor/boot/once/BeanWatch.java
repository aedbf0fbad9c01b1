package io.github.distributedsupervisor.boot.once;

import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.boot.internal.brokers.KafkaBeans;
import io.github.distributedsupervisor.internal.support.LogText;
import java.time.Duration;
import org.slf4j.Logger;
import org.springframework.context.SmartLifecycle;

/**
 * Asks a lifecycle bean regularly whether it still runs. Most beans cannot say whether the application or an error has
 * stopped them, so a stop is a crash only if the annotation asks for that. Runs on the thread of the child.
 */
final class BeanWatch implements LifecycleChild.Watch {

    private static final Logger LOG = LogText.logger(BeanWatch.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private enum Seen {
        /** It may still be starting in the background, or do all its work in {@code start()}. */
        NOT_YET_RUNNING,
        RUNNING,
        /** It may be connecting again. */
        STOPPED_ONCE,
        STOPPED
    }

    private final String name;
    private final SmartLifecycle bean;
    private final boolean restartIfStopped;
    private Seen seen = Seen.NOT_YET_RUNNING;

    BeanWatch(String name, SmartLifecycle bean, boolean restartIfStopped) {
        this.name = name;
        this.bean = bean;
        this.restartIfStopped = restartIfStopped;
    }

    @Override
    public Runnable begin(ChildContext context) {
        // a bean that is to be restarted may have failed before the first look
        seen = restartIfStopped ? Seen.RUNNING : Seen.NOT_YET_RUNNING;
        return context.scheduleAtFixedRate(Duration.ZERO, INTERVAL, () -> look(context))::cancel;
    }

    private void look(ChildContext context) {
        boolean failed = KafkaBeans.hasFailed(bean);
        if (!failed && bean.isRunning()) {
            seen = Seen.RUNNING;
        } else if (seen == Seen.STOPPED_ONCE) {
            seen = Seen.STOPPED;
            report(context, failed);
        } else if (seen == Seen.RUNNING || failed) {
            seen = Seen.STOPPED_ONCE;
        }
    }

    private void report(ChildContext context, boolean failed) {
        if (failed || restartIfStopped) {
            context.stopAbnormally("The bean '" + name + "' no longer runs.");
        } else {
            LOG.warn(
                    "The bean '{}' has stopped on the node '{}', so it now runs on no node. If the application has not"
                            + " stopped it on purpose, use @OncePerCluster(restartIfStopped = true).",
                    name,
                    context.node().name());
        }
    }
}
