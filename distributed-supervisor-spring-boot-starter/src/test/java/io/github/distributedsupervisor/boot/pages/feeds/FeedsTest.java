package io.github.distributedsupervisor.boot.pages.feeds;

import static io.github.distributedsupervisor.boot.pages.feeds.Feeds.DOWN;
import static io.github.distributedsupervisor.boot.pages.feeds.Feeds.EVENTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.pages.feeds.Feeds.Feed;
import io.github.distributedsupervisor.boot.pages.feeds.Feeds.FeedRow;
import io.github.distributedsupervisor.boot.pages.feeds.Feeds.Parser;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.TestSupervisor;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Runs linked children and {@code ensureAll} without a cluster, where nothing has to be awaited. */
@AutoConfigureTestSupervisor
@SpringBootTest(classes = Feeds.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
class FeedsTest {

    @Autowired
    DistributedSupervisor supervisor;

    @Autowired
    TestSupervisor test;

    @Autowired
    Feeds.FeedWorkers workers;

    @BeforeEach
    void earlierTestsHaveLeftNoLinkedChild() {
        assertThat(supervisor.operations().registrations("", null, 10).registrations())
                .isEmpty();
        EVENTS.clear();
        DOWN.clear();
    }

    private void edit(FeedRow... rows) {
        workers.feeds().rows.clear();
        workers.feeds().rows.addAll(List.of(rows));
        workers.follow();
    }

    @Test
    void workersAndTheirLinkedChildrenFollowTheRows() {
        edit(new FeedRow(7, "a"));
        test.advance(Duration.ofSeconds(3));
        assertThat(supervisor.child("feed:7", Feed.class).total()).isEqualTo(3);

        edit(new FeedRow(7, "b"));
        edit(new FeedRow(7, "b"));
        edit();

        assertThat(EVENTS).containsExactly("+parser", "+a", "-a", "-parser", "+parser", "+b", "-b", "-parser");
        assertThat(supervisor.children()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rowsAreNotReadInATransaction(boolean readOnly) {
        TransactionTemplate transaction =
                new TransactionTemplate(new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));
        transaction.setReadOnly(readOnly);

        assertThatThrownBy(() -> transaction.executeWithoutResult(status -> edit(new FeedRow(7, "a"))))
                .hasMessageContaining("ensureAll was called in a transaction");

        assertThat(supervisor.children()).isEmpty();
    }

    @Test
    void aCrashOfTheParserRestartsBoth() {
        edit(new FeedRow(7, "a"));

        assertThatThrownBy(() ->
                        supervisor.child("@linked:feed:7/parser", Parser.class).parse("x"))
                .isInstanceOf(ChildInvocationException.class);

        assertThat(EVENTS).containsExactly("+parser", "+a", "-parser", "-a", "+parser", "+a");
        assertThat(supervisor.whereis("feed:7").orElseThrow().restarts()).isZero();
    }

    @Test
    void aFeedThatIsDownIsTriedAgainAndCanBeCorrected() {
        DOWN.addAll(List.of("late", "wrong"));
        edit(new FeedRow(1, "late"), new FeedRow(2, "wrong"));
        test.advance(Duration.ofSeconds(10));
        assertThat(EVENTS).doesNotContain("+late");

        DOWN.remove("late");
        edit(new FeedRow(1, "late"), new FeedRow(2, "right"));
        test.advance(Duration.ofSeconds(20));

        assertThat(EVENTS).containsOnlyOnce("+late", "+right");
    }
}
