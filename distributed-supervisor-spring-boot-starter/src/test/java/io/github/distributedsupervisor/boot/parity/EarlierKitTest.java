package io.github.distributedsupervisor.boot.parity;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;

/** What tests that were written for 0.5.0 may rely on. */
@DirtiesContext
@AutoConfigureTestSupervisor
@ExtendWith(OutputCaptureExtension.class)
@TestPropertySource(
        properties = {
            "distributed-supervisor.defaults=v0.5",
            "logging.level.io.github.distributedsupervisor.internal=warn"
        })
class EarlierKitTest extends LoyaltyTests {

    @BeforeAll
    static void addFixture(@Autowired DistributedSupervisor supervisor) {
        supervisor.entity(Loyalty.Card.class, "fixture").add(1);
    }

    @Test
    void aTurnHasTheThreadOfItsCallerButNotTheUser() {
        logIn();
        Loyalty.WORK.set(() -> Thread.currentThread().getName() + " " + Loyalty.threadLocals());

        assertThat(card("1").work())
                .isEqualTo(Thread.currentThread().getName() + " tenant=acme locale=de request=false user=null mdc=7");
    }

    @Test
    void onStartPostponesAReminderWithOneWarning(CapturedOutput log) {
        card("trial-PT1H").count();
        test.advance(Duration.ofMinutes(10));
        card("trial-PT1H").count();
        test.advance(Duration.ofMinutes(10));

        assertThat(card("trial-PT1H").reminders())
                .containsEntry("reminder", test.clock().instant().plus(Duration.ofHours(1)));
        assertThat(log).containsOnlyOnce("moves its pending reminder");
    }

    @Test
    void theInstanceAndTheClockStayButNoFixture() {
        assertThat(supervisor.children()).isEmpty();
        assertThat(List.of(card("1").count(), card("1").count())).containsExactly(1, 2);
        assertThat(clock).isEqualTo(Clock.system(clock.getZone()));
    }
}
