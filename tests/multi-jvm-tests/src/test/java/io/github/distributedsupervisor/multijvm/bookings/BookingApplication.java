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
@Import({Traps.class, EachSecond.class, Requests.class, SendingService.class, OrderListeners.class, ShakyService.class})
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

    /** Lets requests publish named events too. */
    public static final String WITH_NAMES = "bookings.with-names";

    /** The system property that adds {@link ShakyService}. */
    public static final String WITH_BYSTANDERS = "bookings.with-bystanders";

    public static final int POOL_SIZE = 10;

    /** Gives up soon, so that a short outage fails many turns. */
    @Bean
    HikariDataSource dataSource(@Value("${spring.datasource.url}") String url) {
        HikariDataSource pool = new WatchedPool();
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(POOL_SIZE);
        pool.setConnectionTimeout(Duration.ofSeconds(2).toMillis());
        // on a busy machine, the first login with Connector/J takes longer than that
        pool.setInitializationFailTimeout(Duration.ofSeconds(30).toMillis());
        return pool;
    }
}
