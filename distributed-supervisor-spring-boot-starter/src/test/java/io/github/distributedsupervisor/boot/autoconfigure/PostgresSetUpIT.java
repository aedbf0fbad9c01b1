package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import java.io.IOException;
import java.sql.Connection;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts its own PostgreSQL and PgBouncer, which {@code .ci/full postgresql} installs. */
@EnabledIfSystemProperty(named = "postgresql.programs", matches = "true")
class PostgresSetUpIT extends ServerSetUpContract {

    private static PostgresServers servers;

    private String name;

    @BeforeAll
    static void startServer() {
        servers = new PostgresServers();
    }

    @AfterAll
    static void stopServer() {
        servers.close();
    }

    @Override
    TestDatabase createDatabase(String newName) {
        name = newName;
        servers.create(name);
        return servers.admin(name);
    }

    @Override
    void createLogin(String user) {
        sql.execute("CREATE USER " + user + " NOINHERIT");
    }

    @Override
    int sessionsOf(String user) {
        return sql.queryForList("SELECT pid FROM pg_stat_activity WHERE usename = ?", user)
                .size();
    }

    @Override
    String dropIndex(String index) {
        return "DROP INDEX " + index;
    }

    @Override
    String columnsOfDue() {
        return "cluster_name, supervisor_name, phase, due_at, child_name";
    }

    @Override
    String lockAgainstWrites() {
        return "LOCK supervised_child IN SHARE MODE";
    }

    @Override
    String makeSessionReadOnly() {
        return "SET default_transaction_read_only = on";
    }

    private TestDatabase withOption(String option) {
        return new TestDatabase(admin.url() + "?" + option, admin.user(), admin.password());
    }

    private List<String> validIndexes() {
        return sql.queryForList(
                "SELECT pg_get_indexdef(indexrelid) FROM pg_index WHERE indrelid = 'supervised_child'::regclass"
                        + " AND indisvalid ORDER BY 1",
                String.class);
    }

    @Test
    void commitsAreCheckedBehindAPoolerWithOneConnection() throws IOException {
        TABLES.forEach(table -> sql.execute("ALTER TABLE " + table + " OWNER TO shop"));
        List<String> ofScript = validIndexes();
        sql.execute("DROP INDEX supervised_child_due");

        assertCallsOutlastARestart(servers.pooled(name, 1), "distributed-supervisor.store.max-connections=2");

        assertThat(validIndexes()).isEqualTo(ofScript);
    }

    @Test
    void indexesThatTheScriptHasFailedToBuildAreNamedAndBuiltLater() {
        List<String> ofScript = validIndexes();
        sql.execute("ALTER TABLE supervised_child DROP COLUMN due_at; DROP INDEX supervised_child_sleeping");
        sql.execute("INSERT INTO supervised_child SELECT 'shop', 'rooms', md5(n::text), 'cart', 'PASSIVE', false, 1, 1,"
                + " now(), '' FROM generate_series(1, 600000) n");

        assertThat(logOfStart(mode(withOption("options=-c%20statement_timeout=200"))))
                .containsPattern("WARN.*supervised_child_due .*is missing.*statement timeout")
                .containsPattern("WARN.*supervised_child_sleeping .*is missing.*statement timeout");

        assertThat(logOfStart(mode(admin))).doesNotContain("The index");
        assertThat(validIndexes()).isEqualTo(ofScript);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void indexThatAFailedBuildHasLeftInvalidIsReplaced(boolean byNode) {
        List<String> ofScript = validIndexes();
        sql.execute("DROP INDEX supervised_child_due");
        String create = ofScript.get(0).replace("CREATE INDEX", "CREATE INDEX CONCURRENTLY");
        sql.execute((Connection open) -> {
            open.setAutoCommit(false);
            open.createStatement().execute("UPDATE supervised_child SET revision = 1");
            assertThatThrownBy(() ->
                            withOption("options=-c%20lock_timeout=100").sql().execute(create))
                    .hasMessageContaining("lock timeout");
            return null;
        });

        if (byNode) {
            assertThat(logOfStart(mode(admin))).as("it may still be building").contains("is invalid");
            assertThat(logOfStart(
                            mode(admin).withPropertyValues("distributed-supervisor.store.initialize-schema=always")))
                    .doesNotContain("The index");
        } else {
            String log = logOfStart(mode(admin).withPropertyValues(NEVER));
            assertThat(log).contains("is invalid");
            followAdvice(log);
        }

        assertThat(validIndexes()).isEqualTo(ofScript);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(cluster_name, supervisor_name, child_name, child_type) WHERE phase = 'PASSIVE'",
                "(cluster_name, supervisor_name, child_name COLLATE \"C\", child_type) WHERE phase = 'RUNNING'"
            })
    void indexWithAnotherCollationOrConditionIsNotEnough(String definition) {
        sql.execute("DROP INDEX supervised_child_sleeping; CREATE INDEX ours ON supervised_child " + definition);

        assertThat(logOfStart(mode(admin).withPropertyValues(NEVER)))
                .containsPattern("supervised_child_sleeping of the table '.*supervised_child' is missing");
    }

    /** The tables then seem to be missing. */
    @Test
    void userWhoLosesTheSchemaIsReplaced() {
        TestDatabase first = createUser();
        TestDatabase second = createUser();
        AtomicReference<TestDatabase> issued = new AtomicReference<>(first);
        HikariDataSource pool = poolOf(first);
        pool.setCredentialsProvider(() -> Credentials.of(issued.get().user(), ""));
        storeOn(pool).run(context -> {
            ChildRows store = StoreContexts.rowsOf(context);

            issued.set(second);
            sql.execute("REVOKE USAGE ON SCHEMA public FROM PUBLIC; GRANT USAGE ON SCHEMA public TO " + second.user());
            store.save(StoreContexts.ann(1));

            assertThat(savedRevisions()).containsExactly(1L);
        });
    }

    @Test
    void searchPathThatAWrapperExtendsIsNotBypassed() {
        sql.execute("CREATE SCHEMA tenant; ALTER TABLE supervised_child SET SCHEMA tenant");

        storeOn(beginningWith("SET search_path = public, tenant", poolOf(admin)))
                .run(context -> StoreContexts.rowsOf(context).save(StoreContexts.ann(1)));

        assertThat(sql.queryForList("SELECT 1 FROM tenant.supervised_child")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"simple", "extendedForPrepared", "extendedCacheEverything"})
    void eachQueryModeOfTheDriverWorks(String mode) {
        assertCallsOutlastARestart(withOption("preferQueryMode=" + mode));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "spring.jpa.defer-datasource-initialization=false",
                "spring.jpa.defer-datasource-initialization=true"
            })
    void optionOfTheDriverThatCannotWorkIsNamed(String order) {
        assertThatThrownBy(() -> new Replica(withOption("prepareThreshold=-1"), order).close())
                .hasStackTraceContaining(
                        InvalidSupervisorSetupException.class.getName() + ": With prepareThreshold=-1");
    }

    @Test
    void databaseThatOnlyCallsItselfPostgresIsNamed() {
        sql.execute("CREATE FUNCTION public.version() RETURNS text LANGUAGE sql"
                + " AS $$SELECT 'CockroachDB CCL v24.3.0 (x86_64-pc-linux-gnu)'$$");
        TestDatabase pretender = withOption("currentSchema=public,pg_catalog");

        mode(pretender)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .isInstanceOf(InvalidSupervisorSetupException.class)
                        .hasMessageContaining("the database is CockroachDB"));
    }
}
