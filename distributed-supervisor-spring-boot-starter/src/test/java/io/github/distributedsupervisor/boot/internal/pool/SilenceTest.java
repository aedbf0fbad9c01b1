package io.github.distributedsupervisor.boot.internal.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.internal.pool.Silence.Verdict;
import io.github.distributedsupervisor.boot.internal.store.Sessions.Session;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SilenceTest {

    private static final Session WORKING = new Session("first", "shop", false);
    private static final Session IDLE = new Session("first", "shop", true);

    @Test
    void aWaitEndsIfItsSessionIsGoneIdleOrAnotherOneWithItsId() {
        assertThat(afterLongWait(IDLE, null, "shop", check -> 1)).isEqualTo(Verdict.DEAD);
        assertThat(afterLongWait(IDLE, IDLE, "shop", check -> 1)).isEqualTo(Verdict.DEAD);
        assertThat(afterLongWait(IDLE, new Session("second", "shop", false), "shop", check -> 1))
                .isEqualTo(Verdict.DEAD);
    }

    @Test
    void aWorkingSessionAndManyShortLoansAreSound() {
        assertThat(afterLongWait(IDLE, WORKING, "shop", check -> 1)).isEqualTo(Verdict.SOUND);
        assertThat(afterLongWait(IDLE, null, "shop", check -> check)).isEqualTo(Verdict.SOUND);
    }

    @Test
    void aSessionThatMayBeInvisibleIsSound() {
        assertThat(afterLongWait(null, null, "shop", check -> 1)).isEqualTo(Verdict.SOUND);
        assertThat(afterLongWait(IDLE, null, "next user", check -> 1)).isEqualTo(Verdict.SOUND);
    }

    private static Verdict afterLongWait(
            @Nullable Session first, @Nullable Session later, String viewer, IntToLongFunction loan) {
        Silence silence = new Silence();
        Verdict verdict = silence.judge(first, "shop");
        for (int check = 0; check < 30; check++) {
            silence.observe(loan.applyAsLong(check), true);
            if (silence.needsServer()) {
                verdict = silence.judge(later, viewer);
            }
        }
        return verdict;
    }
}
