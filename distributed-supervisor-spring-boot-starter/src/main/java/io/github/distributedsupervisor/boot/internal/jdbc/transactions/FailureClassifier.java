package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.boot.internal.jdbc.sql.SqlFailure;
import io.github.distributedsupervisor.internal.bridge.Obstacle;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import io.github.distributedsupervisor.internal.turn.transactions.UnknownCommitException;
import java.util.List;

/**
 * A retry helps after a deadlock, but work that has hit a limit of the database would hit it again, and wrappers hide
 * which of these has happened. This class finds the {@link Obstacle} among the causes of an exception.
 */
final class FailureClassifier {

    private FailureClassifier() {}

    static Obstacle of(Throwable failure, TransactionTimes times) {
        List<Throwable> causes = SpringTransactions.causesOf(failure);
        if (causes.stream().anyMatch(FailureClassifier::liesOutsideTheWork)) {
            return Obstacle.NONE;
        }
        // Spring also calls it a timeout when MariaDB has killed the connection
        boolean isOfDatabase = causes.stream().anyMatch(SpringTransactions::isOfDatabase);
        if (causes.stream()
                        .map(SqlFailure::of)
                        .anyMatch(kind -> kind == SqlFailure.TIMED_OUT || kind == SqlFailure.LOCKED)
                || (!isOfDatabase && causes.stream().anyMatch(SpringTransactions::isTimeout))) {
            return Obstacle.TIMEOUT;
        }
        if (isOutOfTime(failure, times)
                || causes.stream().anyMatch(each -> SqlFailure.of(each).isOwnLimit())) {
            return Obstacle.LIMIT;
        }
        return isOfDatabase || causes.stream().anyMatch(SpringTransactions::isConflict)
                ? Obstacle.SETBACK
                : Obstacle.NONE;
    }

    /** Whether the transaction as a whole has been open or idle for too long. */
    static boolean isOutOfTime(Throwable failure, TransactionTimes times) {
        List<Throwable> causes = SpringTransactions.causesOf(failure);
        return causes.stream().noneMatch(FailureClassifier::liesOutsideTheWork)
                && causes.stream()
                        .anyMatch(each -> SpringTransactions.isPastDeadline(each)
                                || SqlFailure.of(each) == SqlFailure.ENDED_AT_LIMIT
                                || (SqlFailure.of(each) == SqlFailure.LOST && times.wasClosedWhileIdle()));
    }

    private static boolean liesOutsideTheWork(Throwable cause) {
        return cause instanceof NotCommittedException
                || cause instanceof UnknownCommitException
                || SqlFailure.of(cause) == SqlFailure.READ_ONLY;
    }
}
