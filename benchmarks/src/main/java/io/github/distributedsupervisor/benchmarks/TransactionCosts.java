package io.github.distributedsupervisor.benchmarks;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.benchmarks.Mailers.OrderPlaced;
import io.github.distributedsupervisor.benchmarks.TransactionBenchmark.Account;
import io.github.distributedsupervisor.boot.DurableEventListener;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntToDoubleFunction;
import javax.sql.DataSource;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Compares transactional calls with a plain service, and orders and their bookings with db-scheduler. */
final class TransactionCosts {

    private TransactionCosts() {}

    static void ofCalls(ApplicationContext context) {
        List<Account> children = TransactionBenchmark.children(context.getBean(DistributedSupervisor.class), "account");
        List<Account> rows = TransactionBenchmark.rows(context.getBean(TransactionBenchmark.LockedAccounts.class));
        IntToDoubleFunction ratio = callers -> Costs.ratio(
                11,
                () -> TransactionBenchmark.perSecond(callers, children),
                () -> TransactionBenchmark.perSecond(callers, rows));
        double unusedWarmUp = ratio.applyAsDouble(10);
        for (int callers : List.of(1, 10)) {
            Figures.print(
                    "transactional calls, " + callers + " at once, ratio to a service (target 0.85)",
                    ratio.applyAsDouble(callers));
        }
    }

    static void ofOrders(ApplicationContext context) {
        Orders orders = new Orders(context);
        OneTimeTask<OrderPlaced> task = bookingTask(context);
        Scheduler scheduler = Mailers.WithScheduler.start(context.getBean(DataSource.class), task);
        Consumer<String> schedule =
                id -> scheduler.scheduleIfNotExists(task.instance(id, new OrderPlaced(id)), Instant.now());
        Consumer<String> publish = id -> context.publishEvent(new OrderPlaced(id));
        for (int count : Costs.sizes(500)) {
            Figures figures = new Figures();
            for (int round = -Costs.scaled(4_000) / count; round < Costs.scaled(3); round++) {
                Figures kept = round < 0 ? new Figures() : figures;
                kept.add("messages", orders.byMessages(count));
                kept.add("db-scheduler", orders.perSecond(count, "scheduled_tasks", schedule));
                kept.add("a listener", orders.perSecond(count, "supervised_message", publish));
            }
            for (String way : List.of("messages", "a listener")) {
                Figures.print(
                        count + " orders booked by " + way + ", ratio to db-scheduler (target 1)",
                        Figures.ratio(figures.of(way), figures.of("db-scheduler")));
            }
        }
        scheduler.stop();
    }

    /** Books in a transaction, after which db-scheduler deletes the task. So a kill can repeat a booking. */
    private static OneTimeTask<OrderPlaced> bookingTask(ApplicationContext context) {
        JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
        TransactionTemplate transaction = context.getBean(TransactionTemplate.class);
        return Tasks.oneTime("booking", OrderPlaced.class)
                .execute((task, execution) -> transaction.executeWithoutResult(
                        status -> Orders.book(jdbc, task.getData().id())));
    }

    @Profile(Orders.PROFILE)
    static class BookingListener {
        private final JdbcTemplate jdbc;

        BookingListener(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @Transactional
        @DurableEventListener(value = "booking", concurrency = Mailers.THREADS)
        public void on(OrderPlaced event) {
            Orders.book(jdbc, event.id());
        }
    }
}
