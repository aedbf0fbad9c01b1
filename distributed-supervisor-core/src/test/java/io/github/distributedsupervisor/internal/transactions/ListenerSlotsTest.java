package io.github.distributedsupervisor.internal.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.support.RecordedTimers;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ListenerSlotsTest implements Time {

    private final List<Runnable> planned = new ArrayList<>();
    private final List<ListenerSlots.Slot> requests = new ArrayList<>();
    private long nanos;

    @Override
    public long nanos() {
        return nanos;
    }

    @Override
    public long epochMillis() {
        return millis();
    }

    private ListenerSlots slots(IntSupplier connectionsInUse) {
        return new ListenerSlots(
                new ConnectionPool(10, connectionsInUse),
                RecordedTimers.to((delay, action) -> planned.add(action)),
                this);
    }

    private void requestFifty(IntSupplier connectionsInUse) {
        ListenerSlots slots = slots(connectionsInUse);
        IntStream.range(0, 50).forEach(i -> requests.add(slots.request("listener-" + i, () -> {})));
    }

    private int granted() {
        return (int) requests.stream().filter(ListenerSlots.Slot::isGranted).count();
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
        requestFifty(this::granted);

        pass(200);
        assertThat(granted()).isEqualTo(6);
        pass(60_000);
        assertThat(granted()).isEqualTo(7);
    }

    @Test
    void attemptsThatHangWithoutAConnectionKeepNobodyOut() {
        requestFifty(() -> 0);

        pass(500);

        assertThat(granted()).isEqualTo(50);
        assertThat(planned).isEmpty();
    }

    @Test
    void twoListenersThatHangWithConnectionsLeaveASlotToAThird() {
        ListenerSlots slots = slots(this::granted);
        IntStream.range(0, 8).forEach(i -> requests.add(slots.request("hanging-" + i % 2, () -> {})));

        pass(60_000);

        assertThat(slots.request("mail", () -> {}).isGranted()).isTrue();
    }

    @Test
    void aFreedSlotGoesToTheNextListenerOnce() {
        requestFifty(() -> 10);

        requests.get(0).release();
        requests.get(0).release();

        assertThat(requests.subList(6, 8))
                .extracting(ListenerSlots.Slot::isGranted)
                .containsExactly(true, false);
    }
}
