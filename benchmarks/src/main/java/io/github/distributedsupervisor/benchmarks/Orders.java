package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Places orders, each of which is booked in a second transaction. It uses only the API that release 0.7.0 has too. */
final class Orders {

    static final String PROFILE = "orders";

    private static final int SENDERS = 16;
    private static final int LEDGERS = 100;
    private static final Semaphore BOOKED = new Semaphore(0);

    private final DistributedSupervisor supervisor;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;

    Orders(ApplicationContext context) {
        supervisor = context.getBean(DistributedSupervisor.class);
        jdbc = context.getBean(JdbcTemplate.class);
        transaction = context.getBean(TransactionTemplate.class);
    }

    /** Returns the orders per second when each sends a message to one of 100 children. */
    double byMessages(int count) {
        return perSecond(count, order -> {
            String ledger = Integer.toString(Math.floorMod(order.hashCode(), LEDGERS));
            supervisor.messages().to("ledger", ledger, Ledger.class).book(order);
        });
    }

    /** Returns the orders per second, until all are booked and the table of the waiting work is empty. */
    private double perSecond(int count, Consumer<String> requestBooking) {
        AtomicInteger left = new AtomicInteger(count);
        long began = System.nanoTime();
        MessageBenchmark.inThreads(SENDERS, () -> {
                    while (left.getAndDecrement() > 0) {
                        place(UUID.randomUUID().toString(), requestBooking);
                    }
                })
                .join();
        BOOKED.acquireUninterruptibly(count);
        Rounds.until(() ->
                jdbc.queryForList("SELECT 1 FROM supervised_message LIMIT 1").isEmpty());
        return count * 1e9 / (System.nanoTime() - began);
    }

    private void place(String order, Consumer<String> requestBooking) {
        transaction.executeWithoutResult(status -> {
            jdbc.update("INSERT INTO orders VALUES (?)", order);
            requestBooking.accept(order);
        });
    }

    private static void book(JdbcTemplate jdbc, String order) {
        Deposits.book(jdbc, order, 1);
        BOOKED.release();
    }

    interface Ledger {
        void book(String order);
    }

    @Profile(PROFILE)
    @Durable(transactional = true)
    @SupervisedChild(value = "ledger", onDemand = true)
    static class LedgerChild implements Ledger, Child, Stateful<Long> {
        private final JdbcTemplate jdbc;
        private long bookings;

        LedgerChild(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @Override
        @Transactional
        public void book(String order) {
            Orders.book(jdbc, order);
            bookings++;
        }

        @Override
        public Long captureState() {
            return bookings;
        }

        @Override
        public void restoreState(Long saved) {
            bookings = saved;
        }
    }
}
