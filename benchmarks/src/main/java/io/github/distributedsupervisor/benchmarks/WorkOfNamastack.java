package io.github.distributedsupervisor.benchmarks;

import io.namastack.outbox.OutboxProcessingScheduler;
import io.namastack.outbox.annotation.OutboxHandler;
import java.util.Map;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** Ordered mails and credits as records of Namastack Outbox. */
@EnableAutoConfiguration
@Import({Books.class, WorkOfNamastack.Handlers.class})
class WorkOfNamastack implements Outbox {

    private final io.namastack.outbox.Outbox outbox;
    private final SmartLifecycle processing;
    private final JdbcTemplate jdbc;

    record Mail(String key) {}

    record Credit(String account) {}

    WorkOfNamastack(ApplicationContext context) {
        outbox = context.getBean(io.namastack.outbox.Outbox.class);
        processing = context.getBean(OutboxProcessingScheduler.class);
        jdbc = context.getBean(JdbcTemplate.class);
    }

    /** Applies what its page on tuning advises for platform threads, and returns the application. */
    static Class<?> tuned() {
        Map.of(
                        "polling.trigger", "fixed",
                        "polling.batch-size", "1000",
                        "polling.fixed.interval", "25ms",
                        "processing.delete-completed-records", "false",
                        "processing.stop-on-first-failure", "true",
                        "processing.executor-core-pool-size", "16",
                        "processing.executor-max-pool-size", "32",
                        "instance.heartbeat-interval", "1s",
                        "instance.stale-instance-timeout", "10s",
                        "instance.rebalance-interval", "1s")
                .forEach((name, value) -> System.setProperty("namastack.outbox." + name, value));
        return WorkOfNamastack.class;
    }

    @Override
    public void send(Task task, String key) {
        outbox.schedule(task == Task.CREDIT ? new Credit(key) : new Mail(key), key);
    }

    @Override
    public void setPaused(Task task, boolean paused) {
        if (paused) {
            processing.stop();
        } else {
            processing.start();
        }
    }

    @Override
    public String unfinished() {
        return "outbox_record WHERE status = 'NEW'";
    }

    /** The completed records would slow down later rounds. Their deletion is not timed. */
    @Override
    public void clean() {
        jdbc.update("DELETE FROM outbox_record");
        jdbc.execute(DatabaseServer.current().analyze + "outbox_record");
    }

    static class Handlers {

        private final Books books;

        Handlers(Books books) {
            this.books = books;
        }

        @OutboxHandler
        public void on(Mail mail) {
            Books.DONE.increment();
        }

        @OutboxHandler
        @Transactional
        public void on(Credit credit) {
            books.credit(credit.account(), 1);
            Books.DONE.increment();
        }
    }
}
