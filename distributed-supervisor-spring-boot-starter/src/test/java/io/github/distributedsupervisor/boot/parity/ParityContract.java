package io.github.distributedsupervisor.boot.parity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.verify;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.RequestKeyException;
import jakarta.servlet.Filter;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.test.context.transaction.AfterTransaction;
import org.springframework.test.context.transaction.BeforeTransaction;
import org.springframework.test.context.transaction.TestTransaction;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.transaction.annotation.Transactional;

/** Tests of an application that have the same results with the kit and on a real node. */
@ExtendWith(OutputCaptureExtension.class)
abstract class ParityContract extends LoyaltyTests {

    abstract void pass(Duration duration);

    /** Waits until a real node has done what the kit does between any two turns. */
    abstract void awaitSleep(String child);

    @BeforeAll
    static void addFixtureOfClass(@Autowired DistributedSupervisor supervisor) {
        supervisor.entity(Loyalty.Card.class, "of class").add(5);
    }

    @Test
    void aTurnSeesTheUserTheLocaleAndTheMdcButNoOtherThreadLocal(@Autowired Loyalty.Web web) throws Exception {
        Filter login = (request, response, chain) -> {
            logIn();
            chain.doFilter(request, response);
        };
        String ofController = MockMvcBuilders.standaloneSetup(web)
                .addFilters(login)
                .build()
                .perform(MockMvcRequestBuilders.post("/visits"))
                .andReturn()
                .getResponse()
                .getContentAsString();
        test.deliver();
        pass(Duration.ofMillis(1));

        assertThat(ofController).contains("tenant=acme", "request=true", "ann");
        await().untilAsserted(() -> {
            List.of("call", "cast", "message", "listener")
                    .forEach(turn -> verify(reports).saw(turn, "tenant=null locale=en request=false user=ann mdc=7"));
            verify(reports).saw("reminder", NO_VALUES + "null");
        });
    }

    @Test
    void anEntityInheritsNothingFromTheOneThatCallsIt() {
        Loyalty.WORK.set(() -> {
            Loyalty.TENANT.set("acme");
            card("inner").look("nested");
            Loyalty.TENANT.remove();
            return "";
        });
        card("outer").work();

        verify(reports).saw("nested", NO_VALUES + "null");
    }

    @Test
    void aWritingServiceCannotCallAnEntity() {
        Loyalty.Card card = card("ann");

        for (Runnable way : List.<Runnable>of(
                card::reward, card::glance, () -> card.counts().blockFirst())) {
            assertThatThrownBy(() -> buyers.register("ann", way))
                    .hasStackTraceContaining("the transaction " + Loyalty.Buyers.class.getName() + ".register");
        }
        assertThat(buyers.points("ann")).isEmpty();
    }

    @Test
    void aReadingServiceCanCallAnEntityAndAWritingOneCanSendItAMessage() {
        buyers.read(card("quiet")::count);
        buyers.apart(() -> supervisor.messages().to(Loyalty.Card.class, "quiet").look("sent"));
        test.deliver();

        verify(reports).saw("sent", NO_VALUES + "null");
    }

    @Test
    void aCountOutsideTheStateIsLost() {
        Loyalty.Card card = card("forgetful");
        card.add(3);
        card.count();
        awaitSleep("card:forgetful");

        assertThat(card.count()).isOne();
        assertThat(card.add(0)).isEqualTo(3);
    }

    @Test
    void onStartMovesAPendingReminderOnlyAfterCancellingIt() {
        Loyalty.Card card = card("trial-PT1H");
        Map<String, Instant> first = card.reminders();
        pass(Duration.ofMillis(1));
        awaitSleep("card:trial-PT1H");

        assertThat(card.reminders())
                .containsEntry("reminder", first.get("reminder"))
                .hasEntrySatisfying("moved", due -> assertThat(due).isAfter(first.get("moved")));

        Instant extended = Instant.ofEpochMilli(clock.millis()).plus(Duration.ofHours(2));
        card.remindAt(extended);
        awaitSleep("card:trial-PT1H");

        assertThat(card.reminders()).containsEntry("reminder", extended);
    }

