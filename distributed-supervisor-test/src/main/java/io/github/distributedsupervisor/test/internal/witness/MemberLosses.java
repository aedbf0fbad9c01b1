package io.github.distributedsupervisor.test.internal.witness;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.MembershipAdapter;
import com.hazelcast.cluster.MembershipEvent;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells the log which nodes Hazelcast has separated. They can be more than a partition has cut off: when it ends while
 * the oldest member has removed only some of the others, the rest hear of that removal and follow it.
 */
public final class MemberLosses {

    private final LifeLog log;
    private final Map<Address, Integer> nodes = new ConcurrentHashMap<>();

    /** Watches no node yet. */
    public MemberLosses(LifeLog log) {
        this.log = log;
    }

    /** Watches the member list of a node. */
    public void watch(int node, Cluster members) {
        nodes.put(members.getLocalMember().getAddress(), node);
        members.addMembershipListener(new MembershipAdapter() {
            @Override
            public void memberRemoved(MembershipEvent event) {
                Integer lost = nodes.get(event.getMember().getAddress());
                if (lost != null) {
                    log.removed(node, lost);
                }
            }
        });
    }
}
