package io.github.distributedsupervisor.multijvm.bookings;

import com.zaxxer.hikari.HikariDataSource;
import java.time.Duration;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;

/** A node gets this application through {@code spring.main.sources}. */
@Configuration(proxyBeanMethods = false)
@AutoConfigurationPackage
@EnableScheduling
@Import({Traps.class, EachSecond.class, Requests.class, SendingService.class, OrderListeners.class})
public class BookingApplication {

    /** The system property with the folder in which each node has a socket for {@link Requests}. */
    public static final String SOCKETS = "bookings.sockets";

    /** The system property with which a turn writes the child's row even if it no longer owns it. */
    public static final String WITHOUT_OWNERSHIP = "bookings.without-ownership";

    /** The system property with which a turn takes its durable message for deleted, although it is still there. */
    public static final String WITHOUT_DELETION = "bookings.without-deletion";

    /** The system property with which a listener commits although its event is gone. */
    public static final String WITHOUT_DELETION_CHECK = "bookings.without-deletion-check";

    /** The system property that adds {@link OrderListeners}. */
    public static final String WITH_LISTENERS = "bookings.with-listeners";

    public static final int POOL_SIZE = 10;

    /** No constraint refuses a second row for a key or a due time. The slow commit outlasts the wait of its host. */
    public static final String TABLES = """
            create table booking (id bigserial primary key, child text, request text, amount bigint, total bigint);
            create table balance (child text primary key, total bigint);
            create table job_run (due bigint);
            create table sent (id bigserial, request text primary key, sender text, receiver text);
            create table mailed (request text, id text);
            create table slow_commit ();
            create function sleep() returns trigger language plpgsql as 'begin perform pg_sleep(12); return null; end';
            create constraint trigger sleep after insert on slow_commit initially deferred
              for each row execute function sleep();
            """;

    /** Gives up soon, so that a short outage fails many turns. */
    @Bean
    HikariDataSource dataSource(@Value("${spring.datasource.url}") String url) {
        HikariDataSource pool = new WatchedPool();
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(POOL_SIZE);
        pool.setConnectionTimeout(Duration.ofSeconds(2).toMillis());
        return pool;
    }
}
