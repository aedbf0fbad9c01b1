package io.github.distributedsupervisor.boot.internal.jdbc.members;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.ProcessRole;
import io.github.distributedsupervisor.internal.cluster.database.GroupRules;
import io.github.distributedsupervisor.internal.cluster.database.StandbyWatch;
import io.github.distributedsupervisor.internal.cluster.database.Successors;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.GroupStore;
import io.github.distributedsupervisor.internal.records.rows.StoreBusyException;
import io.github.distributedsupervisor.internal.support.LogText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;

/**
 * The step of the start that gives each supervisor a list with the mark, before the member joins.
 *
 * <p>A list without the mark, or children without a list, come from nodes that kept the valid records in their memory.
 * All of them must have been stopped, so the step refuses a list that still beats. Otherwise it prepares the rows, and
 * writes an empty list with the mark, which the first node takes at once. The old nodes may only be cut off from the
 * database, so that list lets each child whose row names a host wait for the rest of their outage tolerance. Other
 * children start at once, because nothing tells whether such a node has woken them in its memory.
 *
 * <p>That last statement is the only one that decides anything, and it demands that the list has not changed or beaten
 * since the wait began. So several nodes may take the step at once, and after a crash the next one continues it.
 */
public final class OldData {

    private static final Logger LOGGER = LogText.logger(OldData.class);

    private static final long POLL_MILLIS = 250;
    private static final int STATEMENT_SECONDS = 9;

    /** A node that reaches the database beats several times within so many leases. */
    private static final int LEASES_OF_SILENCE = 3;

    /** Nodes that are just stopping get this many leases. */
    private static final int LEASES_OF_PATIENCE = 5;

    private final Statements statements;
    private final Tables tables;
    private final Time time;

    /** The clocks, and the way to wait. */
    public interface Time {

        Time REAL = new Time() {
            @Override
            public long millis() {
                return System.nanoTime() / 1_000_000;
            }

            @Override
            public long epochMillis() {
                return System.currentTimeMillis();
            }

            @Override
            public void pause(long millis) {
                try {
                    Thread.sleep(millis);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new IllegalStateException("interrupted while waiting for the old nodes to end", e);
                }
            }
        };

        /** A monotonic clock. */
        long millis();

        long epochMillis();

        void pause(long millis);
    }

    public OldData(Statements statements, Tables tables, Time time) {
        this.statements = statements;
        this.tables = tables;
        this.time = time;
    }

    /** A client does not know where the old nodes were, so it leaves the step to a node. */
    public void requireOpened(List<Owner> owners) {
        for (Owner owner : owners) {
            GroupStore store = listOf(owner);
            // the children first: a node writes its list before its first child
            boolean hasChildren = store.hasChildren();
            Group row = store.read();
            if (!row.marked() && (hasChildren || !row.nodes().isEmpty())) {
                throw new InvalidSupervisorSetupException(
                        ProcessRole.IS_CLIENT + ", but no node of this release has opened the children of "
                                + nameOf(owner) + " yet.",
                        "Stop all old nodes, start a new one, and then this client.");
            }
        }
    }

    /**
     * Returns when each supervisor has a list with the mark. Their waits run at the same time.
     *
     * @param lease that of this node
     * @param toleranceMillis that of this node, which stands in for that of nodes whose list is gone
     * @param successors knows the nodes that have died on this machine
     */
    public void open(List<Owner> owners, Duration lease, LongSupplier toleranceMillis, Successors successors) {
        List<Opening> pending = new ArrayList<>();
        owners.forEach(owner -> pending.add(new Opening(owner, lease, toleranceMillis, successors)));
        try {
            while (!advance(pending)) {
                time.pause(POLL_MILLIS);
            }
        } catch (DataAccessException | StoreBusyException e) {
            throw new InvalidSupervisorSetupException(
                    "This node cannot prepare the list of active nodes in the table '" + tables.group() + "': "
                            + NestedExceptionUtils.getMostSpecificCause(e).getMessage(),
                    e instanceof StoreBusyException
                            ? "Start it again when the database answers and nobody locks the supervisor's tables."
                            : "Connect to the primary database, as a user who may select, insert, update and delete"
                                    + " rows of the supervisor's tables.",
                    e);
        }
    }

    /** Writes nothing until all supervisors are ready, because a single mark would keep the old nodes from restarting. */
    private static boolean advance(List<Opening> pending) {
        List<Boolean> ready = pending.stream().map(Opening::isReady).toList();
        if (!ready.contains(false)) {
            pending.removeIf(Opening::mark);
        }
        return pending.isEmpty();
    }

    /**
     * How long a list must have stood still until no old node has a lease, by the rules for a standby and for a removed
     * node.
     */
    private static long silenceMillis(Group row, boolean oneIsDead) {
        long still = new GroupRules().stillMillis(row, oneIsDead);
        long hold = Math.max(row.waitMillis(), row.nodes().isEmpty() ? 0 : row.holdMillis());
        return still > Group.FOREVER - hold ? Group.FOREVER : still + hold;
    }

    /** The incarnations of a term that is at least the epoch second exceed all earlier ones, also those without a list. */
    private static Group markedAfter(Group old, long waitMillis, long epochMillis) {
        long term = Math.max(old.term() + 1, epochMillis / 1_000);
        return Group.of(term, 0, Group.MARK, waitMillis, old.leaseMillis(), old.toleranceMillis());
    }

