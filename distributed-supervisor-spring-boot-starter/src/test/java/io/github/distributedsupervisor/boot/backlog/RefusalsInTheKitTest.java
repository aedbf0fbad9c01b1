package io.github.distributedsupervisor.boot.backlog;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.MessageSetAsideEvent;
import io.github.distributedsupervisor.boot.backlog.Shop.Wallet;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.FailedMessage.Status;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.TestSupervisor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.event.EventListener;
import org.springframework.test.annotation.DirtiesContext;

/** A test without a cluster gets the same results as the real nodes of {@link BadDaysContract}. */
@DirtiesContext
@AutoConfigureTestSupervisor
@SpringBootTest(
        classes = {Shop.class, RefusalsInTheKitTest.Alerts.class},
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {"distributed-supervisor.messages.initial-delay=1h", "distributed-supervisor.messages.max-delay=1h"
        })
@ExtendWith(OutputCaptureExtension.class)
class RefusalsInTheKitTest {

    static class Alerts {
        final List<FailedMessage> seen = new CopyOnWriteArrayList<>();

        @EventListener
        void on(MessageSetAsideEvent event) {
            seen.add(event.message());
        }
    }

    /** Does not start on demand. */
    @SupervisedChild("till")
    static class TillChild extends Shop.OrderChild {}

    @Autowired
    Alerts alerts;

    @Autowired
    DistributedSupervisor supervisor;

    @Autowired
    TestSupervisor test;

    @AfterEach
    void tidy() {
        Shop.provider = (node, address) -> {};
        Shop.BROKEN_AMOUNTS.clear();
        alerts.seen.clear();
    }

    @ParameterizedTest
    @MethodSource(FailureBeforeEnd.ALL)
    void onlyItsOwnFailureKeepsAMessageFromTheSuccessor(FailureBeforeEnd given) {
        Wallet calls = supervisor.entity("purse", "1", Wallet.class);
        Wallet messages = supervisor.messages().to("purse", "1", Wallet.class);
        Shop.provider = (node, address) -> {
            throw given.failure();
        };
        messages.deposit(13);
        test.advance(Duration.ofSeconds(10));
        assertThat(test.failedMessages()).hasSize(1);
        Shop.provider = (node, address) -> {};

        if (given.byItself()) {
            calls.close();
        } else {
            supervisor.terminateChild("purse:1");
        }
        messages.deposit(1);
        test.advance(Duration.ofHours(2));

        assertThat(calls.balance()).isEqualTo(given.balance());
        assertThat(test.failedMessages()).hasSize(given.balance() == 1 ? 1 : 0);
        awaitAnAlertForEachFailedMessage();
    }

    @Test
    void aMessageWithoutAReceiverIsLoggedAndPublished(CapturedOutput log) {
        supervisor.messages().to("till", "1", Wallet.class).deposit(1);

        test.advance(Duration.ofSeconds(1));

        assertThat(test.failedMessages()).extracting(FailedMessage::status).containsExactly(Status.REFUSED);
        assertThat(log).contains("is refused and set aside: there is no such child");
        awaitAnAlertForEachFailedMessage();
    }

    @Test
    void aFailingMessageHoldsBackADelayedOneButNoCall() {
        Wallet calls = supervisor.entity("order", "1", Wallet.class);
        Shop.BROKEN_AMOUNTS.add(13L);
        supervisor.messages().to("order", "1", Wallet.class).deposit(13);
        supervisor
                .messages()
                .after(Duration.ofSeconds(3))
                .to("order", "1", Wallet.class)
                .deposit(1);

        test.advance(Duration.ofMinutes(1));
        assertThat(calls.balance()).isZero();

        Shop.BROKEN_AMOUNTS.clear();
        test.advance(Duration.ofHours(1));
        assertThat(calls.balance()).isEqualTo(14);
    }

    private void awaitAnAlertForEachFailedMessage() {
        List<?> ids = test.failedMessages().stream().map(FailedMessage::id).toList();
        await().untilAsserted(() ->
                assertThat(alerts.seen).extracting(FailedMessage::id).isEqualTo(ids));
    }
}
