package io.github.distributedsupervisor.internal.cluster.majority;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.cluster.LeaseKeeper;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.time.ClusterTime;
import io.github.distributedsupervisor.internal.transport.Electorate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

public class QuorumGuardTest {

    public static final QuorumSetup SETUP = new QuorumSetup(Quorum.majority(), 1, ProcessLocks.NONE);

    private static final Duration LEASE = Duration.ofSeconds(3);

    private final Clocks clocks = new Clocks();
    private final QuorumGuard guard =
            new QuorumGuard(SETUP, new ClusterTime(clocks, 0), new Lease(LEASE, clocks, () -> true));

    public static final class Clocks implements Time {
        private long nanos = -5_000_000_000L;
        private long epochMillis = 1_000_000;

        public void pass(long millis) {
            nanos += millis * 1_000_000;
            epochMillis += millis;
        }

        @Override
        public long epochMillis() {
            return epochMillis;
        }

        @Override
        public long nanos() {
            return nanos;
        }
    }

    @Test
    void silentNodeIsOverdueAfterMissedRound() {
        guard.confirm("b", NodeState.READY, Set.of("a", "b"));
        clocks.pass(LEASE.toMillis() / LeaseKeeper.ROUNDS_PER_LEASE);
        assertThat(guard.overdueMillis("b")).isZero();

        clocks.pass(5_000);
        assertThat(guard.overdueMillis("b")).isEqualTo(4_750);
        assertThat(guard.overdueMillis("unknown")).isZero();
    }

    @Test
    void memberThatCameAndWentIsRemembered() {
        Set<String> earlier = Set.of("a", "b");
        long since = clocks.millis();
        guard.cleared(0, earlier);
        guard.isClear(Set.of("a", "b", "new"));
        assertThat(guard.mayBeOvertaken(since, earlier, Set.of("a", "new"))).isFalse();
        assertThat(guard.mayBeOvertaken(since, earlier, earlier)).isTrue();

        clocks.pass(1_000);
        guard.cleared(0, earlier);

        assertThat(guard.mayBeOvertaken(since, earlier, earlier)).isTrue();
        assertThat(guard.mayBeOvertaken(clocks.millis(), earlier, earlier)).isFalse();
    }

    @Test
    void leaseStartsWhenItWasRequested() {
        Lease.Moment asked = guard.lease().now();
        clocks.pass(1_000);
        guard.lease().renew(asked);

        clocks.pass(1_999);
        assertThat(guard.holds()).isTrue();
        clocks.pass(1);
        assertThat(guard.holds()).isFalse();
    }

    @Test
    void dropIsRememberedAlthoughNobodyHasLooked() {
        guard.lease().renew(guard.lease().now());

        guard.lease().drop();
        guard.lease().renew(guard.lease().now());

        assertThat(guard.holds()).isTrue();
        assertThat(guard.lease().lapsed()).isTrue();
    }

    @Test
    void expiryIsRememberedAfterLateRenewal() {
        guard.lease().renew(guard.lease().now());
        clocks.pass(LEASE.toMillis() - 100);
        Lease.Moment asked = guard.lease().now();
        assertThat(guard.holds()).isTrue();
        assertThat(guard.lease().lapsed()).isFalse();

        clocks.pass(100);
        assertThat(guard.holds()).isFalse();
        guard.lease().renew(asked); // the answer was late
        assertThat(guard.holds()).isTrue();
        assertThat(guard.lease().lapsed()).isTrue();

        guard.lease().clearLapse();
        assertThat(guard.lease().lapsed()).isFalse();
    }

    @Test
    void waitsForNodeWithLongerLease() {
        guard.waitsForLeasesOf(LEASE.multipliedBy(2));
        guard.confirm("longer");

        assertThat(guard.holdMillis(Set.of())).isEqualTo(8_000);
    }

    @Test
    void holdsNoLeaseAtFirst() {
        assertThat(guard.holds()).isFalse();
    }

    @Test
    void leaseEndsByWhicheverClockIsFirst() {
        guard.lease().renew(guard.lease().now());
        clocks.epochMillis += 3_600_000; // after a suspension, in which the monotonic clock stood still
        assertThat(guard.holds()).isFalse();

        guard.lease().renew(guard.lease().now());
        clocks.epochMillis -= 3_600_000; // the wall clock was set back
        assertThat(guard.holds()).isTrue();
        clocks.nanos += LEASE.toNanos();
        assertThat(guard.holds()).isFalse();
    }

    @Test
    void lateAnswerDoesNotShortenLease() {
        Lease.Moment old = guard.lease().now();
        clocks.pass(1_000);
        guard.lease().renew(guard.lease().now());
        guard.lease().renew(old);

        clocks.pass(2_500);
        assertThat(guard.holds()).isTrue();
    }

