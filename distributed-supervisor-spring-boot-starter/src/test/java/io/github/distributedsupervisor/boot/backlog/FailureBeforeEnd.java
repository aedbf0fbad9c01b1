package io.github.distributedsupervisor.boot.backlog;

import io.github.distributedsupervisor.exception.RetryLaterException;
import java.util.List;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.QueryTimeoutException;

/**
 * A deposit of 13 fails, its receiver ends, and a deposit of 1 follows.
 *
 * @param byItself whether the receiver ends itself
 * @param balance what the next receiver must have
 */
record FailureBeforeEnd(RuntimeException failure, boolean byItself, long balance) {

    static final String ALL = "io.github.distributedsupervisor.boot.backlog.FailureBeforeEnd#all";

    static List<FailureBeforeEnd> all() {
        return List.of(
                new FailureBeforeEnd(new CannotAcquireLockException("locked"), true, 14),
                new FailureBeforeEnd(new QueryTimeoutException("too slow"), true, 14),
                new FailureBeforeEnd(new QueryTimeoutException("too slow"), false, 14),
                new FailureBeforeEnd(new IllegalStateException("a bug"), true, 1),
                new FailureBeforeEnd(new RetryLaterException("not paid yet"), false, 1));
    }
}
