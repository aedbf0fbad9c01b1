package io.github.distributedsupervisor.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.decisions.PoisonSuspects;
import io.github.distributedsupervisor.internal.decisions.ReconcileInput;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ColdStartTest {

    private final ColdStart first = new ColdStart();

    @Test
    void firstChildComesAloneUntilItStarted() {
        assertThat(first.comesAlone(5)).isTrue();
        first.begun();
        assertThat(first.comesAlone(5)).isFalse();
        assertThat(first.asked(5)).isZero();
    }

    @Test
    void otherChildrenWaitTwoSecondsAtMost() {
        assertThat(first.comesAlone(1_000_000)).isTrue();
        assertThat(first.asked(1_000_000)).isEqualTo(2_000);
        assertThat(first.asked(1_001_999)).isEqualTo(1);
        assertThat(first.comesAlone(1_001_999)).isTrue();
        assertThat(first.comesAlone(1_002_000)).isFalse();
        assertThat(first.asked(1_002_000)).isZero();
    }

    /** Each pass must plan the end of the wait again, because the loop keeps only its earliest timer. */
    @Test
    void childThatStillStopsKeepsTheDeadline() {
        ReconcileInput input = new ReconcileInput(
                null, List.of(), List.of(), List.of(), Set.of("slow"), Set.of(), 0, null, PoisonSuspects.NONE);
        first.asked(0);

        assertThat(first.decided(input, List.of(), 500)).isEqualTo(1_500);
    }
}
