package io.github.distributedsupervisor.internal.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.internal.bridge.FairSharePolicy.Group;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceTransactionsTest {

    private static final Group HEALTHY = Group.ofListener("healthy");

    private static PoolGate filled(PoolGate gate) {
        IntStream.range(0, 8)
                .forEach(i -> gate.transactions().ticket(Group.CALLS).acquire());
        return gate;
    }

    @ParameterizedTest
    @CsvSource({"6, 1", "10, 12"})
    void aServiceBeginsWhileOtherWorkKeepsAllPlaces(int borrowed, int expectedWaits) {
        AtomicInteger waits = new AtomicInteger();
        PoolGate gate = filled(new PoolGate(10, () -> {
            waits.incrementAndGet();
            return borrowed;
        }));
        ServiceTransactions services = new ServiceTransactions(any -> gate, HEALTHY, 1);

        services.begins("transaction", "manager");
        services.ended("transaction");

        assertThat(waits).hasValue(expectedWaits);
        assertThat(gate.transactions().waiting(HEALTHY)).isZero();
        assertThat(gate.spare().held()).isZero();
    }

    @Test
    void beyondAFullOrUnknownPoolOneTransactionBeginsAtATime() throws InterruptedException {
        for (PoolGate gate : List.of(filled(new PoolGate(10, () -> 10)), filled(PoolGate.ofUnknownPool()))) {
            ServiceTransactions first = new ServiceTransactions(any -> gate, HEALTHY, 1);
            ServiceTransactions second = new ServiceTransactions(any -> gate, HEALTHY, 1);
            first.begins("first", "manager");
            Thread waiting = new Thread(() -> second.begins("second", null));
            waiting.start();

            await().during(Duration.ofMillis(200)).until(waiting::isAlive);
            first.ended("first");

            waiting.join();
            assertThat(gate.spare().held()).isOne();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5, 10})
    void servicesLeaveAPlaceToTheChildrenThatTheyCall(int poolSize) {
        PoolGate gate = new PoolGate(poolSize, () -> 0);

        IntStream.range(0, poolSize)
                .forEach(
                        i -> new ServiceTransactions(any -> gate, Group.ofListener("listener" + i), 1).begins(i, null));

        assertThat(gate.transactions().ticket(Group.CALLS).acquire()).isTrue();
    }
}
