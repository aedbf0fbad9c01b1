package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SupervisorTuningTest {

    private static final class Tuning extends SupervisorTuning<Tuning> {

        @Override
        Tuning self() {
            return this;
        }
    }

    @Test
    void eachValueReachesTheSettingOfItsName() {
        Settings settings = new Tuning()
                .callTimeout(Duration.ofSeconds(1))
                .startTimeout(Duration.ofSeconds(2))
                .handoffTimeout(Duration.ofSeconds(3))
                .drainTimeout(Duration.ofSeconds(4))
                .sweepInterval(Duration.ofSeconds(5))
                .rebalance(Duration.ofSeconds(6), 7)
                .minResidency(Duration.ofSeconds(8))
                .lease(Duration.ofSeconds(9))
                .capacity(10, 11)
                .messageMemory(12)
                .sizeLimits(13, 14)
                .maxReceiptsSize(15)
                .maxStreams(16)
                .childThreads(17)
                .historySize(18)
                .backupCount(0)
                .virtualThreads(true)
                .settings();

        assertThat(settings)
                .returns(Duration.ofSeconds(1), Settings::callTimeout)
                .returns(Duration.ofSeconds(2), Settings::startTimeout)
                .returns(Duration.ofSeconds(3), Settings::handoffTimeout)
                .returns(Duration.ofSeconds(4), Settings::drainTimeout)
                .returns(Duration.ofSeconds(5), Settings::sweepInterval)
                .returns(Duration.ofSeconds(6), Settings::stableAfter)
                .returns(7, Settings::maxConcurrentMoves)
                .returns(Duration.ofSeconds(8), Settings::minResidency)
                .returns(Duration.ofSeconds(9), Settings::lease)
                .returns(10, Settings::mailboxCapacity)
                .returns(11, Settings::maxInFlight)
                .returns(12L, Settings::messageMemory)
                .returns(new SizeLimits(13, 14), Settings::sizeLimits)
                .returns(15, Settings::maxReceiptsSize)
                .returns(16, Settings::maxStreams)
                .returns(17, Settings::childThreads)
                .returns(18, Settings::historySize)
                .returns(0, Settings::backupCount)
                .returns(true, Settings::virtualThreads)
                .returns(false, Settings::eventsSuppressed);
    }

    @Test
    void refusedValueIsNamedAndNotKept() {
        Tuning tuning = new Tuning().capacity(1, 2);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> tuning.capacity(3, 0))
                .withMessage("maxInFlight must be positive, but is 0");

        assertThat(tuning.childThreads(4).settings())
                .returns(1, Settings::mailboxCapacity)
                .returns(2, Settings::maxInFlight)
                .returns(4, Settings::childThreads);
    }
}
