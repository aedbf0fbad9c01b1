package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.boot.internal.DaemonThread;
import io.github.distributedsupervisor.boot.internal.jdbc.JdbcClusterDatabase;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.exception.ChildAlreadyStartedException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.bridge.OperatorAccess;
import io.github.distributedsupervisor.internal.bridge.Redeclaration;
import io.github.distributedsupervisor.internal.support.BackOff;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.operations.NodeReport;
import io.github.distributedsupervisor.operations.NodeRole;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Starts the children that beans and properties declare. Every node tries to start each child, and
 * one node succeeds. The application does not wait for this when it starts. Where the database decides which nodes run
 * children, a node that is not active waits quietly until it is.
 */
final class DeclaredChildren {

    private static final Logger LOGGER = LogText.logger(DeclaredChildren.class);

    private static final Duration FIRST_DELAY = Duration.ofSeconds(1);
    private static final Duration LONGEST_DELAY = Duration.ofSeconds(30);
    private static final Duration LOOK_AT_ROLE = Duration.ofMillis(200);

    /** A node reports no further loss of the database for ten seconds after one. */
    private static final Duration AFTER_UNREPORTED_LOSSES = Duration.ofSeconds(11);

    private final DistributedSupervisor supervisor;
    private final ChildDeclarations declarations;
    private final Duration firstDelay;
    private final Duration longestDelay;
    /** The children to start when this node is active. */
    private final Set<ChildSpec> waiting = new LinkedHashSet<>();

    /** The types of the jobs that this node neither declares nor runs now. */
    private volatile Set<String> switchedOff = Set.of();

    /** The children that have started and are not permanent. A context that starts again does not repeat their work. */
    private final Set<ChildSpec> begun = ConcurrentHashMap.newKeySet();

    private @Nullable ScheduledThreadPoolExecutor executor;
    private @Nullable RenamedJobs renamedJobs;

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

    /** Lets the supervisor compare existing children with the declarations. Call it before the node joins. */
    void declare() {
        SupervisorOperations operations = supervisor.operations();
        if (operations == null || declarations.specs().isEmpty()) {
            return; // a mock in the tests of an application has no operations
        }
        try {
            switchedOff = declarations.switchedOffTypes();
            operations.declare(switchedOn());
            if (operations instanceof Redeclaration node) {
                if (!switchedOff.isEmpty()) {
                    node.redeclare(switchedOn(), switchedOff);
                }
                declarations.onSwitch(() -> followSwitches(node));
                followSwitches(node);
            }
        } catch (InvalidMessageException e) {
            declarations.specs().forEach(this::requireSendable);
            throw e;
        } catch (IllegalStateException e) {
            LOGGER.warn(
                    "Changed declarations are not noticed, because the supervisor '{}' has joined its cluster already. Build it with joinLater().",
                    supervisor.name());
        }
    }

    private List<ChildSpec> switchedOn() {
        return declarations.specs().stream().filter(this::isSwitchedOn).toList();
    }

    private boolean isSwitchedOn(ChildSpec spec) {
        return !switchedOff.contains(spec.type());
    }

    private synchronized void followSwitches(Redeclaration node) {
        Set<String> before = switchedOff;
        switchedOff = declarations.switchedOffTypes();
        if (!switchedOff.equals(before)) {
            List<ChildSpec> specs = switchedOn();
            node.redeclare(specs, switchedOff);
            specs.stream()
                    .filter(spec -> before.contains(spec.type()))
                    .forEach(spec -> later(() -> attempt(spec, firstDelay), Duration.ZERO));
        }
    }

    private void requireSendable(ChildSpec spec) {
        try {
            supervisor.operations().declare(List.of(spec));
        } catch (InvalidMessageException e) {
            throw declarations.refused(spec, e);
        }
    }

    /** Lets a job that may be renamed wait until it has stopped under its old name. */
    DeclaredChildren holdingRenamedJobs(Predicate<String> isOfOtherTier) {
        renamedJobs = new RenamedJobs(supervisor, declarations.specs(), isOfOtherTier);
        return this;
    }

    synchronized void start() {
        if (executor != null || declarations.specs().isEmpty()) {
            return;
        }
        ScheduledThreadPoolExecutor started = new ScheduledThreadPoolExecutor(
                1, task -> DaemonThread.create("distributed-supervisor-declared-children", task));
        started.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        executor = started;
        waiting.clear();
        declarations.specs().stream().filter(spec -> !begun.contains(spec)).forEach(spec -> attempt(spec, firstDelay));
        if (role() != null) {
            later(this::followRole, LOOK_AT_ROLE);
        }
    }

