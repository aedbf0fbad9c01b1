package io.github.distributedsupervisor.boot.backlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.operations.StuckChild;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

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

    private long rowsRead() {
        return jdbc.queryForObject(
                "SELECT seq_tup_read + (SELECT SUM(idx_tup_read) FROM pg_stat_user_indexes i WHERE i.relid = t.relid)"
                        + " FROM pg_stat_user_tables t WHERE relname = 'supervised_message'",
                Long.class);
    }

    /** Twenty sweeps of two nodes together read less than one count would. */
    private void awaitQuietTable(int due) {
        await().untilAsserted(() -> assertThat(operations.recentBacklog().due()).isEqualTo(due));
        jdbc.execute("VACUUM ANALYZE supervised_message");
        await().pollInSameThread().untilAsserted(() -> {
            long before = rowsRead();
            Shop.pause(4_000);
            long rows = rowsRead() - before;
            System.out.println("rows in 4 s beside " + due + " messages: " + rows);
            assertThat(rows).isLessThan(due);
        });
    }

    @Test
    void pausedAndUnknownTypesAreNotReadUntilTheyFlow() {
        AtomicInteger sent = new AtomicInteger();
        providerDoes((node, address) -> sent.incrementAndGet());
        List.of("mail", "post").forEach(operations::pause);
        try {
            mails("mail", 600, Duration.ZERO, Shop.Mail::send);
            IntStream.range(0, 600)
                    .forEach(i -> cluster.node(0).applicationContext().publishEvent(new Shop.Letter(id + i)));
            jdbc.update("INSERT INTO supervised_message (cluster_name, supervisor_name, receiver, due_at, due_since,"
                    + " content) SELECT cluster_name, supervisor_name, 'gone:' || id, 0, due_since, content"
                    + " FROM supervised_message WHERE receiver LIKE 'mail:%'");
            awaitQuietTable(1_800);
            aDeadlineArrives();
            assertThat(sent).hasValue(0);
        } finally {
            List.of("mail", "post").forEach(supervisor.operations().messages()::resume);
        }

        await().until(() -> sent.get() == 1_200);
        await().untilAsserted(() -> assertThat(operations.recentBacklog().due()).isEqualTo(600));
        assertThat(supervisor.operations().messages().discardAll("gone")).isEqualTo(600);
        await().untilAsserted(() -> assertThat(operations.recentBacklog().due()).isZero());
    }

    @Test
    void anEventArrivesThatCommitsLongAfterLaterOnes() {
        List<String> sent = new CopyOnWriteArrayList<>();
        providerDoes((node, address) -> sent.add(address));
        ApplicationContext node = cluster.node(0).applicationContext();

        node.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
            node.publishEvent(new Shop.Letter(id + "late"));
            jdbc.execute("SELECT nextval(pg_get_serial_sequence('supervised_message', 'id'))"
                    + " FROM generate_series(1, 5000)");
            CompletableFuture.runAsync(
                            () -> node.publishEvent(new Shop.Letter(id + "early")), task -> new Thread(task).start())
                    .join();
            await().until(() -> !sent.isEmpty());
        });

        await().untilAsserted(() -> assertThat(sent).containsExactly(id + "early", id + "late"));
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
