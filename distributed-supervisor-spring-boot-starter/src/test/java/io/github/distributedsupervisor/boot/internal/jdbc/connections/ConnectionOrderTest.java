package io.github.distributedsupervisor.boot.internal.jdbc.connections;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.StoreConnections.Place;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** No statement ends here until the test says so. */
class ConnectionOrderTest {

    private final Queue<Place> running = new ConcurrentLinkedQueue<>();
    private final List<Thread> threads = new ArrayList<>();
    private StoreConnections connections;

    private void open(int limit) {
        DataSource source = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID());
        connections = new StoreConnections(new Connector(source, true, Dialect.H2), limit);
    }

    @AfterEach
    void close() throws InterruptedException {
        connections.close();
        for (Thread thread : threads) {
            thread.join();
        }
        running.forEach(connections::giveBack);
    }

    private static ConditionFactory soon() {
        return Awaitility.await().pollInterval(Duration.ofMillis(2));
    }

    /** Returns when each of these statements runs or waits. */
    private void ask(ConnectionPurpose purpose, int count) {
        for (int i = 0; i < count; i++) {
            Thread thread = new Thread(new FutureTask<>(() -> running.add(connections.take(purpose, 600))));
            threads.add(thread);
            thread.start();
            soon().until(() -> !thread.isAlive() || thread.getState() == Thread.State.TIMED_WAITING);
        }
    }

    private ConnectionPurpose finishNext() {
        Place place = soon().until(running::poll, Objects::nonNull);
        connections.giveBack(place);
        return place.purpose;
    }

    @ParameterizedTest
    @CsvSource({"4, 5, 0", "5, 5, 0", "5, 50, 0", "5, 0, 5", "5, 50, 50", "12, 50, 50"})
    void backgroundWorkThatNeverEndsLeavesAConnection(int limit, int reads, int writes) throws SQLException {
        open(limit);
        ask(ConnectionPurpose.BACKGROUND_WRITE, writes);
        ask(ConnectionPurpose.BACKGROUND_READ, reads);
        int share = reads == 0 ? limit - 4 : limit - 3;
        soon().until(() -> running.size() >= share);

        for (ConnectionPurpose purpose : List.of(
                ConnectionPurpose.READ,
                ConnectionPurpose.WRITE,
                ConnectionPurpose.MEMBERSHIP,
                ConnectionPurpose.CHECK)) {
            connections.giveBack(connections.take(purpose, 9));
        }

        assertThat(running).hasSize(share);
    }

    @ParameterizedTest
    @CsvSource({"2, 5", "3, 50"})
    void withOneConnectionASaveOvertakesTheBacklog(int limit, int reads) throws SQLException {
        open(limit);
        running.add(connections.take(ConnectionPurpose.READ, 9));
        ask(ConnectionPurpose.BACKGROUND_READ, reads);
        ask(ConnectionPurpose.WRITE, 1);

        assertThat(List.of(finishNext(), finishNext(), finishNext())).endsWith(ConnectionPurpose.WRITE);
    }

    @ParameterizedTest
    @CsvSource({"WRITE, READ", "READ, WRITE", "BACKGROUND_READ, WRITE", "BACKGROUND_WRITE, READ"})
    void onlyAHeartbeatOvertakes(ConnectionPurpose first, ConnectionPurpose later) throws SQLException {
        open(2);
        running.add(connections.take(later, 9));
        ask(first, 1);
        ask(later, 5);
        ask(ConnectionPurpose.MEMBERSHIP, 1);

        assertThat(List.of(finishNext(), finishNext(), finishNext())).endsWith(ConnectionPurpose.MEMBERSHIP, first);
    }

    @ParameterizedTest
    @CsvSource({"READ", "WRITE"})
    void eachStatementWakesOnlyAFewOfManyThatWait(ConnectionPurpose purpose) {
        open(5);
        ask(purpose, 100);

        assertThat(threads)
                .filteredOn(thread -> Stream.of(thread.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals("awaitPlace")))
                .hasSizeBetween(1, 5);
        assertThat(Stream.generate(this::finishNext).limit(100)).containsOnly(purpose);
    }

    @Test
    void anInterruptedThreadGetsAFreeConnection() throws SQLException {
        DataSource source = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID());
        connections = new StoreConnections(new Connector(source, false, Dialect.H2), 5);
        connections.giveBack(connections.take(ConnectionPurpose.WRITE, 9));
        Thread.currentThread().interrupt();
        try {
            running.add(connections.take(ConnectionPurpose.WRITE, 9));
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void alternatingReadsAndSavesDoNotOvertakeABackgroundWrite() throws SQLException {
        open(4);
        Place read = connections.take(ConnectionPurpose.BACKGROUND_READ, 9);
        Place save = connections.take(ConnectionPurpose.WRITE, 9);
        ask(ConnectionPurpose.BACKGROUND_WRITE, 1);
        ask(ConnectionPurpose.BACKGROUND_READ, 1);
        ask(ConnectionPurpose.WRITE, 1);

        connections.giveBack(read);
        connections.giveBack(connections.take(ConnectionPurpose.READ, 9)); // comes after all that may begin
        connections.giveBack(save);

        assertThat(finishNext()).isEqualTo(ConnectionPurpose.BACKGROUND_WRITE);
    }
}
