package io.github.distributedsupervisor.internal.cluster;

import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.partition.MigrationListener;
import com.hazelcast.partition.MigrationState;
import com.hazelcast.partition.PartitionLostEvent;
import com.hazelcast.partition.PartitionLostListener;
import com.hazelcast.partition.ReplicaMigrationEvent;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transport.NodeIds;
import io.github.distributedsupervisor.internal.transport.PartitionInternals;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;

/**
 * Listens to events of Hazelcast. They only start the next comparison of records and members earlier. When a member has
 * left, this class also notes the time, shortens the repair of the partitions and frees memory. It logs an error when
 * records are lost.
 */
public final class HazelcastEvents implements MembershipListener, MigrationListener, PartitionLostListener {

    private static final Logger LOG = LogText.logger(HazelcastEvents.class);
    private static final long REPAIR_STEP_MILLIS = 100;
    private static final int REPAIR_STEPS = 50;
    /** Hazelcast sends one event for each lost partition. The events of this time are logged together. */
    private static final long GATHER_MILLIS = 500;

    private final NodeContext context;
    private final HazelcastInstance hazelcast;
    private final LostNodes lost;
    private final Runnable wake;
    private final PartitionInternals partitions;
    private final AtomicInteger lostPartitions = new AtomicInteger();
    private final UUID membership;
    private final UUID migration;
    private final UUID loss;

    public HazelcastEvents(NodeContext context, LostNodes lost, Runnable wake) {
        this.context = context;
        this.hazelcast = context.hazelcast();
        this.lost = lost;
        this.wake = wake;
        this.partitions = new PartitionInternals(hazelcast);
        this.membership = hazelcast.getCluster().addMembershipListener(this);
        this.migration = hazelcast.getPartitionService().addMigrationListener(this);
        this.loss = hazelcast.getPartitionService().addPartitionLostListener(this);
    }

    public void close() {
        try {
            hazelcast.getCluster().removeMembershipListener(membership);
            partitions.removeListeners(migration, loss);
        } catch (HazelcastInstanceNotActiveException e) {
            return; // Hazelcast has stopped, so there are no more events
        }
    }

    @Override
    public void memberAdded(MembershipEvent event) {
        context.threads().timer().after(0, context.directory()::askNewMembers);
        wake.run();
    }

    @Override
    public void memberRemoved(MembershipEvent event) {
        String id = NodeIds.textOf(event.getMember().getUuid());
        if (ClientMember.is(event.getMember())) {
            context.directory().clientLeft(id);
        } else {
            lost.removed(id);
            wake.run();
            context.upkeep().memberLeft();
        }
        partitions.forget(event.getMember().getUuid());
        hastenRepair(REPAIR_STEPS);
    }

    private void hastenRepair(int steps) {
        context.threads().timer().after(REPAIR_STEP_MILLIS, () -> {
            if (steps > 0 && partitions.resumeMigrations()) {
                hastenRepair(steps - 1);
            }
        });
    }

    @Override
    public void partitionLost(PartitionLostEvent event) {
        if (context.upkeep().losesRecordsWith(event.getLostBackupCount()) && lostPartitions.getAndIncrement() == 0) {
            context.threads().timer().after(GATHER_MILLIS, this::reportLostRecords);
        }
    }

    private void reportLostRecords() {
        LOG.error(
                "the records in {} partitions are lost, because too many nodes were lost at once. Their children are"
                        + " gone, except for those that run on the remaining nodes. Start them again, unless the lost nodes"
                        + " were only cut off. To prevent this, raise distributed-supervisor.backup-count or use a database",
                lostPartitions.getAndSet(0));
    }

    @Override
    public void migrationStarted(MigrationState state) {}

    @Override
    public void migrationFinished(MigrationState state) {
        wake.run();
    }

    @Override
    public void replicaMigrationCompleted(ReplicaMigrationEvent event) {
        if (event.getReplicaIndex() == 0) {
            wake.run();
        }
    }

    @Override
    public void replicaMigrationFailed(ReplicaMigrationEvent event) {
        wake.run();
    }
}
