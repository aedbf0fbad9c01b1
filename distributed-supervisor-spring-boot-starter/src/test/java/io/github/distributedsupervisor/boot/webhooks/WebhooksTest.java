package io.github.distributedsupervisor.boot.webhooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.webhooks.Webhooks.Export;
import io.github.distributedsupervisor.boot.webhooks.Webhooks.Notice;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.TestSupervisor;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Import;

/** The example of webhooks, as an application tests it. */
@SpringBootTest(classes = WebhooksTest.Application.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
@AutoConfigureTestSupervisor
class WebhooksTest {

    @EnableAutoConfiguration
    @Import({Webhooks.class, Endpoints.class})
    static class Application {}

    @Autowired
    private ApplicationEventPublisher events;

    @Autowired
    private TestSupervisor supervisor;

    @Autowired
    private DistributedSupervisor node;

    @Autowired
    private Endpoints endpoints;

    @Test
    void anEndpointThatIsDownGetsItsNoticesLaterAndInOrder() {
        endpoints.behaviour = (endpoint, number) -> {
            if (endpoint.equals("down") && number == 1) {
                throw RetryLaterException.after(Duration.ofMillis(500), "503");
            }
        };
        for (int number : Endpoints.upTo(4)) {
            events.publishEvent(new Notice("down", number));
            events.publishEvent(new Notice("up", number));
        }

        assertThatThrownBy(supervisor::deliver).hasMessageContaining("503");

        assertThat(endpoints.acceptedBy("up")).isEqualTo(Endpoints.upTo(4));
        assertThat(endpoints.acceptedBy("down")).containsExactly(0);
        assertThat(supervisor.failedMessages()).hasSize(1);
        endpoints.behaviour = (endpoint, number) -> {};
        supervisor.advance(Duration.ofSeconds(1));
        assertThat(endpoints.acceptedBy("down")).isEqualTo(Endpoints.upTo(4));
    }

    @Test
    void aFailingNoticeKeepsItsPlaceWhenTheChildOfTheListenerIsTerminated() {
        endpoints.behaviour = (endpoint, number) -> {
            throw new IllegalStateException("500");
        };
        Endpoints.upTo(3).forEach(number -> events.publishEvent(new Notice("late", number)));
        assertThatThrownBy(supervisor::deliver).hasMessageContaining("500");
        endpoints.behaviour = (endpoint, number) -> {};
        node.operations().messages().pause("webhook");
        supervisor.advance(Duration.ofMinutes(1));

        assertThat(node.terminateChild("webhook:events")).isTrue();

        node.operations().messages().resume("webhook");
        supervisor.deliver();
        assertThat(endpoints.acceptedBy("late")).isEqualTo(Endpoints.upTo(3));
    }

    @Test
    void anEventWithoutItsKeyFailsThePublisher() {
        assertThatThrownBy(() -> events.publishEvent(new Notice(null, 0)))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContainingAll("'webhook'", "#event.endpoint", "is null");
        assertThatThrownBy(() -> events.publishEvent(new Export("x".repeat(1_001), 0)))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContainingAll("'export'", "1001 characters");
    }
}
