package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Needs a throw-away MariaDB or MySQL in {@code -Dmariadb.url}. {@code .ci/mariadb} starts one. */
@EnabledIfSystemProperty(named = "mariadb.url", matches = ".+")
class MariaDbSetUpIT extends ServerSetUpContract {

    private final TestDatabase root = TestDatabase.mariadb();
    private String name;

    @Override
    TestDatabase createDatabase(String newName) {
        name = newName;
        root.sql().execute("CREATE DATABASE " + name);
        return new TestDatabase(root.url().replaceFirst("\\w+$", name), root.user(), root.password());
    }

    @AfterEach
    void resetServer() {
        root.sql().execute("SET GLOBAL autocommit = 1, GLOBAL init_connect = '', GLOBAL completion_type = 0");
        closePools();
        root.sql().execute("DROP DATABASE " + name);
    }

    @Override
    int sessionsOf(String user) {
        return sql.queryForList("SELECT id FROM information_schema.processlist WHERE user = ?", user)
                .size();
    }

    @Override
    String dropIndex(String index) {
        return "ALTER TABLE supervised_child DROP INDEX " + index;
    }

    @Override
    String lockAgainstWrites() {
        return "LOCK TABLES supervised_child READ";
    }

    @Override
    String makeSessionReadOnly() {
        return "SET SESSION TRANSACTION READ ONLY";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "autocommit = 0",
                "autocommit = 0, GLOBAL completion_type = 'CHAIN'",
                "autocommit = 0, GLOBAL completion_type = 'RELEASE'",
                "init_connect = 'SET autocommit = 0'",
                "init_connect = 'START TRANSACTION'"
            })
    void callsOutlastARestartWhateverTheServerDoesWithNewSessions(String setting) {
        TestDatabase user = createUser();
        sql.execute("SET GLOBAL " + setting);

        assertCallsOutlastARestart(user, NEVER);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hikari.connection-init-sql=SET autocommit = 0",
                "hikari.connection-init-sql=BEGIN",
                "hikari.data-source-properties.sessionVariables=autocommit=0"
            })
    void callsOutlastARestartWhateverThePoolDoesWithNewSessions(String setting) {
        assertCallsOutlastARestart(createUser(), NEVER, "spring.datasource." + setting);
    }

    @Test
    void poolForTheStoreCommitsAlthoughItsDriverTrustsItsOwnState() {
        sql.execute("SET GLOBAL autocommit = 0");
        HikariDataSource pool = poolOf(admin);
        pool.addDataSourceProperty("useLocalSessionState", "true");

        StoreContexts.runner()
                .withPropertyValues(NEVER)
                .withBean("supervisorStoreDataSource", DataSource.class, () -> pool)
                .run(context -> StoreContexts.rowsOf(context).save(StoreContexts.ann(1)));

        assertThat(savedRevisions()).containsExactly(1L);
    }

    @Test
    void writesThatArriveInAnotherPlaceStopTheStart() {
        sql.execute(
                "CREATE TRIGGER elsewhere BEFORE INSERT ON supervised_child FOR EACH ROW SET NEW.cluster_name = 'x'");

        mode(admin)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("another connection does not see it"));
    }

    @Test
    void indexThatIsSwitchedOffIsReported() {
        sql.execute("ALTER TABLE supervised_child ALTER INDEX supervised_child_due "
                + (root.url().startsWith("jdbc:mysql:") ? "INVISIBLE" : "IGNORED"));

        String log = logOfStart(mode(admin));

        assertThat(log).contains("is invalid or switched off");
        followAdvice(log);
        assertThat(logOfStart(mode(admin))).doesNotContain("index");
    }
}
