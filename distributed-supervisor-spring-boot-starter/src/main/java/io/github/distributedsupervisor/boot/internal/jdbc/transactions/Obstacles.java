package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.boot.internal.jdbc.SqlFailure;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import io.github.distributedsupervisor.internal.turn.transactions.Obstacle;
import io.github.distributedsupervisor.internal.turn.transactions.UnknownCommitException;
import java.util.List;

/** Finds the {@link Obstacle} among the causes of an exception. */
final class Obstacles {

    private Obstacles() {}

    static Obstacle of(Throwable failure, TransactionTimes times) {
        List<Throwable> causes = SpringTransactions.causesOf(failure);
        if (causes.stream().anyMatch(Obstacles::liesOutsideTheWork)) {
            return Obstacle.NONE;
        }
        if (causes.stream()
                .anyMatch(each -> SpringTransactions.isTimeout(each) || SqlFailure.of(each) == SqlFailure.LOCKED)) {
            return Obstacle.TIMEOUT;
        }
        if (isOutOfTime(failure, times)
                || causes.stream().anyMatch(each -> SqlFailure.of(each).isOwnLimit())) {
            return Obstacle.LIMIT;
        }
        return causes.stream()
                        .anyMatch(each -> SpringTransactions.isConflict(each) || SpringTransactions.isOfDatabase(each))
                ? Obstacle.SETBACK
                : Obstacle.NONE;
    }

    /** Whether the transaction as a whole has been open or idle for too long. */
    static boolean isOutOfTime(Throwable failure, TransactionTimes times) {
        List<Throwable> causes = SpringTransactions.causesOf(failure);
        return causes.stream().noneMatch(Obstacles::liesOutsideTheWork)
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
