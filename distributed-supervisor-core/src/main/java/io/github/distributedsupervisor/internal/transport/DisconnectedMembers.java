package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.jet.impl.util.Util;
import java.util.Set;

/**
 * Removes dead members before their heartbeat timeout. A killed container closes its connections, but Hazelcast acts
 * only when new ones are refused, and nothing refuses them at an address that has disappeared.
 */
public final class DisconnectedMembers {

    private final ClusterServiceImpl cluster;

    public DisconnectedMembers(HazelcastInstance hazelcast) {
        this.cluster = (ClusterServiceImpl) Util.getNodeEngine(hazelcast).getClusterService();
    }

    /** Removes the members at these addresses unless they have a connection, as a paused process has. May block. */
    public void removeAmong(Set<String> addresses) {
        for (Member member : cluster.getMembers()) {
            Address address = member.getAddress();
            if (!member.localMember() && addresses.contains(address.getHost() + ":" + address.getPort())) {
                cluster.suspectAddressIfNotConnected(address);
            }
        }
    }
}
