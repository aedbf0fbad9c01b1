package io.github.distributedsupervisor.boot.autoconfigure;

import static io.github.distributedsupervisor.boot.autoconfigure.ImpliedSettingsTest.BOTH;
import static io.github.distributedsupervisor.boot.autoconfigure.ImpliedSettingsTest.properties;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.settings.RecordPlace;
import io.github.distributedsupervisor.internal.store.ClusterDatabase;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

/** With {@code defaults: v0.6}, a new cluster begins with rows, and an existing one keeps its records where they are. */
@ExtendWith(OutputCaptureExtension.class)
abstract class ExistingClusterContract {

    final TestDatabase database;
    private final String cluster = UUID.randomUUID().toString();
    private final List<ConfigurableApplicationContext> nodes = new ArrayList<>();
    final ApplicationContextRunner earlier;

    ExistingClusterContract(TestDatabase database) {
        this.database = database;
        this.earlier = ImpliedSettingsTest.stores().withPropertyValues(database.mode(cluster));
    }

    private void assertRecordsAre(RecordPlace place, String settings) {
        earlier.withPropertyValues(properties(settings)).run(context -> {
            ClusterDatabase store = (ClusterDatabase) StoreContexts.storeOf(context, cluster);
            assertThat(store.rowsFor("node").isPresent()).isEqualTo(place == RecordPlace.DATABASE);
            assertThat(context.getBean(DatabaseMode.class).found().records()).isEqualTo(place);
        });
    }

    @Test
    void newClusterGetsRowsUnlessItSaysOtherwise() {
        assertRecordsAre(RecordPlace.MEMORY, "defaults=v0.3");
        assertRecordsAre(RecordPlace.MEMORY, BOTH + " cluster.records=memory");
        assertRecordsAre(RecordPlace.DATABASE, BOTH);
    }

    @ParameterizedTest
    @CsvSource({
        "rooms, 01@elsewhere:5701, MEMORY",
        "rooms, '', MEMORY",
        "another, '', MEMORY",
        "rooms, '~rows ', DATABASE",
        "rooms, ~rows 01@elsewhere:5701, DATABASE"
    })
    void listOfTheClusterDecides(String supervisor, String list, RecordPlace place) {
        String insert = "INSERT INTO supervisor_group (cluster_name, supervisor_name, nodes) VALUES (?, ?, ?)";
        earlier.run(tables -> database.sql().update(insert, cluster, supervisor, list));

        assertRecordsAre(place, BOTH);
        assertRecordsAre(RecordPlace.DATABASE, BOTH + " cluster.records=database");
        assertRecordsAre(RecordPlace.DATABASE, BOTH + " cluster.name=beside-" + cluster);
    }

    @Test
    void childrenOfAStoreWithoutTheModeKeepTheRecordsInMemory() {
        earlier.withPropertyValues(properties("cluster.type=network cluster.lock-directory="))
                .run(context -> StoreContexts.storeOf(context, cluster).save(StoreContexts.ann(1)));

        assertRecordsAre(RecordPlace.MEMORY, BOTH);
    }

    @Test
    @Tag("slow")
    void runningClusterDoesNotSwitchAndCanRollBack(CapturedOutput output) {
        ConfigurableApplicationContext old = node("defaults=v0.3");
        assertThat(output).doesNotContain("This set-up guarantees");

        node(BOTH);
        old.close();
        await().until(() -> !listOfNodes().contains(" "));
        assertThat(output)
                .contains("This cluster keeps its records in memory", "cluster.records=database on all nodes");

        DistributedSupervisor rolledBack = node("defaults=v0.3").getBean(DistributedSupervisor.class);
        await().until(() -> listOfNodes().contains(" ") && rolledBack.nodes().size() == 2);
        assertThat(listOfNodes()).doesNotContain("~rows");
        assertThat(output).doesNotContain("this node has distributed-supervisor.cluster.records=database");
    }

    @AfterEach
    void stopNodes() {
        nodes.forEach(ConfigurableApplicationContext::close);
    }

    private ConfigurableApplicationContext node(String settings) {
        List<String> all = new ArrayList<>(List.of(database.mode(cluster)));
        all.addAll(List.of(properties(settings + " cluster.port=" + Shell.freePort())));
        ConfigurableApplicationContext node = KeeperProcess.start(all);
        nodes.add(node);
        return node;
    }

    private String listOfNodes() {
        return database.sql()
                .queryForObject("SELECT nodes FROM supervisor_group WHERE cluster_name = ?", String.class, cluster);
    }
}
