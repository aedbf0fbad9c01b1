package io.github.distributedsupervisor.internal.simulation;

import java.util.EnumSet;
import java.util.Set;

/** The rules that keep the promises of the library. A test switches off one at a time and looks for a failure. */
public enum Mitigation {
    LEASE_CHECK("the lease is checked before each message and start"),
    STOP_WHEN_LOST("children stop when their node has no lease and gets none"),
    FROM_SENDING("a lease counts from when it was asked for, not from the answer"),
    WALL_CLOCK("a lease also ends when the wall clock says so"),
    MAJORITY("a lease needs more than half of the nodes"),
    ELECTORATE("a node that joins is counted at once"),
    MEMBERS_ONLY("the lease of a node that is no member is not confirmed"),
    TAKEOVER_HOLD("children of a lost node start elsewhere only when its lease has ended"),
    LONGEST_LEASE("the others wait for the longest lease that a node has"),
    PROMISE("a node that has agreed to a takeover no longer confirms the lease of the lost node"),
    CLEARANCE("a node that has lost sight of another creates and claims nothing before a quorum agrees"),
    COLLECT_QUORUM(
            "children of a lost node start elsewhere only when a quorum of nodes has said that it does not run them"),
    NO_LEASE_IN_A_MERGE("a node has no lease while it is merged"),
    STOP_AT_MERGING("in a merge, the side that joins the other one stops its children first"),
    MERGED_INCARNATION("after a merge, the incarnation is greater than on both sides"),
    MERGED_TOMBSTONES("what one side has removed stays removed"),
    MERGED_NEWEST("a merge keeps what the side with the quorum has written"),
    LAST_QUORUM("a node confirms no leases while so many nodes are missing that they could be a quorum without it"),
    MERGED_START("when both sides of a split start a child and one start fails, the child of the other side stays"),
    COMPARE_AND_SET("a record changes only if it still has the revision that the writer has read"),
    SAME_INCARNATION("a child is claimed only if its record still has the incarnation that was found to have ended"),
    HOST_ALIVE("a child is claimed only when its host is not a member any more"),
    STILL_TOGETHER("a claim decided before a split is not written after it"),
    ONCE_ON_A_NODE("an instance that has left a node does not start there again"),
    REMOVE_WHEN_GONE("a record is not removed while its instance still exists on this node"),
    LAPSE("children that wait for a new lease continue when it comes"),
    BEFORE_IT_CAME("a new node also waits for leases that were confirmed before it joined"),
    REFUSES_NEW("a node that leaves refuses a child whose start was still being saved"),
    MEMBER_RUNS("the lease ends with the Hazelcast member"),
    CONFIRMATION("a change counts only when a quorum has confirmed the lease after it"),
    CHECKPOINT_BACKUPS("a checkpoint counts only when the backups have it"),
    CLUSTER_TIME("records use the time of the cluster, not that of the machine"),
    AWAITS_THREAD("a child that ignores its interruption starts elsewhere only when its thread has ended"),
    FOREIGN_MEMBERS("a member without a supervisor is not counted"),
    TAKEN_NAMES("the name of a running child stays taken when its record is missing");

    private final String meaning;

    Mitigation(String meaning) {
        this.meaning = meaning;
    }

    /** The other rules that prevent the same failure. They are switched off together with this one. */
    Set<Mitigation> twins() {
        return switch (this) {
            case HOST_ALIVE -> Set.of(SAME_INCARNATION);
            case SAME_INCARNATION -> Set.of(HOST_ALIVE);
            default -> Set.of();
        };
    }

    Set<Mitigation> withTwins() {
        Set<Mitigation> all = EnumSet.of(this);
        all.addAll(twins());
        return all;
    }

    String meaning() {
        return meaning;
    }
}
