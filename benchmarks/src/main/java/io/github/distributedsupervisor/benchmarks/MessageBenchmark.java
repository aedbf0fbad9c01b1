package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Measures durable messages on one node with a pool of ten: transfers beside a hand-written outbox, the time from a commit to the receiver's method,
 * and that time beside many waiting messages. With the argument {@code backlog}, it delivers a million messages instead, and calls children meanwhile.
 */
public final class MessageBenchmark {

    private static final int WARM_UP = Integer.getInteger("warm-up", 16);
    private static final int ROUNDS = Integer.getInteger("rounds", 7);
    private static final int MANY = Integer.getInteger("messages", 1_000_000);
    private static final int CALLERS = 16;
    private static final int TRANSFERS = 1_600;
    private static final int ACCOUNTS = 100;
    private static final int RELAYS = 4;
    private static final int SAMPLES = 1_500;
    private static final String PROFILE = "messages";

    private static final LongAdder RECEIVED = new LongAdder();
    private static final BlockingQueue<Long> ARRIVALS = new LinkedBlockingQueue<>();

    private final DistributedSupervisor supervisor;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;

    private MessageBenchmark(ApplicationContext context) {
        supervisor = context.getBean(DistributedSupervisor.class);
        jdbc = context.getBean(JdbcTemplate.class);
        transaction = context.getBean(TransactionTemplate.class);
    }

    public static void main(String[] arguments) throws InterruptedException {
        HostProcess.endOnFailure();
        HostProcess.takeProperties(arguments);
        JdbcTemplate database = SupervisedCarts.database();
        database.execute("CREATE TABLE wallet (id INT PRIMARY KEY, balance BIGINT NOT NULL)");
        database.execute(
                "CREATE TABLE outbox (id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, receiver INT NOT NULL, amount BIGINT NOT NULL)");
        database.execute("INSERT INTO wallet SELECT generate_series(0, " + ACCOUNTS + "), 0");
        MessageBenchmark benchmark = new MessageBenchmark(Deposits.start(Application.class, PROFILE));
        if (List.of(arguments).contains("backlog")) {
            benchmark.backlog();
        } else {
            benchmark.transfers();
            benchmark.latencies();
        }
        HostProcess.end();
    }

    private Wallet wallet(Object id) {
        return supervisor.entity("wallet", id.toString(), Wallet.class);
    }

    private static int anyAccount() {
        return ThreadLocalRandom.current().nextInt(ACCOUNTS);
    }

    // ---- transfers

    private void transfers() {
        List<Double> own = new ArrayList<>();
        List<Double> plain = new ArrayList<>();
        for (int round = -WARM_UP; round < ROUNDS; round++) {
            own.add(deliveredPerSecond(() -> wallet(anyAccount()).transfer(Integer.toString(anyAccount()), 1), 0));
            plain.add(deliveredPerSecond(this::transferThroughOutbox, RELAYS));
        }
        own.subList(0, WARM_UP).clear();
        plain.subList(0, WARM_UP).clear();
        if (IntStream.range(0, ACCOUNTS).mapToLong(id -> wallet(id).add(0)).sum() != 0
                || number("SELECT sum(balance) FROM wallet") != 0) {
            throw new IllegalStateException("the transfers have changed the sum");
        }
        Figures.print("delivered transfers/s", Rounds.median(own));
        Figures.print("delivered transfers/s, outbox", Rounds.median(plain));
        Figures.print("delivered transfers, ratio (target 0.85)", Figures.ratio(own, plain));
    }

    private double deliveredPerSecond(Runnable transfer, int relays) {
        long target = RECEIVED.sum() + TRANSFERS;
        BooleanSupplier done = () -> RECEIVED.sum() >= target;
        long begin = System.nanoTime();
        CompletableFuture<?> relaying = inThreads(relays, () -> relay(done));
        inThreads(CALLERS, () -> IntStream.range(0, TRANSFERS / CALLERS).forEach(i -> transfer.run()))
                .join();
        while (!done.getAsBoolean()) {
            LockSupport.parkNanos(1_000_000);
        }
        relaying.join();
        return TRANSFERS * 1e9 / (System.nanoTime() - begin);
    }

    static CompletableFuture<?> inThreads(int count, Runnable work) {
        return CompletableFuture.allOf(IntStream.range(0, count)
                .mapToObj(i -> CompletableFuture.runAsync(work, task -> new Thread(task).start()))
                .toArray(CompletableFuture<?>[]::new));
    }

    private void transferThroughOutbox() {
        transaction.executeWithoutResult(status -> {
            change(anyAccount(), -1);
            jdbc.update("INSERT INTO outbox (receiver, amount) VALUES (?, 1)", anyAccount());
        });
    }

    /** Each transfer has its own transaction, as a message has. Unlike messages, they can overtake each other. */
    private void relay(BooleanSupplier done) {
        while (!done.getAsBoolean()) {
            if (Boolean.TRUE.equals(transaction.execute(status -> relayOne()))) {
                RECEIVED.increment();
            } else {
                LockSupport.parkNanos(1_000_000);
            }
        }
    }

    private boolean relayOne() {
        List<Map<String, Object>> taken = jdbc.queryForList(
                "DELETE FROM outbox WHERE id = (SELECT id FROM outbox ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING receiver, amount");
        taken.forEach(row -> change(
                (int) Objects.requireNonNull(row.get("receiver")), (long) Objects.requireNonNull(row.get("amount"))));
        return !taken.isEmpty();
    }

    private void change(int account, long amount) {
        long balance = number("SELECT balance FROM wallet WHERE id = ? FOR UPDATE", account);
        jdbc.update("UPDATE wallet SET balance = ? WHERE id = ?", balance + amount, account);
    }

