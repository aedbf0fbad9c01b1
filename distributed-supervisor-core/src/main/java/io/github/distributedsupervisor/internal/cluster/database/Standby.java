package io.github.distributedsupervisor.internal.cluster.database;

import io.github.distributedsupervisor.internal.cluster.LeasePolicy;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.GroupStore;
import io.github.distributedsupervisor.internal.transport.Standing;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Watches the list while it does not name this node, and takes it when it is abandoned. On the thread of the keeper.
 *
 * <p>Without a list that has the mark, the rows of children are not ready to own them, and nodes that keep the valid records
 * in their memory may run them. So such a list, or a missing one, is replaced only while there is no child.
 */
final class Standby {

    private final GroupKeeper keeper;
    private final LeasePolicy.Parts parts;
    private final GroupGuard guard;
    private final GroupStore store;
    private final StandbyWatch watch = new StandbyWatch();
    private boolean taking;
    private long explainedTerm = Group.NONE.term();

    /**
     * What a standby finds.
     *
     * @param isNew whether the database has neither a list with the mark nor children
     */
    private record Reading(Group row, boolean oneIsDead, boolean isNew) {}

    Standby(GroupKeeper keeper, LeasePolicy.Parts parts, GroupGuard guard) {
        this.keeper = keeper;
        this.parts = parts;
        this.guard = guard;
        this.store = guard.setup.store();
    }

    /** Whether a statement that would list this node may still be executed. */
    boolean isTaking() {
        return taking;
    }

    /** Called after a failed statement. */
    void interrupt() {
        watch.interrupt();
    }

    /** Called when the list names this node. */
    void end() {
        watch.interrupt();
        taking = false;
    }

    void watch(Standing self) {
        keeper.call(this::find, reading -> watched(self.row(), reading));
    }

    private Reading find() {
        Group row = store.read();
        explainApartness(row);
        boolean oneIsDead = guard.setup.successors().cannotAgree(row.nodes());
        return new Reading(row, oneIsDead, !row.marked() && !store.hasChildren());
    }

    /** Asks once for each list. On the thread of the statements. */
    private void explainApartness(Group row) {
        if (row.term() != explainedTerm) {
            Set<String> addresses =
                    row.nodes().stream().map(Standing::addressOf).collect(Collectors.toSet());
            guard.roles.isApart(
                    addresses.isEmpty() ? null : store.whyApartFrom(addresses).orElse(null));
            explainedTerm = row.term();
        }
    }

    /** @param known the row that this node knew before the read. The database may have lost it */
    private void watched(Group known, Reading reading) {
        Group row = reading.row();
        taking = false;
        guard.learn(row);
        if (guard.takeAcceptedLosses()) {
            watch.acceptLosses();
        }
        long still = watch.see(row, parts.context().time().millis());
        Standing self = guard.standing();
        boolean lost = row.term() < known.term();
        Group newest = lost ? known : row;
        if (!self.row().isSameChange(newest) || newest.lists(self.id())) {
            return;
        }
        boolean accepted = watch.areLossesAccepted(row);
        boolean foreign = !newest.marked() && !reading.isNew();
        long needed =
                foreign ? Group.FOREVER : guard.rules.stillMillis(newest, accepted || (reading.oneIsDead() && !lost));
        long least = lost ? needed : Math.min(needed, guard.rules.leastStillMillis(newest));
        guard.roles.watches(still, least, foreign, !lost && !watch.sawBeat());
        if (still >= least && mayTake(self)) {
            Set<String> nodes =
                    new TreeSet<>(guard.rules.applicants(newest, guard.members().peers()));
            nodes.add(self.id());
            Group next =
                    keeper.next(newest, nodes, self, lost || guard.longWaitMillis() > 0, Math.max(0, needed - still));
            taking = true;
            keeper.write(next, () -> row.equals(Group.NONE) ? store.insert(next) : store.replaceIfStill(row, next));
        }
    }

    private boolean mayTake(Standing self) {
        return guard.seeksPlace()
                && self.takesChildren()
                && guard.memberRuns()
                && !parts.keeper().isSuspended();
    }
}
