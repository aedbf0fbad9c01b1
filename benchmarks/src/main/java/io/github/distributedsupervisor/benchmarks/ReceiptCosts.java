package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.SupervisedEntity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Measures reads and keyed calls of an entity that has many receipts. */
final class ReceiptCosts {

    static final String PROFILE = "receipts";

    /** The calls of one round. Keyed ones add receipts, so they are few. */
    private static final int CALLS = 10;

    private final DistributedSupervisor supervisor;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;

    ReceiptCosts(ApplicationContext context) {
        supervisor = context.getBean(DistributedSupervisor.class);
        jdbc = context.getBean(JdbcTemplate.class);
        transaction = context.getBean(TransactionTemplate.class);
        jdbc.execute("CREATE TABLE receipt (request TEXT PRIMARY KEY, answer BIGINT NOT NULL)");
    }

    void print() {
        Costs.millis(Costs.scaled(2_000), this::payWithTable);
        Map<Integer, Wallet> wallets = new TreeMap<>();
        Costs.sizes(200).forEach(receipts -> wallets.put(receipts, filled("wallet", receipts)));
        wallets.forEach((receipts, wallet) -> {
            String beside = " beside " + receipts + " receipts";
            Figures.print("a read" + beside + ", microseconds of CPU", Costs.median(5, () -> cpuOfRead(wallet)));
            for (String compression : List.of("pglz", "lz4")) {
                jdbc.execute("ALTER TABLE supervised_child ALTER COLUMN content SET COMPRESSION " + compression);
                Figures.print(
                        "keyed calls" + beside + " with " + compression + ", ratio to a table of receipts",
                        Costs.ratio(7, () -> Costs.millis(CALLS, this::payWithTable), () -> pay(wallet, CALLS)));
            }
            Figures.print(
                    "a read with fastFailover" + beside + ", bytes of WAL", walOfRead(filled("fast-wallet", receipts)));
        });
    }

    private Wallet filled(String type, int receipts) {
        Wallet wallet = supervisor.entity(type, "with-" + receipts, Wallet.class);
        pay(wallet, receipts);
        return wallet;
    }

    private static double pay(Wallet wallet, int times) {
        return Costs.millis(times, () -> wallet.pay(UUID.randomUUID().toString(), 1));
    }

    private void payWithTable() {
        String key = UUID.randomUUID().toString();
        transaction.executeWithoutResult(status -> {
            if (jdbc.queryForList("SELECT answer FROM receipt WHERE request = ?", key)
                    .isEmpty()) {
                Long balance = jdbc.queryForObject(
                        "UPDATE account SET balance = balance + 1 WHERE id = 'plain-0' RETURNING balance", Long.class);
                jdbc.update("INSERT INTO receipt VALUES (?, ?)", key, balance);
            }
        });
    }

    private static double cpuOfRead(Wallet wallet) {
        int reads = Costs.scaled(20_000);
        Duration before = cpu();
        Costs.millis(reads, wallet::balance);
        return cpu().minus(before).toNanos() / 1e3 / reads;
    }

    private static Duration cpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    private static double walOfRead(Wallet wallet) {
        Costs.resetStatements();
        Costs.millis(CALLS, wallet::balance);
        return Costs.sum("wal_bytes", "UPDATE.*supervised_child") / CALLS;
    }

    interface Wallet {
        long pay(@RequestKey String key, long amount);

        long balance();
    }

    @Profile(PROFILE)
    @SupervisedEntity("wallet")
    static class WalletEntity extends EntityChild<Long> implements Wallet {

        WalletEntity() {
            super(0L);
        }

        @Override
        @Transactional
        public long pay(String key, long amount) {
            setState(state() + amount);
            return state();
        }

        @Override
        public long balance() {
            return state();
        }
    }

    @Profile(PROFILE)
    @SupervisedEntity(value = "fast-wallet", fastFailover = true)
    static class FastWalletEntity extends WalletEntity {}
}
