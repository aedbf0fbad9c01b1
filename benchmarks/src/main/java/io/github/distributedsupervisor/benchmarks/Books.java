package io.github.distributedsupervisor.benchmarks;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.springframework.jdbc.core.JdbcTemplate;

/** The tables of the application in {@link WorkBenchmark} and {@link BuildsBenchmark}, and the SQL that its contestants share. */
final class Books {

    static final int ACCOUNTS = 16;

    /** What makes a state large: 20,000 random letters, which do not compress well. */
    static final String NOTES =
            new String(new Random(1).ints(20_000, 'a', 'z' + 1).toArray(), 0, 20_000);

    /** The tasks that have run in this process. */
    static final LongAdder DONE = new LongAdder();

    private final JdbcTemplate jdbc;

    Books(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    static String accountId(int number, boolean large) {
        return (large ? "large-" : "small-") + number;
    }

    static boolean isLarge(String account) {
        return account.startsWith("large-");
    }

    void create() {
        DatabaseServer.current().create(jdbc, """
                CREATE TABLE account (id TEXT PRIMARY KEY, balance BIGINT NOT NULL, notes BYTEA);
                CREATE TABLE booking (id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, account TEXT NOT NULL, amount BIGINT NOT NULL);
                CREATE TABLE receipt (wallet TEXT, request TEXT, answer BIGINT NOT NULL, PRIMARY KEY (wallet, request));
                CREATE TABLE orders (id TEXT PRIMARY KEY);
                CREATE TABLE digit (n INT)""");
        for (int number = 0; number < ACCOUNTS; number++) {
            jdbc.update("INSERT INTO account VALUES (?, 0, NULL)", accountId(number, false));
            jdbc.update(
                    "INSERT INTO account VALUES (?, 0, ?)",
                    accountId(number, true),
                    NOTES.getBytes(StandardCharsets.UTF_8));
        }
        IntStream.range(0, 10).forEach(digit -> jdbc.update("INSERT INTO digit VALUES (?)", digit));
    }

    /** Returns a table with the column {@code n}, which has the numbers below a count of at most a million. */
    static String numbers(int count) {
        return "(SELECT n FROM (SELECT a.n + 10 * b.n + 100 * c.n + 1000 * d.n + 10000 * e.n + 100000 * f.n AS n"
                + " FROM digit a, digit b, digit c, digit d, digit e, digit f) million WHERE n < " + count
                + ") numbers";
    }

    void book(String order) {
        Deposits.book(jdbc, order, 1);
        DONE.increment();
    }

    void bookAll(List<String> orders) {
        jdbc.batchUpdate(
                "INSERT INTO booking (account, amount) VALUES (?, 1)",
                orders.stream().map(order -> new Object[] {order}).toList());
        DONE.add(orders.size());
    }

    /** Reads an account's row with a lock, and writes all of it back, as JPA does. It needs a transaction. */
    long credit(String account, long amount) {
        Object[] row = Objects.requireNonNull(jdbc.queryForObject(
                "SELECT balance, notes FROM account WHERE id = ? FOR UPDATE",
                (read, number) -> new Object[] {read.getLong(1) + amount, read.getBytes(2), account},
                account));
        if (isLarge(account)) {
            jdbc.update("UPDATE account SET balance = ?, notes = ? WHERE id = ?", row);
        } else {
            jdbc.update("UPDATE account SET balance = ? WHERE id = ?", row[0], account);
        }
        return (Long) row[0];
    }
}
