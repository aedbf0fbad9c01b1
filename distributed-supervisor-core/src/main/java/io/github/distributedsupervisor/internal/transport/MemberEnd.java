package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeState;
import com.hazelcast.jet.impl.util.Util;

/** Tells whether a Hazelcast member has ended. It must be asked, because it sends no event when it ends for lack of memory. */
public final class MemberEnd {

    private MemberEnd() {}

    /** False during a merge, in which the member leaves its cluster and joins another one. Does not block. */
    public static boolean hasCome(HazelcastInstance member) {
        try {
            Node node = Util.getNodeEngine(member).getNode();
            // a member whose shutdown has failed halfway says that it runs, although its sockets are closed
            return !node.isRunning()
                    || (node.getState() != NodeState.ACTIVE
                            && !node.getClusterService().isJoined());
        } catch (HazelcastInstanceNotActiveException e) {
            return true;
        }
    }
}
