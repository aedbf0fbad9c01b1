package io.github.distributedsupervisor.internal.cluster.majority;

import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.simulation.Mitigation;
import io.github.distributedsupervisor.internal.time.ClusterTime;
import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A quorum guard whose rules can be switched off. */
public final class WeakGuard extends QuorumGuard {

    private static final int FIRST_NODES = 3;

    private final Predicate<Mitigation> uses;

    public WeakGuard(
            QuorumSetup setup,
            Duration length,
            ClusterTime time,
            BooleanSupplier memberRuns,
            Predicate<Mitigation> uses) {
        super(setup, time, new WeakLease(length, time, memberRuns, uses));
        this.uses = uses;
    }

    private static final class WeakLease extends Lease {
        private final Predicate<Mitigation> uses;

        WeakLease(Duration length, ClusterTime time, BooleanSupplier memberRuns, Predicate<Mitigation> uses) {
            super(length, time.clock(), uses.test(Mitigation.MEMBER_RUNS) ? memberRuns : () -> true);
            this.uses = uses;
        }

        @Override
        public boolean lapsed() {
            return super.lapsed() && uses.test(Mitigation.LAPSE);
        }

        @Override
        public synchronized void renew(Moment asked) {
            super.renew(uses.test(Mitigation.FROM_SENDING) ? asked : now());
        }
    }

    public int counted() {
        return electorate().size();
    }

    @Override
    public int needed() {
        return uses.test(Mitigation.MAJORITY) ? super.needed() : 1;
    }

    @Override
    public boolean isQuorum(int answers) {
        return super.isQuorum(answers) || !uses.test(Mitigation.COLLECT_QUORUM);
    }

    @Override
    long leasesOfDeadMillis() {
        return uses.test(Mitigation.LEASES_OF_THE_DEAD) ? super.leasesOfDeadMillis() : 0;
    }

    @Override
    synchronized boolean mayBeLeftBehind() {
        return super.mayBeLeftBehind() && uses.test(Mitigation.LAST_QUORUM);
    }

    @Override
    public synchronized void sees(Set<String> nodes, Set<String> silent, Set<String> members) {
        if (uses.test(Mitigation.ELECTORATE) || counted() < FIRST_NODES) {
            super.sees(nodes, silent, members);
        }
    }

    @Override
    public synchronized void remember(Set<String> others, Set<String> members) {
        if (uses.test(Mitigation.BEFORE_IT_CAME)) {
            super.remember(others, members);
        }
    }

    @Override
    public synchronized void waitsForLeasesOf(Duration length) {
        if (uses.test(Mitigation.LONGEST_LEASE)) {
            super.waitsForLeasesOf(length);
        }
    }

    @Override
    public synchronized long giveUp(Set<String> members) {
        long hold = uses.test(Mitigation.PROMISE) ? super.giveUp(members) : holdMillis(members);
        return uses.test(Mitigation.TAKEOVER_HOLD) ? hold : 0;
    }

    @Override
    public synchronized boolean isClear(Set<String> members) {
        return super.isClear(members) || !uses.test(Mitigation.CLEARANCE);
    }

    @Override
    public synchronized @Nullable Set<String> clearance(Set<String> members) {
        Set<String> present = super.clearance(members);
        boolean limited = uses.test(Mitigation.STILL_TOGETHER) && uses.test(Mitigation.CLEARANCE);
        return present == null || limited ? present : Set.of();
    }

    @Override
    public boolean isFree(ChildRecord record, long incarnation, Set<String> members) {
        long meant = uses.test(Mitigation.SAME_INCARNATION) ? incarnation : record.incarnation();
        return super.isFree(record, meant, uses.test(Mitigation.HOST_ALIVE) ? members : Set.of());
    }
}
