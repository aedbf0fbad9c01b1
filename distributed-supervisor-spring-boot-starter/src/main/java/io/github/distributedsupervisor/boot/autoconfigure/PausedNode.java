package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextPausedEvent;
import org.springframework.context.event.ContextStartedEvent;

/**
 * Drains this node while its context is paused, as soon as another node can take its children. Spring's test framework
 * pauses the contexts of other test classes, and these often have the same cluster name. A job would not run at all
 * while such a node has it.
 */
final class PausedNode implements ApplicationListener<ApplicationContextEvent> {

    private static final Logger LOGGER = LogText.logger(PausedNode.class);
    private static final long LOOK_MILLIS = 200;

    private final ApplicationContext context;
    /** Used only by the thread of the timer. */
    private final Set<DistributedSupervisor> drained = new HashSet<>();

    private volatile boolean paused;
    private @Nullable ScheduledExecutorService timer;

    PausedNode(ApplicationContext context) {
        this.context = context;
    }

    @Override
    public synchronized void onApplicationEvent(ApplicationContextEvent event) {
        if (event.getApplicationContext() != context) {
            return;
        }
        if (event instanceof ContextPausedEvent) {
            paused = true;
            if (timer == null) {
                timer = watch(
                        context.getBeansOfType(DistributedSupervisor.class).values());
            }
        } else if (event instanceof ContextStartedEvent) {
            paused = false;
        } else if (event instanceof ContextClosedEvent && timer != null) {
            timer.shutdownNow();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // follow throws nothing
    private ScheduledExecutorService watch(Collection<DistributedSupervisor> supervisors) {
        ScheduledExecutorService started = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, "distributed-supervisor-paused-node");
            thread.setDaemon(true);
            return thread;
        });
        started.scheduleWithFixedDelay(() -> supervisors.forEach(this::follow), 0, LOOK_MILLIS, TimeUnit.MILLISECONDS);
        return started;
    }

    private void follow(DistributedSupervisor supervisor) {
        try {
            List<SupervisorNode> nodes = supervisor.nodes();
            SupervisorNode local =
                    nodes.stream().filter(SupervisorNode::local).findFirst().orElseThrow();
            if (paused && !local.draining() && nodes.stream().anyMatch(node -> !node.local() && !node.draining())) {
                supervisor.operations().drain(local);
                drained.add(supervisor);
            } else if (!paused && local.draining() && drained.contains(supervisor)) {
                supervisor.operations().undrain(local);
                drained.remove(supervisor);
            }
        } catch (RuntimeException e) {
            LOGGER.debug("This node cannot be drained or take children again yet", e);
        }
    }
}
