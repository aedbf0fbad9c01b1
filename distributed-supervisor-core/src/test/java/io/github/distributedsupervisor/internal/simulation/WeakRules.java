package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.cluster.database.GroupRules;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.LeaseRow;
import io.github.distributedsupervisor.internal.transport.Standing;
import java.util.Collection;
import java.util.Set;

/** Rules of the database mode that can be switched off. */
final class WeakRules extends GroupRules {

    private final Simulation simulation;

    WeakRules(Simulation simulation) {
        this.simulation = simulation;
    }

    @Override
    protected boolean saysYes(Standing answer, Standing asker) {
        return super.saysYes(answer, asker)
                || (!simulation.uses(Mitigation.NO_WHILE_DROPPING)
                        && answer.row().isSameChange(asker.row()));
    }

    @Override
    protected Set<String> newcomersOf(Standing answer) {
        return simulation.uses(Mitigation.NEWCOMERS_NAMED) ? super.newcomersOf(answer) : Set.of();
    }

    @Override
    protected boolean areEnough(Set<String> yes, Set<String> needed) {
        return simulation.uses(Mitigation.ALL_AGREE)
                ? super.areEnough(yes, needed)
                : 2 * needed.stream().filter(yes::contains).count() > needed.size();
    }

    @Override
    protected boolean isTolerant(Standing answer) {
        return super.isTolerant(answer) || !simulation.uses(Mitigation.TOLERANCE_ENDS);
    }

    @Override
    public boolean mayEnd(LeaseRow row, long stillMillis) {
        return super.mayEnd(row, simulation.uses(Mitigation.END_AFTER_LEASE) ? stillMillis : 2 * stillMillis);
    }

    @Override
    public boolean mayHoldEntities(Group list, String self) {
        return super.mayHoldEntities(list, self) || !simulation.uses(Mitigation.BESIDE_NEW_NODES);
    }

    @Override
    public Group withWaitForStandbys(Group old, Group next) {
        return simulation.uses(Mitigation.WAIT_FOR_STANDBYS) ? super.withWaitForStandbys(old, next) : next;
    }

    @Override
    public boolean mayHaveMissedTakes(boolean lapsed, boolean wasOutside) {
        return super.mayHaveMissedTakes(lapsed, wasOutside) && simulation.uses(Mitigation.MISSED_TERM);
    }

    @Override
    public boolean wentBack(Group earlier, Group later) {
        return super.wentBack(earlier, later) && simulation.uses(Mitigation.RESTORE_ENDS_LEASE);
    }

    @Override
    public long waitMillis(Group row, long knownMillis, long holdMillis) {
        boolean ofList = holdMillis != Group.FOREVER && !simulation.uses(Mitigation.HOLD_OF_HOST);
        return super.waitMillis(row, knownMillis, ofList ? row.holdMillis() : holdMillis);
    }

    @Override
    public long stillMillis(Group row, boolean oneIsDead) {
        return super.stillMillis(row, oneIsDead || !simulation.uses(Mitigation.STANDBY_WAITS));
    }

    @Override
    public Group next(
            Group old,
            Set<String> nodes,
            Standing author,
            Collection<Standing> peers,
            boolean waiting,
            long epochMillis) {
        Group next = super.next(
                old, nodes, author, peers, waiting && simulation.uses(Mitigation.WAIT_PASSED_ON), epochMillis);
        return simulation.uses(Mitigation.WAIT_AFTER_DROP) ? next : next.withWait(0);
    }

    @Override
    public long lowestIncarnation(long term, long epochMillis) {
        return simulation.uses(Mitigation.INCARNATION_OF_TERM) ? super.lowestIncarnation(term, epochMillis) : 0;
    }

    @Override
    public Group withRemainingWait(Group next, long waitsMillis, long earlyMillis) {
        return super.withRemainingWait(
                next,
                simulation.uses(Mitigation.REMAINDER_PASSED_ON) ? waitsMillis : 0,
                simulation.uses(Mitigation.REST_OF_TOLERANCE) ? earlyMillis : 0);
    }
}
