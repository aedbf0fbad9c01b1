package io.github.distributedsupervisor.boot.containment;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.operations.FailedMessage;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;

/** Adds the cases that need a server's idle limit, or half a minute. */
@EnabledIf(Clusters.HAS_SERVER)
class ServerContainmentIT extends ContainmentTest {

    private static final String CORE = "io.github.distributedsupervisor.internal";

    /** Shows the warnings of the core, which the Maven profile of these tests hides. */
    @BeforeEach
    void showWarnings() {
        bean(LoggingSystem.class).setLogLevel(CORE, LogLevel.WARN);
    }

    @AfterEach
    void hideWarnings() {
        bean(LoggingSystem.class).setLogLevel(CORE, null);
    }

    @Override
    List<String> database() {
        return Clusters.server();
    }

    @Test
    void aTransactionalListenerMayWaitForASlowProvider() {
        AtomicInteger requests = new AtomicInteger();
        publish("required", step(() -> {
            requests.incrementAndGet();
            Thread.sleep(12_000);
            insert();
        }));

        await().until(() -> rows() > 0 || requests.get() > 1);

        assertThat(List.of(requests.get(), rows())).containsOnly(1);
    }

    @Test
    void anAttemptThatExceedsTheIdleLimitCounts() throws Exception {
        AtomicInteger charges = new AtomicInteger();
        String slow = step(() -> {
            charges.incrementAndGet();
            Thread.sleep(11_500);
        });

        for (int i = 0; i < 5; i++) {
            messagesTo(id + i).transactional(slow);
        }

        assertThat(awaitFailed(FailedMessage.Status.DEAD_LETTER, 5))
                .allMatch(each -> each.cause().contains("10 s"));
        assertThat(charges).hasValue(10);
    }

    @Test
    void hangingEventsAreReportedLikeAHangingEntity(CapturedOutput log) {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        try {
            IntStream.range(0, 4).forEach(i -> publish("plain", step(answer::join)));

            await().until(() -> cluster.supervisor(0).statistics().stuckChildren() == 1);
            assertThat(log).containsPattern("listener 'plain' .* ms").contains("CompletableFuture.join");
        } finally {
            answer.complete(true);
        }
        await().until(() -> cluster.supervisor(0).statistics().stuckChildren() == 0);
    }
}
