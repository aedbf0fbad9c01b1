package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/**
 * Compares the calls of a transactional child with a {@code @Transactional} method that locks its row with {@code SELECT ... FOR UPDATE}. Both
 * insert the same booking through the same pool of ten, and wait for the disk. The child is on the caller's node.
 */
public final class TransactionBenchmark {

    private static final int WARM_UP = Integer.getInteger("warm-up", 6);
    private static final int ROUNDS = Integer.getInteger("rounds", 11);
    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(700);
    private static final double MYSQL_TARGET = 0.5;
    static final String PROFILE = "transactions";
    private static final String PLAIN = ", plain";
    private static final List<Load> LOADS = List.of(
            new Load("one caller", 1, 1, 0.85),
            new Load("16 callers, 16 children", 16, 16, 0.55),
            new Load("16 callers, one child", 16, 1, 0.85));

    private record Load(String name, int callers, int accounts, double target) {}

    private TransactionBenchmark() {}

    public static void main(String[] arguments) {
        HostProcess.endOnFailure();
        HostProcess.takeProperties(arguments);
        JdbcTemplate database = SupervisedCarts.database();
        createTables(database);
        ApplicationContext context = start(Application.class, PROFILE);
        DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
        List<Account> children = children(supervisor, "account");
        List<Account> rows = rows(context.getBean(LockedAccounts.class));

        Figures figures = new Figures();
        for (int round = -WARM_UP; round < ROUNDS; round++) {
            Figures kept = round < 0 ? new Figures() : figures;
            for (Load load : LOADS) {
                kept.add(load.name(), perSecond(load.callers(), children.subList(0, load.accounts())));
                kept.add(load.name() + PLAIN, perSecond(load.callers(), rows.subList(0, load.accounts())));
            }
        }

        checkBookings(database, "child-", children);
        checkBookings(database, "plain-", rows);
        for (Load load : LOADS) {
            List<Double> own = figures.of(load.name());
            List<Double> plain = figures.of(load.name() + PLAIN);
            Figures.print(load.name() + ", calls/s", Rounds.median(own));
            Figures.print(load.name() + PLAIN + " transactions/s", Rounds.median(plain));
            Figures.print(
                    load.name() + ", ratio (target "
                            + (DatabaseServer.current() == DatabaseServer.MYSQL ? MYSQL_TARGET : load.target()) + ")",
                    Figures.ratio(own, plain));
        }
        HostProcess.end();
    }

    static void createTables(JdbcTemplate database) {
        DatabaseServer.current()
                .create(database, "CREATE TABLE account (id TEXT PRIMARY KEY, balance BIGINT NOT NULL)");
        DatabaseServer.current()
                .create(
                        database,
                        "CREATE TABLE booking (id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,"
                                + " account TEXT NOT NULL, amount BIGINT NOT NULL)");
        IntStream.range(0, 16)
                .forEach(number -> database.update("INSERT INTO account VALUES (?, 0)", "plain-" + number));
    }

    static List<Account> children(DistributedSupervisor supervisor, String type) {
        return IntStream.range(0, 16)
                .mapToObj(number -> supervisor.entity(type, "child-" + number, Account.class))
                .toList();
    }

    static List<Account> rows(LockedAccounts locked) {
        return IntStream.range(0, 16)
                .<Account>mapToObj(number -> amount -> locked.deposit("plain-" + number, amount))
                .toList();
    }

    static ConfigurableApplicationContext start(Class<?> application, String... profiles) {
        return new SpringApplicationBuilder(application)
                .profiles(profiles)
                .properties(
                        "spring.main.banner-mode=off",
                        "logging.config=classpath:logback-warnings.xml",
                        "spring.datasource.url=" + DatabaseServer.current().url(),
                        "spring.datasource.username=" + DatabaseServer.current().user,
                        "distributed-supervisor.call-timeout=1m",
                        "spring.application.name=transactions")
                .run();
    }

    static double perSecond(int callers, List<Account> accounts) {
        long begin = System.nanoTime();
        LongAdder calls = new LongAdder();
        IntFunction<CompletableFuture<?>> caller = number -> CompletableFuture.runAsync(
                () -> {
                    for (; System.nanoTime() - begin < ROUND_NANOS; calls.increment()) {
                        accounts.get(number % accounts.size()).deposit(1);
                    }
                },
                task -> new Thread(task).start());
        CompletableFuture.allOf(IntStream.range(0, callers).mapToObj(caller).toArray(CompletableFuture<?>[]::new))
                .join();
        return calls.sum() * 1e9 / (System.nanoTime() - begin);
    }

    private static void checkBookings(JdbcTemplate database, String prefix, List<Account> accounts) {
        for (int number = 0; number < accounts.size(); number++) {
            Long booked = database.queryForObject(
                    "SELECT sum(amount) FROM booking WHERE account = ?", Long.class, prefix + number);
            if (!Objects.equals(booked, accounts.get(number).deposit(0))) {
                throw new IllegalStateException(
                        "the balance of " + prefix + number + " is not the sum of its bookings");
            }
        }
    }

    static void book(JdbcTemplate jdbc, String account, long amount) {
        jdbc.update("INSERT INTO booking (account, amount) VALUES (?, ?)", account, amount);
    }

    @EnableAutoConfiguration
    @Import(LockedAccounts.class)
    static class Application {}

    interface Account {
        /** Returns the new balance. */
        long deposit(long amount);
    }

    @Profile(PROFILE) // the applications of the other benchmarks search this package too
    @Durable(transactional = true)
    @SupervisedChild(value = "account", onDemand = true)
    static class AccountChild implements Account, Child, Stateful<Long> {

        private final JdbcTemplate jdbc;
        private String id = "";
        private long balance;

        AccountChild(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @Override
        public void onStart(ChildContext context) {
            id = context.id();
        }

        @Override
        @Transactional
        public long deposit(long amount) {
            book(jdbc, id, amount);
            balance += amount;
            return balance;
        }

        @Override
        public Long captureState() {
            return balance;
        }

        @Override
        public void restoreState(Long saved) {
            balance = saved;
        }
    }

    static class LockedAccounts {

        private final JdbcTemplate jdbc;

        LockedAccounts(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @Transactional
        public long deposit(String id, long amount) {
            long balance = amount
                    + Objects.requireNonNull(
                            jdbc.queryForObject("SELECT balance FROM account WHERE id = ? FOR UPDATE", Long.class, id));
            book(jdbc, id, amount);
            jdbc.update("UPDATE account SET balance = ? WHERE id = ?", balance, id);
            return balance;
        }
    }
}
