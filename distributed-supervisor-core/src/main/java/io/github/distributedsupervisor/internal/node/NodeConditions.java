package io.github.distributedsupervisor.internal.node;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import io.github.distributedsupervisor.internal.bridge.TypeKind;
import io.github.distributedsupervisor.internal.cluster.AuthorityStatus;
import io.github.distributedsupervisor.internal.cluster.ClientMember;
import io.github.distributedsupervisor.internal.cluster.NodeCondition;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.transport.MemberEnd;
import java.util.List;
import java.util.Set;

/** Collects what a probe must know about this node. Any thread. */
final class NodeConditions {

    private NodeConditions() {}

    static NodeCondition of(DefaultSupervisor.Parts node) {
        HazelcastInstance member = node.context().hazelcast();
        AuthorityStatus status = node.context().status();
        List<String> called = node.types().known().stream()
                .filter(type -> node.types().kindOf(type) == TypeKind.ORDINARY)
                .toList();
        boolean servesAlone = node.context().leases().shortLeases().arePermitted()
                && called.stream()
                        .allMatch(type -> node.host().leasedAs(type) == LeasePromise.Kind.ENTITY
                                && node.context().directory().reachesHostOf(type));
        return new NodeCondition(
                MemberEnd.hasCome(member),
                !called.isEmpty(),
                status.lacksMajority() && !node.node().isDrained(),
                !servesAlone && status.missesActiveNodes(),
                (int) membersOf(member).stream()
                        .filter(each -> !each.localMember() && !ClientMember.is(each))
                        .count());
    }

    private static Set<Member> membersOf(HazelcastInstance member) {
        try {
            return member.getCluster().getMembers();
        } catch (HazelcastInstanceNotActiveException e) {
            return Set.of();
        }
    }
}
