package io.github.distributedsupervisor.boot.market;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.operations.TypeBacklog;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

class H2MarketTest extends ListenerContract {

    @Override
    List<String> setUp() {
        return withStore(Clusters.h2());
    }

    @Test
    void eventsUnderAFormerNameArriveAndThoseOfAMissingListenerAreShown() {
        JdbcTemplate jdbc = cluster.node(0).applicationContext().getBean(JdbcTemplate.class);
        List<String> mailed = listenerDoes(text -> {});
        cluster.awaitMessages();

        cluster.node(0).applicationContext().getBean(TransactionTemplate.class).executeWithoutResult(status -> {
            for (String name : List.of("post", "fax", "booking")) {
                publish(0, letter(name));
                jdbc.update(
                        "update supervised_message set receiver = ? where receiver = 'mail:events'", name + ":events");
            }
        });

        await().until(() ->
                mailed.equals(List.of("post")) && operations.failed(9).size() == 2);
        assertThat(operations.failed(9).toString()).contains("no node has the child type 'fax'", "does not fit");
        assertThat(operations.discardAll("fax") + operations.discardAll("booking"))
                .isEqualTo(2);
    }

    @Test
    void aPauseOfAFormerNameHoldsBackEarlierAndNewEvents() {
        JdbcTemplate jdbc = cluster.node(0).applicationContext().getBean(JdbcTemplate.class);
        List<String> mailed = listenerDoes(text -> {});
        cluster.awaitMessages();
        operations.pause("mail");
        try {
            jdbc.update("update supervised_message set receiver = 'post' where receiver = 'mail'");
            // a new pause may take a second, and the row has just become one
            await().during(Duration.ofSeconds(1))
                    .until(() -> operations.backlogByType().stream()
                            .anyMatch(each -> each.paused() && each.type().equals("post")));
            publish(0, letter("held"));
            jdbc.update("update supervised_message set receiver = replace(receiver, 'mail', 'post')");

            publish(0, letter("new"));

            await().during(Duration.ofSeconds(2)).until(mailed::isEmpty);
        } finally {
            operations.resume("mail");
        }
        await().untilAsserted(() -> assertThat(mailed).containsExactlyInAnyOrder("held", "new"));
        assertThat(operations.backlogByType()).noneMatch(TypeBacklog::paused);
    }
}
