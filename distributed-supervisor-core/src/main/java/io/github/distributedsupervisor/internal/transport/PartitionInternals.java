package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.cluster.ClusterState;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.cluster.ClusterService;
import com.hazelcast.internal.partition.InternalPartition;
import com.hazelcast.internal.partition.PartitionReplica;
import com.hazelcast.internal.partition.impl.InternalPartitionServiceImpl;
import com.hazelcast.jet.impl.util.Util;
import com.hazelcast.spi.impl.NodeEngine;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Reads and repairs the partitions where Hazelcast has no public method for it. */
public final class PartitionInternals {

    private final NodeEngine nodeEngine;
    private final InternalPartitionServiceImpl partitions;

    public PartitionInternals(HazelcastInstance hazelcast) {
        this.nodeEngine = Util.getNodeEngine(hazelcast);
        this.partitions = (InternalPartitionServiceImpl) nodeEngine.getPartitionService();
    }

    /**
     * Shortens a pause in which records cannot be read. When a member dies during a migration, Hazelcast changes no
     * partitions for three seconds, so that a failing migration is not repeated too often. During this time it also
     * does not promote the backups of the dead member's partitions, so their records cannot be read. This method ends
     * the pause if this is the master member and some partitions have no owner.
     *
     * @return whether there are such partitions
     */
    public boolean resumeMigrations() {
        ClusterService cluster = nodeEngine.getClusterService();
        if (allOwned(cluster)) {
            return false;
        }
        if (cluster.isMaster() && cluster.getClusterState() == ClusterState.ACTIVE) {
            partitions.resumeMigration();
        }
        return true;
    }

    /**
     * Removes the partition snapshot of a lost member. For each lost member, Hazelcast keeps a copy of the partition
     * table, about 100 KB, until the process ends. Only Hazelcast's persistence feature uses them.
     */
    public void forget(UUID member) {
        if (!nodeEngine.getConfig().getPersistenceConfig().isEnabled()) {
            partitions.getPartitionStateManager().removeSnapshot(member);
        }
    }

    /**
     * The ids of the members that have a replica of the name's partition: first the owner, then the others in the order
     * in which they would become the owner.
     */
    public List<String> replicasOf(String name) {
        InternalPartition partition = partitions.getPartition(partitions.getPartitionId(name), false);
        List<String> members = new ArrayList<>();
        for (int i = 0; i < InternalPartition.MAX_REPLICA_COUNT; i++) {
            PartitionReplica replica = partition.getReplica(i);
            if (replica != null) {
                members.add(replica.uuid().toString());
            }
        }
        return members;
    }

    /**
     * Removes the listeners from this member at once, and from the others in the background. Hazelcast's public methods
     * wait for every member, also for one that hangs or shuts down.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // nobody must wait for the other members
    public void removeListeners(UUID migration, UUID loss) {
        partitions.removeMigrationListenerAsync(migration);
        partitions.removePartitionLostListenerAsync(loss);
    }

    private boolean allOwned(ClusterService cluster) {
        for (int i = 0; i < partitions.getPartitionCount(); i++) {
            PartitionReplica owner = partitions.getPartition(i, false).getOwnerReplicaOrNull();
            if (owner == null || cluster.getMember(owner.uuid()) == null) {
                return false;
            }
        }
        return true;
    }
}
