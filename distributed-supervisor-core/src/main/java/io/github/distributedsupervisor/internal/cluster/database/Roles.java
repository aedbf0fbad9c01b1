package io.github.distributedsupervisor.internal.cluster.database;

import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.transport.Standing;
import io.github.distributedsupervisor.operations.NodeRole;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Tells operators what this node does and why: as a {@link NodeRole}, in the log, and to listeners. Any thread. */
final class Roles {

    private static final Logger LOG = LogText.logger(Roles.class);
    private static final long REMINDER_MILLIS = 300_000;

    private static final String CHECKS =
            ". If they should be, check that these addresses (cluster.interface) reach each other, that all nodes reach the"
                    + " database, and that they have the same Hazelcast version and certificates. If the database is a backup or a copy, and those"
                    + " nodes do not use it, accept their loss (acceptLostNodes, also in the console)";

    private final GroupGuard guard;
    private final Time time;
    private volatile CompletableFuture<Boolean> settled = new CompletableFuture<>();
    private volatile @Nullable Reported reported;
    private volatile @Nullable Watched watched;
    private volatile @Nullable String databaseProblem;
    private volatile boolean wasListed;
    private volatile @Nullable String whyApart;

    private record Reported(NodeRole.Kind kind, Instant since, long loggedMillis) {}

    /**
     * @param neededMillis for how long the row must stand still
     * @param foreign whether children are stored, but there is no list with the mark
     */
    private record Watched(long term, long stillSinceMillis, long neededMillis, boolean foreign) {}

    Roles(GroupGuard guard, Time time) {
        this.guard = guard;
        this.time = time;
    }

    boolean databaseFails() {
        return databaseProblem != null;
    }

    /** Completes when a new node is active, or knows that it will not be soon. */
    CompletableFuture<Boolean> settled() {
        return settled;
    }

    /** Lets a node that comes back count as a new one. On the thread of {@link #report}. */
    void unsettle() {
        settled = new CompletableFuture<>();
    }

    boolean isSettled() {
        return settled.isDone();
    }

    /**
     * Called when a standby has read the row.
     *
     * @param seemsAbandoned whether nobody has beaten so far
     */
    void watches(long stillMillis, long neededMillis, boolean foreign, boolean seemsAbandoned) {
        watched = new Watched(guard.term(), time.millis() - stillMillis, neededMillis, foreign);
        Standing self = guard.standing();
        long awaited = seemsAbandoned
                ? FailoverTime.shortestTolerance(guard.lease().length()).toMillis()
                : self.row().leaseMillis();
        boolean soon = self.takesChildren() && neededMillis <= awaited;
        if (!soon
                && guard.members().allHeard()
                && guard.missing().equals(self.row().nodes())) {
            settled.complete(true);
        }
    }

    /** @param cause why this node cannot join the listed ones; null if that is not known */
    void isApart(@Nullable String cause) {
        whyApart = cause;
    }

    /** Whether this node reads the list as a standby, and has not seen it stand still for this time. */
    boolean seesBeats(long withinMillis) {
        Watched watch = watched;
        return watch != null && time.millis() - watch.stillSinceMillis() < withinMillis;
    }

    /** Whether this node reads a list that it may join, and has seen it stand still for this time. */
    boolean seesSilence(long forMillis) {
        Watched watch = watched;
        return watch != null && !watch.foreign() && !seesBeats(forMillis);
    }

    /** @param failure null when the last statement has succeeded */
    void databaseAnswered(@Nullable Throwable failure) {
        String problem = failure == null ? null : LogText.explain(FailureText.unwrapped(failure));
        if (problem != null) {
            watched = null;
        }
        if (problem != null && databaseProblem == null) {
            LOG.warn(
                    "this node cannot reach the list of active nodes in the database: {}. Workers and jobs that have begun run on while all"
                            + " active nodes reach each other, {}",
                    problem,
                    guard.setup.toleranceMillis() == Group.FOREVER
                            ? "however long the outage lasts"
                            : "but at most " + seconds(guard.setup.toleranceMillis())
                                    + " (cluster.outage-tolerance) if none of them reaches the database");
        } else if (problem == null && databaseProblem != null) {
            LOG.info("this node reaches the list of active nodes in the database again");
        }
        databaseProblem = problem;
    }

    /** Logs the role and tells the listeners if its kind has changed. For one thread. */
    void report() {
        NodeRole role = now();
        if (role.kind() == NodeRole.Kind.ACTIVE || role.kind() == NodeRole.Kind.WAITING) {
            wasListed = true;
            settled.complete(true);
        }
        Reported before = reported;
        boolean changed = before == null || before.kind() != role.kind();
        boolean alarming = role.kind() == NodeRole.Kind.CUT_OFF
                || (role.kind() == NodeRole.Kind.STANDBY && guard.seeksPlace() && !guard.isWithActiveNode());
        boolean reminds = alarming && before != null && time.millis() - before.loggedMillis() >= REMINDER_MILLIS;
        if (isSettled() && (changed || reminds)) {
            reported = new Reported(role.kind(), role.since(), time.millis());
            if (alarming) {
                LOG.warn("{}", role.reason());
            } else {
                LOG.info("{}", role.reason());
            }
            if (changed) {
                guard.setup.onRole().accept(role);
            }
        }
    }