    private long number(String query, Object... values) {
        return Objects.requireNonNull(jdbc.queryForObject(query, Long.class, values));
    }

    // ---- latencies

    private void latencies() throws InterruptedException {
        latency();
        double[] alone = latency();
        Figures.print("from the commit to the method, µs", alone[0]);
        Figures.print("durable call, µs", alone[1]);
        Figures.print("latency, ratio (target 3)", alone[0] / alone[1]);

        copy(MANY, "'wallet:later-' || n % 1000", "due_at");
        compare("beside delayed messages", alone);
        jdbc.execute("TRUNCATE supervised_message");

        copy(MANY / 10, "'wallet:stuck'", "due_at");
        jdbc.update(
                "UPDATE supervised_message SET attempts = 10, retry_at = ?, failure = 'a dead letter' WHERE id = (SELECT min(id) FROM supervised_message WHERE receiver = 'wallet:stuck')",
                Long.MAX_VALUE);
        jdbc.update("UPDATE supervised_message SET due_at = 0 WHERE receiver = 'wallet:stuck'");
        compare("beside a dead letter", alone);
    }

    private void compare(String name, double[] alone) throws InterruptedException {
        jdbc.execute("VACUUM ANALYZE supervised_message");
        double[] beside = latency();
        Figures.print("latency " + name + ", ratio (target 1.5)", beside[0] / alone[0]);
        Figures.print("durable call " + name + ", ratio", beside[1] / alone[1]);
    }

    /** The medians of a message and of a durable call, in microseconds. The call also waits for the end of the message's turn, so it comes twice. */
    private double[] latency() throws InterruptedException {
        Wallet called = wallet("timed");
        Wallet receiver = supervisor.messages().to("wallet", "timed", Wallet.class);
        List<Double> messages = new ArrayList<>();
        List<Double> calls = new ArrayList<>();
        for (int i = 0; i < SAMPLES; i++) {
            long[] committed = new long[1];
            transaction.executeWithoutResult(status -> {
                receiver.arrive();
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        committed[0] = System.nanoTime();
                    }
                });
            });
            messages.add((ARRIVALS.take() - committed[0]) / 1e3);
            called.add(1);
            long begin = System.nanoTime();
            called.add(1);
            calls.add((System.nanoTime() - begin) / 1e3);
        }
        return new double[] {Rounds.median(messages), Rounds.median(calls)};
    }

    /** Sends one delayed message, and replaces it by copies. The receiver and the due time are SQL, in which n is the number of the copy. */
    private void copy(int count, String receiver, String dueAt) {
        supervisor
                .messages()
                .after(Duration.ofDays(9))
                .to("wallet", "original", Wallet.class)
                .receive(1);
        jdbc.update(
                "WITH o AS (DELETE FROM supervised_message WHERE receiver = 'wallet:original' RETURNING *) INSERT INTO supervised_message (cluster_name, supervisor_name, receiver, due_at, due_since, content) SELECT cluster_name, supervisor_name, "
                        + receiver + ", " + dueAt + ", due_since, content FROM o, generate_series(1, ?) n",
                count);
    }

    // ---- a backlog

    private void backlog() throws InterruptedException {
        int receivers = 1_000;
        copy(MANY, "'wallet:' || n % " + receivers, "0");
        long begin = System.nanoTime();
        List<Double> calls = new ArrayList<>();
        while (RECEIVED.sum() < MANY || number("SELECT count(*) FROM supervised_message") > 0) {
            long called = System.nanoTime();
            wallet(anyAccount()).transfer("nobody", 0);
            calls.add((System.nanoTime() - called) / 1e6);
            TimeUnit.MILLISECONDS.sleep(100);
        }
        double seconds = (System.nanoTime() - begin) / 1e9;
        if (IntStream.range(0, receivers).mapToLong(id -> wallet(id).add(0)).sum() != MANY) {
            throw new IllegalStateException("not each message has taken effect once");
        }
        Figures.print("heap limit, MB", Runtime.getRuntime().maxMemory() / 1_048_576.0);
        Figures.print(MANY + " waiting messages have arrived, s", seconds);
        Figures.print("calls meanwhile, median, ms", Rounds.median(calls));
        Figures.print(
                "calls meanwhile, longest, ms",
                calls.stream().mapToDouble(Double::doubleValue).max().orElseThrow());
    }

    @EnableAutoConfiguration
    static class Application {}

    interface Wallet {
        /** Sends nothing for an amount of 0. */
        void transfer(String to, long amount);

        void receive(long amount);

        void arrive();

        /** A durable call without a transaction. Returns the new balance. */
        long add(long amount);
    }

    @Profile(PROFILE) // the applications of the other benchmarks search this package too
    @Durable(transactional = true)
    @SupervisedChild(value = "wallet", onDemand = true)
    static class WalletChild implements Wallet, Child, Stateful<Long> {

        private long balance;

        @SuppressWarnings("NullAway.Init") // onStart comes first
        private ChildContext context;

        @Override
        public void onStart(ChildContext newContext) {
            context = newContext;
        }

        @Override
        @Transactional
        public void transfer(String to, long amount) {
            balance -= amount;
            if (amount > 0) {
                context.supervisor().messages().to("wallet", to, Wallet.class).receive(amount);
            }
        }

        @Override
        @Transactional
        public void receive(long amount) {
            balance += amount;
            RECEIVED.increment();
        }

        @Override
        @Transactional
        public void arrive() {
            ARRIVALS.add(System.nanoTime());
        }

        @Override
        public long add(long amount) {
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
}
