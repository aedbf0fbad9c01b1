package io.github.distributedsupervisor.boot.batches;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.DurableEvent;
import io.github.distributedsupervisor.boot.batches.Warehouse.OrderPlaced;
import io.github.distributedsupervisor.boot.batches.Warehouse.Shelf;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.TestSupervisor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;

@Tag("slow")
@DirtiesContext
@AutoConfigureTestSupervisor
@SpringBootTest(classes = Warehouse.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
class BatchesInTheKitTest {

    private static final List<String> IDS = List.of("a", "b", "c");
    private static final Duration PAUSE = Duration.ofSeconds(30);

    @Autowired
    private DistributedSupervisor supervisor;

    @Autowired
    private TestSupervisor test;

    @Autowired
    private ApplicationEventPublisher events;

    @Autowired
    private JdbcTemplate jdbc;

    @BeforeEach
    void reset() {
        jdbc.execute("create table if not exists stocked (id varchar(20))");
        jdbc.update("delete from stocked");
        Warehouse.CALLS.clear();
        Warehouse.duringCall = texts -> {};
    }

    private void publish() {
        supervisor.messages().inBulk(() -> IDS.forEach(id -> events.publishEvent(new OrderPlaced(id))));
    }

    @Test
    void waitingEventsArriveInOneCall() {
        publish();
        test.deliver();

        assertThat(Warehouse.CALLS).containsExactly(IDS);
        assertThat(test.publishedEvents(OrderPlaced.class)).hasSize(3);
    }

    @Test
    void onlyTheBadEventOfABatchFails() {
        Warehouse.duringCall = ids -> assertThat(ids).doesNotContain("b");

        publish();
        test.advance(Duration.ofMillis(100));

        assertThat(jdbc.queryForList("select id from stocked", String.class)).containsExactlyInAnyOrder("a", "c");
        assertThat(test.failedMessages()).singleElement().matches(failed -> failed.attempts() == 1);
    }

    private List<String> publishMany(int count) {
        List<String> ids = IntStream.range(0, count).mapToObj(i -> "id" + i).toList();
        ids.forEach(id -> events.publishEvent(new OrderPlaced(id)));
        return ids;
    }

    private List<String> booked() {
        return jdbc.queryForList("select id from stocked", String.class);
    }

    @ParameterizedTest
    @CsvSource({"10, true", "200, true", "600, false"})
    void eventsThatAProviderHasPutOffComeBackTogether(int seconds, boolean namesDelay) {
        Warehouse.duringCall = ids -> {
            throw namesDelay ? RetryLaterException.after(PAUSE, "429") : new RetryLaterException("429");
        };
        List<String> all = publishMany(300);
        test.advance(Duration.ofSeconds(seconds));
        assertThat(Warehouse.CALLS.size()).isLessThanOrEqualTo(3 + 2 * 3 * (seconds / 30));
        Warehouse.CALLS.clear();
        List<Integer> attempts = new CopyOnWriteArrayList<>();
        Warehouse.duringCall = ids -> attempts.add(DurableEvent.attempt());

        test.advance(Duration.ofMinutes(5));

        assertThat(booked()).containsExactlyInAnyOrderElementsOf(all);
        assertThat(Warehouse.CALLS.size()).isEqualTo(3);
        assertThat(attempts).allMatch(number -> number > 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"id0", "id1", "id57", "id99"})
    void anEventThatIsAlwaysPutOffEndsUpAlone(String bad) {
        Warehouse.duringCall = ids -> {
            if (ids.contains(bad)) {
                throw RetryLaterException.after(PAUSE, "not this one");
            }
        };
        publishMany(100);

        test.advance(PAUSE.multipliedBy(7));

        assertThat(booked()).hasSize(99).doesNotHaveDuplicates();
        assertThat(Warehouse.CALLS.size()).isLessThan(30);
        assertThat(test.failedMessages()).singleElement().matches(failed -> failed.attempts() == 0);
        supervisor.operations().messages().discardAll("booking");
    }

    @Test
    void eachEventOfABatchLearnsOfItsLastAttempt() {
        Warehouse.duringCall = ids -> {
            if (!DurableEvent.isLastAttempt()) {
                throw RetryLaterException.after(Duration.ofDays(4), "closed");
            }
        };

        publish();
        test.advance(Duration.ofDays(9));

        assertThat(booked()).containsExactlyInAnyOrderElementsOf(IDS);
    }

    @Test
    void aRefusedMessageTakesBackNoEarlierOne() {
        Warehouse.duringCall = texts -> {
            if (texts.contains("b")) {
                throw new Warehouse.Refused();
            }
        };

        IDS.forEach(supervisor.messages().to(Shelf.class, "1")::put);
        test.advance(Duration.ofSeconds(1));

        assertThat(supervisor.entity(Shelf.class, "1").articles()).containsExactly("a", "c");
        assertThat(Warehouse.CALLS).hasSize(3);
    }

    @Test
    void aNegativeDelayIsDueAtOnce() {
        Duration late = Duration.ofMillis(-1);
        supervisor.events().after(late).publish(new OrderPlaced("a"));
        supervisor.messages().after(late).to(Shelf.class, "late").put("b");

        test.deliver();

        assertThat(Warehouse.CALLS).containsExactlyInAnyOrder(List.of("a"), List.of("b"));
    }

    @Test
    void aMessageThatReusesTheNameOfItsCauseHasNoDelay() {
        Shelf shelf = supervisor.messages().named("next").to(Shelf.class, "rounds");
        Warehouse.duringCall = texts -> {
            if (texts.contains("first")) {
                shelf.put("second");
            }
        };

        shelf.put("first");
        test.deliver();

        assertThat(Warehouse.CALLS).containsExactly(List.of("first"), List.of("second"));
        assertThat(test.sentMessages()).hasSize(2).allMatch(sent -> sent.delay().isZero());
    }

    @Test
    void aDirectCallGetsItsIdsFromTheTest() {
        DurableEvent.withIds(IDS, () -> assertThat(DurableEvent.ids()).isEqualTo(IDS));
        DurableEvent.withId("a", () -> assertThat(DurableEvent.ids()).containsExactly("a"));
    }
}
