package io.github.distributedsupervisor.boot.parity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.verify;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.exception.CallCycleException;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.mockito.Mockito;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.transaction.annotation.Transactional;

/** Shows each difference from a node that docs/guide/testing.md and docs/reference/testing.md list. */
@AutoConfigureTestSupervisor
@ExtendWith(OutputCaptureExtension.class)
class KitDifferencesTest extends LoyaltyTests {

    @BeforeAll
    static void addFixture(@Autowired DistributedSupervisor supervisor) {
        Loyalty.Card card = supervisor.entity(Loyalty.Card.class, "fixture");
        card.add(1);
        card.remindIn(Duration.ofHours(1));
        supervisor
                .messages()
                .after(Duration.ofHours(1))
                .to(Loyalty.Card.class, "fixture")
                .look("message");
    }

    @RepeatedTest(2)
    void eachTestBeginsWithItsFixtureAndNothingElse() {
        assertThat(supervisor.children()).containsOnlyKeys("card:fixture");
        assertThat(card("fixture").add(1)).isEqualTo(2);
        card("other").add(1);

        test.advance(Duration.ofMinutes(59));
        Mockito.verifyNoInteractions(reports);
        test.advance(Duration.ofMinutes(1));
        verify(reports, Mockito.times(2)).saw("count", 1);
    }

    @Test
    void oneTurnRunsAtATimeSoASubscriberCannotCallItsChild() {
        assertThatThrownBy(card("1").counts().map(count -> card("1").count())::blockFirst)
                .isInstanceOf(CallCycleException.class);
    }

    @Test
    @Transactional
    void theTestMayCallAnEntityButAServiceThatJoinsItsTransactionMayNot() {
        buyers.register("bob", () -> {});
        card("bob").reward();
        buyers.read(() -> buyers.write(card("reader")::count));
        assertThat(buyers.points("bob")).containsExactly(10);

        assertThatThrownBy(() -> buyers.write(() -> buyers.read(card("bob")::reward)))
                .hasMessageContaining("the transaction " + Loyalty.Buyers.class.getName() + ".write");
        assertThatThrownBy(() ->
                        template.executeWithoutResult(status -> card("bob").reward()))
                .hasMessageContaining("nothing was sent to the entity 'card:bob'");
        assertThat(buyers.points("bob")).containsExactly(10);
    }

    @Test
    @Transactional
    void aNewTransactionRollsBackWithItsTurn() {
        Loyalty.WORK.set(() -> {
            buyers.register("joined", () -> buyers.apart(() -> buyers.register("apart", () -> {})));
            throw new IllegalArgumentException("refused");
        });

        assertThatThrownBy(card("1")::workInTransaction).hasMessageContaining("refused");
        assertThat(buyers.points("apart")).isEmpty();
    }

    @Test
    @Transactional
    void theMessageOfAServiceInsideTheTestCountsAtOnce() {
        buyers.write(() -> {
            supervisor.messages().to(Loyalty.Card.class, "1").look("message");
            assertThat(test.sentMessages()).hasSize(1);
        });
    }
}