    NodeRole now() {
        Standing self = guard.standing();
        long wait = guard.shortWaitMillis();
        long longWait = guard.longWaitMillis();
        if (!guard.isAdmitted()) {
            return standby(self);
        }
        if (guard.lease().isOver()) {
            return role(NodeRole.Kind.CUT_OFF, self, null, "runs no workers, jobs or listeners now: " + whyCutOff());
        }
        String problem = guard.trust.problem();
        if (problem != null) {
            return role(
                    NodeRole.Kind.WAITING,
                    self,
                    null,
                    "runs its children, but starts no others until it can read the stored records: " + problem);
        }
        String later = longWait <= wait
                ? ""
                : ". If lost nodes had workers, or jobs in a run, these start in " + seconds(longWait)
                        + " (cluster.outage-tolerance), or when an operator accepts the loss (acceptLostNodes)";
        if (wait > 0) {
            return role(
                    NodeRole.Kind.WAITING,
                    self,
                    longWait,
                    "starts entities and sleeping and new children, and in " + seconds(wait)
                            + " also others that a lost node was running, when they have certainly stopped" + later);
        }
        return role(
                NodeRole.Kind.ACTIVE,
                self,
                longWait > 0 ? longWait : null,
                "is active; the database lists " + addresses(self.row().nodes()) + later);
    }

    private String whyCutOff() {
        Set<String> missing = guard.missing();
        if (databaseProblem == null) {
            return "it has no lease, because it was paused or joins another cluster, or the database is slow";
        }
        return (missing.isEmpty()
                        ? "no active node has reached the database within cluster.outage-tolerance, or one does not answer"
                        : "it reaches neither the database nor the active nodes " + addresses(missing))
                + ". They continue when the database is back";
    }

    private NodeRole standby(Standing self) {
        Watched watch = watched;
        if (self.isListed()) {
            String problem = guard.trust.problem();
            return standby(
                    self,
                    null,
                    "it is listed, and becomes active when it has read the stored records"
                            + (problem == null ? "" : ". That fails: " + problem));
        }
        if (!self.takesChildren() && wasListed) {
            return role(NodeRole.Kind.STANDBY, self, null, "has left the list of active nodes, because it stops");
        }
        if (!self.takesChildren()) {
            return standby(self, null, "it takes no children, or has not started yet");
        }
        if (databaseProblem != null) {
            return standby(self, null, "it cannot read the list of active nodes: " + databaseProblem);
        }
        if (watch != null && watch.foreign()) {
            return standby(
                    self,
                    null,
                    "the database has children of this supervisor, but no list of active nodes that this node may join."
                            + " The list was deleted, or nodes with other settings run the children. Stop all nodes,"
                            + " and start them again");
        }
        if (self.row().nodes().isEmpty() || !guard.missing().equals(self.row().nodes())) {
            return standby(
                    self,
                    null,
                    self.row().nodes().isEmpty()
                            ? "it is about to be listed as active"
                            : "the database lists " + addresses(self.row().nodes())
                                    + " as active, and it asks them to add it");
        }
        long needed = watch == null || watch.term() != self.row().term()
                ? self.row().toleranceMillis()
                : watch.neededMillis();
        String known = whyApart;
        String cause =
                "the database lists " + addresses(self.row().nodes()) + " as active, and none of them is in its cluster"
                        + (known != null ? ", because " + known : CHECKS) + ". It takes over when they stop, or ";
        if (needed == Group.FOREVER) {
            return standby(self, null, cause + "when an operator accepts their loss");
        }
        long left = watch == null ? needed : Math.max(0, needed - (time.millis() - watch.stillSinceMillis()));
        return standby(self, left, cause + "in " + seconds(left) + " if they stay silent");
    }

    private NodeRole standby(Standing self, @Nullable Long remaining, String why) {
        boolean servesEntities = self.takesChildren() && guard.leases.holds();
        return role(
                NodeRole.Kind.STANDBY,
                self,
                remaining,
                "is a standby: " + why
                        + (servesEntities ? ". Until then, it can run entities, but no other children" : ""));
    }

    private NodeRole role(NodeRole.Kind kind, Standing self, @Nullable Long remaining, String what) {
        Reported before = reported;
        String address = Standing.addressOf(self.id());
        return new NodeRole(
                kind,
                before != null && before.kind() == kind ? before.since() : Instant.ofEpochMilli(time.epochMillis()),
                "this node (" + address + ") " + what,
                self.row().term(),
                address,
                addresses(self.row().nodes()),
                remaining == null ? null : Duration.ofMillis(remaining),
                databaseProblem);
    }

    private static List<String> addresses(Set<String> nodes) {
        return nodes.stream().map(Standing::addressOf).map(LogText::of).sorted().toList();
    }

    private static String seconds(long millis) {
        return (millis + 999) / 1_000 + " s";
    }
}
