package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.benchmarks.Deposits.Account;
import io.github.distributedsupervisor.boot.DurableEventListener;
import java.util.List;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** All work of {@link WorkBenchmark} with entities, messages and listeners. */
@EnableAutoConfiguration
@Import({Books.class, WorkOfLibrary.Listeners.class})
class WorkOfLibrary implements Accounts, Outbox {

    private static final String PROFILE = "work-SUPERVISOR";
    private static final String ACCOUNT = "work-account";
    private static final int LEDGERS = 100;

    private final DistributedSupervisor supervisor;
    private final ApplicationEventPublisher events;
    private final JdbcTemplate jdbc;

    record Mail(String order) {}

    record OrderedMail(String key) {}

    record Booking(String order) {}

    record BookingInBatch(String order) {}

    WorkOfLibrary(DistributedSupervisor supervisor, ApplicationEventPublisher events, JdbcTemplate jdbc) {
        this.supervisor = supervisor;
        this.events = events;
        this.jdbc = jdbc;
    }

    @Override
    public Account account(int number, boolean large) {
        return supervisor.entity(Ledger.class, Books.accountId(number, large));
    }

    @Override
    public void pay(String wallet, String key) {
        supervisor.entity(Ledger.class, wallet).pay(key, 1);
    }

    @Override
    public void copyReceipt(String wallet, int copies) {
        String hash = DatabaseServer.current() == DatabaseServer.MYSQL
                ? "unhex(left(sha2(n, 256), 32))"
                : "decode(md5(n::text), 'hex')";
        jdbc.update(
                "INSERT INTO supervised_receipt SELECT cluster_name, supervisor_name, child_name, "
                        + hash + ", expires_at, 0, content FROM supervised_receipt, "
                        + Books.numbers(copies) + " WHERE child_name = ?",
                ACCOUNT + ":" + wallet);
        jdbc.execute(DatabaseServer.current().analyze + "supervised_receipt");
    }

    @Override
    public void send(Task task, String key) {
        switch (task) {
            case BOOKING_BY_MESSAGE ->
                to("ledger-" + Math.floorMod(key.hashCode(), LEDGERS)).book(key);
            case CREDIT -> to(key).credit(1);
            case BOOKING -> events.publishEvent(new Booking(key));
            case BOOKING_IN_BATCH -> events.publishEvent(new BookingInBatch(key));
            case MAIL -> events.publishEvent(new Mail(key));
            case ORDERED_MAIL -> events.publishEvent(new OrderedMail(key));
        }
    }

    @Override
    public void sendAll(Task task, List<String> keys) {
        supervisor.messages().inBulk(() -> keys.forEach(key -> send(task, key)));
    }

    private Ledger to(String id) {
        return supervisor.messages().to(Ledger.class, id);
    }

    @Override
    public void setPaused(Task task, boolean paused) {
        String type = switch (task) {
            case BOOKING_BY_MESSAGE, CREDIT -> ACCOUNT;
            case BOOKING -> "work-booking";
            case BOOKING_IN_BATCH -> "work-bookings";
            case MAIL -> "work-mail";
            case ORDERED_MAIL -> "work-ordered-mail";
        };
        if (paused) {
            supervisor.operations().messages().pause(type);
        } else {
            supervisor.operations().messages().resume(type);
        }
    }

    @Override
    public String unfinished() {
        return "supervised_message";
    }

    @Profile(PROFILE)
    static class Listeners {

        private final Books books;

        Listeners(Books books) {
            this.books = books;
        }

        @DurableEventListener(value = "work-mail", concurrency = Mailers.THREADS)
        public void on(Mail mail) {
            Books.DONE.increment();
        }

        @DurableEventListener(value = "work-ordered-mail", key = "#event.key", concurrency = Mailers.THREADS)
        public void on(OrderedMail mail) {
            Books.DONE.increment();
        }

        @Transactional
        @DurableEventListener(value = "work-booking", concurrency = Mailers.THREADS)
        public void on(Booking booking) {
            books.book(booking.order());
        }

        @Transactional
        @DurableEventListener(value = "work-bookings", batchSize = 100)
        public void on(List<BookingInBatch> bookings) {
            books.bookAll(bookings.stream().map(BookingInBatch::order).toList());
        }
    }

    interface Ledger extends Account {

        long pay(@RequestKey String key, long amount);

        void book(String order);

        void credit(long amount);
    }

    @Profile(PROFILE)
    @SupervisedEntity(ACCOUNT)
    static class LedgerEntity extends EntityChild<LedgerEntity.State> implements Ledger {

        record State(long balance, String notes) {}

        private final JdbcTemplate jdbc;
        private final Books books;

        LedgerEntity(JdbcTemplate jdbc, Books books) {
            super(new State(0, ""));
            this.jdbc = jdbc;
            this.books = books;
        }

        private long add(long amount) {
            setState(new State(
                    state().balance() + amount, Books.isLarge(context().id()) ? Books.NOTES : ""));
            return state().balance();
        }

        @Override
        @Transactional
        public long deposit(long amount) {
            Deposits.book(jdbc, context().id(), amount);
            return add(amount);
        }

        @Override
        @Transactional
        public long pay(String key, long amount) {
            return add(amount);
        }

        @Override
        @Transactional
        public void book(String order) {
            books.book(order);
            add(1);
        }

        @Override
        public void credit(long amount) {
            add(amount);
            Books.DONE.increment();
        }
    }
}
