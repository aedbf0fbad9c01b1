package io.github.distributedsupervisor.internal.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceTransactionsTest {

    @ParameterizedTest
    @CsvSource({"6, 1", "10, 12"})
    void aServiceBeginsWhileOtherListenersKeepAllPermits(int borrowed, int expectedWaits) {
        Permits permits = new Permits(1);
        assertThat(permits.permit("slow", granted -> {}).acquire()).isTrue();
        AtomicInteger waits = new AtomicInteger();
        ConnectionPool pool = new ConnectionPool(10, () -> {
            waits.incrementAndGet();
            return borrowed;
        });
        ServiceTransactions services = new ServiceTransactions(permits, new Semaphore(1), "healthy", pool, 1);

        services.begins("transaction");
        services.ended("transaction");

        assertThat(waits).hasValue(expectedWaits);
        assertThat(permits.waiting()).isZero();
    }

    @Test
    void beyondAFullOrUnknownPoolOneTransactionBeginsAtATime() throws InterruptedException {
        for (ConnectionPool pool : List.of(new ConnectionPool(10, () -> 10), ConnectionPool.UNKNOWN)) {
            Permits permits = new Permits(1);
            assertThat(permits.permit("slow", granted -> {}).acquire()).isTrue();
            Semaphore spare = new Semaphore(1);
            ServiceTransactions first = new ServiceTransactions(permits, spare, "healthy", pool, 1);
            ServiceTransactions second = new ServiceTransactions(permits, spare, "healthy", pool, 1);
            first.begins("first");
            Thread waiting = new Thread(() -> second.begins("second"));
            waiting.start();

            await().during(Duration.ofMillis(200)).until(waiting::isAlive);
            first.ended("first");

            waiting.join();
            assertThat(spare.availablePermits()).isZero();
        }
    }
}
