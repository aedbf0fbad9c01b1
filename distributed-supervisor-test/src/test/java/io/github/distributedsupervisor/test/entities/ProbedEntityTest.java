package io.github.distributedsupervisor.test.entities;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Once;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.exception.AnswerNotKeptException;
import io.github.distributedsupervisor.exception.OnceUnsupportedException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.exception.RequestKeyException;
import io.github.distributedsupervisor.test.ChildProbe;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Receipts and the life cycle of one child, with a clock that the test moves. */
class ProbedEntityTest {

    private final ChildProbe<CartChild> probe = ChildProbe.of(CartChild.class).start();
    private final Cart cart = probe.as(Cart.class);

    @Test
    void keyIsRememberedForItsTimeThroughMovesAndSleep() throws Exception {
        UUID hour = new UUID(1, 2);
        cart.addAll("k", Set.of("a"));
        cart.addForAnHour(hour);
        probe.move();
        probe.advance(Duration.ofSeconds(599));
        assertThat(probe.stopReason()).hasValue(StopReason.PASSIVATED);
        assertThat(cart.addAll("k", Set.of("a"))).isEqualTo(1);
        probe.advance(Duration.ofMinutes(50));
        assertThat(cart.addForAnHour(hour)).isEqualTo(2);
        probe.advance(Duration.ofDays(6));
        assertThat(cart.addAll("k", Set.of("a"))).isEqualTo(1);
        assertThat(cart.addForAnHour(hour)).isEqualTo(3);
        probe.advance(Duration.ofDays(9));
        assertThat(cart.addAll("k", Set.of("a"))).isEqualTo(4);
    }

    @Test
    void keyBelongsToOneMethodAndItsArguments() throws Exception {
        cart.addAll("k", new LinkedHashSet<>(List.of("a", "b")));
        assertThat(cart.addAll("k", new LinkedHashSet<>(List.of("b", "a")))).isEqualTo(2);
        assertThatThrownBy(() -> cart.addAll("k", Set.of("a"))).isInstanceOf(RequestKeyException.class);
        assertThatThrownBy(() -> cart.checkOut("k")).isInstanceOf(RequestKeyException.class);
        assertThat(cart.articles()).hasSize(2);
    }

    @Test
    void keyIsOptionalOnlyWithOnce() {
        assertThatThrownBy(() -> cart.checkOut(null)).isInstanceOf(RequestKeyException.class);
        assertThatThrownBy(() -> cart.checkOut(" ")).isInstanceOf(RequestKeyException.class);
        assertThat(List.of(cart.addForAnHour(null), cart.addForAnHour(null))).containsExactly(1, 2);
    }

    @Test
    void exceptionIsRememberedWithItsFields() {
        for (int i = 0; i < 2; i++) {
            cart.add("a");
            assertThatThrownBy(() -> cart.addAll("k", Set.of("rare")))
                    .isInstanceOfSatisfying(
                            Cart.SoldOut.class, e -> assertThat(e.inCart).isEqualTo(1));
            probe.move();
        }
    }

    @Test
    void crashTakesBackTheChangeTheReceiptAndTheEnd() throws Exception {
        cart.add("a");
        assertThatThrownBy(cart.addAnd("k", "end, crash")::join).hasMessageContaining("told to");
        assertThat(cart.addAll("k", Set.of("b"))).isEqualTo(2);
    }

    @Test
    void callThatWasSavedInPartDoesNotRunAgain() {
        assertThatThrownBy(cart.addAnd("k", "save, crash")::join).hasMessageContaining("told to");
        assertThatThrownBy(cart.addAnd("k", "save, crash")::join).hasCauseInstanceOf(OutcomeUnknownException.class);
        assertThat(cart.articles()).hasSize(1);
    }

    @Test
    void largeAnswerIsGivenOnlyOnce() {
        assertThat(cart.addAnd("k", "large").join()).hasSize(5_000);
        assertThatThrownBy(cart.addAnd("k", "large")::join).hasCauseInstanceOf(AnswerNotKeptException.class);
        assertThat(cart.articles()).hasSize(1);
    }

    @Test
    void repetitionWaitsForTheRunningCall() {
        List<CompletableFuture<String>> both = List.of(cart.addAnd("k", "wait"), cart.addAnd("k", "wait"));
        cart.finishWaiting();
        assertThat(both).allSatisfy(each -> assertThat(each).isCompletedWithValue("finished"));
        assertThat(cart.articles()).hasSize(1);
    }

    @Test
    void longPollDoesNotHoldUpTheEnd() {
        CompletableFuture<String> poll = cart.addAnd("a", "wait");
        CompletableFuture<String> end = cart.addAnd("b", "end");
        probe.advance(Duration.ofSeconds(1));
        assertThat(end).isCompleted();
        assertThat(poll).isCompletedExceptionally();
        assertThat(probe.status()).isEmpty();
    }

    @Test
    void endWaitsForTheAnswerOfItsOwnCall() {
        CompletableFuture<String> other = cart.addAnd("a", "wait");
        CompletableFuture<String> end = cart.addAnd("b", "end soon");
        VolatileCart child = probe.child();
        child.waiting.complete("first");
        probe.advance(Duration.ofSeconds(3));
        child.later.complete("paid");
        probe.advance(Duration.ZERO);
        assertThat(other).isCompletedWithValue("first");
        assertThat(end).isCompletedWithValue("paid");
    }

    @Test
    void largeRefusalStaysARefusal() {
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(cart.addAnd("k", "decline")::join).hasMessageContaining("ChildReplyException: nono");
        }
        assertThat(cart.articles()).hasSize(1);
    }

    @Test
    void childThatExpiresSleepsSoon() {
        ChildProbe<VolatileCart> other = ChildProbe.of(VolatileCart.class)
                .spec(spec -> spec.expireAfter(Duration.ofDays(30)))
                .start();
        other.advance(Duration.ofMinutes(2));
        assertThat(other.stopReason()).hasValue(StopReason.PASSIVATED);
    }

    @Test
    void expiryCountsFromTheLastMessage() {
        cart.add("a");
        probe.advance(Duration.ofDays(29));
        assertThat(cart.articles()).hasSize(1);
        probe.advance(Duration.ofDays(30).minusSeconds(1));
        assertThat(probe.status()).isPresent();
        probe.advance(Duration.ofSeconds(1));
        assertThat(probe.status()).isEmpty();
    }

    @Test
    void reminderOutlastsTheExpiryAndCanEndItsChild() {
        cart.endIn(Duration.ofDays(40));
        probe.advance(Duration.ofDays(39));
        assertThat(probe.status()).isPresent();
        probe.advance(Duration.ofDays(2));
        assertThat(probe.status()).isEmpty();
        assertThat(probe.stopReason()).hasValue(StopReason.TERMINATED);
    }

    @Test
    void childThatIsNotDurableRefuses() {
        Cart unsafe = ChildProbe.of(VolatileCart.class).start().as(Cart.class);
        assertThatThrownBy(() -> unsafe.add("a"))
                .isInstanceOf(OnceUnsupportedException.class)
                .hasMessageContaining("@Durable");
        assertThat(unsafe.articles()).isEmpty();
    }

    static class Misplaced extends CartChild {
        @Once
        @Override
        public int addPlainly(String article) {
            return 0;
        }
    }

    @Test
    void annotationThatCallersCannotSeeStopsTheStart() {
        assertThatThrownBy(() -> ChildProbe.of(Misplaced.class).start())
                .hasMessageContaining("move them to its interface");
    }
}
