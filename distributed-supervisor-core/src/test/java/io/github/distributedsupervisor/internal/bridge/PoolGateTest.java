package io.github.distributedsupervisor.internal.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.bridge.FairShareGate.Ticket;
import io.github.distributedsupervisor.internal.bridge.FairSharePolicy.Group;
import io.github.distributedsupervisor.internal.support.RecordedTimers;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PoolGateTest implements Time {

    private final List<Runnable> planned = new ArrayList<>();
    private final List<Ticket> requests = new ArrayList<>();
    private long nanos;

    @Override
    public long nanos() {
        return nanos;
    }

    @Override
    public long epochMillis() {
        return millis();
    }

    private Ticket request(PoolGate gate, String listener) {
        Timer timer = RecordedTimers.to((delay, action) -> planned.add(action));
        return gate.attempt(Group.ofListener(listener), any -> {}, timer, this);
    }

    private void requestFifty(IntSupplier connectionsInUse) {
        PoolGate gate = new PoolGate(10, connectionsInUse);
        IntStream.range(0, 50).forEach(i -> requests.add(request(gate, "listener-" + i)));
    }

    private int begun() {
        return (int) requests.stream().filter(each -> !each.isWaiting()).count();
    }

    private void pass(long millis) {
        for (long passed = 0; passed < millis; passed += 50) {
            nanos += 50_000_000;
            List<Runnable> due = List.copyOf(planned);
            planned.clear();
            due.forEach(Runnable::run);
        }
    }

    @Test
    void attemptsThatHoldConnectionsLeaveAQuarterOfThePool() {
        requestFifty(this::begun);

        pass(200);
        assertThat(begun()).isEqualTo(6);
        pass(60_000);
        assertThat(begun()).isEqualTo(7);
    }

    @Test
    void attemptsThatHangWithoutAConnectionKeepNobodyOut() {
        requestFifty(() -> 0);

        pass(500);

        assertThat(begun()).isEqualTo(50);
        assertThat(planned).isEmpty();
    }

    @Test
    void twoListenersThatHangWithConnectionsLeaveAPlaceToAThird() {
        PoolGate gate = new PoolGate(10, this::begun);
        IntStream.range(0, 8).forEach(i -> requests.add(request(gate, "hanging-" + i % 2)));

        pass(60_000);

        assertThat(request(gate, "mail").isGranted()).isTrue();
    }

    @Test
    void attemptsAndTransactionsDoNotKeepEachOtherOut() {
        PoolGate gate = new PoolGate(10, () -> 10);
        IntStream.range(0, 5).forEach(i -> requests.add(request(gate, "hanging")));

        assertThat(IntStream.range(0, 8))
                .allMatch(i -> gate.transactions().ticket(Group.CALLS).acquire());
        assertThat(request(gate, "mail").isGranted()).isTrue();
    }

    @Test
    void aFreedPlaceGoesToTheNextListenerOnce() {
        requestFifty(() -> 10);

        requests.get(0).release();
        requests.get(0).release();

        assertThat(requests.subList(6, 8)).extracting(Ticket::isGranted).containsExactly(true, false);
    }
}
