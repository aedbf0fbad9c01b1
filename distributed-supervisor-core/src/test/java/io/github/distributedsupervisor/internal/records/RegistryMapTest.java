package io.github.distributedsupervisor.internal.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.instance.impl.HazelcastInstanceImpl;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.dynamicconfig.ClusterWideConfigurationService;
import com.hazelcast.internal.dynamicconfig.ConfigurationService;
import com.hazelcast.map.impl.MapService;
import io.github.distributedsupervisor.TestCluster;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** The member merges into another cluster while a supervisor opens its map. */
class RegistryMapTest {

    private static final HazelcastInstanceImpl MEMBER = ((HazelcastInstanceProxy)
                    Hazelcast.newHazelcastInstance(TestCluster.config("merging-" + UUID.randomUUID())))
            .getOriginal();

    @AfterAll
    static void stop() {
        MEMBER.getLifecycleService().terminate();
    }

    /** The step of a merge that drops the added configurations. */
    private static void dropConfigurations() {
        MEMBER.node
                .getNodeEngine()
                .<ClusterWideConfigurationService>getService(ConfigurationService.SERVICE_NAME)
                .reset();
    }

    /** Returns the member, which runs an action after the first configuration that is added. */
    private static HazelcastInstance afterAdding(Runnable action) {
        AtomicBoolean first = new AtomicBoolean(true);
        Config config = new Config() {
            @Override
            public MapConfig findMapConfig(String name) {
                return MEMBER.getConfig().findMapConfig(name);
            }

            @Override
            public Config addMapConfig(MapConfig map) {
                MEMBER.getConfig().addMapConfig(map);
                if (first.getAndSet(false)) {
                    action.run();
                }
                return this;
            }
        };
        return (HazelcastInstance) Proxy.newProxyInstance(
                RegistryMapTest.class.getClassLoader(),
                new Class<?>[] {HazelcastInstance.class},
                (proxy, method, arguments) ->
                        method.getName().equals("getConfig") ? config : method.invoke(MEMBER, arguments));
    }

    private static void assertOwnConfigurationIsInUse(String supervisor) {
        MapConfig used = MEMBER.node
                .getNodeEngine()
                .<MapService>getService(MapService.SERVICE_NAME)
                .getMapServiceContext()
                .getMapContainer(supervisor + ".children")
                .getMapConfig();
        assertThat(used.getBackupCount()).isEqualTo(2);
        assertThat(used.getMergePolicyConfig().getPolicy()).isEqualTo(RecordMergePolicy.class.getName());
    }

    @Test
    void addsAConfigurationAgainThatAMergeHasDropped() {
        RegistryMap.open(afterAdding(RegistryMapTest::dropConfigurations), "dropped", 2, true);

        assertOwnConfigurationIsInUse("dropped");
    }

    @Test
    void waitsForTheEndOfAMergeThatIsAboutToDropIt() {
        CompletableFuture<Boolean> merging = new CompletableFuture<>();
        HazelcastInstance member = afterAdding(() -> {
            MEMBER.getLifecycleService().fireLifecycleEvent(LifecycleState.MERGING);
            merging.complete(true);
        });

        CompletableFuture<?> opened = CompletableFuture.supplyAsync(() -> RegistryMap.open(member, "waiting", 2, true));
        await().until(merging::isDone);
        await().during(Duration.ofMillis(300)).until(() -> !opened.isDone());
        dropConfigurations();
        MEMBER.getLifecycleService().fireLifecycleEvent(LifecycleState.MERGED);

        assertThat(opened).succeedsWithin(Duration.ofSeconds(10));
        assertOwnConfigurationIsInUse("waiting");
    }
}
