package io.github.distributedsupervisor.boot.webhooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.boot.DurableEvent;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.TestSupervisor;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;

/** The example of the nudge, as an application tests it. */
@SpringBootTest(
        classes = NudgesTest.Application.class,
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {
            "distributed-supervisor.messages.max-attempts=3",
            "distributed-supervisor.messages.retry-later-limit=1h"
        })
@AutoConfigureTestSupervisor
class NudgesTest {

    @EnableAutoConfiguration
    @Import({Nudges.class, Endpoints.class})
    static class Application {}

    @Autowired
    private Nudges nudges;

    @Autowired
    private TestSupervisor supervisor;

    @Autowired
    private Endpoints mails;

    private final List<String> attempts = new CopyOnWriteArrayList<>();

    @BeforeEach
    void acceptAll() {
        mails.behaviour = (customer, attempt) -> {};
    }

    @Test
    void onlyTheLastNudgeArrivesAndACancelledOneDoesNot() {
        nudges.signedIn("ann");
        nudges.signedIn("bob");
        supervisor.advance(Duration.ofDays(2));
        nudges.signedIn("ann");
        nudges.addedEndpoint("bob");

        supervisor.advance(Duration.ofDays(2));
        assertThat(mails.acceptedBy("ann")).isEmpty();
        supervisor.advance(Duration.ofDays(2));

        assertThat(mails.acceptedBy("ann")).containsExactly(1);
        assertThat(mails.acceptedBy("bob")).isEmpty();
    }

    private void note(int attempt) {
        attempts.add(attempt + (DurableEvent.isLastAttempt() ? " last" : ""));
    }

    @Test
    void eachFailureCountsAndTheLastAttemptGivesUpWithoutADeadLetter() {
        mails.behaviour = (customer, attempt) -> {
            note(attempt);
            throw attempt == 2 || attempt == 3 ? new RetryLaterException("429") : new IOException("500");
        };
        nudges.signedIn("cem");

        supervisor.advance(Duration.ofDays(4));

        assertThat(attempts).containsExactly("1", "2", "3", "4", "5 last");
        assertThat(supervisor.failedMessages()).isEmpty();
    }

    @Test
    void theLimitOnAskingForARetryMakesALastAttemptToo() {
        mails.behaviour = (customer, attempt) -> {
            note(attempt);
            throw RetryLaterException.after(Duration.ofMinutes(40), "429");
        };
        nudges.signedIn("dan");

        supervisor.advance(Duration.ofDays(4));

        assertThat(attempts).containsExactly("1", "2", "3 last");
        assertThat(supervisor.failedMessages()).hasSize(1);
        nudges.addedEndpoint("dan");
        assertThat(supervisor.failedMessages()).isEmpty();
    }

    @Test
    void aUnitTestGivesTheAttempt() throws Exception {
        mails.behaviour = (customer, attempt) -> note(attempt);

        DurableEvent.withAttempt(7, true, () -> nudges.nudge(new Nudges.Nudge("eve")));
        DurableEvent.withId("id", () -> nudges.nudge(new Nudges.Nudge("eve")));

        assertThat(attempts).containsExactly("7 last", "1");
        assertThatThrownBy(DurableEvent::attempt).hasMessageContaining("DurableEvent.withAttempt");
    }
}
