package io.github.distributedsupervisor.boot.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.DurableMessages;
import io.github.distributedsupervisor.boot.messages.Post.Log;
import io.github.distributedsupervisor.boot.messages.Post.LogChild;
import io.github.distributedsupervisor.boot.messages.Post.Refused;
import io.github.distributedsupervisor.test.ChildProbe;
import io.github.distributedsupervisor.test.SentMessage;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.support.TransactionTemplate;

/** An application can test its durable messages with the kit's database in memory, and with a child alone. */
class MessagesInTheKitTest {

    @Test
    void aClusterAwaitsDeliveriesAndEndsDelays() {
        try (SupervisorCluster post = Post.start(2, List.of())) {
            DurableMessages messages = post.supervisor().messages();
            Log log = post.supervisor().entity("log", "a", Log.class);
            TransactionTemplate transaction = post.node(0).applicationContext().getBean(TransactionTemplate.class);
            post.loseNextCommitAnswer("log:a");

            transaction.executeWithoutResult(status -> {
                messages.to("log", "a", Log.class).note("rolled back");
                status.setRollbackOnly();
            });
            transaction.executeWithoutResult(status -> {
                messages.to("log", "a", Log.class).note("now");
                messages.after(Duration.ofDays(3)).to("log", "a", Log.class).note("in three days");
                messages.after(Duration.ofDays(9)).to("log", "a", Log.class).note("in nine days");
            });
            post.awaitMessages();
            assertThat(log.lines()).containsExactly("now");

            post.deliverMessagesDueWithin(Duration.ofDays(3));
            assertThat(log.lines()).containsExactly("now", "in three days");

            Post.BROKEN.add("in the kit");
            messages.to("log", "a", Log.class).note("in the kit");
            assertThatThrownBy(post::awaitMessages)
                    .hasMessageContaining("dead letter")
                    .hasMessageContaining("broken by in the kit");
        }
    }

    @Test
    void aProbeShowsWhatItsChildHasCommitted() {
        ChildProbe<LogChild> probe = ChildProbe.of(LogChild.class, arguments -> new LogChild(null))
                .spec(spec -> spec.name("log:a"))
                .start();
        Log log = probe.as(Log.class);

        log.forward("b", "plain", false);
        assertThatThrownBy(() -> log.forwardInTransaction("b", "taken back", true))
                .isInstanceOf(Refused.class);
        probe.failNextCommit();
        assertThatThrownBy(() -> log.forward("b", "not committed", false)).isNotNull();
        log.forwardInTransaction("c", "in a transaction", false);

        assertThat(probe.sentMessages())
                .containsExactly(
                        new SentMessage("log", "b", "book", List.of("plain"), Duration.ZERO),
                        new SentMessage("log", "c", "book", List.of("in a transaction"), Duration.ZERO));
    }

    @Test
    void aProbeDeliversAndRepeatsAMessage() {
        ChildProbe<LogChild> probe = ChildProbe.of(LogChild.class, arguments -> new LogChild(null))
                .spec(spec -> spec.name("log:a"))
                .start();
        String line = UUID.randomUUID().toString();
        Post.BUSY.add(line);

        probe.messages(Log.class).mail(line);
        probe.messages(Log.class).note("later");
        assertThat(probe.as(Log.class).lines()).isEmpty();
        probe.advance(Duration.ofSeconds(1));

        assertThat(probe.as(Log.class).lines()).containsExactly(line, "later");
        assertThat(Post.MAILED.get(line))
                .hasSize(2)
                .containsOnly(Post.MAILED.get(line).get(0));
    }
}
