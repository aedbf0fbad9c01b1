package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Tells when this node may create, claim and remove children, and with which incarnations. Any thread. */
public interface TakeoverAuthority {

    /** How long an answer to the question of a takeover holds. */
    long promiseMillis();

    /** An answer to the question of a takeover counts only if both nodes are in the same term. */
    default long term() {
        return 0;
    }

    /** The other members that must be asked before a takeover. */
    default List<String> witnesses(ClusterView view) {
        return view.states().keySet().stream()
                .filter(node -> !node.equals(view.self()) && view.stateOf(node) != NodeState.ABSENT)
                .toList();
    }

    /**
     * Called when a node wants to take over the children of lost nodes.
     *
     * @param members the members that this other node still sees
     * @return how long a lost node may still run children, in milliseconds; 0 when this node agrees to the takeover
     */
    long giveUp(Set<String> members);

    /**
     * How long a dropped node may still run a child; 0 where that is not known.
     *
     * @param holdMillis for how long after the drop the child may run at most
     */
    default long waitMillis(long holdMillis) {
        return 0;
    }

    /** Whether these answers, by member, to a question of this term allow a takeover. */
    boolean areEnough(long term, Map<String, NodeReply> answers);

    /**
     * Whether no node runs the child, so that it can be claimed.
     *
     * @param incarnation the instance that is known to have ended. With a later one in the record, the result is false,
     *     because a node that this one does not know yet may run it
     */
    default boolean isFree(ChildRecord record, long incarnation, Set<String> members) {
        return record.live()
                && record.incarnation() == incarnation
                && record.phase() != Phase.STOPPING // its coordinator removes it
                && record.phase() != Phase.QUARANTINED // the request was made for an earlier record
                && (record.phase() == Phase.RELEASED || record.host() == null || !members.contains(record.host()));
    }

    /**
     * Called before records are read from the grid. The result tells afterwards whether this node may decide by them.
     *
     * @param members gives all members of the cluster
     */
    default BooleanSupplier beginRead(Supplier<Set<String>> members) {
        return () -> true;
    }

    /** The lowest incarnation of a child that is created or claimed at this time, in epoch millis. */
    default long lowestIncarnation(long now) {
        return now;
    }

    /** Whether a tombstone that has expired may be deleted. */
    default boolean mayForget(long incarnation, long removedAt) {
        return true;
    }

    /** Called when enough nodes have agreed in this term that only these members may still run children. */
    void cleared(long term, Set<String> members);

    /**
     * Whether this node may create and claim children. This is so when it has lost no member since the others agreed
     * that no further node runs children.
     */
    boolean isClear(Set<String> members);

    /**
     * Like {@link #isClear}, but also returns a condition for the change of the record that follows, because the
     * cluster may split before this change arrives.
     *
     * @return the members that the owner of the record must see when it applies the change; null when this node may not
     *     create or claim children
     */
    @Nullable
    Set<String> clearance(Set<String> members);

    /**
     * Whether another node may have taken a child since the given time, unnoticed. That is so if a member has joined since
     * and is already lost, because the condition of {@link #clearance} cannot name it.
     *
     * @param earlier the members at that time
     */
    boolean mayBeOvertaken(long sinceMillis, Set<String> earlier, Set<String> members);
}
