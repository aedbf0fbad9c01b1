package io.github.distributedsupervisor.boot.backlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.Clusters;
import java.time.Duration;
import java.util.List;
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
    void aMethodThatAlwaysExceedsItsIdleLimitHasALimit() {
        AtomicInteger sent = new AtomicInteger();
        providerDoes((node, address) -> {
            sent.incrementAndGet();
            Shop.pause(1_500);
        });

        mails("mail", 1, Duration.ZERO, Shop.Mail::sendWithinASecond);

        assertThat(awaitDeadLetters(1).cause()).contains("@Transactional(timeout");
        assertThat(sent).hasValue(6);
    }
}