    private NodeRole.@Nullable Kind role() {
        return NodeRoles.of(supervisor).map(NodeRole::kind).orElse(null);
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

    /**
     * Starts those permanent children again whose rows the database has lost. The nodes write back neither a durable nor
     * a sleeping child. A child that was terminated has a row for an hour, and stays away. Does not block.
     */
    void startLost(JdbcClusterDatabase rows) {
        for (ChildSpec spec : declarations.specs()) {
            if (spec.restart() == Restart.PERMANENT) {
                later(() -> startIfLost(spec, rows), Duration.ZERO);
                later(() -> startIfLost(spec, rows), AFTER_UNREPORTED_LOSSES);
            }
        }
    }

    private void startIfLost(ChildSpec spec, JdbcClusterDatabase rows) {
        String name = spec.name().orElseThrow();
        try {
            if (!isSwitchedOn(spec) || rows.hasRow(name)) {
                return;
            }
            if (OperatorAccess.get(() -> supervisor.whereis(name)).isEmpty()) {
                LOGGER.info("Declared child {} starts anew, because the database has no row for it", spec);
                attempt(spec, firstDelay);
                return;
            }
        } catch (RuntimeException e) {
            LOGGER.debug("Cannot see whether {} is lost", spec, e);
        }
        later(() -> startIfLost(spec, rows), firstDelay); // its host has yet to stop it or to write it back
    }

    synchronized void stop() {
        if (executor != null) {
            executor.shutdownNow();
            executor = null;
        }
    }

    private void attempt(ChildSpec spec, Duration delay) {
        RenamedJobs renamed = renamedJobs;
        if (renamed != null && RenamedJobs.isJob(spec)) {
            later(() -> startJob(renamed, spec, delay), Duration.ZERO); // this asks other nodes
        } else {
            send(spec, delay);
        }
    }

    private void startJob(RenamedJobs renamed, ChildSpec spec, Duration delay) {
        if (renamed.mustWait(spec)) {
            later(() -> startJob(renamed, spec, delay), LOOK_AT_ROLE);
        } else {
            send(spec, delay);
        }
    }

    private void send(ChildSpec spec, Duration delay) {
        if (!isSwitchedOn(spec)) {
            return;
        }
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
                    } else {
                        noteStart(spec);
                    }
                },
                Runnable::run);
    }

    private void noteStart(ChildSpec spec) {
        if (spec.restart() != Restart.PERMANENT) {
            begun.add(spec);
        }
    }

    private void failed(ChildSpec spec, Duration delay, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof ChildAlreadyStartedException) {
            noteStart(spec);
            later(() -> checkStart(spec), Duration.ZERO); // this asks other nodes, and the current thread must not wait
        } else {
            retry(spec, delay, cause);
        }
    }

    private synchronized void later(Runnable action, Duration delay) {
        if (executor != null) {
            executor.schedule(action, delay.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** If the child is still starting, tries again later, because a first start that fails is not repeated. */
    private void checkStart(ChildSpec spec) {
        boolean runs = false;
        try {
            Optional<ChildInfo> running = supervisor
                    .whereis(spec.name().orElseThrow())
                    .filter(child -> child.status() != ChildStatus.STARTING);
            runs = running.isPresent();

        } catch (RuntimeException e) {
            LOGGER.debug("Cannot see what runs as {}", spec, e);
        }
        if (!runs && spec.restart() == Restart.PERMANENT) { // another child may have done its work and ended
            later(() -> attempt(spec, longestDelay), longestDelay);
        }
    }

    /** The node has logged this, and the child should start as soon as the others come. */
    private boolean lacksMajority() {
        SupervisorOperations operations = supervisor.operations();
        NodeReport report = operations == null ? null : operations.local(); // a mock has neither
        return report != null && !report.lease().held();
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
        if (role == null && lacksMajority()) {
            LOGGER.debug("Declared child {} waits for a majority of the nodes", spec, cause);
            later(() -> attempt(spec, delay), firstDelay);
            return;
        }
        LOGGER.warn("Declared child {} did not start; next attempt in {}", spec, delay, cause);
        Duration next =
                Duration.ofMillis(BackOff.doubling(firstDelay, longestDelay).after(delay.toMillis()));
        later(() -> attempt(spec, next), delay);
    }
}
