package io.github.distributedsupervisor.boot.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.map.IMap;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.boot.support.Carts.Cart;
import io.github.distributedsupervisor.boot.support.Carts.Content;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.operations.SavedState;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import io.github.distributedsupervisor.test.ClusterConfigurer;
import io.github.distributedsupervisor.test.SupervisorCluster;
import io.github.distributedsupervisor.test.SupervisorClusterBuilder;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** With and without a database, each operation on a state works, or is refused with the cause. */
@Tag("slow")
class StatesInBothSetUpsTest {

    private static final String NAME = "cart:ann";
    private static final String ADDRESS = "Elm Street";

    enum SetUp {
        MEMORY,
        DATABASE
    }

    private SupervisorCluster start(SetUp setUp, int nodes) {
        SupervisorClusterBuilder builder = SupervisorCluster.builder()
                .nodes(nodes)
                .childTypes(List.of(Carts.CartChild.class))
                .configurer(new ClusterConfigurer() {
                    @Override
                    public void supervisor(DistributedSupervisorBuilder supervisor, int node) {
                        supervisor.startTimeout(Duration.ofSeconds(10));
                    }
                });
        return (setUp == SetUp.DATABASE ? builder.database(Duration.ofMinutes(2)) : builder).start();
    }

    private static Cart quarantined(DistributedSupervisor supervisor) {
        Cart cart = supervisor
                .startChild(ChildSpec.of("cart").name(NAME).intensity(0, Duration.ofMinutes(1)))
                .as(Cart.class);
        cart.add(ADDRESS);
        assertThatThrownBy(() -> cart.crash("as asked")).isInstanceOf(SupervisorException.class);
        await().until(() -> supervisor.whereis(NAME).orElseThrow().status() == ChildStatus.QUARANTINED);
        return cart;
    }

    @ParameterizedTest
    @EnumSource
    void aStateIsReadReplacedAndPurged(SetUp setUp) {
        try (SupervisorCluster cluster = start(setUp, 2)) {
            DistributedSupervisor supervisor = cluster.supervisor(0);
            SupervisorOperations operations = cluster.supervisor(1).operations();
            Cart cart = quarantined(supervisor);
            SavedState read = operations.state(NAME).orElseThrow();
            assertThat(((Content) read.value()).items()).containsExactly(ADDRESS);

            Content repaired = new Content(List.of("tea"), ADDRESS, "");
            operations.replaceState(NAME, read.version(), repaired);
            supervisor.releaseFromQuarantine(NAME);
            assertThat(cart.content()).isEqualTo(repaired);
            assertThat(cart.checkOut("key")).isEqualTo(ADDRESS);

            assertThat(operations.purge(NAME)).isTrue();

            assertThat(operations.state(NAME)).isEmpty();
            assertThat(operations.history(NAME)).isEmpty();
            assertThat(cart.checkOut("key")).isEmpty();
            cluster.verify();
        }
    }

    @Test
    void nothingIsReadOrChangedWhileTheDatabaseWithTheRowsIsDown() {
        try (SupervisorCluster cluster = start(SetUp.DATABASE, 1)) {
            SupervisorOperations operations = cluster.supervisor().operations();
            Cart cart = quarantined(cluster.supervisor());
            String version = operations.state(NAME).orElseThrow().version();
            cluster.database().makeUnavailable();

            for (Runnable operation : List.<Runnable>of(
                    () -> operations.state(NAME),
                    () -> operations.replaceState(NAME, version, new Content(List.of(), "", "")),
                    () -> operations.purge(NAME))) {
                assertThatThrownBy(operation::run)
                        .isInstanceOf(SupervisorException.class)
                        .hasMessageContaining("database");
            }

            cluster.database().makeAvailable();
            await().ignoreExceptions().until(() -> cluster.supervisor().releaseFromQuarantine(NAME));
            assertThat(cart.content().items()).containsExactly(ADDRESS);
        }
    }

    @ParameterizedTest
    @EnumSource
    void anUnreadableEntryIsPurgedOnlyIfTheRowsOwnTheChildren(SetUp setUp) {
        try (SupervisorCluster cluster = start(setUp, 1)) {
            SupervisorOperations operations = cluster.supervisor().operations();
            quarantined(cluster.supervisor());
            IMap<String, Object> records = cluster.node(0).hazelcast().getDistributedObjects().stream()
                    .filter(each -> each instanceof IMap<?, ?> map && map.containsKey(NAME))
                    .map(each -> cluster.node(0).hazelcast().<String, Object>getMap(each.getName()))
                    .findFirst()
                    .orElseThrow();
            records.set(NAME, "damaged");
            assertThat(operations.state(NAME).orElseThrow().problem()).contains("cannot be read");

            if (setUp == SetUp.MEMORY) {
                assertThatThrownBy(() -> operations.purge(NAME))
                        .hasMessageContainingAll(NAME, "cannot be read", "remove the entry", "purge it again");
                records.delete(NAME);
            }
            operations.purge(NAME);

            assertThat(operations.state(NAME)).isEmpty();
            assertThat(cluster.supervisor().child(NAME, Cart.class).content().items())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aNodeThatWasCutOffBringsNoReceiptBack(SetUp setUp) {
        try (SupervisorCluster cluster = start(setUp, 3)) {
            Cart cart = cluster.supervisor(0)
                    .startChild(ChildSpec.of("cart")
                            .name(NAME)
                            .preferredNode(cluster.node(2).name()))
                    .as(Cart.class);
            cart.deliverTo("key", ADDRESS);
            cluster.partition(2);

            await().ignoreExceptions().untilAsserted(() -> {
                cluster.supervisor(0).operations().purge(NAME);
                assertThat(cluster.supervisor(0).nodes()).hasSize(2);
            });
            cluster.heal();
            cluster.awaitSettled();

            cluster.nodes()
                    .forEach(node -> assertThat(node.supervisor().whereis(NAME)).isEmpty());
            assertThat(cluster.supervisor(2).child(NAME, Cart.class).deliverTo("key", "Oak Lane"))
                    .isEqualTo("Oak Lane");
            cluster.verify();
        }
    }

    @Test
    void aTemporaryChildThatSleepsReturnsAfterAStopOfAllNodes() {
        try (SupervisorCluster cluster = start(SetUp.DATABASE, 1)) {
            ChildSpec temporary = ChildSpec.of("cart").restart(Restart.TEMPORARY);
            cluster.supervisor().startChild(temporary.name("cart:awake"));
            cluster.supervisor()
                    .startChild(temporary.name(NAME).passivateAfter(Duration.ofMillis(50)))
                    .as(Cart.class)
                    .add("tea");
            await().until(() -> cluster.supervisor().whereis(NAME).orElseThrow().status() == ChildStatus.PASSIVE);

            cluster.stop(0);
            cluster.start(0);
            cluster.awaitSettled();

            assertThat(cluster.supervisor().child(NAME, Cart.class).content().items())
                    .containsExactly("tea");
            assertThat(cluster.supervisor().whereis("cart:awake")).isEmpty();
        }
    }
}
