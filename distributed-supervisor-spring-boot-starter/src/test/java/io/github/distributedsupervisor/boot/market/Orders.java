package io.github.distributedsupervisor.boot.market;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

public class Orders {

    private final JdbcTemplate jdbc;

    public Orders(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
        jdbc.execute("create table if not exists market_order (subject varchar(99))");
    }

    void insert(String subject) {
        jdbc.update("insert into market_order values (?)", subject);
    }

    boolean tryToInsert(String subject) {
        try {
            insert(subject);
            return true;
        } catch (RuntimeException e) {
            return false;
        }
    }

    @Transactional
    void insertInTransaction(String subject) {
        insert(subject);
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    void insertAlone(String subject) {
        insert(subject);
    }

    @Transactional
    public int count(String subject) {
        return jdbc.queryForObject("select count(*) from market_order where subject = ?", Integer.class, subject);
    }
}
