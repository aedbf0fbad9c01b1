package io.github.distributedsupervisor.internal.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.bridge.FairShareGate.Ticket;
import io.github.distributedsupervisor.internal.bridge.FairSharePolicy.Group;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FairShareGateTest {

    private static final Group MAIL = Group.ofTurns("mail");

    private FairShareGate gate = new FairShareGate(FairSharePolicy.ofConnections(10));

    /** In the order in which they have got their places. */
    private final List<Ticket> holders = new ArrayList<>();

    private List<Ticket> request(Group group, int count) {
        List<Ticket> tickets = Stream.generate(() -> gate.ticket(group, holders::add))
                .limit(count)
                .toList();
        tickets.stream().filter(Ticket::acquire).forEach(holders::add);
        return tickets;
    }

    private long granted(Group group, int count) {
        return request(group, count).stream().filter(Ticket::isGranted).count();
    }

    @Test
    void equalGroupsTakeTurns() {
        gate = new FairShareGate(FairSharePolicy.of(1));
        List<String> names = List.of("a1", "a2", "a3", "a4", "b1", "b2", "c1");
        List<Ticket> tickets = names.stream()
                .map(work -> request(Group.ofTurns(work.substring(0, 1)), 1).get(0))
                .toList();

        IntStream.range(0, 7).forEach(i -> holders.get(i).release());

        assertThat(holders.stream().map(tickets::indexOf).map(names::get))
                .containsExactly("a1", "a2", "b1", "c1", "a3", "b2", "a4");
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, 1, 1",
        "2, 1, 1, 1",
        "3, 2, 1, 1",
        "4, 3, 2, 2",
        "5, 4, 2, 2",
        "6, 5, 3, 3",
        "8, 6, 4, 4",
        "10, 8, 6, 5",
        "20, 16, 13, 12",
        "50, 40, 34, 33"
    })
    void oneGroupAloneUsesMostOfThePool(int poolSize, long calls, long messages, long events) {
        assertThat(Stream.of(Group.CALLS, MAIL, Group.ofListener("audit")).map(group -> {
                    gate = new FairShareGate(FairSharePolicy.ofConnections(poolSize));
                    return granted(group, 99);
                }))
                .containsExactly(calls, messages, events);
    }

    @Test
    void longCallsLeaveTheIdleConnectionsToOtherWork() {
        request(Group.CALLS, 5);

        assertThat(Stream.of(Group.ofListener("audit"), MAIL, Group.CALLS).map(group -> granted(group, 1)))
                .containsOnly(1L);
    }

    @Test
    void twoLongJobsLeaveAPoolOfFiveToAMessageAndACall() {
        gate = new FairShareGate(FairSharePolicy.ofConnections(5));

        assertThat(Stream.of(Group.ofTurns("report"), Group.ofTurns("export"), MAIL, Group.CALLS)
                        .map(group -> granted(group, 1)))
                .containsOnly(1L);
    }

    @Test
    void slowTypesLeaveAConnectionForCalls() {
        assertThat(IntStream.range(0, 5).mapToObj(i -> granted(Group.ofTurns("type" + i), 10)))
                .containsExactly(6L, 1L, 0L, 0L, 0L);
        assertThat(granted(Group.CALLS, 1)).isOne();
    }

    @Test
    void slowListenersLeaveConnectionsForMessagesAndCalls() {
        assertThat(IntStream.range(0, 4).mapToObj(i -> granted(Group.ofListener("listener" + i), 4)))
                .containsExactly(4L, 1L, 1L, 0L);
        assertThat(List.of(granted(MAIL, 1), granted(Group.CALLS, 1))).containsOnly(1L);
    }

    @Test
    void aSlowListenerBesideLongCallsLeavesTheLastPlace() {
        request(Group.CALLS, 5);

        assertThat(granted(Group.ofListener("slow"), 4)).isEqualTo(2);
        assertThat(granted(Group.CALLS, 1)).isOne();
    }

    @Test
    void callsBesideASlowListenerUseAllOtherPlacesAndStillLetAnotherTypeIn() {
        gate = new FairShareGate(FairSharePolicy.ofConnections(8));
        assertThat(granted(Group.ofListener("slow"), 3)).isEqualTo(3);
        List<Ticket> calls = request(Group.CALLS, 9);
        List<Ticket> other = request(MAIL, 1);

        assertThat(calls).filteredOn(Ticket::isGranted).hasSize(3);
        assertThat(other).noneMatch(Ticket::isGranted);

        calls.get(0).release();

        assertThat(other).allMatch(Ticket::isGranted);
    }

    @Test
    void waitingCallsTakeMostPlacesFromABacklog() {
        List<Ticket> backlog = request(MAIL, 99);
        List<Ticket> calls = request(Group.CALLS, 99);

        IntStream.range(0, 40).forEach(i -> holders.get(i).release());

        assertThat(backlog).filteredOn(Ticket::isGranted).hasSizeBetween(2, 3);
        assertThat(calls).filteredOn(Ticket::isGranted).hasSizeBetween(5, 6);
    }

    @Test
    void aWithdrawnRequestIsPassedOverAndThenKeepsItsPlace() {
        gate = new FairShareGate(FairSharePolicy.of(1));
        List<Ticket> requests = request(MAIL, 4);
        assertThat(requests.get(0).withdraw()).isFalse();

        assertThat(requests.get(1).withdraw()).isTrue();
        requests.get(0).release();
        assertThat(requests).filteredOn(Ticket::isGranted).containsExactly(requests.get(2));

        assertThat(requests.get(1).acquire()).isFalse();
        assertThat(requests).filteredOn(Ticket::isNext).containsExactly(requests.get(1));
        requests.get(2).release();
        assertThat(requests).filteredOn(Ticket::isGranted).containsExactly(requests.get(1));
    }
}