    @Test
    void waitsUntilLeaseOfLostNodeEnds() {
        guard.confirm("b");
        clocks.pass(500);

        assertThat(guard.holdMillis(Set.of("a", "b"))).isZero();
        assertThat(guard.holdMillis(Set.of("a"))).isEqualTo(3_500);
        clocks.pass(3_500);
        assertThat(guard.holdMillis(Set.of("a"))).isZero();
    }

    @Test
    void waitsForLeasesGrantedBeforeItJoined() {
        Set<String> all = Set.of("a", "b", "c");
        guard.remember(Set.of("b", "c"), all);
        guard.confirm("c");
        clocks.pass(10_000);
        guard.remember(Set.of("b", "c"), all);
        assertThat(guard.holdMillis(all)).isZero();
        assertThat(guard.holdMillis(Set.of("a", "b")))
                .as("c has asked, and that is long ago")
                .isZero();

        assertThat(guard.holdMillis(Set.of("a", "c"))).isEqualTo(4_000);
        clocks.pass(4_000);
        assertThat(guard.holdMillis(Set.of("a", "c"))).isZero();
    }

    @Test
    void waitsForNodeThatNeverAsked() {
        guard.remember(Set.of("b"), Set.of("a", "b"));
        guard.remember(Set.of("b", "c"), Set.of("a", "b", "c"));
        assertThat(guard.holdMillis(Set.of("a", "b"))).isEqualTo(4_000);
    }

    @Test
    void waitsForNodesFoundAfterMerge() {
        guard.confirm("b");
        clocks.pass(10_000);
        guard.moved();
        guard.remember(Set.of("b"), Set.of("a", "b"));
        assertThat(guard.holdMillis(Set.of("a"))).isEqualTo(4_000);
    }

    @Test
    void waitsOnlyForNodesThatMayHoldLeases() {
        guard.remember(Set.of("b", "c"), Set.of("a", "b", "c"));
        guard.left("b", 7);
        guard.remember(Set.of(), Set.of("a", "b", "c")); // c has said that it does not take part
        assertThat(guard.holdMillis(Set.of("a"))).isZero();
    }

    @Test
    void doesNotWaitForNodesThatLeftNormally() {
        see("a", "b", "c");
        guard.confirm("b");
        guard.left("b", 7);

        assertThat(guard.holdMillis(Set.of("a"))).isZero();
        assertThat(guard.needed()).isEqualTo(2);
    }

    @Test
    void lateRequestOfLeftNodeCausesNoWait() {
        guard.confirm("b", NodeState.READY, Set.of("a", "b"));
        guard.left("b", 7);
        assertThat(guard.confirm("b", NodeState.ABSENT, Set.of("a", "b"))).isTrue();
        assertThat(guard.holdMillis(Set.of("a"))).isZero();
    }

    @Test
    void learnsOfMoreNodesFromOthers() {
        see("a", "b", "c");
        guard.learn(new Electorate(4, Map.of()), true);

        assertThat(guard.needed()).isEqualTo(3);
    }

    @Test
    void acceptedDecisionLowersQuorum() {
        see("a", "b", "c", "d", "e");
        see("a", "b");
        assertThat(guard.acceptLosses()).isEqualTo(3);

        assertThat(guard.needed()).isEqualTo(2);
    }

    @Test
    void silentLostMembersCountUntilOthersCorrectIt() {
        guard.sees(Set.of("a"), Set.of("b", "c"), Set.of("a", "b", "c"));
        see("a");
        guard.learn(new Electorate(1, Map.of()), false);
        see("a");
        assertThat(guard.needed()).isEqualTo(2);

        guard.learn(new Electorate(1, Map.of()), true);
        see("a");
        assertThat(guard.needed()).isEqualTo(1);
    }

    @Test
    void membersWithoutSupervisorDoNotCount() {
        guard.sees(Set.of("a"), Set.of("b", "c"), Set.of("a", "b", "c"));
        guard.sees(Set.of("a"), Set.of(), Set.of("a", "b", "c"));

        assertThat(guard.needed()).isEqualTo(1);
    }

    @Test
    void acceptLossesRemovesSilentLostMembers() {
        guard.sees(Set.of("a"), Set.of("b", "c"), Set.of("a", "b", "c"));
        see("a");
        assertThat(guard.acceptLosses()).isEqualTo(2);

        see("a");
        assertThat(guard.needed()).isEqualTo(1);
    }

    @Test
    void clearanceRequiresEveryNodeSeenSoFar() {
        guard.cleared(0, Set.of("a", "b"));
        assertThat(guard.clearance(Set.of("a", "b"))).containsExactlyInAnyOrder("a", "b");

        see("a", "b", "c");
        assertThat(guard.clearance(Set.of("a", "b"))).isNull();
        assertThat(guard.clearance(Set.of("a", "b", "c"))).containsExactlyInAnyOrder("a", "b", "c");

        guard.confirm("d");
        assertThat(guard.clearance(Set.of("a", "b", "c"))).isNull();
    }

