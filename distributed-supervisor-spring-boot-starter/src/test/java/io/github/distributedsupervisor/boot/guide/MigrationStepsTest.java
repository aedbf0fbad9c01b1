package io.github.distributedsupervisor.boot.guide;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.boot.once.ScheduledRun;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

/** Runs the code before and after the steps of the recipes in docs/migration on a real node. */
@SpringBootTest(
        classes = MigrationStepsTest.Application.class,
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {
            "spring.jpa.defer-datasource-initialization=true", // usual beside data.sql, and changes the order of beans
            "distributed-supervisor.messages.initial-delay=10ms"
        })
@DirtiesContext
class MigrationStepsTest {

    private static final String[] ALL = {"spring", "from-spring", "modulith", "from-modulith"};

    @EnableAutoConfiguration
    @EnableScheduling
    @EnableSchedulerLock(defaultLockAtMostFor = "1m")
    @Import({Listeners.class, Job.class, Locks.class})
    static class Application {}

    record OrderPlaced(String id) {}

    static class Listeners {
        private final JdbcTemplate jdbc;
        private final AtomicBoolean failed = new AtomicBoolean();

        Listeners(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @TransactionalEventListener
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        void spring(OrderPlaced event) {
            insert("spring", event);
        }

        @DurableEventListener("from-spring")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        void fromSpring(OrderPlaced event) {
            insert("from-spring", event);
        }

        @ApplicationModuleListener
        void modulith(OrderPlaced event) {
            insert("modulith", event);
        }

        @DurableEventListener("from-modulith")
        @Transactional
        void fromModulith(OrderPlaced event) {
            insert("from-modulith", event);
            if (event.id().equals("failing") && !failed.getAndSet(true)) {
                throw new IllegalStateException("the first attempt fails");
            }
        }

        private void insert(String listener, OrderPlaced event) {
            jdbc.update("insert into handled values (?, ?)", listener, event.id());
        }
    }

    static class Locks implements LockProvider {
        final AtomicBoolean heldByOldNode = new AtomicBoolean(true);
        final AtomicInteger requests = new AtomicInteger();

        @Override
        public Optional<SimpleLock> lock(LockConfiguration configuration) {
            requests.incrementAndGet();
            return heldByOldNode.get() ? Optional.empty() : Optional.of(() -> {});
        }
    }

    static class Job {
        private final List<Boolean> supervised = new CopyOnWriteArrayList<>();

        @Scheduled(fixedDelay = 100)
        @SchedulerLock(name = "billing")
        @OncePerCluster("billing")
        void bill() {
            supervised.add(ScheduledRun.current().isPresent());
        }

        List<Boolean> supervised() {
            return supervised;
        }
    }

    @Autowired
    ApplicationEventPublisher events;

    @Autowired
    TransactionTemplate transactions;

    @Autowired
    JdbcTemplate jdbc;

    @BeforeAll
    static void createTable(@Autowired JdbcTemplate database) {
        database.execute("create table handled (listener varchar(20), id varchar(20))");
    }

    @Test
    void oldAndNewListenersGetOnlyCommittedEvents() {
        transactions.executeWithoutResult(status -> {
            events.publishEvent(new OrderPlaced("rolled back"));
            status.setRollbackOnly();
        });
        transactions.executeWithoutResult(status -> events.publishEvent(new OrderPlaced("committed")));

        awaitListeners("committed", ALL);
        assertThat(listenersOf("rolled back")).isEmpty();
    }

    @Test
    void onlyTheNewListenersGetAnEventWithoutATransaction() {
        events.publishEvent(new OrderPlaced("alone"));

        awaitListeners("alone", "from-spring", "from-modulith");
    }

    @Test
    void aFailedAttemptRollsBackAndNeedsNoResubmission() {
        transactions.executeWithoutResult(status -> events.publishEvent(new OrderPlaced("failing")));

        awaitListeners("failing", ALL);
    }

    @Test
    void aJobWithBothAnnotationsRespectsTheLockOfAnOldNode(@Autowired Locks locks, @Autowired Job job) {
        await().until(() -> locks.requests.get() >= 2);
        assertThat(job.supervised()).isEmpty();

        locks.heldByOldNode.set(false);

        await().until(() -> job.supervised().size() >= 2);
        assertThat(job.supervised()).containsOnly(true);
    }

    private void awaitListeners(String id, String... expected) {
        await().untilAsserted(() -> assertThat(listenersOf(id)).containsExactlyInAnyOrder(expected));
    }

    private List<String> listenersOf(String id) {
        return jdbc.query("select listener from handled where id = ?", (row, number) -> row.getString(1), id);
    }
}
