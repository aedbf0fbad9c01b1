package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import com.hazelcast.config.EvictionConfig;
import com.hazelcast.config.EvictionPolicy;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MergePolicyConfig;
import com.hazelcast.config.NearCacheConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.exception.UnfitHazelcastException;
import io.github.distributedsupervisor.exception.UnfitHazelcastException.Reason;
import io.github.distributedsupervisor.internal.records.RecordMergePolicy;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A supervisor refuses an unsuitable Hazelcast instance and reports the reason. */
class UnfitHazelcastTest {

    private final Config config = TestCluster.config("unfit-" + UUID.randomUUID());
    private HazelcastInstance hazelcast;

    @AfterEach
    void stop() {
        hazelcast.getLifecycleService().terminate();
    }

    private void refused(Reason reason, String... parts) {
        assertThatThrownBy(() -> DistributedSupervisor.builder(hazelcast).build())
                .isInstanceOfSatisfying(UnfitHazelcastException.class, e -> {
                    assertThat(e.reason()).isEqualTo(reason);
                    assertThat(e).hasMessageContainingAll(parts);
                });
    }

    private void refusedMap(Consumer<MapConfig> lossy, String why) {
        MapConfig map = new MapConfig("default.children");
        map.getMergePolicyConfig().setPolicy(RecordMergePolicy.class.getName());
        lossy.accept(map);
        hazelcast = Hazelcast.newHazelcastInstance(config.addMapConfig(map));
        refused(Reason.LOSES_RECORDS, "'default.children'", why);
        hazelcast.getLifecycleService().terminate();
    }

    @Test
    void refusesAMapThatLosesRecords() {
        refusedMap(map -> map.setTimeToLiveSeconds(60), "without eviction");
        refusedMap(map -> map.setMaxIdleSeconds(60), "without eviction");
        refusedMap(map -> map.setNearCacheConfig(new NearCacheConfig()), "without eviction");
        refusedMap(
                map -> map.setEvictionConfig(new EvictionConfig()
                        .setEvictionPolicy(EvictionPolicy.LRU)
                        .setSize(100)),
                "without eviction");
        refusedMap(map -> map.setBackupCount(0), "a backup");
        refusedMap(map -> map.setMergePolicyConfig(new MergePolicyConfig()), RecordMergePolicy.class.getName());
    }

    @Test
    void refusesWildcardMapThatLosesRecords() {
        hazelcast = Hazelcast.newHazelcastInstance(config.addMapConfig(new MapConfig("*").setTimeToLiveSeconds(60)));
        refused(Reason.LOSES_RECORDS, "'default.children'", "configured as '*'", "without eviction");
    }

    @Test
    void namedMapOverridesUnfitWildcard() {
        MapConfig map = new MapConfig("default.children");
        map.getMergePolicyConfig().setPolicy(RecordMergePolicy.class.getName());
        config.addMapConfig(new MapConfig("*").setTimeToLiveSeconds(60)).addMapConfig(map);
        hazelcast = Hazelcast.newHazelcastInstance(config);

        DistributedSupervisor.builder(hazelcast).build().close();
    }

    @Test
    void refusesAMemberWhoseMergesCanFail() {
        String property = "hazelcast.operation.fail.on.indeterminate.state";
        hazelcast = Hazelcast.newHazelcastInstance(config.setProperty(property, "true"));
        refused(Reason.FAILING_MERGES, property);
    }

    @Test
    void refusesALiteMember() {
        hazelcast = Hazelcast.newHazelcastInstance(config.setLiteMember(true));
        refused(Reason.LITE_MEMBER, "lite member");
    }

    @Test
    void refusesASecondSupervisorOfTheSameName() {
        hazelcast = Hazelcast.newHazelcastInstance(config);
        try (DistributedSupervisor first =
                DistributedSupervisor.builder(hazelcast).build()) {
            refused(Reason.NAME_IN_USE, "'" + first.name() + "'");
        }
    }
}
