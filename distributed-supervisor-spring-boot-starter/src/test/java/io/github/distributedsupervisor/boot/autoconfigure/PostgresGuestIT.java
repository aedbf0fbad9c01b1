package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** Starts its own PostgreSQL and PgBouncer, which {@code .ci/full postgresql} installs. */
@EnabledIfSystemProperty(named = "postgresql.programs", matches = "true")
class PostgresGuestIT extends GuestContract {

    private static final int RESERVED = 3;

    private final PostgresServers servers = new PostgresServers();

    @Override
    void stopServer() {
        servers.close();
    }

    @Override
    TestDatabase create(String name) {
        return servers.create(name);
    }

    @Override
    TestDatabase admin(String name) {
        return servers.admin(name);
    }

    /** The pauses stand for the other tables of an application, which take time to load and to index. */
    @Override
    void dump(String name, String tables) {
        servers.run("pg_dump --clean --if-exists " + (tables.isEmpty() ? "" : "-t " + tables) + " " + name
                + " | sed 's/^COPY /SELECT pg_sleep(0.5);\\nCOPY /' > dump.sql");
    }

    @Override
    void restore(String name) {
        servers.run("psql -X -v ON_ERROR_STOP=1 -f dump.sql " + name);
    }

    @Override
    int connections() {
        return admin("postgres")
                .sql()
                .queryForList("SELECT pid FROM pg_stat_activity WHERE usename = 'shop'")
                .size();
    }

    @Override
    void allowConnections(int count) {
        servers.restart("-c max_connections=" + (count + RESERVED));
    }

    @Override
    String lockAgainstWrites(String tables) {
        return "LOCK " + tables + " IN SHARE MODE";
    }

    @Override
    void slowDownLogins(Relay relay) {
        servers.restart("-c pre_auth_delay=2");
    }

    @Test
    void noSettingOutlivesItsTransactionBehindAPooler() throws IOException {
        TestDatabase direct = create("shop");
        direct.sql()
                .execute(
                        "ALTER DATABASE shop SET default_transaction_isolation = serializable; ALTER DATABASE shop SET synchronous_commit = off");
        String query =
                "SELECT name || '=' || setting FROM pg_settings WHERE name NOT IN ('application_name', 'extra_float_digits', 'search_path')";
        List<String> usual = direct.sql().queryForList(query, String.class);
        List<Replica> nodes = startTwo(servers.pooled("shop", 2), 10);

        try (Increments calls = new Increments(10, counter -> nodes.get(0).add(counter, 1))) {
            calls.awaitAnswers();
            JdbcTemplate application = nodes.get(0).context.getBean(JdbcTemplate.class);
            for (int i = 0; i < 100; i++) {
                assertThat(application.queryForList(query, String.class))
                        .filteredOn(each -> !usual.contains(each))
                        .isEmpty();
            }
        }
        assertThat(usual).contains("transaction_isolation=serializable");
    }

    /** Only a session that the node has for itself keeps the settings, so that a write needs no transaction around it. */
    @ParameterizedTest
    @CsvSource({
        "false, off, on, true",
        "false, on, on, true",
        "false, remote_apply, remote_apply, false",
        "true, off, on, false"
    })
    void eachWriteHasItsSettings(boolean pooled, String commits, String used, boolean ofSession) throws IOException {
        TestDatabase direct = create("shop");
        direct.sql()
                .execute("ALTER DATABASE shop SET default_transaction_isolation = serializable;"
                        + " ALTER DATABASE shop SET synchronous_commit = " + commits);
        Replica node = startTwo(pooled ? servers.pooled("shop", 2) : direct, 1).get(0);
        direct.sql().execute("""
                CREATE TABLE seen (settings TEXT, of_session BOOLEAN);
                CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                  INSERT INTO seen SELECT concat_ws(', ', current_setting('transaction_isolation'),
                    current_setting('lock_timeout'), current_setting('statement_timeout'),
                    current_setting('client_min_messages'), current_setting('synchronous_commit')),
                    current_setting('default_transaction_isolation') <> 'serializable';
                  RETURN NEW; END $$;
                CREATE TRIGGER note BEFORE UPDATE ON supervised_child FOR EACH ROW EXECUTE FUNCTION note()""");

        try (Increments calls = new Increments(1, counter -> node.add(counter, 1))) {
            calls.awaitAnswers();
        }

        assertThat(direct.sql().queryForList("SELECT DISTINCT settings FROM seen", String.class))
                .containsExactly("read committed, 900ms, 9s, warning, " + used);
        assertThat(direct.sql().queryForList("SELECT DISTINCT of_session FROM seen", Boolean.class))
                .containsExactly(ofSession);
    }

    /** An administrator who cancels the waiting commits makes them succeed without the replica. */
    @ParameterizedTest
    @CsvSource({"on, false", "local, true"})
    void onlyWhatTheReplicaHasIsConfirmed(String commits, boolean cancels) throws Exception {
        create("shop").sql().execute("ALTER DATABASE shop SET synchronous_commit = " + commits);
        servers.addSynchronousReplica();
        TestDatabase either = new TestDatabase(
                "jdbc:postgresql://127.0.0.1:" + servers.port + ",127.0.0.1:" + servers.replicaPort
                        + "/shop?targetServerType=primary",
                "shop",
                "");
        List<Replica> nodes = startTwo(either, 5);
        try (Increments calls = new Increments(5, counter -> nodes.get(0).add(counter, 1))) {
            calls.awaitAnswers();
            servers.run("pg_ctl -D replica -m fast -w stop");
            AtomicInteger open = new AtomicInteger(30);
            Set<Integer> confirmed = ConcurrentHashMap.newKeySet();
            BusyDatabaseContract.together(31, number -> {
                if (number == 30) {
                    await().until(() -> {
                        cancelWaitingCommits(cancels);
                        return open.get() == 0;
                    });
                    return;
                }
                if (catchThrowable(() -> nodes.get(number % 2).startCounter(100 + number)) == null) {
                    confirmed.add(number);
                }
                open.decrementAndGet();
            });
            assertThat(confirmed).as("confirmed starts").isEmpty();
            assertConnectionsStayLimited(Duration.ofSeconds(cancels ? 1 : 30));
            await().untilAsserted(
                            () -> assertThat(nodes.get(0).health()).contains("STORE_BEHIND", "synchronous replica"));

            servers.run("pg_ctl -D primary -m immediate -w stop");
            servers.startReplica();
            servers.run("pg_ctl -D replica -w promote");

            calls.awaitAnswers();
        }
        Replica added = start(either);
        added.awaitActiveAmong(3);
        added.startCounter(100);
    }

    private void cancelWaitingCommits(boolean cancels) {
        admin("postgres")
                .sql()
                .queryForList(
                        "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND ?",
                        cancels);
    }

    @Test
    void durableChildrenAnswerWhileEachSaveTakesTwoSeconds() {
        TestDatabase database = create("shop");
        List<Replica> nodes = startTwo(database, 27);
        database.sql()
                .execute(
                        "CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(2); RAISE WARNING ''slow''; RETURN NULL; END'; CREATE TRIGGER slow BEFORE UPDATE ON supervised_child EXECUTE FUNCTION slow()");

        try (Increments calls = new Increments(27, counter -> nodes.get(0).add(counter, 1))) {
            calls.awaitAnswers();
        }
        database.sql().execute("DROP TRIGGER slow ON supervised_child");
    }
}
