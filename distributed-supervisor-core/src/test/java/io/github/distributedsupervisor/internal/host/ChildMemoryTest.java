package io.github.distributedsupervisor.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChildMemoryTest {

    private final ChildMemory memory = new ChildMemory(1_200);

    @ParameterizedTest(name = "{0} used, {1} of it busy: {2}")
    @CsvSource({
        "0, 0, OLDEST",
        "299, 0, OLDEST",
        "300, 0, NONE",
        "300, 300, NEWEST",
        "450, 150, NONE",
        "599, 599, NEWEST",
        "600, 600, NONE"
    })
    void decidesWhoComes(long used, long busy, ChildMemory.Next next) {
        assertThat(memory.next(used, busy)).isEqualTo(next);
    }

    @Test
    void roomIsMadeBeforeAnybodyWaits() {
        assertThat(memory.fillsUp(memory.kept())).isFalse();
        assertThat(memory.fillsUp(250)).isTrue();
        assertThat(memory.next(250, 0)).isEqualTo(ChildMemory.Next.OLDEST);
    }

    @Test
    void theLargeChildrenGiveWayToThoseThatWait() {
        assertThat(memory.next(memory.keptBeside(1), 0)).isEqualTo(ChildMemory.Next.OLDEST);
        assertThat(memory.keptBeside(5_000)).isZero();
    }

    @Test
    void largeArraysCountInWholeRegions() {
        assertThat(ChildMemory.withWaste(500_000, 100_000)).isEqualTo(500_000);
        assertThat(ChildMemory.withWaste(5_500_000, 1_100_000)).isEqualTo(10 << 20);
    }
}