    private void loseMajority() {
        see("a", "b", "c");
        guard.confirmedBy(guard.present(), guard.lease().now());
        see("a");
    }

    private void see(String... nodes) {
        guard.sees(Set.of(nodes), Set.of(), Set.of(nodes));
    }

    @Test
    void newNodeDoesNotReplaceLostMajority() {
        loseMajority();
        see("a", "d");

        assertThat(guard.confirm("d")).isFalse();
        assertThat(guard.shortage()).contains("2 nodes were lost at the same time");
    }

    @Test
    void lateAnswersDoNotReplaceLastQuorum() {
        Lease.Moment earlier = guard.lease().now();
        clocks.pass(1);
        loseMajority();

        guard.confirmedBy(Set.of("a", "b"), earlier);
        see("a", "d");

        assertThat(guard.confirm("d")).isFalse();
    }

    @Test
    void returnedNodeAllowsLeaseConfirmation() {
        loseMajority();
        see("a", "b2");
        guard.meetsConfirmed("b2");

        assertThat(guard.confirm("b2")).isTrue();
        assertThat(guard.shortage()).isNull();
    }

    @Test
    void confirmationByNewMajorityEndsTheDoubt() {
        loseMajority();
        see("a", "d", "e");
        assertThat(guard.confirm("d")).isFalse();

        guard.confirmedBy(guard.present(), guard.lease().now());
        assertThat(guard.confirm("d")).isTrue();
    }

    @Test
    void acceptedLossesEndTheDoubtOfAllNodes() {
        loseMajority();
        see("a", "d");
        QuorumGuard another = new QuorumGuard(SETUP, new ClusterTime(clocks, 0), new Lease(LEASE, clocks, () -> true));
        another.learn(guard.electorate(), true);
        another.sees(Set.of("a", "d"), Set.of(), Set.of("a", "d"));
        another.acceptLosses();

        guard.learn(another.electorate(), true);
        assertThat(guard.confirm("d")).isTrue();
    }

    @Test
    void gracefulDeparturesDoNotStopLeaseConfirmation() {
        see("a", "b", "c");
        guard.confirmedBy(guard.present(), guard.lease().now());
        guard.left("b", 1);
        guard.left("c", 1);
        see("a", "d");

        assertThat(guard.confirm("d")).isTrue();
    }

    @Test
    void lossBetweenTwoRoundsStopsLeaseConfirmation() {
        see("a", "b", "c");
        guard.confirmedBy(guard.present(), guard.lease().now());

        assertThat(guard.confirm("d", NodeState.READY, Set.of("a", "d"))).isFalse();
    }

    @Test
    void lossOfFewerNodesCausesNoDoubt() {
        see("a", "b", "c");
        guard.confirmedBy(guard.present(), guard.lease().now());
        see("a", "b", "d");

        assertThat(guard.confirm("d")).isTrue();
    }

    @Test
    void newNodesThatLeaveDoNotLowerQuorum() {
        loseMajority();
        for (String node : List.of("d", "e", "f")) {
            see("a", node);
            guard.left(node, 1);
            see("a");
        }
        see("a", "g");

        assertThat(guard.needed()).isEqualTo(2);
        assertThat(guard.confirm("g")).isFalse();
        assertThat(guard.acceptLosses()).isEqualTo(1);
        assertThat(guard.confirm("g")).isTrue();
    }

    @Test
    void mergeWithNewNodeAllowsNoLeaseConfirmation() {
        loseMajority();
        guard.moved();
        see("a2", "d");

        assertThat(guard.confirm("d")).isFalse();
    }

    @Test
    void mergeWithLostNodeEndsTheDoubt() {
        loseMajority();
        guard.moved();
        see("a2", "b");

        assertThat(guard.confirm("b")).isTrue();
    }

    @Test
    void mergingNodeNeitherConfirmsNorCountsAsReturned() {
        see("a", "b", "c");
        guard.lease().renew(guard.lease().now());
        guard.mergeBegins();

        assertThat(guard.confirm("b")).isFalse();
        assertThat(guard.wasConfirmed()).isFalse();

        guard.moved();

        assertThat(guard.confirm("b")).isTrue();
        assertThat(guard.wasConfirmed()).isTrue();
    }

    @Test
    void returningNodeDoesNotRaiseQuorum() {
        see("a", "b", "c", "d");
        guard.confirmedBy(guard.present(), guard.lease().now());
        see("a");
        guard.moved();
        guard.learn(new Electorate(3, Map.of("d2", 1L)), true); // d crashed, came back as d2 and left
        see("a2", "b", "c");

        assertThat(guard.needed()).isEqualTo(2);
    }
}
