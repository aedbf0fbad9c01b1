package io.github.distributedsupervisor.internal.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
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
        ServiceTransactions services = new ServiceTransactions(permits, "healthy", pool, 1);

        services.begins("transaction");
        services.ended("transaction");

        assertThat(waits).hasValue(expectedWaits);
        assertThat(permits.waiting()).isZero();
    }
}
