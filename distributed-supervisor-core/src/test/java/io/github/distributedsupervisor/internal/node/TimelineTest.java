package io.github.distributedsupervisor.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.operations.HistoryEvent;
import io.github.distributedsupervisor.operations.HistoryEvent.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimelineTest {

    private static HistoryEvent event(long at, Kind kind, String child, long incarnation, String node) {
        return new HistoryEvent(Instant.ofEpochMilli(at), kind, child, incarnation, node, null, null, null, null);
    }

    @Test
    void ordersEventsOfAllNodesOnce() {
        HistoryEvent first = event(10, Kind.STARTED, "a", 1, "n1");
        HistoryEvent second = event(10, Kind.CRASHED, "a", 1, "n1");
        HistoryEvent third = event(11, Kind.NODE_DOWN, null, 0, "n1");
        assertThat(Timeline.of(List.of(third, second, first, second))).containsExactly(third, second, first);
    }

    @Test
    void moveNamesOldNodeAndDowntime() {
        HistoryEvent moved = Timeline.of(List.of(
                        event(100, Kind.MOVED, "a", 2, "n2"),
                        event(99, Kind.STARTED, "b", 1, "n3"),
                        event(60, Kind.HANDED_OFF, "a", 1, "n1")))
                .get(0);
        assertThat(moved.from()).isEqualTo("n1");
        assertThat(moved.downtime()).isEqualTo(Duration.ofMillis(40));
    }

    @Test
    void failoverKeepsItsOwnDowntime() {
        Duration downtime = Duration.ofMillis(7);
        HistoryEvent failover =
                new HistoryEvent(Instant.ofEpochMilli(100), Kind.FAILED_OVER, "a", 2, "n2", "n3", downtime, null, null);
        assertThat(Timeline.of(List.of(failover))).containsExactly(failover);

        HistoryEvent known = Timeline.of(List.of(event(10, Kind.STARTED, "a", 1, "n1"), failover))
                .get(0);
        assertThat(known.from()).isEqualTo("n1");
        assertThat(known.downtime()).isEqualTo(downtime);
    }

    @Test
    void nodeThatHasLetAChildGoIsNotBlamedForItsFailover() {
        for (Kind stop : List.of(Kind.HANDED_OFF, Kind.FELL_ASLEEP)) {
            HistoryEvent failover =
                    new HistoryEvent(Instant.ofEpochMilli(9), Kind.FAILED_OVER, "a", 3, "n3", "n2", null, null, null);
            assertThat(Timeline.of(List.of(event(1, stop, "a", 1, "n1"), failover)))
                    .startsWith(failover);
        }
    }

    @Test
    void startOnTheNodeThatHasStoppedTheChildIsARestart() {
        for (Kind stop : List.of(Kind.CUT_OFF, Kind.REPLACED)) {
            HistoryEvent start = Timeline.of(
                            List.of(event(1, stop, "a", 1, "n1"), event(9, Kind.FAILED_OVER, "a", 2, "n1")))
                    .get(0);
            assertThat(start.kind()).isEqualTo(Kind.RESTARTED);
            assertThat(start.downtime()).isEqualTo(Duration.ofMillis(8));
        }
    }

    @Test
    void startAfterQuarantineIsRelease() {
        assertThat(Timeline.of(List.of(
                        event(1, Kind.FELL_ASLEEP, "a", 1, "n1"),
                        event(2, Kind.WOKEN, "a", 2, "n1"),
                        event(3, Kind.QUARANTINED, "a", 2, "n1"),
                        event(4, Kind.WOKEN, "a", 3, "n1"))))
                .extracting(HistoryEvent::kind)
                .containsExactly(Kind.RELEASED, Kind.QUARANTINED, Kind.WOKEN, Kind.FELL_ASLEEP);
    }

    @Test
    void aReleaseMayFollowAReplacedStateAndArriveAsAMove() {
        assertThat(Timeline.of(List.of(
                        event(1, Kind.QUARANTINED, "a", 1, "n1"),
                        event(2, Kind.STATE_REPLACED, "a", 2, "n2"),
                        event(3, Kind.MOVED, "a", 3, "n1"))))
                .extracting(HistoryEvent::kind)
                .containsExactly(Kind.RELEASED, Kind.STATE_REPLACED, Kind.QUARANTINED);
    }

    @Test
    void formatKeepsEventsAndSkipsOthers() {
        HistoryEvent full = new HistoryEvent(
                Instant.ofEpochMilli(5), Kind.CRASHED, "a", 9, "n1", "n2", Duration.ofMillis(3), "Ouch: \u00e9", "job");
        HistoryEvent bare = event(5, Kind.NODE_UP, null, 0, "n1");
        assertThat(EventFormat.fromBytes(EventFormat.toBytes(full))).isEqualTo(full);
        assertThat(EventFormat.fromBytes(EventFormat.toBytes(bare))).isEqualTo(bare);

        byte[] ofLaterVersion = EventFormat.toBytes(full);
        ofLaterVersion[0]++;
        for (Object other : List.of(ofLaterVersion, new byte[0], new byte[] {1, 99}, "text")) {
            assertThat(EventFormat.fromBytes(other)).isNull();
        }
    }
}
