package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class StateHistoryTest {

    private static StateHistory of(String... lines) {
        StateHistory history = new StateHistory();
        List.of(lines).forEach(history::add);
        return history;
    }

    @Test
    void startBelowAStoredCountIsALoss() {
        StateHistory history = of("1 a 1 start 0", "2 a 1 call 2 stored began=1", "3 a 2 start 2", "4 a 3 start 1");

        assertThat(history.lostCheckpoints()).singleElement().asString().contains("incarnation 3");
    }

    @Test
    void confirmationAfterTheNextStartCountsToo() {
        assertThat(of("2 a 2 start 0", "1 a 1 start 0", "3 a 1 call 1 stored").lostCheckpoints())
                .hasSize(1);
    }

    @Test
    void countThatWasNotStoredMayBeLost() {
        StateHistory history = of("1 a 1 start 0", "2 a 1 call 1 stored", "3 a 1 call 2", "4 a 2 start 1");

        assertThat(history.lostCheckpoints()).isEmpty();
        assertThat(history.statesNotKept()).isEmpty();
        assertThat(history.storedAfter(1)).isOne();
        assertThat(history.storedAfter(2)).isZero();
    }

    @Test
    void stoppedInstanceMustPassOnItsCount() {
        StateHistory history = of("1 a 1 stop 5 HANDOFF", "2 a 2 start 4", "3 b 1 stop 5 HANDOFF", "4 b 2 start 5");

        assertThat(history.statesNotKept()).singleElement().asString().startsWith("a:");
    }

    @Test
    void moveIsNoStop() {
        StateHistory history = of("1 a 1 stop 0 SHUTDOWN", "3 b 1 stop 0 HANDOFF", "4 c 1 stop 0 SHUTDOWN");

        assertThat(history.stoppedAfter(2)).containsExactly("c");
    }
}
