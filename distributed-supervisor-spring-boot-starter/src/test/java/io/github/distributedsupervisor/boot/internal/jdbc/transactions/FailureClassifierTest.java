package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.bridge.Obstacle;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.dao.QueryTimeoutException;

class FailureClassifierTest {

    private final SQLException lost = new SQLException("reset", "08S01");

    private final AtomicLong seconds = new AtomicLong();
    private final TransactionTimes times = new TransactionTimes(300, () -> TimeUnit.SECONDS.toNanos(seconds.get()));

    @ParameterizedTest
    @CsvSource({
        "53400, 0, LIMIT", "53100, 0, LIMIT", "25P03, 0, LIMIT", "HY000, 1114, LIMIT", "HY001, 1038, LIMIT",
        "HY000, 4031, LIMIT", "57014, 0, TIMEOUT", "55P03, 0, TIMEOUT", "40001, 1205, TIMEOUT", "HY000, 3024, TIMEOUT",
        "40P01, 0, SETBACK", "40001, 1213, SETBACK", "57P01, 0, SETBACK", "53300, 0, SETBACK", "25006, 0, NONE",
        "23505, 0, NONE"
    })
    void findsTheObstacleAmongTheCauses(String state, int code, Obstacle expected) {
        assertThat(FailureClassifier.of(new IllegalStateException(new SQLException("failed", state, code)), times))
                .isEqualTo(expected);
    }

    @Test
    void aKilledConnectionIsASetbackWhateverSpringCallsIt() {
        SQLException killed = new SQLTimeoutException("Connection was killed", "70100", 1927);

        assertThat(FailureClassifier.of(new QueryTimeoutException("failed", killed), times))
                .isEqualTo(Obstacle.SETBACK);
    }

    @Test
    void aLockOnARowOfTheLibraryIsNoneOfTheWork() {
        SQLException locked = new SQLException("locked", "55P03");

        assertThat(FailureClassifier.of(new NotCommittedException("its row", locked), times))
                .isEqualTo(Obstacle.NONE);
    }

    @Test
    void aConnectionThatIsFoundClosedAfterTooLongAGapHasHitTheLimit() {
        seconds.set(301);
        times.statementBegins();

        assertThat(FailureClassifier.of(lost, times)).isEqualTo(Obstacle.LIMIT);
        seconds.addAndGet(60);
        assertThat(FailureClassifier.of(lost, times)).isEqualTo(Obstacle.LIMIT);
    }

    @Test
    void anOutageDuringLongAndBusyWorkIsASetback() {
        for (int i = 0; i < 10; i++) {
            seconds.addAndGet(200);
            times.statementBegins();
        }

        assertThat(FailureClassifier.of(lost, times)).isEqualTo(Obstacle.SETBACK);
    }

    @Test
    void soIsOneDuringTheSecondOfTwoLongQueries() {
        seconds.set(400);
        times.statementBegins();
        seconds.addAndGet(100);

        assertThat(FailureClassifier.of(lost, times)).isEqualTo(Obstacle.SETBACK);
    }
}
