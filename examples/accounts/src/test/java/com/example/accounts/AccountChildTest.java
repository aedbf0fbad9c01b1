package com.example.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.TestSupervisor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;
import org.springframework.boot.jpa.test.autoconfigure.TestEntityManager;

/** Tests the entity with its table. Each test rolls back. */
// testing:slice
@DataJpaTest(showSql = false)
@AutoConfigureTestSupervisor
class AccountChildTest {

    @Autowired
    DistributedSupervisor supervisor;

    @Autowired
    TestSupervisor test;

    @Autowired
    Bookings bookings;

    @Test
    void aTransferArrivesWithItsMessage() {
        Account savings = supervisor.entity(Account.class, "savings");
        savings.deposit("first", 100);
        savings.transfer("second", "rent", 30);

        test.deliver();

        assertThat(supervisor.entity(Account.class, "rent").statement().balance())
                .isEqualTo(30);
        assertThat(bookings.count()).isEqualTo(3);
        assertThat(test.publishedEvents(MoneyArrived.class)).containsExactly(new MoneyArrived("rent", "savings", 30));
    }
    // testing:end

    @Test
    void aRefusedTransferLeavesTheFixture() {
        bookings.save(new Booking("other", 5));

        assertThatThrownBy(() -> supervisor.entity(Account.class, "savings").transfer("first", "rent", 30))
                .isInstanceOf(InsufficientFundsException.class);

        assertThat(bookings.highestBalances()).containsExactly(new Bookings.Balance("other", 5));
        assertThat(test.sentMessages()).isEmpty();
    }

    @Nested
    class WithSavings {

        @Autowired
        TestEntityManager entities;

        @BeforeEach
        void deposit() {
            entities.persist(new Booking("other", 5));
            supervisor.entity(Account.class, "savings").deposit("first", 100);
        }

        @ParameterizedTest
        @ValueSource(longs = {30, 100})
        void aTransferIsBooked(long amount) {
            assertThat(supervisor.entity(Account.class, "savings").transfer("second", "rent", amount))
                    .isEqualTo(100 - amount);
            entities.clear();

            assertThat(bookings.count()).isEqualTo(3);
        }
    }
}
