package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.benchmarks.Deposits.Account;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** Accounts in a {@code @Transactional} service with {@code SELECT ... FOR UPDATE} and a table of receipts. */
@EnableAutoConfiguration
@Import({Books.class, WorkOfService.Service.class})
class WorkOfService implements Accounts {

    private final Service service;
    private final JdbcTemplate jdbc;

    WorkOfService(Service service, JdbcTemplate jdbc) {
        this.service = service;
        this.jdbc = jdbc;
    }

    @Override
    public Account account(int number, boolean large) {
        String id = Books.accountId(number, large);
        return amount -> service.deposit(id, amount);
    }

    @Override
    public void pay(String wallet, String key) {
        service.pay(wallet, key);
    }

    @Override
    public void copyReceipt(String wallet, int copies) {
        jdbc.update("INSERT INTO receipt SELECT ?, concat('copy-', n), 0 FROM " + Books.numbers(copies), wallet);
        jdbc.execute(DatabaseServer.current().analyze + "receipt");
    }

    static class Service {

        private final JdbcTemplate jdbc;
        private final Books books;

        Service(JdbcTemplate jdbc, Books books) {
            this.jdbc = jdbc;
            this.books = books;
        }

        @Transactional
        public long deposit(String id, long amount) {
            long balance = books.credit(id, amount);
            Deposits.book(jdbc, id, amount);
            return balance;
        }

        @Transactional
        public void pay(String wallet, String key) {
            if (jdbc.queryForList("SELECT answer FROM receipt WHERE wallet = ? AND request = ?", wallet, key)
                    .isEmpty()) {
                jdbc.update("UPDATE account SET balance = balance + 1 WHERE id = ?", wallet);
                jdbc.update("INSERT INTO receipt SELECT id, ?, balance FROM account WHERE id = ?", key, wallet);
            }
        }
    }
}
