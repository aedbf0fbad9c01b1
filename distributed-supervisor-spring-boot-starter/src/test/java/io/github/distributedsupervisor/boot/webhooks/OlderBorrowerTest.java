package io.github.distributedsupervisor.boot.webhooks;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static io.github.distributedsupervisor.boot.webhooks.Endpoints.upTo;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.DurableEventListener;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;

/** During a deployment, a node may have the listener without being able to read its new events. */
@Tag("slow")
class OlderBorrowerTest extends Nodes {

    private static final AtomicInteger DECODED = new AtomicInteger();

    record OldMail(int number) {}

    record NewMail(int number) {
        NewMail {
            DECODED.incrementAndGet();
        }
    }

    static class OldVersion {
        @DurableEventListener(value = "mail", rate = "4/s")
        void on(OldMail mail) {}
    }

    static class NewVersion {
        private final Endpoints endpoints;

        NewVersion(Endpoints endpoints) {
            this.endpoints = endpoints;
        }

        @DurableEventListener(value = "mail", rate = "4/s")
        void on(NewMail mail) throws Exception {
            endpoints.call("mail", mail.number());
        }
    }

    record Single(Endpoints endpoints) {
        @DurableEventListener("booking")
        void on(OldMail mail) throws Exception {
            endpoints.call("booking", mail.number());
        }
    }

    record Pairs(Endpoints endpoints) {
        @DurableEventListener(value = "booking", batchSize = 2)
        void on(List<OldMail> mails) throws Exception {
            endpoints.call("size", mails.size());
            for (OldMail mail : mails) {
                endpoints.call("booking", mail.number());
            }
        }
    }

    record Batches(Endpoints endpoints) {
        @DurableEventListener(value = "booking", batchSize = 5)
        void on(List<OldMail> mails) throws Exception {
            for (OldMail mail : mails) {
                endpoints.call("booking", mail.number());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Single.class, Pairs.class})
    void itTakesNoBatchThatIsLargerThanItsOwn(Class<?> oldVersion) {
        ConfigurableApplicationContext node = start(Batches.class);
        CountDownLatch end = new CountDownLatch(1);
        endpoints.behaviour = (key, number) -> {
            if (number == 0) {
                end.await(); // keeps the listener here, and makes the other node the idlest
            }
            Thread.sleep(20);
        };
        try {
            node.publishEvent(new OldMail(0));
            await().until(() -> endpoints.open() == 1);
            start(oldVersion);

            publish(node, upTo(300).stream().map(number -> new OldMail(1 + number)));

            await().until(() -> messages(node).backlog().due() == 1);
        } finally {
            end.countDown();
        }
        await().until(() -> messages(node).backlog().due() == 0);
        assertThat(endpoints.acceptedBy("booking")).containsExactlyInAnyOrderElementsOf(upTo(301));
        assertThat(endpoints.acceptedBy("size")).allMatch(size -> size <= 2);
    }

    @Test
    void itNeitherFailsTheEventsNorUsesUpTheRate() {
        ConfigurableApplicationContext node = start(NewVersion.class);
        CountDownLatch end = new CountDownLatch(1);
        AtomicInteger failed = new AtomicInteger();
        endpoints.behaviour = (key, number) -> {
            if (number == 0) {
                end.await(); // keeps the listener here, and makes the other node the idlest
            }
            Thread.sleep(20);
            failed.addAndGet(messages(node).failed("mail", null, 9).messages().size());
        };
        try {
            node.publishEvent(new NewMail(0));
            await().until(() -> endpoints.open() == 1);
            start(OldVersion.class);

            publish(node, upTo(20).stream().map(number -> new NewMail(1 + number)));

            await().until(() -> endpoints.accepted() == 20);
        } finally {
            end.countDown();
        }
        assertThat(failed).hasValue(0);
        assertThat(DECODED).as("the other node has been offered some").hasValueGreaterThan(2 * 21);
    }
}
