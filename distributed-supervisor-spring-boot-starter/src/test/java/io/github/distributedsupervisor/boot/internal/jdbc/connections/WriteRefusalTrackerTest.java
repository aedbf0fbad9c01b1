package io.github.distributedsupervisor.boot.internal.jdbc.connections;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WriteRefusalTrackerTest {

    private final RuntimeException readOnly =
            new IllegalStateException("ERROR: read-only transaction\n  Detail: Failing row contains (secret)");

    private long now = 1_000_000;
    private final WriteRefusalTracker refusals = new WriteRefusalTracker(() -> now);

    @Test
    void causeIsToldForAWhileWithoutItsDetails() {
        assertThat(refusals.latest()).isEmpty();
        refusals.failed(readOnly);

        assertThat(refusals.latest())
                .contains("the supervisor cannot write to the database: ERROR: read-only transaction");
        assertThat(refusals.withoutTrying()).isNull();
        now += 6_000;
        assertThat(refusals.latest()).isEmpty();
    }

    @Test
    void writesAndLoginsBecomeRareWhileAllAreRefused() {
        int writes = 0;
        int logins = 0;
        for (long end = now + 60_000; now < end; now++) {
            if (refusals.withoutTrying() == null) {
                writes++;
                logins += refusals.logsInAgain() ? 1 : 0;
                refusals.failedForAll(readOnly);
            }
        }
        assertThat(writes).isBetween(70, 85);
        assertThat(logins).isBetween(15, 20);

        refusals.succeeded();
        assertThat(refusals.withoutTrying()).isNull();
        assertThat(refusals.logsInAgain()).isTrue();
    }
}
