package io.github.distributedsupervisor.boot.internal.setup;

import static io.github.distributedsupervisor.boot.internal.setup.ClusterType.DATABASE;
import static io.github.distributedsupervisor.boot.internal.setup.ClusterType.NETWORK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.distributedsupervisor.boot.internal.setup.SetUpRules.Database;
import io.github.distributedsupervisor.boot.internal.setup.SetUpRules.Facts;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each row of the choice, with facts that the rows below it would decide otherwise. */
class SetUpRulesTest {

    private static final String MEMBERS = "distributed-supervisor.cluster.members";
    private static final String CLOUD = "KUBERNETES";
    private static final Database NO_JDBC = new Database(List.of(), false, false);
    private static final Database NONE = new Database(List.of(), false, true);
    private static final Database ONE = new Database(List.of("orders"), true, true);
    private static final Database TWO = new Database(List.of("orders", "reports"), false, true);

    private static String refusalOf(Facts facts) {
        InvalidSupervisorSetupException refusal =
                assertThrows(InvalidSupervisorSetupException.class, () -> SetUpRules.choose(facts));
        return refusal.getMessage() + " " + refusal.action();
    }

    @Test
    void typeDecides() {
        assertThat(SetUpRules.choose(new Facts(DATABASE, MEMBERS, false, false, ONE, CLOUD)))
                .hasToString("database, because distributed-supervisor.cluster.type is 'database'");
        for (Database database : List.of(NO_JDBC, NONE, ONE, TWO)) {
            assertThat(SetUpRules.choose(new Facts(NETWORK, null, false, false, database, CLOUD)))
                    .hasToString("memory, because distributed-supervisor.cluster.type is 'network'");
        }
    }

    @Test
    void typeDatabaseNeverFallsBack() {
        assertThat(refusalOf(new Facts(DATABASE, MEMBERS, false, false, NONE, null)))
                .contains("has no DataSource");
        assertThat(refusalOf(new Facts(DATABASE, null, false, false, NO_JDBC, null)))
                .contains("lacks spring-boot-starter-jdbc");
        assertThat(refusalOf(new Facts(DATABASE, null, false, false, TWO, null)))
                .contains("several");
    }

    @Test
    void membersMeanMemoryAlsoBesideADataSource() {
        for (Database database : List.of(NO_JDBC, NONE, ONE, TWO)) {
            assertThat(SetUpRules.choose(new Facts(null, MEMBERS, false, false, database, CLOUD)))
                    .hasToString("memory, because " + MEMBERS + " is set");
        }
    }

    @Test
    void dataSourceMeansDatabase() {
        assertThat(SetUpRules.choose(new Facts(null, null, false, false, ONE, CLOUD)))
                .hasToString("database, because the application has the DataSource 'orders'");
    }

    @Test
    void severalCandidatesAreRefusedWithTheChoices() {
        assertThat(refusalOf(new Facts(null, null, false, false, TWO, null)))
                .contains("[orders, reports]", "@Primary", "supervisorStoreDataSource", "cluster.type=network");
    }

    @Test
    void databaseWithoutTheJdbcModuleIsRefused() {
        for (Database database :
                List.of(new Database(List.of(), true, false), new Database(List.of("own"), false, false))) {
            assertThat(refusalOf(new Facts(null, null, false, false, database, null)))
                    .contains("Add spring-boot-starter-jdbc");
        }
    }

    @Test
    void cloudPlatformWithoutADataSourceIsRefused() {
        assertThat(refusalOf(new Facts(null, null, false, false, NO_JDBC, CLOUD)))
                .contains(CLOUD, MEMBERS, "only one replica", "cluster.type=network");
    }

    @Test
    void noDataSourceMeansMemory() {
        for (Database database : List.of(NO_JDBC, NONE)) {
            assertThat(SetUpRules.choose(new Facts(null, null, false, false, database, null)))
                    .hasToString("memory, because the application has no DataSource");
        }
    }

    @Test
    void storeIsIgnoredUnlessThatWouldHideItsChildren() {
        assertThat(SetUpRules.choose(new Facts(null, null, true, false, ONE, null))
                        .isDatabase())
                .isTrue();
        assertThat(SetUpRules.choose(new Facts(DATABASE, MEMBERS, true, false, ONE, null))
                        .isDatabase())
                .isTrue();

        assertThat(List.of(
                        refusalOf(new Facts(null, MEMBERS, true, false, ONE, null)),
                        refusalOf(new Facts(NETWORK, null, true, false, ONE, null))))
                .allSatisfy(text -> assertThat(text).contains("store.type", "stop all nodes", "cluster.type=database"));
        assertThat(refusalOf(new Facts(null, null, true, false, NONE, null))).contains("has no DataSource");
    }

    @Test
    void urlWithoutADataSourceIsRefused() {
        assertThat(refusalOf(new Facts(null, null, false, false, new Database(List.of(), true, true), null)))
                .contains("has no DataSource", "R2DBC", "cluster.type=network");
    }

    @Test
    void storeOnANetworkOfTheApplicationNeedsTheUpgradeStep() {
        assertThat(refusalOf(new Facts(null, null, true, true, ONE, null)))
                .contains("stop all nodes", "cluster.type=database");
        assertThat(SetUpRules.choose(new Facts(DATABASE, null, true, true, ONE, null))
                        .isDatabase())
                .isTrue();
        assertThat(SetUpRules.choose(new Facts(null, null, false, true, ONE, null))
                        .isDatabase())
                .isTrue();
    }
}
