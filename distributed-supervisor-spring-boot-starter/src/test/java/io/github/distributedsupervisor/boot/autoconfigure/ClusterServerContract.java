package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import io.github.distributedsupervisor.internal.records.GroupStore;
import io.github.distributedsupervisor.internal.records.rows.StoreBusyException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessException;
import org.springframework.test.util.ReflectionTestUtils;

/** What the connection for the list does when the way to a database server breaks. */
abstract class ClusterServerContract extends ClusterDatabaseContract {

    private static final Duration LEASE = Duration.ofSeconds(3);

    private static Throwable failsWithinALease(Runnable statement) {
        long begun = System.nanoTime();
        Throwable failure = catchThrowable(statement::run);
        assertThat(failure).isInstanceOfAny(DataAccessException.class, StoreBusyException.class);
        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(LEASE);
        return failure;
    }

    @Test
    void brokenConnectionFailsOneCallAndIsReplacedByTheNext() throws IOException {
        try (Relay relay = new Relay(database().url())) {
            runner().withPropertyValues("spring.datasource.url=" + relay.url()).run(context -> {
                GroupStore group = groupOf(context);
                group.insert(row(1, A));

                relay.cut();
                failsWithinALease(group::read);
                assertThat(group.read()).isEqualTo(row(1, A));

                relay.silence();
                assertThat(failsWithinALease(() -> group.beat(row(1, A))))
                        .hasMessageContainingAll("has not answered", "network", "synchronous replica");
                assertThat(group.beat(row(1, A))).isTrue();

                relay.silence();
                failsWithinALease(() -> group.replace(row(1, A), row(2, B)));
                assertThat(group.replace(row(1, A), row(2, B))).isTrue();
                relay.cut();
            });
        }
    }

    @Test
    void serverThatAcceptsButDoesNotAnswerIsGivenUp() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                Relay relay = new Relay(database().url())) {
            runner().withPropertyValues("spring.datasource.url=" + relay.url()).run(context -> {
                GroupStore group = groupOf(context);
                HikariDataSource settings = context.getBean(HikariDataSource.class);
                ReflectionTestUtils.setField(
                        settings,
                        "jdbcUrl",
                        database().url().replaceFirst(":\\d+/", ":" + silent.getLocalPort() + "/"));
                relay.cut();
                failsWithinALease(group::read); // ends the connection of the start

                failsWithinALease(group::read);
            });
        }
    }
}
