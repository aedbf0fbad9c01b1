package io.github.distributedsupervisor.boot.autoconfigure;

import static io.github.distributedsupervisor.boot.autoconfigure.StoreContexts.ann;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** Users that are replaced, and scripts that have not run to their end. Each database must pass these tests. */
@ExtendWith(OutputCaptureExtension.class)
abstract class SetUpContract {

    static final String NEVER = "distributed-supervisor.store.initialize-schema=never";
    static final String UNCHECKED = "without having checked";
    static final String SHARES = "shares the connections of the application";
    static final List<String> TABLES = List.of(
            "supervised_child", "supervisor_group", "supervisor_member", "supervised_message", "supervised_receipt");

    /** A database with all tables, for a user who may do everything. */
    TestDatabase admin;

    JdbcTemplate sql;
    CapturedOutput output;
    private final List<HikariDataSource> pools = new ArrayList<>();

    abstract TestDatabase createDatabase(String name);

    /** How many sessions a user has. */
    abstract int sessionsOf(String user);

    abstract String dropIndex(String name);

    /** The columns of an index that can take the place of {@code supervised_child_due}. */
    String columnsOfDue() {
        return "phase, cluster_name, supervisor_name, due_at, child_name";
    }

    void createLogin(String user) {
        sql.execute("CREATE USER " + user);
    }

    /** For a database that takes only columns without nulls into a primary key. */
    void requireKeyColumns(String table) {}

    static String newName() {
        return "n" + UUID.randomUUID().toString().substring(0, 8);
    }

    @BeforeEach
    void createTables(CapturedOutput captured) {
        output = captured;
        admin = createDatabase(newName());
        sql = admin.sql();
        assertThat(logOfStart(mode(admin))).doesNotContain("index", "primary key", UNCHECKED);
    }

    @AfterEach
    void closePools() {
        pools.forEach(HikariDataSource::close);
    }

    /** A user with the rights that the manual asks for. */
    TestDatabase createUser() {
        String user = newName();
        createLogin(user);
        TABLES.forEach(table -> sql.execute("GRANT SELECT, INSERT, UPDATE, DELETE ON " + table + " TO " + user));
        return new TestDatabase(admin.url().replaceFirst(";DB_CLOSE_DELAY=-1", ""), user, "");
    }

    void revoke(TestDatabase user) {
        TABLES.forEach(
                table -> sql.execute("REVOKE SELECT, INSERT, UPDATE, DELETE ON " + table + " FROM " + user.user()));
    }

    HikariDataSource poolOf(TestDatabase database) {
        HikariDataSource pool = new HikariDataSource();
        pools.add(pool);
        pool.setJdbcUrl(database.url());
        pool.setUsername(database.user());
        pool.setPassword(database.password());
        pool.setMaximumPoolSize(2);
        pool.setMinimumIdle(0);
        return pool;
    }

    static ApplicationContextRunner mode(TestDatabase database) {
        return StoreContexts.runner().withPropertyValues(database.mode("shop"));
    }

    static ApplicationContextRunner storeOn(DataSource dataSource) {
        return StoreContexts.runner().withPropertyValues(NEVER).withBean(DataSource.class, () -> dataSource);
    }

    String logOfStart(ApplicationContextRunner application) {
        int before = output.getOut().length();
        application.run(context -> assertThat(context).hasNotFailed());
        return output.getOut().substring(before);
    }

    /** Runs the statements with which the warnings end. */
    void followAdvice(String log) {
        Matcher advice = Pattern.compile("run: (.*)").matcher(log);
        assertThat(log).contains("run: ");
        while (advice.find()) {
            Stream.of(advice.group(1).split("; ", -1)).forEach(sql::execute);
        }
    }

    List<Long> savedRevisions() {
        return sql.queryForList("SELECT revision FROM supervised_child", Long.class);
    }

    // ---- commits

    @Test
    void checkOfCommitsNeedsFewRightsAndConnectionsAndLeavesNoRow() {
        String log = logOfStart(mode(createUser())
                .withPropertyValues(
                        NEVER,
                        "distributed-supervisor.store.max-connections=2",
                        "spring.datasource.hikari.maximum-pool-size=1"));

        assertThat(log).doesNotContain(UNCHECKED, SHARES, "index", "primary key");
        assertThat(log).containsOnlyOnce("share one connection with background work");
        assertThat(savedRevisions()).isEmpty();
    }

    // ---- users

    @Test
    void connectionsFollowTheUserOfThePool() {
        TestDatabase first = createUser();
        TestDatabase second = createUser();
        HikariDataSource pool = poolOf(first);
        storeOn(pool).run(context -> {
            ChildRows store = StoreContexts.rowsOf(context);
            store.save(ann(1));

            pool.getHikariConfigMXBean().setUsername(second.user());
            pool.getHikariPoolMXBean().softEvictConnections();

            await().until(() -> store.names().size() == 1 && sessionsOf(first.user()) == 0);
        });
    }

