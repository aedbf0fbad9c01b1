package io.github.distributedsupervisor.internal.host;

import static io.github.distributedsupervisor.internal.records.PoisonSuspicion.WELL_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.RestartBackOff;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.exception.ChildStateUnreadableException;
import io.github.distributedsupervisor.internal.host.CrashRestarts.Life;
import io.github.distributedsupervisor.internal.host.CrashRestarts.Rollbacks;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.PoisonSuspicion;
import io.github.distributedsupervisor.internal.records.RestartHistory;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.turn.rules.InstanceEnd;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a restart does to the suspicion that a child has killed its last node, and how long it is delayed. */
class CrashRestartsTest {

    private static final ChildFailure FAILURE = new ChildFailure(Instant.EPOCH, 1, "a.B", "failed", "at a.B.c");
    private static final StoredSpec SPEC =
            new StoredSpec("room", "room-1", new byte[0], Restart.PERMANENT, Shutdown.timeout(Duration.ofSeconds(1)));
    private static final ChildRecord SUSPECT = ChildRecord.create(SPEC, null, "node-a", new UUID(1, 1), 1)
            .claimedBy("node-b", 2)
            .suspected(0, FAILURE, 3)
            .claimedBy("node-c", 4);

    @ParameterizedTest
    @EnumSource(InstanceEnd.Kind.class)
    void longStayOnTheNodeGivesTrustHoweverShortTheLastInstanceWas(InstanceEnd.Kind kind) {
        InstanceEnd end = new InstanceEnd(kind, InstanceEnd.Warning.NONE);

        assertThat(after(new Life(false, 1, WELL_MILLIS), end)).isEqualTo(PoisonSuspicion.TRUSTED);
        assertThat(after(new Life(false, 1, WELL_MILLIS - 1), end).deaths()).isOne();
    }

    @Test
    void slowStartThatFailsKeepsTheSuspicion() {
        PoisonSuspicion suspicion = after(new Life(true, 0, 10 * WELL_MILLIS), InstanceEnd.CRASH);

        assertThat(suspicion.deaths()).isOne();
        assertThat(suspicion.trusted()).isFalse();
    }

    @Test
    void aChosenBackOffWithTheDefaultValuesAppliesToAnEntity() {
        assertThat(delayOfEighthRestart(null)).isEqualTo(10_000);
        assertThat(delayOfEighthRestart(RestartBackOff.DEFAULT)).isEqualTo(64_000);
    }

    @Test
    void anUnreadableStateFailsCallsAfterEachRoundOfTheNodesAndIsNeverQuarantined() {
        ChildFailure unreadable =
                new ChildFailure(Instant.EPOCH, 1, ChildStateUnreadableException.class.getName(), "new field", "");
        RestartHistory history = RestartHistory.NONE.restarted(3, FAILURE, RestartIntensity.DEFAULT, 1);
        for (int attempt = 1; attempt <= 40; attempt++) {
            CrashRestarts.Decision decision = new CrashRestarts(null, Time.SYSTEM)
                    .decide(
                            SUSPECT.restarting(history, 5),
                            false,
                            new Life(true, 0, 1),
                            InstanceEnd.CRASH,
                            unreadable,
                            Rollbacks.NONE,
                            3);
            boolean allTried = attempt % 4 == 0;
            assertThat(decision.next())
                    .isEqualTo(allTried ? CrashRestarts.Next.FAIL_CALLS_THEN_MOVE : CrashRestarts.Next.MOVE);
            assertThat(decision.delayMillis() > 0).isEqualTo(allTried);
            history = decision.history();
        }
    }

    private static long delayOfEighthRestart(RestartBackOff chosen) {
        RestartHistory history = RestartHistory.NONE.restarted(7, FAILURE, RestartIntensity.DEFAULT, 1);
        return new CrashRestarts(chosen, Time.SYSTEM)
                .decide(
                        SUSPECT.quarantined(history, 5),
                        true,
                        new Life(false, 1, 1),
                        InstanceEnd.CRASH,
                        FAILURE,
                        Rollbacks.NONE,
                        1)
                .delayMillis();
    }

    private static PoisonSuspicion after(Life life, InstanceEnd end) {
        return new CrashRestarts(RestartBackOff.DEFAULT, Time.SYSTEM)
                .decide(SUSPECT, false, life, end, FAILURE, Rollbacks.NONE, 1)
                .history()
                .suspicion();
    }
}
