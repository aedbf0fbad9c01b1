package io.github.distributedsupervisor.benchmarks;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.Task;
import com.github.kagkarlsson.scheduler.task.TaskInstance;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.DurableEventListener;
import java.io.Serializable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.sql.DataSource;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.transaction.annotation.Propagation;

/** Three ways to send a mail after a commit. Each has the same threads and pool, runs it at least once without a transaction, and leaves no row. */
final class Mailers {

    static final int THREADS = 16;

    /** When each mail was sent. On Linux, all processes have the same {@link System#nanoTime}. */
    static final BlockingQueue<Long> SENT = new LinkedBlockingQueue<>();

    private Mailers() {}

    record OrderPlaced(String id) implements Serializable {}

    interface Mailer {
        /** In the transaction of the order. */
        void send(OrderPlaced event);

        default void sendAll(List<OrderPlaced> events) {
            events.forEach(this::send);
        }

        String table();

        default void setPaused(boolean paused) {
            throw new UnsupportedOperationException("it has no backlog");
        }
    }

    @Profile("LISTENER")
    static class WithListener implements Mailer {
        private final ApplicationEventPublisher events;
        private final DistributedSupervisor supervisor;

        WithListener(ApplicationEventPublisher events, DistributedSupervisor supervisor) {
            this.events = events;
            this.supervisor = supervisor;
        }

        @DurableEventListener(value = "mail", concurrency = THREADS)
        void on(OrderPlaced event) {
            SENT.add(System.nanoTime());
        }

        @Override
        public void send(OrderPlaced event) {
            events.publishEvent(event);
        }

        @Override
        public String table() {
            return "supervised_message";
        }

        @Override
        public void setPaused(boolean paused) {
            if (paused) {
                supervisor.operations().messages().pause("mail");
            } else {
                supervisor.operations().messages().resume("mail");
            }
        }
    }

    @Profile("MODULITH")
    static class WithModulith implements Mailer {
        private final ApplicationEventPublisher events;

        WithModulith(ApplicationEventPublisher events) {
            this.events = events;
        }

        @ApplicationModuleListener(propagation = Propagation.NOT_SUPPORTED)
        void on(OrderPlaced event) {
            SENT.add(System.nanoTime());
        }

        @Override
        public void send(OrderPlaced event) {
            events.publishEvent(event);
        }

        @Override
        public String table() {
            return "EVENT_PUBLICATION";
        }
    }

    /** Polls often, because its immediate execution would look before the commit. */
    @Profile("DB_SCHEDULER")
    static class WithScheduler implements Mailer {
        private final OneTimeTask<OrderPlaced> task =
                Tasks.oneTime("mail", OrderPlaced.class).execute((instance, context) -> SENT.add(System.nanoTime()));
        private final Scheduler scheduler;

        WithScheduler(DataSource dataSource) {
            scheduler = start(dataSource, task);
        }

        static Scheduler start(DataSource dataSource, Task<?>... tasks) {
            DatabaseServer.current().create(new JdbcTemplate(dataSource), """
                    CREATE TABLE scheduled_tasks (task_name TEXT, task_instance TEXT, task_data BYTEA, execution_time TIMESTAMPTZ NOT NULL,
                      picked BOOLEAN NOT NULL, picked_by TEXT, last_success TIMESTAMPTZ, last_failure TIMESTAMPTZ, consecutive_failures INT,
                      last_heartbeat TIMESTAMPTZ, version BIGINT NOT NULL, priority SMALLINT, PRIMARY KEY (task_name, task_instance));
                    CREATE INDEX by_time ON scheduled_tasks (execution_time);
                    CREATE INDEX by_heartbeat ON scheduled_tasks (last_heartbeat)""");
            Scheduler scheduler = Scheduler.create(new TransactionAwareDataSourceProxy(dataSource), tasks)
                    .threads(THREADS)
                    .pollUsingLockAndFetch(1.0, 4.0)
                    .pollingInterval(Duration.ofMillis(50))
                    .build();
            scheduler.start();
            return scheduler;
        }

        @Override
        public void send(OrderPlaced event) {
            scheduler.scheduleIfNotExists(task.instance(event.id(), event), Instant.now());
        }

        @Override
        public void sendAll(List<OrderPlaced> events) {
            scheduler.scheduleBatch(
                    events.stream()
                            .<TaskInstance<?>>map(each -> task.instance(each.id(), each))
                            .toList(),
                    Instant.now());
        }

        @Override
        public String table() {
            return "scheduled_tasks";
        }

        @Override
        public void setPaused(boolean paused) {
            if (paused) {
                scheduler.pause();
            } else {
                scheduler.resume();
            }
        }
    }
}
