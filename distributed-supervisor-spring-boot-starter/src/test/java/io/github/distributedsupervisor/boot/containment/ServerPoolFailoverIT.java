package io.github.distributedsupervisor.boot.containment;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.autoconfigure.Relay;
import io.github.distributedsupervisor.boot.internal.jdbc.StoreDatabase;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.DriverSession;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Sessions;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.TablePlace;
import io.github.distributedsupervisor.boot.internal.jdbc.pool.SilentConnections;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.StatementCallback;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The application's pool after a failover of the database, with the default URL. */
@EnabledIf(Clusters.HAS_SERVER)
class ServerPoolFailoverIT extends RunningPlant {

    private static final boolean POSTGRES = System.getProperty("postgresql.url") != null;
    private static final String URL = System.getProperty(POSTGRES ? "postgresql.url" : "mariadb.url");
    private static final String USER = POSTGRES ? "postgres" : "root";
    private static final int POOL_SIZE = 10;
    private static final int CONCURRENCY = 4;
    private static final List<String> WORK =
            List.of("message", "reminder", "listener", "service", "auto-commit", "transactional-job");

    private final JdbcTemplate direct = new JdbcTemplate(new DriverManagerDataSource(URL, USER, ""));
    private Relay relay;

    @Override
    List<String> database() {
        try {
            relay = new Relay(URL);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.of(
                "spring.datasource.url=" + relay.url(),
                "distributed-supervisor.messages.concurrency=2",
                "distributed-supervisor.messages.types.third.concurrency=1",
                "distributed-supervisor.messages.types.wide.concurrency=1",
                "spring.threads.virtual.enabled=true", // has an effect since Java 21
                "spring.datasource.username=" + USER,
                "spring.datasource.hikari.maximum-pool-size=" + POOL_SIZE);
    }

    @AfterEach
    void endHangingWork() {
        relay.endSilentConnections();
    }

    @AfterAll
    @Override
    void stop() {
        super.stop();
        assertThatCode(relay::close).doesNotThrowAnyException();
    }

    /** Waits for a pool of sound connections. */
    private void settle() {
        HikariPoolMXBean pool = bean(HikariDataSource.class).getHikariPoolMXBean();
        pool.softEvictConnections();
        await().until(() ->
                pool.getTotalConnections() == POOL_SIZE && health().getStatus().equals(Status.UP));
    }

    /** The hanging work holds all places of its kind, and hanging requests hold the rest of the pool. */
    @ParameterizedTest
    @ValueSource(strings = {"listener", "service", "auto-commit", "message"})
    void allWorkFlowsAfterASilentFailover(String work) {
        settle();
        int hanging = work.equals("message") ? 2 : CONCURRENCY;
        Gate gate = new Gate();
        for (int i = 0; i < hanging; i++) {
            submit(work, work + i, gate::insertRow);
        }
        List<CompletableFuture<Void>> requests = gate.fillPoolBeside(hanging);

        gate.failOver(true);

        await().until(() -> requests.stream().allMatch(CompletableFuture::isCompletedExceptionally));
        AtomicInteger others = new AtomicInteger();
        WORK.forEach(other -> submit(other, () -> {
            jdbc.execute("select 1");
            others.incrementAndGet();
        }));
        await().until(() -> others.get() >= WORK.size() && rows() == hanging);
        cluster.awaitMessages();
        assertThat(rows()).isEqualTo(hanging);
    }

    /** The node cannot close these connections, just as it cannot behind a pooler. */
    @Test
    void otherWorkFlowsBesideSilentConnectionsWhoseSessionsExist() {
        settle();
        Gate gate = new Gate();
        for (int i = 0; i < CONCURRENCY; i++) {
            submit("service", gate::insertRow);
        }
        await().until(() -> gate.arrived.get() == CONCURRENCY);
        Sessions sessions = new Sessions(bean(StoreDatabase.class).statements());
        long lost = sessions.lostByStore();

        gate.failOver(false);
        bean(HikariDataSource.class).getHikariPoolMXBean().softEvictConnections(); // only this work shall hang
        await().ignoreExceptions()
                .until(() -> sessions.lostByStore() > lost
                        && sessions.list(List.of()).isPresent());

        List<String> others = List.of("message", "reminder", "listener", "transactional-job");
        others.forEach(other -> submit(other, this::insert));
        await().until(() -> rows() == others.size());
        assertThat(gate.arrived).hasValue(CONCURRENCY);
        relay.endSilentConnections();
        cluster.awaitMessages();
        assertThat(rows()).isEqualTo(others.size() + CONCURRENCY);
    }

    /** A server that keeps the session ends it after the limit for an idle transaction. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEntityThatWasInATurnAnswersWithinAMinute(boolean endsSessions) {
        settle();
        Gate gate = new Gate();
        String hanging = step(gate::insertRow);
        CompletableFuture<Throwable> call = onNewThread(() -> machine.transactional(hanging));
        await().until(() -> gate.arrived.get() == 1);

        gate.failOver(endsSessions);

        assertThat(await().ignoreExceptions().until(machine::count, any -> true))
                .isZero();
        assertThat(call.join()).isInstanceOf(RetryLaterException.class);
        assertThat(rows()).isZero();
    }

    /** Spring's own statements hang there on MySQL, before any code of the library has the connection. */
    @Test
    void aTurnThatBeginsOnASilentConnectionEnds() throws Exception {
        settle();
        machine.transactional(step(this::insert));
        onEachConnection("select 1", POOL_SIZE); // so the pool lends them without a test

        relay.failOver(true);

        var unused = onNewThread(() -> machine.transactional(step(() -> {})));
        await().ignoreExceptions().until(() -> {
            machine.transactional(step(() -> {}));
            return true;
        });
    }

    @Test
    void aConnectionOfAnotherPoolEndsOnceATransactionHasUsedIt() throws SQLException {
        try (Connection connection = DriverManager.getConnection(relay.url(), USER, "")) {
            SilentConnections.inUse(() -> Optional.of(connection));
            settle();

            relay.failOver(true);

            await().until(onNewThread(() -> connection.createStatement().execute("select 1"))::isDone);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "sequential:", "replication:", "loadbalance:"})
    void theSessionIsFoundWithSeveralHosts(String mode) throws SQLException {
        assumeTrue(mode.isEmpty() || URL.startsWith("jdbc:mariadb") || !(POSTGRES || mode.equals("sequential:")));
        String url = URL.replaceFirst("//([^/]+)", mode + "//$1,$1");
        try (Connection connection = DriverManager.getConnection(url, USER, "")) {
            Long id = new JdbcTemplate(new SingleConnectionDataSource(connection, true))
                    .queryForObject(POSTGRES ? "select pg_backend_pid()" : "select connection_id()", Long.class);

            assertThat(DriverSession.of(DriverSession.physical(connection)).id())
                    .isEqualTo(id);
        }
    }

    private static CompletableFuture<Throwable> onNewThread(ThrowingCallable work) {
        return CompletableFuture.supplyAsync(() -> catchThrowable(work), task -> new Thread(task).start());
    }

    @Test
    void transactionsEndWhenTheirSessionsAreGone() {
        settle();
        Gate gate = new Gate();
        List<String> transactions = List.of("message", "reminder", "listener", "service", "transactional-job");
        transactions.forEach(work -> submit(work, gate::insertRow));
        await().until(() -> gate.arrived.get() == transactions.size());

        gate.failOver(true);

        await().until(() -> rows() == transactions.size());
        cluster.awaitMessages();
        assertThat(machine(id + "message").count()).isOne();
        assertThat(machine(id + "reminder").count()).isOne();
        assertThat(rows()).isEqualTo(transactions.size());
    }

    @Test
    void healthShowsThatRequestsHangOnTheWholePool() {
        settle();
        Gate gate = new Gate();
        List<CompletableFuture<Void>> requests = gate.fillPoolBeside(0);

        gate.failOver(false);

        awaitProblem();
        assertThat(requests).noneMatch(CompletableFuture::isDone);
    }

    /** Holds work with its connections until these are silent. */
    private final class Gate {
        final AtomicInteger arrived = new AtomicInteger();
        private final CompletableFuture<Boolean> silent = new CompletableFuture<>();

        void insertRow() {
            jdbc.execute((StatementCallback<Integer>) statement -> {
                arrived.incrementAndGet();
                silent.join();
                return statement.executeUpdate("insert into plant_row values ('" + id + "')");
            });
        }

        List<CompletableFuture<Void>> fillPoolBeside(int work) {
            await().until(() -> arrived.get() == work);
            List<CompletableFuture<Void>> requests = IntStream.range(work, POOL_SIZE)
                    .mapToObj(any -> CompletableFuture.runAsync(
                            () -> inTransaction(false, this::insertRow), task -> new Thread(task).start()))
                    .toList();
            await().until(() -> arrived.get() == POOL_SIZE);
            return requests;
        }

        void failOver(boolean endsSessions) {
            relay.failOver(endsSessions);
            silent.complete(true);
        }
    }

    private void awaitProblem() {
        Health meanwhile = await().until(this::health, each -> each.getDetails().containsKey("connection-pool"));
        assertThat(meanwhile.getStatus().getCode()).isEqualTo("STORE_BEHIND");
    }

    /** A deferred trigger holds the commit on the server until its answer can no longer arrive. */
    @Test
    void aCommitWithoutAnAnswerTakesEffectOnce() {
        assumeTrue(POSTGRES);
        settle();
        direct.execute("""
                create table plant_slow (n int);
                create function plant_wait() returns trigger language plpgsql
                    as 'begin perform pg_sleep(3); return null; end';
                create constraint trigger waits after insert on plant_slow initially deferred
                    for each row execute function plant_wait()""");
        submit("message", () -> {
            insert();
            jdbc.update("insert into plant_slow values (1)");
        });
        await().until(() -> !direct.queryForList("select 1 from pg_stat_activity where wait_event = 'PgSleep'")
                .isEmpty());

        relay.failOver(true);

        assertThat(await().ignoreExceptions().until(machine(id + "message")::count, any -> true))
                .isOne();
        cluster.awaitMessages();
        assertThat(rows()).isOne();
    }

    @Test
    void theTimeoutOfATransactionEndsAHangingTurn() {
        settle();
        AtomicReference<Throwable> seen = new AtomicReference<>();
        String hanging = step(() -> {
            keepSessionWhileIdle();
            relay.failOver(false);
            seen.set(catchThrowable(this::insert));
        });

        assertThatThrownBy(() -> machine.withinASecond(hanging)).isInstanceOf(RetryLaterException.class);

        // MySQL's driver reports its cancellation instead, although only the socket's timeout has ended the wait
        assertThat(seen.get()).rootCause().isInstanceOfAny(SocketTimeoutException.class, SQLTimeoutException.class);
    }

    /** Otherwise the server ends the session, and the node may close its connection before the timeout does. */
    private void keepSessionWhileIdle() {
        jdbc.execute(
                POSTGRES
                        ? "set local idle_in_transaction_session_timeout = 0"
                        : "set wait_timeout = 600 /*M! , idle_transaction_timeout = 0,"
                                + " idle_write_transaction_timeout = 0, idle_readonly_transaction_timeout = 0 */");
    }

    @Test
    void aLongQueryALockWaitAndASlowProviderAreLeftAlone() throws SQLException {
        settle();
        Set<Long> ofPool = sessionsOfPool(POOL_SIZE);
        String sleep = sleep(25);
        String lock = "update plant_row set subject = subject where subject = '" + id + "'";
        AtomicInteger runs = new AtomicInteger();
        AtomicInteger ends = new AtomicInteger();
        insert();
        submit("message", () -> {
            jdbc.execute(lock);
            runs.incrementAndGet();
            jdbc.execute(sleep);
            ends.incrementAndGet();
        });
        await().until(() -> runs.get() == 1);
        submit("listener", () -> {
            runs.incrementAndGet();
            jdbc.execute(lock);
            ends.incrementAndGet();
        });
        submit("service", () -> {
            runs.incrementAndGet();
            jdbc.execute("select 1");
            await().until(() -> ends.get() == 3);
            jdbc.execute("select 1");
            ends.incrementAndGet();
        });

        submit("auto-commit", () -> {
            runs.incrementAndGet();
            jdbc.execute(sleep);
            ends.incrementAndGet();
        });
        await().until(() -> runs.get() == 4);

        endSessionsExcept(ofPool);

        await().failFast(() -> health().getDetails().containsKey("connection-pool"))
                .until(() -> ends.get() == 4);
        assertThat(runs).hasValue(4);
    }

    @Test
    void aListenerWithLongQueriesStaysAlone() throws SQLException {
        assertThatNoUpdateIsLost("wide", () -> {
            jdbc.execute(sleep(4));
            jdbc.execute(sleep(15));
        });
    }

    /** The user then does not see what its own session does. */
    @Test
    void aListenerUnderAnotherRoleStaysAlone() throws SQLException {
        assumeTrue(POSTGRES);
        direct.execute("create role plant_clerk");
        DirectFieldAccessor settings = new DirectFieldAccessor(bean(HikariDataSource.class));
        direct.execute("grant all on all tables in schema public to plant_clerk");
        direct.execute("grant all on all sequences in schema public to plant_clerk");
        settings.setPropertyValue("connectionInitSql", "set role plant_clerk"); // the store runs it too
        try {
            assertThatNoUpdateIsLost("third", () -> jdbc.execute(sleep(17)));
        } finally {
            settings.setPropertyValue("connectionInitSql", null);
            settle();
        }
    }

    /** The loop is nearly always in the driver. Since Java 21, it runs on a virtual thread. */
    @Test
    void aListenerWithALoopOfShortStatementsStaysAlone() throws SQLException {
        relay.delay(Duration.ofMillis(5));
        try {
            assertThatNoUpdateIsLost("wide", () -> {
                assertThat(Thread.currentThread().toString().startsWith("Virtual"))
                        .isEqualTo(Runtime.version().feature() >= 21);
                long end = System.nanoTime() + Duration.ofSeconds(17).toNanos();
                while (System.nanoTime() - end < 0) {
                    jdbc.execute("select 1");
                }
            });
        } finally {
            relay.delay(Duration.ZERO);
        }
    }

    /** The first of two events runs its SQL between a read and a write, and so does a request of plain Spring. */
    private void assertThatNoUpdateIsLost(String listener, Runnable sql) throws SQLException {
        settle();
        Set<Long> ofPool = sessionsOfPool(POOL_SIZE);
        AtomicInteger runs = new AtomicInteger();
        AtomicInteger total = new AtomicInteger();
        String add = step(() -> {
            int before = total.get();
            if (runs.incrementAndGet() == 1) {
                sql.run();
            }
            total.set(before + 1);
        });
        publish(listener, add);
        publish(listener, add);
        await().until(() -> runs.get() == 1);
        CompletableFuture<Throwable> request = onNewThread(() -> jdbc.execute(sleep(4)));

        endSessionsExcept(ofPool);

        await().until(() -> runs.get() >= 2);
        cluster.awaitMessages();
        assertThat(runs).hasValue(2);
        assertThat(total).hasValue(2);
        assertThat(request.join()).isNull();
    }

    private static String sleep(int seconds) {
        return "select " + (POSTGRES ? "pg_sleep(" : "sleep(") + seconds + ")";
    }

    /** The store has an ordinary user, who does not see the sessions of the administrator. */
    @Test
    void aSessionThatMysqlHidesIsNotMissing() throws SQLException {
        assumeTrue(!POSTGRES);
        HikariDataSource pool = bean(HikariDataSource.class);
        Sessions sessions = new Sessions(bean(StoreDatabase.class).statements());
        addOrdinaryUser();
        try (Connection hidden = DriverManager.getConnection(relay.url(), USER, "")) {
            DriverSession alive = DriverSession.of(DriverSession.physical(hidden));
            DriverSession gone = new DriverSession(alive.id() + 1_000_000, alive.scope(), hidden);
            pool.setUsername("plant");
            endSessionsExcept(Set.of(alive.id()));

            Optional<Sessions.Listing> listing =
                    await().ignoreExceptions().until(() -> sessions.list(List.of(alive, gone)), Optional::isPresent);
            assertThat(listing.orElseThrow().missing()).containsExactly(gone);
        } finally {
            pool.setUsername(USER);
        }
    }

    private void addOrdinaryUser() {
        direct.execute("create user if not exists plant@'127.0.0.1'");
        direct.execute("grant all on children.* to plant@'127.0.0.1'");
    }

    /** Only a restart can set that variable, so the connection puts its value into the query. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReaderOfAuroraIsAReplica(boolean reader) throws SQLException {
        assumeTrue(!POSTGRES);
        try (Connection real = DriverManager.getConnection(URL, USER, "");
                Statement statement = real.createStatement()) {
            Statement replacing = mock(Statement.class);
            when(replacing.executeQuery(anyString()))
                    .thenAnswer(call -> statement.executeQuery(
                            call.<String>getArgument(0).replace("@@innodb_read_only", reader ? "1" : "0")));
            Connection connection = mock(Connection.class);
            when(connection.getMetaData()).thenReturn(real.getMetaData());
            when(connection.createStatement()).thenReturn(replacing);

            assertThat(TablePlace.isReplica(connection)).isEqualTo(reader);
        }
    }

    /** Makes the node suspect a failover, by ending the other sessions, among which are those of the store. */
    private void endSessionsExcept(Set<Long> spared) {
        Sessions sessions = new Sessions(bean(StoreDatabase.class).statements());
        long before = sessions.lostByStore();
        String all = POSTGRES
                ? "select pid from pg_stat_activity where datname = current_database()"
                : "select id from information_schema.processlist where db = database()";
        for (Long session : direct.queryForList(all, Long.class)) {
            if (!spared.contains(session)) {
                String end = POSTGRES ? "select pg_terminate_backend(" + session + ")" : "kill " + session;
                var unused = catchThrowable(() -> direct.execute(end)); // it may have ended by itself
            }
        }
        await().until(() -> sessions.lostByStore() > before);
    }

    private Set<Long> sessionsOfPool(int count) throws SQLException {
        try (Connection connection = bean(HikariDataSource.class).getConnection()) {
            Set<Long> all = count > 1 ? sessionsOfPool(count - 1) : new HashSet<>();
            all.add(Objects.requireNonNull(DriverSession.of(DriverSession.physical(connection)))
                    .id());
            return all;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"message", "reminder", "listener", "service", "auto-commit", "transactional-job"})
    void readOnlyConnectionsAreReplacedAndUseNoAttempt(String work) throws SQLException {
        bean(HikariDataSource.class).getHikariPoolMXBean().softEvictConnections();
        onEachConnection(
                POSTGRES ? "set default_transaction_read_only = on" : "set session transaction read only", POOL_SIZE);

        List<Integer> attempts = new CopyOnWriteArrayList<>();
        submit(work, () -> {
            operations().failed(99).forEach(each -> attempts.add(each.attempts()));
            insert();
        });

        await().until(() -> rows() == 1);
        assertThat(attempts).allMatch(each -> each == 0);
    }

    /** Only the old connections cannot write, because the new ones are those of an administrator. */
    @Test
    void connectionsToAReadOnlyMysqlAreReplaced() {
        assumeTrue(!POSTGRES);
        HikariDataSource pool = bean(HikariDataSource.class);
        addOrdinaryUser();
        pool.setUsername("plant");
        settle();
        pool.setUsername(USER);
        AtomicBoolean demoted = new AtomicBoolean();
        try {
            submit("service", () -> {
                if (!demoted.getAndSet(true)) {
                    direct.execute("set global read_only = on");
                }
                insert();
            });
            await().until(() -> rows() == 1);
        } finally {
            direct.execute("set global read_only = off");
        }
    }

    @Test
    void aWriteInAReadOnlyTransactionCounts() {
        settle();
        AtomicInteger runs = new AtomicInteger();
        publish(
                "plain",
                step(() -> inTransaction(true, () -> {
                    runs.incrementAndGet();
                    insert();
                })));

        awaitFailed(FailedMessage.Status.DEAD_LETTER, 1);
        assertThat(runs).hasValue(2);
        assertThat(health().getStatus()).isEqualTo(Status.UP);
    }

    @Test
    void theSocketTimeoutOfTheManualIsAMinute() throws SQLException {
        String url = relay.url() + (POSTGRES ? "?socketTimeout=60" : "?socketTimeout=60000");
        try (Connection connection = DriverManager.getConnection(url, USER, "")) {
            assertThat(connection.getNetworkTimeout()).isEqualTo(60_000);
        }
    }

    private void submit(String work, Runnable sql) {
        submit(work, work, sql);
    }

    private void submit(String work, String name, Runnable sql) {
        Plant.STEPS.put(name, sql::run);
        SupervisorOperations jobs = cluster.supervisor(0).operations();
        switch (work) {
            case "message" ->
                assertThatCode(() -> messagesTo(id + name).transactional(name)).doesNotThrowAnyException();
            case "reminder" -> machine(id + name).remind(name);
            case "listener" -> publish("required", name);
            case "service" -> publish("plain", step(() -> inTransaction(false, sql)));
            case "auto-commit" -> publish("plain", name);
            default ->
                await().ignoreExceptions()
                        .until(() -> jobs.runNow(
                                work,
                                jobs.child(work)
                                        .orElseThrow()
                                        .schedules()
                                        .get(0)
                                        .name()));
        }
    }

    private void inTransaction(boolean readOnly, Runnable sql) {
        TransactionTemplate service = new TransactionTemplate(bean(PlatformTransactionManager.class));
        service.setReadOnly(readOnly);
        service.executeWithoutResult(status -> sql.run());
    }

    private void onEachConnection(String sql, int count) throws SQLException {
        try (Connection connection = bean(HikariDataSource.class).getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
            if (count > 1) {
                onEachConnection(sql, count - 1);
            }
        }
    }

    @Override
    int rows() {
        return direct.queryForObject("select count(*) from plant_row where subject = ?", Integer.class, id);
    }

    private Health health() {
        return cluster.node(0)
                .applicationContext()
                .getBean("distributedSupervisorHealthIndicator", HealthIndicator.class)
                .health();
    }
}
