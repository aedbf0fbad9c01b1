package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MergePolicyConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.jet.impl.util.Util;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.spi.exception.RetryableHazelcastException;
import com.hazelcast.spi.impl.PartitionSpecificRunnable;
import com.hazelcast.spi.merge.MergingValue;
import com.hazelcast.spi.merge.SplitBrainMergePolicy;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Hazelcast merges the maps of a member one after the other, and drops the rest when one operation fails. A late backup
 * must not cause such a failure.
 */
@Tag("slow")
@Timeout(180)
@SupervisorClusterTest(childTypes = SplitMergeTest.Diary.class, configurer = LateBackupsTest.OtherMap.class)
class LateBackupsTest {

    /** Hazelcast merges this map before the records, because of the hash code of its name. */
    private static final String MAP = "p";

    private static final String KEY = "key";
    private static final AtomicInteger ATTEMPTS = new AtomicInteger();
    private static volatile Runnable onRetry = () -> {};
    private SupervisorCluster cluster;

    static final class OtherMap implements ClusterConfigurer {
        @Override
        public void hazelcast(Config config, int node) {
            config.addMapConfig(new MapConfig(MAP)
                    .setMergePolicyConfig(new MergePolicyConfig().setPolicy(RetriedMerge.class.getName())));
        }
    }

    /** Fails at first, like the merge into a partition that is moving. */
    public static final class RetriedMerge implements SplitBrainMergePolicy<Object, MergingValue<Object>, Object> {
        @Override
        public Object merge(MergingValue<Object> merging, MergingValue<Object> existing) {
            if (ATTEMPTS.incrementAndGet() == 1) {
                throw new RetryableHazelcastException("the partition is moving");
            }
            onRetry.run();
            return merging.getRawValue();
        }

        @Override
        public void writeData(ObjectDataOutput out) {}

        @Override
        public void readData(ObjectDataInput in) {}
    }

    @Test
    void lateBackupDuringMergeLosesNoChild() {
        onRetry = this::delayBackups;
        cluster.partition(0);
        cluster.awaitSettled();
        cluster.node(0).hazelcast().getMap(MAP).set(KEY, "value");
        SupervisorOperations alone = cluster.supervisor(0).operations();
        await("it misses the others").until(() -> !alone.local().lease().held());
        assertThat(alone.acceptLostNodes()).isEqualTo(2); // so that the side that joins has the only record
        cluster.supervisor(0)
                .startChild(ChildSpec.of(SplitMergeTest.Diary.class).name("made-alone"));

        cluster.heal();

        await().atMost(Duration.ofSeconds(60))
                .ignoreException(SupervisorException.class) // the partition may not answer during the merge
                .untilAsserted(() ->
                        assertThat(cluster.supervisor(1).whereis("made-alone")).isPresent());
        assertThat(ATTEMPTS).as("the other map was merged first").hasValueGreaterThan(1);
        cluster.awaitSettled();
    }

    private void delayBackups() {
        for (int node = 0; node < 3; node++) {
            HazelcastInstance member = cluster.node(node).hazelcast();
            int partition = member.getPartitionService().getPartition(KEY).getPartitionId();
            Util.getNodeEngine(member).getOperationService().execute(new Delay(partition));
        }
    }

    private record Delay(int getPartitionId) implements PartitionSpecificRunnable {
        @Override
        public void run() {
            try {
                Thread.sleep(3_000);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