    @Test
    void revokedUserOfAProviderFailsNoSave() {
        TestDatabase first = createUser();
        AtomicReference<TestDatabase> issued = new AtomicReference<>(first);
        HikariDataSource pool = poolOf(first);
        pool.setCredentialsProvider(() -> Credentials.of(issued.get().user(), ""));
        storeOn(pool).run(context -> {
            ChildRows store = StoreContexts.rowsOf(context);
            store.save(ann(1));

            issued.set(createUser());
            revoke(first);
            store.save(ann(2));

            assertThat(savedRevisions()).containsExactly(2L);
        });
    }

    @Test
    void connectionsFollowAnotherPoolBehindTheSameWrapper() {
        TestDatabase first = createUser();
        DelegatingDataSource wrapper = new DelegatingDataSource(poolOf(first));
        storeOn(wrapper).run(context -> {
            ChildRows store = StoreContexts.rowsOf(context);
            store.save(ann(1));

            wrapper.setTargetDataSource(poolOf(createUser()));
            revoke(first);
            store.save(ann(2));

            assertThat(savedRevisions()).containsExactly(2L);
        });
    }

    @Test
    void rightThatIsReallyMissingCausesFewLogins() {
        TestDatabase user = createUser();
        AtomicInteger logins = new AtomicInteger();
        HikariDataSource pool = poolOf(user);
        pool.setCredentialsProvider(() -> {
            logins.incrementAndGet();
            return Credentials.of(user.user(), "");
        });
        storeOn(pool).run(context -> {
            ChildRows store = StoreContexts.rowsOf(context);
            sql.execute("REVOKE INSERT, UPDATE ON supervised_child FROM " + user.user());
            logins.set(0);
            long began = System.nanoTime();

            for (int i = 0; i < 100; i++) {
                assertThatThrownBy(() -> store.save(ann(1))).hasMessageFindingMatch("denied|rights");
            }

            long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();
            assertThat((long) logins.get()).isBetween(1L, 1 + seconds / 5);
            sql.execute("GRANT INSERT, UPDATE ON supervised_child TO " + user.user());
            store.save(ann(2));
            assertThat(savedRevisions()).containsExactly(2L);
        });
    }

    // ---- indexes

    @Test
    void missingIndexIsCreatedAtTheNextStart() {
        sql.execute(dropIndex("supervised_child_due"));

        assertThat(logOfStart(mode(admin))).doesNotContain("The index");

        sql.execute(dropIndex("supervised_child_due")); // fails unless it is back
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void missingIndexIsNamedWithItsStatementIfItCannotBeCreated(boolean tries) {
        sql.execute(dropIndex("supervised_child_due"));

        String log = logOfStart(tries ? mode(createUser()) : mode(admin).withPropertyValues(NEVER));

        assertThat(log)
                .containsPattern("WARN.*The index supervised_child_due of the table '.*supervised_child' is missing");
        assertThat(log.contains("could not create it")).isEqualTo(tries);
        followAdvice(log);
        assertThat(logOfStart(mode(admin))).doesNotContain("index");
    }

    @Test
    void indexWithAnotherNameAndMoreColumnsIsEnough() {
        sql.execute(dropIndex("supervised_child_due"));
        sql.execute("CREATE INDEX ours ON supervised_child (" + columnsOfDue() + ", revision)");

        assertThat(logOfStart(mode(admin))).doesNotContain("index");
    }

    @Test
    void indexThatOnlyHasTheNameIsReportedAndKept() {
        sql.execute(dropIndex("supervised_child_due"));
        sql.execute("CREATE INDEX supervised_child_due ON supervised_child (due_at)");

        String log = logOfStart(mode(admin));

        assertThat(log).contains("has another definition");
        followAdvice(log);
        assertThat(logOfStart(mode(admin))).doesNotContain("index");
    }

    @Test
    void indexesOfAnotherTableInAnotherSchemaAreFoundAndCreated() {
        String schema = newName();
        sql.execute("CREATE SCHEMA " + schema);
        sql.execute("CREATE TABLE " + schema + ".kids AS SELECT * FROM supervised_child");
        requireKeyColumns(schema + ".kids");
        ApplicationContextRunner application =
                mode(admin).withPropertyValues("distributed-supervisor.store.table=" + schema + ".kids");

        sql.execute("CREATE UNIQUE INDEX kids_other ON " + schema + ".kids (child_name, revision)");

        application.run(context -> {
            assertThat(context).getFailure().rootCause().hasMessageContaining(".kids] lack their primary keys");
            followAdvice(((InvalidSupervisorSetupException)
                            NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure()))
                    .action());
        });

        assertThat(logOfStart(application.withPropertyValues(NEVER))).contains("The index kids_due");
        assertThat(logOfStart(application)).doesNotContain("The index");
        assertThat(logOfStart(application.withPropertyValues(NEVER))).doesNotContain("index", "primary key");
    }
}
