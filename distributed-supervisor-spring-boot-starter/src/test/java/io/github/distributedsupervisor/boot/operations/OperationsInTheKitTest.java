package io.github.distributedsupervisor.boot.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.operations.Club.Member;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.operations.ChildPage;
import io.github.distributedsupervisor.operations.ChildQuery;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.TestSupervisor;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;

/** An application can test its support functions without a cluster. */
@DirtiesContext
@AutoConfigureTestSupervisor
@SpringBootTest(classes = Club.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
class OperationsInTheKitTest {

    private static final String ANN = "member:kit/ann";

    @Autowired
    DistributedSupervisor supervisor;

    @Autowired
    TestSupervisor test;

    private SupervisorOperations operations;
    private Member ann;

    @BeforeEach
    void findAnn() {
        operations = supervisor.operations();
        ann = supervisor.entity(Member.class, "kit/ann");
    }

    @AfterEach
    void mend() {
        List.of(Club.MAILS, Club.BOUNCING, Club.BROKEN_STARTS).forEach(Set::clear);
    }

    @Test
    void childrenAreListedPageByPage() {
        List.of("kit/ann", "kit/bob", "kit/eve", "kit-dan")
                .forEach(id -> supervisor.entity(Member.class, id).note(id));
        ChildQuery query = ChildQuery.ALL.prefix("member:kit/").limit(2);

        ChildPage first = operations.children(query);
        ChildPage second = operations.children(query.after(first.after()));

        assertThat(first.items()).extracting(ChildInfo::name).containsExactly(ANN, "member:kit/bob");
        assertThat(second.items()).extracting(ChildInfo::name).containsExactly("member:kit/eve");
        assertThat(second.after()).isNull();
        assertThat(first.total()).isEqualTo(3);
        assertThat(operations.overview().children().byType()).containsKey("member");
        test.advance(Duration.ofHours(1));
        assertThat(operations.children(query.status(ChildStatus.PASSIVE)).total())
                .isEqualTo(3);
        assertThat(operations.state(ANN).orElseThrow().value()).isEqualTo(new Club.State("kit/ann", 0));
        assertThat(operations.explain(ANN)).isPresent();
        assertThat(supervisor.statistics().stuckChildren()).isZero();
    }

    @Test
    void aPurgeErasesAnEntityWithItsMessagesAndEvents() {
        ann.note("secret");
        ann.welcome("kit/ann");
        ann.tell("kit/bob", Duration.ZERO);
        supervisor.entity(Member.class, "kit/bob").welcome("kit/bob");
        supervisor
                .messages()
                .after(Duration.ofDays(1))
                .to(Member.class, "kit/ann")
                .note("later");

        assertThat(operations.purge(ANN)).isTrue();
        assertThat(operations.purge(ANN)).isFalse();

        test.advance(Duration.ofDays(2));
        assertThat(Club.MAILS).contains("kit/bob").doesNotContain("kit/ann");
        assertThat(operations.child(ANN)).isEmpty();
        assertThat(supervisor.entity(Member.class, "kit/bob").read().note()).isEqualTo("told");
        assertThat(ann.read().note()).isEmpty();
    }

    @Test
    void aListenerThatPurgesLetsTheOtherListenersHaveTheSameEvent() {
        Club.onDeparture = any -> operations.purge(ANN);

        ann.leave();
        test.deliver();

        assertThat(Club.ARCHIVED).contains("kit/ann");
        assertThat(operations.child(ANN)).isEmpty();
    }

    @Test
    void aPurgeNamesADelayedMessageToAnotherEntity() {
        ann.tell("kit/bob", Duration.ofDays(1));

        assertThatThrownBy(() -> operations.purge(ANN))
                .isInstanceOf(ChildUnavailableException.class)
                .hasMessageContaining("to 'member:kit/bob'");
    }

    @Test
    void eventsCanBePausedAndRepeated() {
        MessageOperations messages = operations.messages();
        assertThatThrownBy(() -> messages.pause("male")).isInstanceOf(IllegalArgumentException.class);
        messages.pause("mail");
        Club.BOUNCING.add("kit/ann");
        ann.welcome("kit/ann");
        test.deliver();
        assertThat(messages.backlog().due()).isEqualTo(1);

        messages.resume("mail");
        test.advance(Duration.ZERO);
        assertThat(messages.failed(10)).hasSize(1);

        Club.BOUNCING.clear();
        assertThat(messages.repeatAll("mail")).isEqualTo(1);
        test.deliver();
        assertThat(Club.MAILS).contains("kit/ann");
        assertThat(messages.recentBacklog().due()).isZero();
    }

    @Test
    void aMessageToAnEntityThatCannotStartIsListedAsFailed() {
        ann.note("first");
        test.advance(Duration.ofHours(1));
        Club.BROKEN_STARTS.add("kit/ann");

        supervisor.messages().to(Member.class, "kit/ann").note("second");
        test.advance(Duration.ZERO);

        assertThat(test.failedMessages()).singleElement().asString().contains(ANN, "the registry is down");
        Club.BROKEN_STARTS.clear();
        test.advance(Duration.ofMinutes(1));
        assertThat(ann.read().note()).isEqualTo("second");
    }

    @Test
    void remindersCanBePausedAndRunEarly() {
        ann.remindIn(Duration.ofDays(1));
        assertThat(operations.runNow(ANN, "other")).isFalse();
        assertThat(operations.runNow(ANN, "dues")).isTrue();
        assertThat(ann.read().reminders()).isEqualTo(1);

        ann.remindIn(Duration.ofDays(1));
        test.advance(Duration.ofHours(1));
        assertThat(operations.pauseSchedules(ANN)).isTrue();
        test.advance(Duration.ofDays(2));
        assertThat(operations.child(ANN).orElseThrow().paused()).isTrue();
        assertThat(operations.state(ANN).orElseThrow().value()).isEqualTo(new Club.State("", 1));

        assertThat(operations.resumeSchedules(ANN)).isTrue();
        test.advance(Duration.ofSeconds(1));
        assertThat(operations.state(ANN).orElseThrow().value()).isEqualTo(new Club.State("", 2));
    }

    @Test
    void theClockCanBeSet(@Autowired Clock clock) {
        Instant leapDay = Instant.parse("2024-02-29T09:00:00Z");
        test.setTime(leapDay);
        ann.remindIn(Duration.ofDays(1));

        assertThat(clock.instant()).isEqualTo(leapDay);
        assertThat(operations.child(ANN).orElseThrow().schedules().get(0).next())
                .isEqualTo("2024-03-01T09:00:00Z");

        test.setTime(Instant.parse("2024-03-02T00:00:00Z"));
        assertThat(ann.read().reminders()).isEqualTo(1);
        assertThat(clock.instant()).isEqualTo("2024-03-02T00:00:00Z");
        assertThatThrownBy(() -> test.setTime(leapDay)).isInstanceOf(IllegalStateException.class);

        test.reset();
        assertThat(clock.instant()).isAfter("2025-01-01T00:00:00Z");
    }
}
