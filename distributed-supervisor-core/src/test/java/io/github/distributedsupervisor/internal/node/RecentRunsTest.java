package io.github.distributedsupervisor.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RecentRunsTest {

    private final RecentRuns runs = new RecentRuns();

    @Test
    void sameRunIsRecordedOncePerMinute() {
        assertThat(runs.isNew("a", "job", false, 0)).isTrue();
        assertThat(runs.isNew("a", "job", false, 59_999)).isFalse();
        assertThat(runs.isNew("a", "job", false, 60_000)).isTrue();
        assertThat(runs.isNew("a", "job", false, 60_001)).isFalse();
    }

    @Test
    void failureAndOtherScheduleAreNew() {
        assertThat(runs.isNew("a", "job", false, 0)).isTrue();
        assertThat(runs.isNew("a", "job", true, 1)).isTrue();
        assertThat(runs.isNew("a", "job", true, 2)).isFalse();
        assertThat(runs.isNew("a", "other", false, 3)).isTrue();
        assertThat(runs.isNew("b", "job", false, 4)).isTrue();
    }
}