    @Test
    void aTimerOrAStreamKeepsTheInstance() {
        card("timed").setTimer();
        assertThat(List.of(card("timed").count(), card("timed").count())).containsExactly(1, 2);

        try (Stream<Integer> counts = card("watched").counts().toStream()) {
            assertThat(counts.findFirst()).contains(1);
            assertThat(card("watched").count()).isEqualTo(2);
        }
    }

    @Test
    void theLastCallOfATerminatedEntityCanBeRetried() {
        card("closed").add(4);
        card("closed").close("last");
        card("later").add(6);
        card("later").closeLater("last").block();

        assertThat(existing("closed").close("last")).isEqualTo(4);
        assertThat(existing("later").closeLater("last").block()).isEqualTo(6);
        assertThatThrownBy(() -> existing("closed").closeLater("last").block()).isInstanceOf(RequestKeyException.class);
        assertThatThrownBy(() -> existing("closed").close("other")).isInstanceOf(ChildNotFoundException.class);
        assertThatThrownBy(existing("closed")::count).isInstanceOf(ChildNotFoundException.class);
        assertThatThrownBy(existing("closed").counts()::blockFirst).isInstanceOf(ChildNotFoundException.class);
    }

    @Test
    void theClockBeanMovesWithTheTime(@Autowired Clock fixedClock) {
        Instant deadline = clock.instant().plusMillis(300);
        pass(Duration.ofMillis(300));

        assertThat(card("late").isPast(deadline)).isTrue();
        assertThat(clock.getZone()).isEqualTo(ZoneId.of("Europe/Rome"));
        assertThat(fixedClock.instant()).isEqualTo(Instant.EPOCH);
    }

    @RepeatedTest(2)
    void theFixtureOfTheClassStays() {
        assertThat(existing("of class").add(0)).isEqualTo(5);
    }

    /** Each subclass nests this itself, because Spring configures a nested class like the one that declares it. */
    @Transactional
    abstract static class WithFixtures {
        @Autowired
        DistributedSupervisor supervisor;

        private final String id = UUID.randomUUID().toString();

        @BeforeAll
        static void addFixtureOfNestedClass(@Autowired DistributedSupervisor supervisor) {
            supervisor.entity(Loyalty.Card.class, "of nested class").add(6);
        }

        @BeforeTransaction
        void addFixture() {
            supervisor.entity(Loyalty.Card.class, id).add(7);
        }

        private int pointsOf(String card) {
            return supervisor.existingEntity(Loyalty.Card.class, card).add(0);
        }

        @RepeatedTest(2)
        void allFixturesStay() {
            assertThat(Stream.of("of class", "of nested class", id).map(this::pointsOf))
                    .containsExactly(5, 6, 7);
        }

        @Test
        void aCallAfterTheEndOfTheTransactionGetsNoWarning(CapturedOutput log) {
            Loyalty.Card card = supervisor.entity(Loyalty.Card.class, id);
            TestTransaction.end();
            card.reward();
            TestTransaction.start();
            card.reward();
            TestTransaction.flagForCommit();
            TestTransaction.end();
            card.reward();

            assertThat(log).doesNotContain(id + "' does not join");
        }

        @AfterTransaction
        void theFixtureOutlastsTheTransaction() {
            assertThat(pointsOf(id)).isEqualTo(7);
        }
    }

    static void assertParallelTestsPass(Class<? extends Twelve> tests) {
        EngineTestKit.engine("junit-jupiter")
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
                .configurationParameter("junit.jupiter.execution.parallel.config.strategy", "fixed")
                .configurationParameter("junit.jupiter.execution.parallel.config.fixed.parallelism", "12")
                .selectors(DiscoverySelectors.selectClass(tests))
                .execute()
                .testEvents()
                .assertStatistics(statistics -> statistics.succeeded(12));
    }

    @Execution(ExecutionMode.CONCURRENT)
    abstract static class Twelve extends LoyaltyTests {
        @RepeatedTest(12)
        void eachKeepsItsEntity() {
            Loyalty.Card card = card(UUID.randomUUID().toString());

            assertThat(IntStream.range(0, 5).map(i -> card.add(1))).containsExactly(1, 2, 3, 4, 5);
        }
    }
}
