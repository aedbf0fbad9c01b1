package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.boot.internal.DaemonThread;
import io.github.distributedsupervisor.boot.internal.setup.ProcessRole;
import io.github.distributedsupervisor.internal.bridge.OperatorAccess;
import io.github.distributedsupervisor.internal.support.LogText;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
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
 * while such a node has it, and a child would use the beans of the wrong test. So the next test waits for the drain.
 */
final class PausedNode implements ApplicationListener<ApplicationContextEvent> {

    private static final Logger LOGGER = LogText.logger(PausedNode.class);
    private static final long LOOK_MILLIS = 200;
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

    /** The open contexts of this JVM that have ever been paused. */
    private static final Set<PausedNode> WATCHED = ConcurrentHashMap.newKeySet();

    private final ApplicationContext context;
    private final ProcessRole role;

    // guarded by this object
    private final Set<DistributedSupervisor> drained = new HashSet<>();
    private Collection<DistributedSupervisor> supervisors = List.of();
    private boolean paused;
    private @Nullable ScheduledExecutorService timer;

    PausedNode(ApplicationContext context, ProcessRole role) {
        this.role = role;
        this.context = context;
    }

    @Override
    public void onApplicationEvent(ApplicationContextEvent event) {
        if (event.getApplicationContext() != context || role == ProcessRole.CLIENT) {
            return;
        }
        note(event);
        if (!(event instanceof ContextClosedEvent)) {
            awaitDrains();
        }
    }

    private static void awaitDrains() {
        long deadline = System.nanoTime() + LONGEST_WAIT.toNanos();
        while (WATCHED.stream().map(PausedNode::follow).toList().contains(false) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    private synchronized void note(ApplicationContextEvent event) {
        if (event instanceof ContextPausedEvent) {
            paused = true;
            if (timer == null) {
                supervisors =
                        context.getBeansOfType(DistributedSupervisor.class).values();
                timer = watch();
                WATCHED.add(this);
            }
        } else if (event instanceof ContextStartedEvent) {
            paused = false;
        } else if (event instanceof ContextClosedEvent && timer != null) {
            WATCHED.remove(this);
            timer.shutdownNow();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // follow throws nothing
    private ScheduledExecutorService watch() {
        ScheduledExecutorService started = Executors.newSingleThreadScheduledExecutor(
                task -> DaemonThread.create("distributed-supervisor-paused-node", task));
        started.scheduleWithFixedDelay(this::follow, 0, LOOK_MILLIS, TimeUnit.MILLISECONDS);
        return started;
    }

    /** Returns whether there is nothing to do or to wait for. */
    private synchronized boolean follow() {
        boolean settled = true;
        for (DistributedSupervisor supervisor : supervisors) {
            settled &= follow(supervisor);
        }
        return settled;
    }

    private boolean follow(DistributedSupervisor supervisor) {
        try {
            List<SupervisorNode> nodes = supervisor.nodes();
            SupervisorNode local =
                    nodes.stream().filter(SupervisorNode::local).findFirst().orElseThrow();
            boolean givesWay = paused && nodes.stream().anyMatch(node -> !node.local() && !node.draining());
            if (givesWay && !local.draining()) {
                supervisor.operations().drain(local);
                drained.add(supervisor);
                return false;
            } else if (!paused && local.draining() && drained.contains(supervisor)) {
                supervisor.operations().undrain(local);
                drained.remove(supervisor);
                return false;
            }
            return !givesWay || OperatorAccess.get(supervisor::localChildren).isEmpty();
        } catch (RuntimeException e) {
            LOGGER.debug("This node cannot be drained or take children again yet", e);
            return true; // the timer tries again
        }
    }
}
