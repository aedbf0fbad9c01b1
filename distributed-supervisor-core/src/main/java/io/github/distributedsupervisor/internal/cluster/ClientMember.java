package io.github.distributedsupervisor.internal.cluster;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.internal.transport.Announcement;

/** What a process that hosts nothing gives a builder in the place of Hazelcast. Its lite member starts at the first call. */
public interface ClientMember {

    /** A node that leaves is a lite member too, so clients have this attribute. */
    String ATTRIBUTE = "distributed-supervisor.client";

    /** Its value, which is the newest format that the client reads. A client of 0.7.0 has another. */
    String FORMAT = "format " + Announcement.FORMAT;

    static boolean knowsTenants(Member client) {
        return !"true".equals(client.getAttribute(ATTRIBUTE));
    }

    static boolean is(Member member) {
        return member.getAttribute(ATTRIBUTE) != null;
    }

    /** Always the same member, once its cluster has a node. Blocks while it joins, and fails with the cause if it cannot. */
    HazelcastInstance joined();

    /** Whether the member has started and has ended for good. Does not block. */
    boolean hasEnded();
}
