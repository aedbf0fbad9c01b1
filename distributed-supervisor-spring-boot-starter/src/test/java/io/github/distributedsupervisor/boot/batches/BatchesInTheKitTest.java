package io.github.distributedsupervisor.boot.batches;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.DurableEvent;
import io.github.distributedsupervisor.boot.batches.Warehouse.OrderPlaced;
import io.github.distributedsupervisor.boot.batches.Warehouse.Shelf;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.TestSupervisor;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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
    void aDirectCallGetsItsIdsFromTheTest() {
        DurableEvent.withIds(IDS, () -> assertThat(DurableEvent.ids()).isEqualTo(IDS));
        DurableEvent.withId("a", () -> assertThat(DurableEvent.ids()).containsExactly("a"));
    }
}
