package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Schedule;
import io.github.distributedsupervisor.boot.internal.settings.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.exception.ChildAlreadyStartedException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.operations.ChildReport.ScheduleReport;
import io.github.distributedsupervisor.operations.NodeRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the children that beans and properties declare. Every node tries to start each child, and
 * one node succeeds. The application does not wait for this when it starts. Where the database decides which nodes run
 * children, a node that is not active waits quietly until it is.
 */
final class DeclaredChildren {

    private static final Logger LOGGER = LoggerFactory.getLogger(DeclaredChildren.class);

    private static final Duration FIRST_DELAY = Duration.ofSeconds(1);
    private static final Duration LONGEST_DELAY = Duration.ofSeconds(30);
    private static final Duration LOOK_AT_ROLE = Duration.ofMillis(200);

    private final DistributedSupervisor supervisor;
    private final ChildDeclarations declarations;
    private final Duration firstDelay;
    private final Duration longestDelay;
    /** The children to start when this node is active. */
    private final Set<ChildSpec> waiting = new LinkedHashSet<>();

    private @Nullable ScheduledThreadPoolExecutor executor;

    DeclaredChildren(DistributedSupervisor supervisor, ChildDeclarations declarations) {
        this(supervisor, declarations, FIRST_DELAY, LONGEST_DELAY);
    }

    DeclaredChildren(
            DistributedSupervisor supervisor,
            ChildDeclarations declarations,
            Duration firstDelay,
            Duration longestDelay) {
        this.supervisor = supervisor;
        this.declarations = declarations;
        this.firstDelay = firstDelay;
        this.longestDelay = longestDelay;
    }

    synchronized void start() {
        if (executor != null || declarations.specs().isEmpty()) {
            return;
        }
        ScheduledThreadPoolExecutor started = new ScheduledThreadPoolExecutor(1, task -> {
            Thread thread = new Thread(task, "distributed-supervisor-declared-children");
            thread.setDaemon(true);
            return thread;
        });
        started.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        executor = started;
        declarations.specs().forEach(spec -> attempt(spec, firstDelay));
        if (role() != null) {
            later(this::followRole, LOOK_AT_ROLE);
        }
    }

    private NodeRole.@Nullable Kind role() {
        return SupervisorFactory.roleOf(supervisor).map(NodeRole::kind).orElse(null);
    }

    /** A standby declares its permanent children anew, like a new process. The others may have done their work. */
    private void followRole() {
        later(this::followRole, LOOK_AT_ROLE);
        NodeRole.Kind role = role();
        List<ChildSpec> due = new ArrayList<>();
        synchronized (this) {
            if (role == NodeRole.Kind.STANDBY) {
                declarations.specs().stream()
                        .filter(spec -> spec.restart() == Restart.PERMANENT)
                        .forEach(waiting::add);
            } else if (role == NodeRole.Kind.ACTIVE) {
                due.addAll(waiting);
                waiting.clear();
            }
        }
        for (ChildSpec spec : due) {
            try {
                attempt(spec, firstDelay);
            } catch (InvalidSupervisorSetupException e) {
                LOGGER.error("Declared child {} cannot start. {}", spec, e.action(), e);
            }
        }
    }

    synchronized void stop() {
        if (executor != null) {
            executor.shutdownNow();
            executor = null;
        }
    }

    private void attempt(ChildSpec spec, Duration delay) {
        CompletableFuture<ChildRef> start;
        try {
            start = supervisor.startChildAsync(spec);
        } catch (InvalidMessageException e) {
            throw declarations.refused(spec, e); // happens only at the first attempt; nothing was sent yet
        } catch (RuntimeException e) {
            start = CompletableFuture.failedFuture(e);
        }
        start.whenCompleteAsync(
                (ref, failure) -> {
                    if (failure != null) {
                        failed(spec, delay, failure);
                    }
                },
                Runnable::run);
    }

    private void failed(ChildSpec spec, Duration delay, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof ChildAlreadyStartedException) {
            later(() -> compare(spec), Duration.ZERO); // this asks other nodes, and the current thread must not wait
        } else {
            retry(spec, delay, cause);
        }
    }

    private synchronized void later(Runnable action, Duration delay) {
        if (executor != null) {
            executor.schedule(action, delay.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /**
     * Logs a warning when the running child differs from its declaration on this node. Another node or an earlier
     * version may have started it with another declaration. If the child is still starting, tries again later, because
     * a first start that fails is not repeated.
     */
    private void compare(ChildSpec spec) {
        boolean runs = false;
        try {
            Optional<ChildInfo> running = supervisor
                    .whereis(spec.name().orElseThrow())
                    .filter(child -> child.status() != ChildStatus.STARTING);
            runs = running.isPresent();
            running.ifPresent(child -> compare(spec, child));
        } catch (RuntimeException e) {
            LOGGER.debug("Cannot see what runs as {}", spec, e);
        }
        if (!runs && spec.restart() == Restart.PERMANENT) { // another child may have done its work and ended
            later(() -> attempt(spec, longestDelay), longestDelay);
        }
    }

    private void compare(ChildSpec spec, ChildInfo running) {
        if (!running.type().equals(spec.type())) {
            LOGGER.warn(
                    "Declared child '{}' is of the type '{}' here, but it runs as '{}', as another node or an earlier"
                            + " version declares it. Declare the same on all nodes; terminate the child to have it start"
                            + " anew",
                    running.name(),
                    spec.type(),
                    running.type());
        }
        compareSchedules(spec);
    }

    private void compareSchedules(ChildSpec spec) {
        supervisor.operations().child(spec.name().orElseThrow()).ifPresent(running -> {
            Map<String, Schedule> schedules = new TreeMap<>();
            for (ScheduleReport report : running.schedules()) {
                if (report.schedule() != null) {
                    schedules.put(report.name(), report.schedule());
                }
            }
            if (!schedules.equals(spec.schedules())) {
                LOGGER.warn(
                        "Declared child '{}' has the schedules {} here, but it runs with {}, as an earlier version declared it."
                                + " Terminate the child to have it start anew",
                        running.info().name(),
                        spec.schedules(),
                        schedules);
            }
        });
    }

    private synchronized void retry(ChildSpec spec, Duration delay, Throwable cause) {
        if (executor == null) {
            return;
        }
        NodeRole.Kind role = role();
        if (role != null && role != NodeRole.Kind.ACTIVE) {
            LOGGER.debug("Declared child {} waits until this node is active", spec, cause);
            waiting.add(spec);
            return;
        }
        LOGGER.warn("Declared child {} did not start; next attempt in {}", spec, delay, cause);
        Duration doubled = delay.multipliedBy(2);
        Duration next = doubled.compareTo(longestDelay) > 0 ? longestDelay : doubled;
        later(() -> attempt(spec, next), delay);
    }
}
