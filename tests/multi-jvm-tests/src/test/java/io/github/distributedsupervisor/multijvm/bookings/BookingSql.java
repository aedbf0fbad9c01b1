package io.github.distributedsupervisor.multijvm.bookings;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The statements of the application that differ between the databases.
 *
 * @param tables no constraint refuses a second row for a key or a due time
 * @param unlessPresent turns {@code into ...} into an insert that skips a duplicate
 * @param slowCommit precedes a commit, which then outlasts the wait of its host
 */
public record BookingSql(
        String tables, String unlessPresent, String saveBalance, String pause, String slowCommit, String slowCommits) {

    private static final BookingSql POSTGRESQL = new BookingSql(
            """
            create table booking (id bigserial primary key, child text, request text, amount bigint, total bigint);
            create table balance (child text primary key, total bigint);
            create table job_run (due bigint);
            create table sent (id bigserial, request text primary key, sender text, receiver text);
            create table mailed (request text, id text);
            create table stepped (id bigserial, listener text, request text, step int);
            create table nudged (request text, outcome text);
            create table slow_commit ();
            create function sleep() returns trigger language plpgsql as 'begin perform pg_sleep(12); return null; end';
            create constraint trigger sleep after insert on slow_commit initially deferred
              for each row execute function sleep();
            """,
            "insert %s on conflict do nothing",
            "insert into balance values (?, ?) on conflict (child) do update set total = excluded.total",
            "select pg_sleep(0.05)",
            "insert into slow_commit default values",
            "select pid from pg_stat_activity where wait_event = 'PgSleep'");

    /** No trigger runs in a commit, so a procedure commits. A longer sleep would end when its client is gone. */
    private static final BookingSql MYSQL = new BookingSql(
            """
            create table booking (id serial, child varchar(99), request varchar(99), amount bigint, total bigint);
            create table balance (child varchar(99) primary key, total bigint);
            create table job_run (due bigint);
            create table sent (id serial, request varchar(99) primary key, sender varchar(99), receiver varchar(99));
            create table mailed (request varchar(99), id varchar(99));
            create table stepped (id serial, listener varchar(99), request varchar(99), step int);
            create table nudged (request varchar(99), outcome varchar(99));
            delimiter //
            create procedure slow_commit() sql security invoker begin do sleep(4), sleep(4), sleep(4); commit; end//
            """,
            "insert ignore %s",
            "insert into balance values (?, ?) on duplicate key update total = values(total)",
            "do sleep(0.05)",
            "call slow_commit()",
            "select id from information_schema.processlist where state = 'User sleep'");

    public static BookingSql of(String url) {
        return url.startsWith("jdbc:postgresql:") ? POSTGRESQL : MYSQL;
    }

    static BookingSql ofNode() {
        return of(System.getProperty("spring.datasource.url"));
    }

    /** A retry waits for the row of its first attempt. Without a timeout, the retries behind a paused node would exhaust the pool. */
    static boolean insertUnlessPresent(JdbcTemplate sql, String into, Object... values) {
        JdbcTemplate limited = new JdbcTemplate(sql);
        limited.setQueryTimeout(1);
        return limited.update(ofNode().unlessPresent.formatted(into), values) == 1;
    }
}
