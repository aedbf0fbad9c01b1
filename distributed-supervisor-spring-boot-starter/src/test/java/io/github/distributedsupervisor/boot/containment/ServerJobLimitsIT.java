package io.github.distributedsupervisor.boot.containment;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.boot.once.ScheduledRun;
import io.github.distributedsupervisor.operations.ChildReport;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** A transactional job that hits a limit fails like a scheduled method of plain Spring. One that is cut off runs again. */
@EnabledIf(Clusters.HAS_SERVER)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ServerJobLimitsIT {

    private static final boolean POSTGRESQL = System.getProperty("postgresql.url") != null;
    private static final Map<String, Work> WORK = new ConcurrentHashMap<>();

    private SupervisorCluster cluster;
    private DataSource outside;

    interface Step {
        void run(Work work) throws Exception;
    }

    /** What a scheduled method does in each attempt. Spring's own attempts have no due time. */
    record Work(String id, Step step, List<Instant> attempts, List<String> failures) {

        static void run(String method) throws Exception {
            Work work = WORK.get(method);
            if (work != null) {
                work.attempts.add(
                        ScheduledRun.current().map(ScheduledRun::scheduledFor).orElseGet(Instant::now));
                try {
                    work.step.run(work);
                } catch (RuntimeException e) {
                    work.failures.add(e.getClass().getName());
                    throw e;
                }
            }
        }
    }

    @EnableAutoConfiguration
    @EnableScheduling
    @Import(Methods.class)
    static class Application {}

    static class Methods {

        @Scheduled(fixedDelay = 200)
        @Transactional
        void spring() throws Exception {
            Work.run("spring");
        }

        @Scheduled(fixedDelay = 200)
        @OncePerCluster("job")
        @Transactional
        void job() throws Exception {
            Work.run("job");
        }

        @Scheduled(fixedDelay = 200)
        @OncePerCluster("hasty")
        @Transactional(timeout = 2)
        void hasty() throws Exception {
            Work.run("hasty");
        }
    }

    @BeforeAll
    void start() {
        Stream<String> own = Stream.of(
                "distributed-supervisor.cluster.name=limits-" + UUID.randomUUID(),
                "distributed-supervisor.store.initialize-schema=always",
                "distributed-supervisor.lease=10s",
                "distributed-supervisor.cluster.outage-tolerance=30s",
                "distributed-supervisor.drain-timeout=3s",
                "supervisor-test.database=application");
        cluster = Clusters.start(
                Application.class,
                1,
                Stream.concat(Clusters.server().stream(), own).toList());
        outside = new DriverManagerDataSource(
                System.getProperty(POSTGRESQL ? "postgresql.url" : "mariadb.url"),
                POSTGRESQL ? "postgres" : "root",
                "");
        jdbc().execute("create table if not exists limit_row (id varchar(99) primary key, hits int)");
    }

    @AfterEach
    void endWork() {
        WORK.clear();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private JdbcTemplate jdbc() {
        return cluster.node(0).applicationContext().getBean(JdbcTemplate.class);
    }

    private Work give(String method, Step step) {
        Work work = new Work(
                UUID.randomUUID().toString(), step, new CopyOnWriteArrayList<>(), new CopyOnWriteArrayList<>());
        jdbc().update("insert into limit_row values (?, 0)", work.id());
        WORK.put(method, work);
        return work;
    }

    private void hit(String id) {
        jdbc().update("update limit_row set hits = hits + 1 where id = ?", id);
    }

    private int hits(Work work) {
        return jdbc().queryForObject("select hits from limit_row where id = ?", Integer.class, work.id());
    }

    private void awaitFailure(String job, Predicate<String> wanted) {
        await().ignoreExceptions().until(() -> {
            ChildReport report = cluster.supervisor().operations().child(job).orElseThrow();
            return wanted.test(
                    Objects.requireNonNull(report.schedules().get(0).last()).failure());
        });
    }

    private void failsOnceForEachDueTime(String limit, Step step) {
        Work spring = give("spring", step);
        Work job = give("job", step);

        await().until(() -> spring.failures().size() >= 3 && job.failures().size() >= 3);

        assertThat(job.attempts()).doesNotHaveDuplicates();
        assertThat(job.failures()).containsOnly(spring.failures().get(0));
        assertThat(hits(job)).isEqualTo(hits(spring)).isZero();
        awaitFailure("job", failure -> failure.matches("(?is).*(" + limit + ").*"));
    }

    @Test
    void anUploadOfTwelveSecondsCommitsOnce() {
        Step upload = work -> {
            if (work.attempts().stream().allMatch(work.attempts().get(0)::equals)) {
                hit(work.id());
                Thread.sleep(12_000);
                hit(work.id());
            }
        };
        Work spring = give("spring", upload);
        Work job = give("job", upload);

        await().until(() -> spring.attempts().size() > 1 && job.attempts().size() > 1);

        assertThat(job.attempts()).doesNotHaveDuplicates();
        assertThat(hits(job)).isEqualTo(hits(spring)).isEqualTo(2);
    }

    @Test
    void anUploadAboveTheLimitFailsOnceAndNamesTheRemedy() {
        uploadsForTooLong(work -> {});
    }

    @Test
    void soDoesOneThatIsFollowedBySql() {
        uploadsForTooLong(work -> hit(work.id()));
    }

    private void uploadsForTooLong(Step afterwards) {
        Work job = give("hasty", work -> {
            hit(work.id());
            Thread.sleep(3_500);
            afterwards.run(work);
        });

        await().until(() -> job.attempts().size() >= 3);

        assertThat(job.attempts()).doesNotHaveDuplicates();
        assertThat(hits(job)).isZero();
        awaitFailure("hasty", failure -> failure.contains("more than 2 s") && failure.contains("timeout = "));
    }

    @Test
    void temporaryFiles() {
        assumeTrue(POSTGRESQL);
        failsOnceForEachDueTime("temp_file_limit", work -> {
            hit(work.id());
            jdbc().execute("set local work_mem = '64kB'; set local temp_file_limit = '64kB'");
            jdbc().execute("select count(*) from (select n from generate_series(1, 200000) n order by -n) sorted");
        });
    }

    @Test
    void aFullDiskOrTable() {
        failsOnceForEachDueTime("full", work -> {
            hit(work.id());
            jdbc().execute(
                            POSTGRESQL
                                    ? "do $$ begin raise 'the disk is full' using errcode = 'disk_full'; end $$"
                                    : "signal sqlstate 'HY000' set mysql_errno = 1114, message_text = 'the table is full'");
        });
    }

    @Test
    void aStatementTimeout() {
        failsOnceForEachDueTime("timeout|time", work -> {
            hit(work.id());
            if (POSTGRESQL) {
                jdbc().execute("set local statement_timeout = 50; select pg_sleep(5)");
            } else {
                JdbcTemplate hasty = new JdbcTemplate(Objects.requireNonNull(jdbc().getDataSource()));
                hasty.setQueryTimeout(1);
                hasty.execute("select count(*) from limit_row where sleep(5) = 0");
            }
        });
    }

    @Test
    void aLockTimeout() throws SQLException {
        Work locked = give("nobody", work -> {});
        try (Connection other = lock(locked)) {
            failsOnceForEachDueTime("lock", work -> hitUnlessLocked(locked));
            other.rollback();
        }
    }

    private Connection lock(Work work) throws SQLException {
        Connection other = outside.getConnection();
        other.setAutoCommit(false);
        try (Statement statement = other.createStatement()) {
            statement.execute("update limit_row set hits = hits where id = '" + work.id() + "'");
        }
        return other;
    }

    private void hitUnlessLocked(Work work) {
        jdbc().execute(POSTGRESQL ? "set local lock_timeout = 50" : "set innodb_lock_wait_timeout = 1");
        hit(work.id());
    }

    @Test
    void aRunThatLosesItsConnectionIsRepeatedWithGrowingPauses() {
        List<Long> times = new CopyOnWriteArrayList<>();
        Work job = give("job", work -> {
            times.add(System.nanoTime() / 1_000_000);
            if (times.size() <= 6) {
                hit(work.id());
            }
            if (times.size() < 6) {
                loseConnection();
            }
        });

        await().until(() -> job.attempts().size() > 6);

        assertThat(job.attempts().subList(0, 6)).containsOnly(job.attempts().get(0));
        assertThat(times.get(5) - times.get(4)).isGreaterThan(1_500);
        assertThat(hits(job)).isOne();
    }

    /** MySQL answers a session that kills itself as if only its statement had been cancelled. */
    private void loseConnection() {
        if (POSTGRESQL) {
            jdbc().execute("select pg_terminate_backend(pg_backend_pid())");
        } else {
            new JdbcTemplate(outside).execute("kill " + jdbc().queryForObject("select connection_id()", Long.class));
            jdbc().execute("select sleep(5)");
        }
    }

    /** The other connection stands for the transaction that a frozen node leaves open. */
    @Test
    void theSuccessorOfALostNodeWaitsForItsLocks() throws Exception {
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        Work job = give("job", work -> {
            if (work.attempts().size() == 1) {
                over.join();
            } else if (work.attempts()
                    .get(0)
                    .equals(ScheduledRun.current().orElseThrow().scheduledFor())) {
                hitUnlessLocked(work);
            }
        });
        try (Connection frozen = lock(job)) {
            await().until(() -> job.attempts().size() == 1);
            Thread.sleep(3_000); // a child that has only just started would be suspected
            cluster.kill(0);
            Clusters.withoutWeb(() -> cluster.start(0));

            await().atMost(Duration.ofMinutes(2)).until(() -> job.failures().size() >= 3);
            assertThat(job.attempts()).containsOnly(job.attempts().get(0));
            frozen.rollback();

            await().until(() -> hits(job) == 1);
        } finally {
            over.complete(true);
        }
    }
}
