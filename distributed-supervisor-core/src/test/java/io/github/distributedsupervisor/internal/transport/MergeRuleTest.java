package io.github.distributedsupervisor.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Of two sides, an inactive one joins first, and one of them always joins. */
class MergeRuleTest {

    private static final long NEVER = Long.MAX_VALUE;
    private static final long PERIOD = 2_000;

    private final MergeRule rule = new MergeRule(PERIOD);

    /** Each side has its turn even if its first search comes a whole period after that of the other. */
    @ParameterizedTest
    @ValueSource(longs = {100, 2_000, 10_000, 120_000})
    void sidesJoinInTheirOrder(long period) {
        assertThat(joinsAt(false, true, period)).isZero();
        assertThat(joinsAt(false, false, period)).isGreaterThanOrEqualTo(period);
        assertThat(joinsAt(true, true, period))
                .isGreaterThan(period + joinsAt(false, false, period))
                .isLessThan(NEVER);
        assertThat(joinsAt(true, false, period)).isEqualTo(NEVER);
    }

    private static long joinsAt(boolean active, boolean chosen, long period) {
        MergeRule own = new MergeRule(period);
        for (long now = 0; now < 1_000 * period; now += period) {
            own.searchBegins();
            if (own.joins("other", active, chosen, now)) {
                return now;
            }
        }
        return NEVER;
    }

    @Test
    void sideThatHasLostItsLeaseStillGivesTheOtherItsTurn() {
        assertThat(rule.joins("other", true, false, 0)).isFalse();

        assertThat(rule.joins("other", false, false, 60_000)).isFalse();
        assertThat(rule.joins("other", false, false, 64_000)).isTrue();
    }

    @Test
    void oneSearchWithoutAnAnswerDoesNotBeginTheWaitAgain() {
        assertThat(rule.joins("other", true, true, 0)).isFalse();
        rule.searchBegins();
        rule.searchBegins();

        assertThat(rule.joins("other", true, true, 60_000)).isTrue();
    }

    @Test
    void eachSideAndEachLaterSplitHasItsOwnWait() {
        assertThat(rule.joins("other", true, true, 0)).isFalse();
        assertThat(rule.joins("third", true, true, 60_000)).isFalse();
        for (int i = 0; i < 5; i++) {
            rule.searchBegins();
        }

        assertThat(rule.joins("other", true, true, 60_000)).isFalse();
    }
}
