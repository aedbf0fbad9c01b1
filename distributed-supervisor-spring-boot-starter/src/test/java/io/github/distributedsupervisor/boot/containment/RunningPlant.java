package io.github.distributedsupervisor.boot.containment;

import static io.github.distributedsupervisor.boot.Clusters.await;

import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.containment.Plant.Machine;
import io.github.distributedsupervisor.boot.containment.Plant.Step;
import io.github.distributedsupervisor.operations.ChildReport;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** Runs the {@link Plant} on one node, with the shipped back-off. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
abstract class RunningPlant {

    SupervisorCluster cluster;
    String id;
    Machine machine;
    volatile JdbcTemplate jdbc;

    List<String> database() {
        return Clusters.h2();
    }

    @BeforeAll
    void start() {
        start("lease=10s");
    }

    /** For a test that restarts its node, which then waits for more than two leases. */
    void withTheShippedLease(Step test) throws Exception {
        SupervisorCluster shared = cluster;
        try {
            start("lease=");
            begin();
            test.run();
        } finally {
            if (cluster != shared) {
                cluster.close();
                cluster = shared;
            }
        }
    }

    private void start(String lease) {
        Stream<String> own = Stream.of(
                        "cluster.name=plant-" + UUID.randomUUID(),
                        "store.initialize-schema=always",
                        "sweep-interval=200ms",
                        lease,
                        "drain-timeout=3s",
                        "messages.max-attempts=2",
                        "messages.initial-delay=10ms",
                        "messages.types.tuned.timeout=300ms")
                .map(each -> "distributed-supervisor." + each);
        cluster = Clusters.start(
                Plant.class,
                1,
                Stream.concat(
                                database().stream(),
                                Stream.concat(own, Stream.of("supervisor-test.database=application")))
                        .toList());
        bean(JdbcTemplate.class).execute("create table if not exists plant_row (subject varchar(99))");
    }

    @BeforeEach
    void begin() {
        id = UUID.randomUUID().toString();
        machine = machine(id);
        jdbc = bean(JdbcTemplate.class);
    }

    @AfterEach
    void discardWhatIsLeft() {
        Plant.STEPS.clear();
        operations().failed(99).forEach(each -> operations().discard(each.id()));
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    <T> T bean(Class<T> type) {
        return cluster.node(0).applicationContext().getBean(type);
    }

    Machine machine(String ofId) {
        return cluster.supervisor(0).entity(Machine.class, ofId);
    }

    Machine messagesTo(String ofId) {
        return cluster.supervisor(0).messages().to(Machine.class, ofId);
    }

    MessageOperations operations() {
        return cluster.supervisor(0).operations().messages();
    }

    void publish(Object event) {
        cluster.node(0).applicationContext().publishEvent(event);
    }

    void publish(String listener, String step) {
        publish(new Plant.Task(listener, step));
    }

    ChildReport.ScheduleReport scheduleOf(String job) {
        return cluster.supervisor()
                .operations()
                .child(job)
                .orElseThrow()
                .schedules()
                .get(0);
    }

    /** Starts a run of a job. Returns the end of the run before it. */
    Optional<ChildReport.RunReport> runNow(String job) {
        ChildReport.ScheduleReport schedule = await().ignoreExceptions().until(() -> scheduleOf(job), any -> true);
        await().ignoreExceptions().until(() -> cluster.supervisor().operations().runNow(job, schedule.name()));
        return Optional.ofNullable(schedule.last());
    }

    ChildReport.RunReport awaitRun(String job, Optional<ChildReport.RunReport> earlier) {
        return await().ignoreExceptions()
                .until(() -> scheduleOf(job).last(), last -> last != null && !earlier.equals(Optional.of(last)));
    }

    static String step(Step step) {
        String name = UUID.randomUUID().toString();
        Plant.STEPS.put(name, step);
        return name;
    }

    static String throwing(Exception failure) {
        return step(() -> {
            throw failure;
        });
    }

    /** Inserts a row in each attempt, and then fails in the first. */
    String insertingAndFailingOnce(Exception failure) {
        AtomicBoolean failed = new AtomicBoolean();
        return step(() -> {
            insert();
            if (!failed.getAndSet(true)) {
                throw failure;
            }
        });
    }

    /** Waits for an interruption, and returns as if it had finished. */
    static void swallowInterruption(boolean restoresFlag) {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            if (restoresFlag) {
                Thread.currentThread().interrupt();
            }
        }
    }

    void insert() {
        jdbc.update("insert into plant_row values (?)", id);
    }

    int rows() {
        return jdbc.queryForObject("select count(*) from plant_row where subject = ?", Integer.class, id);
    }

    /** Runs a step on a new thread, as a request does. */
    static CompletableFuture<Boolean> request(Step step) {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        new Thread(() -> {
                    try {
                        step.run();
                        ended.complete(true);
                    } catch (Exception e) {
                        ended.completeExceptionally(e);
                    }
                })
                .start();
        return ended;
    }

    /** Inserts five rows: in a request, a call, a message, a reminder and an event, each with a transaction. */
    void awaitOtherWork() throws Exception {
        int before = rows();
        bean(TransactionTemplate.class).executeWithoutResult(status -> insert());
        machine.transactional(step(this::insert));
        messagesTo(id + "-message").transactional(step(this::insert));
        machine(id + "-reminder").remind(step(this::insert));
        publish("required", step(this::insert));
        await().until(() -> rows() == before + 5);
    }

    List<FailedMessage> awaitFailed(FailedMessage.Status status, int count) {
        return await().until(
                        () -> operations().failed(99).stream()
                                .filter(each -> each.status() == status)
                                .toList(),
                        found -> found.size() == count);
    }
}
