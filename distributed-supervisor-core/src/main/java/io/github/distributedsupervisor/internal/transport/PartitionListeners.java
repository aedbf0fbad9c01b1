package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.partition.IPartitionService;
import com.hazelcast.jet.impl.util.Util;
import java.util.UUID;

/** Removes listeners for the events of partitions. */
public final class PartitionListeners {

    private PartitionListeners() {}

    /**
     * Removes the listeners from this member at once, and from the others in the background. Hazelcast's public methods
     * wait for every member, also for one that hangs or shuts down.
     */
    public static void remove(HazelcastInstance hazelcast, UUID migration, UUID loss) {
        IPartitionService partitions = Util.getNodeEngine(hazelcast).getPartitionService();
        partitions.removeMigrationListenerAsync(migration);
        partitions.removePartitionLostListenerAsync(loss);
    }
}
