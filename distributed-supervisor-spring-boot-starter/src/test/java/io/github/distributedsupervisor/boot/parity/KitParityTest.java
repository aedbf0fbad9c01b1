package io.github.distributedsupervisor.boot.parity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.verify;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Mockito;
import org.springframework.test.context.TestContextManager;

@AutoConfigureTestSupervisor
class KitParityTest extends ParityContract {

    @Override
    void pass(Duration duration) {
        test.advance(duration);
    }

    @Override
    void awaitSleep(String child) {}

    @AutoConfigureTestSupervisor
    static class InParallel extends Twelve {}

    @Nested
    class InNestedClass extends WithFixtures {}

    /** Runs after the tests, because the kit refuses one test inside another. */
    @AfterAll
    static void parallelTestsPass() {
        assertParallelTestsPass(InParallel.class);
    }

    @Test
    void aTestThatOverlapsAnotherIsRefusedAndErasesNothing() throws Exception {
        card("mine").add(1);
        TestContextManager other = new TestContextManager(InParallel.class);
        Method method = Twelve.class.getDeclaredMethod("eachKeepsItsEntity");

        assertThatThrownBy(() -> other.beforeTestMethod(new InParallel(), method))
                .hasMessageContaining("in parallel");
        other.afterTestMethod(new InParallel(), method, null);

        assertThat(existing("mine").add(0)).isOne();
    }

    @Test
    void aJobSeesNoThreadLocal() {
        logIn();
        test.runJob("review");

        verify(reports).saw("job", NO_VALUES + "null");
    }

    @Test
    void eachKindOfTurnGetsANewInstance() {
        Loyalty.Card card = card("1");
        card.remindIn(Duration.ofSeconds(1));
        assertThat(card.countLater().block()).isOne();
        card.glance();
        List.of("first", "second").forEach(supervisor.messages().to(Loyalty.Card.class, "1")::look);
        test.advance(Duration.ofSeconds(1));

        verify(reports, Mockito.times(4)).saw("count", 1);
        assertThat(supervisor.whereis("card:1").orElseThrow().status()).isEqualTo(ChildStatus.RUNNING);
    }

    @RepeatedTest(2)
    void bothClocksFollowAdvanceUntilTheEndOfTheTest() {
        Instant exact = test.clock().instant();
        Instant deadline = clock.instant().plus(Duration.ofDays(3));
        assertThat(exact).isBeforeOrEqualTo(Instant.now());
        assertThat(card("1").isPast(deadline)).isFalse();

        test.advance(Duration.ofDays(3));

        assertThat(card("1").isPast(deadline)).isTrue();
        assertThat(test.clock().instant()).isEqualTo(exact.plus(Duration.ofDays(3)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT3S", "PT1H"})
    void aReminderOfOnStartRunsAtItsFirstTime(Duration delay) {
        card("trial-" + delay).count();
        test.advance(Duration.ofSeconds(1));
        card("trial-" + delay).count();

        assertRemindedAfter(delay.minusSeconds(1));
    }

    @Test
    void aDeadlineByTheClockBeanIsExactHoweverLongTheTestTakes() {
        Instant begin = clock.instant();
        card("1").count();
        await().until(() -> Instant.now().isAfter(begin.plusMillis(20)));
        card("1").remindAt(clock.instant().plusSeconds(2));

        assertRemindedAfter(Duration.ofSeconds(2));
        assertThat(ZonedDateTime.now(clock))
                .hasToString(
                        begin.plusSeconds(2).atZone(ZoneId.of("Europe/Rome")).toString());
    }

    private void assertRemindedAfter(Duration delay) {
        test.advance(delay.minusMillis(1));
        Mockito.verifyNoInteractions(reports);
        test.advance(Duration.ofMillis(1));
        verify(reports).saw("reminder", NO_VALUES + "null");
    }

    @Test
    void aReceiptOfATerminatedEntityExpires() {
        card("1").close("last");
        test.advance(Duration.ofDays(15));

        assertThatThrownBy(() -> existing("1").close("last")).isInstanceOf(ChildNotFoundException.class);
    }

    @Test
    void aLockOfTheCallerIsNamed() throws InterruptedException {
        AtomicReference<Thread> ofTurn = new AtomicReference<>();
        Object lock = new Object();
        Loyalty.WORK.set(() -> {
            ofTurn.set(Thread.currentThread());
            synchronized (lock) {
                return "";
            }
        });
        synchronized (lock) {
            assertThatThrownBy(card("1")::work).hasMessageContaining("which its caller holds");
        }
        ofTurn.get().join();
    }
}
