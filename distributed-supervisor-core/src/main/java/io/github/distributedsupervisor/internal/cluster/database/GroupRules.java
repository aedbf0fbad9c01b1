package io.github.distributedsupervisor.internal.cluster.database;

import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.LeaseRow;
import io.github.distributedsupervisor.internal.transport.Standing;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * The safety rules of the database set-up, as pure functions. {@code docs/design/database-cluster.md} says why they
 * suffice. The simulation overrides one at a time to show that each is needed.
 */
public class GroupRules {

    /** How many incarnations a name has in each term. With terms in epoch seconds, all stay below 2^53. */
    private static final long INCARNATIONS_PER_TERM = 1_000_000;

    private static final int LEASES_OF_SILENCE = 3;

    /**
     * Whether the answers to one round of questions renew the lease of a node, although it may not reach the database.
     *
     * @param asker what the node said about itself when it asked
     * @param answers what the nodes answered, including itself
     */
    public boolean agree(Standing asker, Collection<Standing> answers) {
        Set<String> needed = new HashSet<>(asker.row().nodes());
        Set<String> yes = new HashSet<>();
        boolean beaten = false;
        for (Standing answer : answers) {
            if (saysYes(answer, asker)) {
                yes.add(answer.id());
                needed.addAll(newcomersOf(answer));
                beaten |= answer.row().lists(answer.id()) && isTolerant(answer);
            }
        }
        return asker.isListed() && areEnough(yes, needed) && beaten;
    }

    protected boolean saysYes(Standing answer, Standing asker) {
        return answer.row().isSameChange(asker.row()) && answer.keeps(asker.id());
    }

    /** The proposal may be written already, and then one of these nodes may have dropped the asker since. */
    protected Set<String> newcomersOf(Standing answer) {
        return answer.proposal() == null ? Set.of() : answer.proposal();
    }

    protected boolean areEnough(Set<String> yes, Set<String> needed) {
        return yes.containsAll(needed);
    }

    /** Whether no standby can have seen the row stand still for long enough. */
    protected boolean isTolerant(Standing answer) {
        return answer.hasBeaten() || answer.toleranceMillis() == Group.FOREVER;
    }

    /** Whether the row of a short lease may be deleted whose beat was seen to stand still for this time. */
    public boolean mayEnd(LeaseRow row, long stillMillis) {
        return stillMillis >= row.endMillis();
    }

    /**
     * Whether a process may host entities under this list. A node of 0.7.0 takes any host outside the list for dead, and can
     * take an empty list at once.
     */
    public boolean mayHoldEntities(Group list, String self) {
        return list.lists(self)
                || (list.marked()
                        && !list.nodes().isEmpty()
                        && list.nodes().stream().allMatch(GroupSetup::knowsShortLeases));
    }

    /**
     * Lets a node of 0.7.0 wait until the entities of standbys have stopped, if this list ends their right to run. The wait of an
     * empty list is shorter than any other, which tells newer nodes that it is not meant for them.
     */
    public Group withWaitForStandbys(Group old, Group next) {
        if (!mayHoldEntities(old, "") || mayHoldEntities(next, "")) {
            return next;
        }
        return next.withWait(
                Math.max(next.waitMillis(), next.nodes().isEmpty() ? next.leaseMillis() : next.holdMillis()));
    }

    /**
     * Whether a process must give up its short lease although its row is there. It may have missed a list with a node of 0.7.0,
     * which does not delete a lease before it takes an entity.
     *
     * @param wasOutside whether it has been unlisted in a term that began after its last renewal
     */
    public boolean mayHaveMissedTakes(boolean lapsed, boolean wasOutside) {
        return lapsed && wasOutside;
    }

    /** Whether the database has lost changes between two reads of the list. */
    public boolean wentBack(Group earlier, Group later) {
        return later.term() > earlier.term() ? later.isRewritten() : !later.continues(earlier);
    }

    /**
     * How long before the question, at most, a listed node has sent a successful beat; {@link Group#FOREVER} if the answer
     * does not tell.
     */
    public long silenceMillis(Standing asker, Standing answer) {
        if (!answer.row().isSameChange(asker.row()) || !answer.row().lists(answer.id())) {
            return Group.FOREVER;
        }
        return answer.silenceMillis();
    }

