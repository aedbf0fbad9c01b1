package io.github.distributedsupervisor.boot.backlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.operations.StuckChild;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
class PostgresBadDaysIT extends BadDaysContract {

    @Override
    List<String> database() {
        return Clusters.postgresql();
    }

    @Override
    int newsletter() {
        return 20_000;
    }

    @Override
    int failingMails() {
        return 2_000;
    }

    @Test
    void eachNodeNamesAHangingEntityAndAHangingListener() {
        CompletableFuture<Boolean> answer = providerAnswers;
        providerDoes((node, address) -> answer.join());

        mails("mail", 1, Duration.ZERO, Shop.Mail::send);
        cluster.node(0).applicationContext().publishEvent(new Shop.Letter(id));

        for (int node : List.of(0, 1)) {
            SupervisorOperations asked = cluster.supervisor(node).operations();
            await().untilAsserted(() -> assertThat(asked.stuckChildren())
                    .extracting(StuckChild::name)
                    .containsExactlyInAnyOrder("mail:" + id + 0, "post:events"));
        }
        for (StuckChild child : supervisor.operations().stuckChildren()) {
            assertThat(child.node())
                    .isEqualTo(supervisor.whereis(child.name()).orElseThrow().node());
        }
        answer.complete(true);
        await().until(() -> supervisor.operations().stuckChildren().isEmpty());
    }

    @Test
    void aMethodThatAlwaysExceedsItsIdleLimitHasALimit() {
        AtomicInteger sent = new AtomicInteger();
        providerDoes((node, address) -> {
            sent.incrementAndGet();
            Shop.pause(1_500);
        });

        mails("mail", 1, Duration.ZERO, Shop.Mail::sendWithinASecond);

        assertThat(awaitDeadLetters(1).cause()).contains("@Transactional(timeout");
        assertThat(sent).hasValue(3);
    }
}
