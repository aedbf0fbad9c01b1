package io.github.distributedsupervisor.internal.database;

import io.github.distributedsupervisor.internal.cluster.LeasePolicy;
import io.github.distributedsupervisor.internal.group.Group;
import io.github.distributedsupervisor.internal.group.GroupStore;
import io.github.distributedsupervisor.internal.group.ListChanges;
import io.github.distributedsupervisor.internal.group.StandbyWatch;
import io.github.distributedsupervisor.internal.group.Standing;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;

/** Watches the list while it does not name this node, and takes it when it is abandoned. On the thread of the keeper. */
final class Standby {

    private static final Logger LOG = LogText.logger(Standby.class);

    private final GroupKeeper keeper;
    private final LeasePolicy.Parts parts;
    private final GroupGuard guard;
    private final GroupStore store;
    private final StandbyWatch watch = new StandbyWatch();
    private boolean taking;

    /**
     * What a standby finds.
     *
     * @param isNew whether this node wants the mark, and neither the database nor the map has anything
     */
    private record Reading(Group row, boolean oneIsDead, boolean hasChildren, boolean isNew) {}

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
        boolean first = row.equals(Group.NONE);
        boolean oneIsDead = guard.setup.successors().cannotAgree(row.nodes());
        boolean hasChildren = first && store.hasChildren();
        return new Reading(
                row, oneIsDead, hasChildren, first && !hasChildren && guard.setup.mark() != null && isMapEmpty());
    }

    /** An earlier supervisor on the same members may have left records there. Only the switch gives them rows. */
    private boolean isMapEmpty() {
        try {
            return guard.setup
                    .records()
                    .isMapEmpty(parts.context().directory().partitions().keysWhere((partition, owner) -> true));
        } catch (RuntimeException e) {
            LOG.debug("cannot read the map, so the first list gets no mark", e);
            return false;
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
        // nodes of another mode, or of a row that was deleted, may run the stored children
        boolean unknown = newest.equals(Group.NONE) && reading.hasChildren();
        long needed = unknown && !accepted
                ? Group.FOREVER
                : guard.rules.stillMillis(newest, accepted || (reading.oneIsDead() && !lost));
        long least = lost ? needed : Math.min(needed, guard.rules.leastStillMillis(newest));
        guard.roles.watches(still, least, unknown, needed == least && !watch.sawBeat());
        if (still >= least && mayTake(self)) {
            ListChanges.Members members = guard.members(); // once, so that the mark and the applicants fit together
            Set<String> nodes = new TreeSet<>(guard.rules.applicants(newest, members.peers()));
            nodes.add(self.id());
            Group changed = keeper.next(
                    newest, nodes, self, lost || unknown || guard.waitMillis() > 0, Math.max(0, needed - still));
            boolean marks = reading.isNew() && newest.equals(Group.NONE) && guard.rules.beginsWithMark(self, members);
            Group next = marks ? changed.withMark() : changed;
            taking = true;
            keeper.write(next, () -> row.equals(Group.NONE) ? store.insert(next) : store.replaceIfStill(row, next));
        }
    }

    private boolean mayTake(Standing self) {
        return self.asks()
                && guard.rules.mayBeListed(self, self.row())
                && self.takesChildren()
                && guard.memberRuns()
                && !parts.keeper().isSuspended()
                && !keeper.records.isTooOld();
    }
}