    /**
     * How long a node must still wait before it takes a child of a dropped host.
     *
     * @param row the newest row that it knows. The host was dropped before the node learned it
     * @param knownMillis for how long it has known that row
     * @param holdMillis how long the child may run after that drop; {@link Group#FOREVER} for as long as the row says
     */
    public long waitMillis(Group row, long knownMillis, long holdMillis) {
        boolean forOldNodes = row.nodes().isEmpty() && row.waitMillis() < row.holdMillis();
        return forOldNodes ? 0 : Math.max(0, Math.min(row.waitMillis(), holdMillis) - knownMillis);
    }

    /** The nodes that may be added to this row. One that does not know the row may still run children. */
    public Set<String> applicants(Group row, Collection<Standing> peers) {
        Set<String> applicants = new TreeSet<>();
        for (Standing peer : peers) {
            if (peer.asks() && peer.row().isSameChange(row)) {
                applicants.add(peer.id());
            }
        }
        return applicants;
    }

    /**
     * How long a standby must have seen the same term and beat before it may replace the list.
     *
     * @param oneIsDead whether it knows that a listed node has ended, so that the others cannot agree on a lease
     */
    public long stillMillis(Group row, boolean oneIsDead) {
        if (row.nodes().isEmpty()) {
            return 0;
        }
        return oneIsDead ? row.leaseMillis() : row.toleranceMillis();
    }

    /** The same for a standby that waits for the rest of the tolerance before it takes workers and jobs that run. */
    public long leastStillMillis(Group row) {
        return row.marked() && row.toleranceMillis() != Group.FOREVER
                ? LEASES_OF_SILENCE * row.leaseMillis()
                : Group.FOREVER;
    }

    /**
     * The wait of a row may be as long as the tolerance, so only its remainder is passed on.
     *
     * @param waitsMillis how long its author still waits
     * @param earlyMillis how long the nodes that it drops can still agree on leases
     */
    public Group withRemainingWait(Group next, long waitsMillis, long earlyMillis) {
        return next.waitMillis() > 0 ? next.withWait(Math.max(waitsMillis, earlyMillis + next.holdMillis())) : next;
    }

    /**
     * The row that follows another one. It always has the mark.
     *
     * @param author the node that writes it
     * @param peers the other nodes that it knows
     * @param waiting whether the children of a node that was dropped earlier may still run
     */
    public Group next(
            Group old,
            Set<String> nodes,
            Standing author,
            Collection<Standing> peers,
            boolean waiting,
            long epochMillis) {
        Map<String, Standing> known = new HashMap<>();
        peers.forEach(peer -> known.put(peer.id(), peer));
        known.put(author.id(), author);
        Set<String> both = new HashSet<>(old.nodes());
        both.addAll(nodes);
        long lease = largest(both, known, Standing::leaseMillis, old.leaseMillis());
        long tolerance = largest(both, known, Standing::toleranceMillis, old.toleranceMillis());
        boolean drops = old.nodes().stream().anyMatch(node -> !nodes.contains(node) && !node.equals(author.id()));
        long wait = Math.max(drops || waiting ? lease + lease / 3 : 0, waiting ? old.waitMillis() : 0);
        // the clock only helps after a backup of the database was restored
        long term = Math.max(Math.max(old.term(), author.row().term()) + 1, epochMillis / 1_000);
        return new Group(
                term,
                0,
                nodes,
                wait,
                lease,
                tolerance,
                true,
                Math.max(old.tenantsSince(), author.row().tenantsSince()));
    }

    /**
     * Whether the list after this one may say that names have tenants. No node may still run that would use plain names.
     *
     * @param able the author, and the members that know such names
     * @param waitMillis how long the entities of dropped nodes may still run
     */
    public boolean mayAddTenants(Group old, Set<String> nodes, Set<String> able, long waitMillis) {
        return !old.hasTenants() && waitMillis == 0 && able.containsAll(old.nodes()) && able.containsAll(nodes);
    }

    private static long largest(
            Set<String> nodes, Map<String, Standing> known, ToLongFunction<Standing> setting, long ofUnknown) {
        return nodes.stream()
                .map(known::get)
                .mapToLong(node -> node == null ? ofUnknown : setting.applyAsLong(node))
                .max()
                .orElse(0);
    }

    /**
     * The lowest incarnation of a child that is created or claimed in this term. It also grows with the time, in case
     * somebody has removed the tombstone of an earlier child from the grid.
     */
    public long lowestIncarnation(long term, long epochMillis) {
        long age = Math.max(0, epochMillis - term * 1_000);
        return term * INCARNATIONS_PER_TERM + Math.min(age, INCARNATIONS_PER_TERM / 2);
    }
}