    private GroupStore listOf(Owner owner) {
        return new JdbcGroupStore(statements, STATEMENT_SECONDS, tables, owner);
    }

    private static String nameOf(Owner owner) {
        return "the supervisor '" + owner.supervisor() + "' in the cluster '" + owner.cluster() + "'";
    }

    private static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /** The step for one supervisor. */
    private final class Opening {
        private final Owner owner;
        private final Duration lease;
        private final LongSupplier toleranceMillis;
        private final Successors successors;
        private final GroupStore store;
        private final StandbyWatch watch = new StandbyWatch();
        private @Nullable Long beganMillis;
        private Set<String> awaited = Set.of();
        private Group row = Group.NONE;

        /** How long the old nodes may still run children if they are cut off. */
        private long restMillis;

        Opening(Owner owner, Duration lease, LongSupplier toleranceMillis, Successors successors) {
            this.owner = owner;
            this.lease = lease;
            this.toleranceMillis = toleranceMillis;
            this.successors = successors;
            this.store = listOf(owner);
        }

        /** Reads the list, and returns whether no old node has beaten for long enough. */
        boolean isReady() {
            row = store.read();
            if (row.marked() || (row.equals(Group.NONE) && !store.hasChildren())) {
                return true;
            }
            Group watched = row.equals(Group.NONE) ? standInForList() : row;
            if (!store.read().equals(row)) {
                return false; // the members may include a new node that has written the list meanwhile
            }
            beganMillis = Objects.requireNonNullElse(beganMillis, time.millis());
            long still = watch.see(watched, time.millis());
            long silence = silenceMillis(watched, successors.cannotAgree(watched.nodes()));
            long needed =
                    silence == Group.FOREVER ? silence : Math.min(silence, LEASES_OF_SILENCE * watched.leaseMillis());
            restMillis = Math.max(0, silence - still);
            if (still < needed && !watched.nodes().isEmpty()) {
                awaitOrRefuse(watched, needed, still == 0, time.millis() - beganMillis);
            }
            return still >= needed;
        }

        /**
         * Nodes of the database set-up write a deleted list again within a lease, unless they are cut off from the
         * database. Then they run on for their tolerance, so their rows as members count as a list that names them.
         */
        private Group standInForList() {
            List<Map.Entry<String, Long>> members = statements
                    .of(ConnectionPurpose.READ)
                    .query(
                            "SELECT address, seen_at FROM " + tables.member()
                                    + " WHERE cluster_name = ? AND hazelcast_name NOT LIKE ?",
                            (member, number) -> Map.entry(
                                    member.getString(1), member.getTimestamp(2).getTime()),
                            owner.cluster(),
                            "%" + MemberTable.OF_CLIENT);
            return Group.of(
                    Group.NONE.term(),
                    members.stream().mapToLong(Map.Entry::getValue).sum(),
                    members.stream().map(Map.Entry::getKey).collect(Collectors.joining(" ")),
                    lease.toMillis(),
                    lease.toMillis(),
                    members.isEmpty() ? 0 : toleranceMillis.getAsLong());
        }

        private void awaitOrRefuse(Group watched, long neededMillis, boolean hasChanged, long waitedMillis) {
            boolean unlisted = row.equals(Group.NONE);
            String nodes = String.join(", ", watched.nodes());
            String found = unlisted
                    ? "The database has children but no list of active nodes for " + nameOf(owner) + ", and the table '"
                            + tables.member() + "' has the nodes " + nodes + "."
                    : "The table '" + tables.group() + "' lists nodes of an earlier release for " + nameOf(owner)
                            + ", which keep the records of the children in their memory: " + nodes + ".";
            String ofCluster = " WHERE cluster_name = " + literal(owner.cluster());
            String removal = unlisted
                    ? "DELETE FROM " + tables.member() + ofCluster
                    : "UPDATE " + tables.group() + " SET nodes = " + literal(statements.emptyText()) + ofCluster
                            + " AND supervisor_name = " + literal(owner.supervisor()) + " AND nodes = "
                            + literal(row.list());
            boolean impatient = waitedMillis > LEASES_OF_PATIENCE * watched.leaseMillis();
            if (impatient && hasChanged) {
                throw new InvalidSupervisorSetupException(
                        found + " They are still running, and this node cannot run beside them.",
                        "Stop all of them, and then start the new nodes, which continue with the children.");
            }
            if (impatient && neededMillis == Group.FOREVER) {
                throw new InvalidSupervisorSetupException(
                        found + " With an unlimited outage tolerance, they may run children without the database.",
                        "Make sure that all of them have ended, and then run: " + removal);
            }
            if (!watched.nodes().equals(awaited) && neededMillis != Group.FOREVER) {
                awaited = watched.nodes();
                LOGGER.info(
                        "{} This node starts when they have left, or have been silent for {} s. Children whose rows"
                                + " name them then wait for the rest of their outage tolerance.",
                        found,
                        neededMillis / 1_000);
            }
        }

        /** Returns false if the list is no longer the one that was ready. */
        boolean mark() {
            return row.marked() || writeMark();
        }

        private boolean writeMark() {
            OldRows rows = new OldRows(statements, tables, owner);
            while (store.read().equals(row)) {
                if (!rows.changeSome()) {
                    Group next = markedAfter(row, restMillis, time.epochMillis());
                    return row.equals(Group.NONE) ? store.insert(next) : store.replaceIfStill(row, next);
                }
            }
            return false;
        }
    }
}
