package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.bridge.CurrentEvent;
import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.Numbered;
import io.github.distributedsupervisor.internal.bridge.ServiceTransactions;
import io.github.distributedsupervisor.internal.bridge.Transaction;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.delivery.RunningMethods.Interruption;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.Attempt;
import io.github.distributedsupervisor.internal.turn.TransactionDriver;
import io.github.distributedsupervisor.internal.turn.rules.ExceptionRules;
import io.github.distributedsupervisor.internal.turn.rules.TransactionOutcome;
import io.github.distributedsupervisor.internal.turn.rules.TransactionOutcome.Stage;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.End;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.WorkKind;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import io.github.distributedsupervisor.internal.turn.transactions.WorkInterruptedException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Runs the method of a listener once, with its advice. If it has a transaction, that commits only together with the deletion
 * of its events.
 */
final class ListenerMethod implements TransactionDriver.Party {

    private static final Logger LOG = LogText.logger(ListenerMethod.class);

    private final ListenerParts parts;
    private final List<Attempt> attempts;
    private final RunningMethods.Call running;

    ListenerMethod(ListenerParts parts, List<Attempt> attempts, RunningMethods.Call running) {
        this.parts = parts;
        this.attempts = attempts;
        this.running = running;
    }

    /** The failure of the outcome is what counts: advice cannot hide one, and an interrupted method is not finished. */
    TransactionOutcome run(Object bean, Object value) {
        TransactionOutcome outcome = withAdvice(bean, value);
        Throwable failure = outcome.failure() != null ? outcome.failure() : outcome.inside();
        boolean committed = outcome.stage() == Stage.COMMITTED;
        if (!committed && wasInterrupted() && FatalError.of(failure) == null) {
            failure = running.interruption() == Interruption.STOP ? new WorkInterruptedException() : timeout(failure);
        }
        if (failure != null && committed) {
            LOG.warn(
                    "advice or a callback has failed after a transaction of the {} had committed",
                    parts.subject(),
                    failure);
        }
        return new TransactionOutcome(
                outcome.stage(), outcome.transaction(), null, failure, outcome.inside(), outcome.written());
    }

    /** The method's own exception is only suppressed, so that it does not decide on the retry. */
    private Throwable timeout(@Nullable Throwable thrown) {
        Throwable timeout = new SupervisorException("its method has not ended within its timeout of "
                + Objects.requireNonNull(parts.type().timeout()).toMillis() + " ms");
        Optional.ofNullable(thrown).ifPresent(timeout::addSuppressed);
        return timeout;
    }

    private boolean wasInterrupted() {
        return running.interruption() != Interruption.NONE;
    }

    private TransactionOutcome withAdvice(Object bean, Object value) {
        DurableListener listener = parts.listener();
        DurableListener.Target target =
                new DurableListener.Target(bean, parts.type().idleLimit());
        Transactions.Boundary boundary =
                parts.transactions().boundaryOf(target, listener.beanClass(), listener.method());
        ServiceTransactions services = boundary == null && parts.type().followsPool()
                ? new ServiceTransactions(parts.transactions(), parts.group())
                : null;
        List<String> ids =
                attempts.stream().map(each -> each.content().key().toString()).toList();
        int lowest = attempts.stream().mapToInt(Attempt::number).min().orElseThrow();
        // the last attempt at an event has a call of its own
        Numbered attempt = attempts.size() == 1 ? attempts.get(0) : new Numbered.Given(lowest, false);
        Transactions.Code call =
                () -> CurrentEvent.during(ids.get(0), attempt, services, () -> listener.invoke(bean, value));
        Transactions.Code method = listener.batchSize() > 0 ? () -> CurrentEvent.inBatch(ids, call) : call;
        if (boundary == null) {
            return new TransactionOutcome(Stage.NONE, null, null, thrownBy(method), null, false);
        }
        TransactionDriver driver = new TransactionDriver(parts.name(), boundary, this);
        return driver.outcome(null, thrownBy(() -> boundary.call(target, method, inner -> around(driver, inner))));
    }

    private static @Nullable Throwable thrownBy(Transactions.Code code) {
        try {
            code.run();
            return null;
        } catch (Throwable e) {
            return e;
        }
    }

    /** A call to a child would not roll back, so the thread counts as a child meanwhile. */
    private @Nullable Object around(TransactionDriver driver, Transactions.Code method) throws Throwable {
        CurrentChild current = CurrentChild.enterListener(parts.name());
        try {
            return driver.around(method);
        } finally {
            current.leave();
        }
    }

    @Override
    public @Nullable String shortLease() {
        return parts.host().shortLeaseOf(parts.name());
    }

    @Override
    public boolean mayRepeat() {
        return true;
    }

    @Override
    public boolean mayCommit(TransactionOutcome soFar) {
        return soFar.failure() == null && !wasInterrupted();
    }

    @Override
    public void write(Transaction open) {
        if (wasInterrupted()) {
            throw new NotCommittedException("it was interrupted before its commit");
        }
        Attempt.deleteIn(open, attempts);
        open.writeWithoutRow(parts.name());
    }

    /** Describes a call that has not taken effect. After a written deletion, only the row tells whether it has. */
    Attempt.Failure failureOf(TransactionOutcome outcome) {
        Throwable failure = outcome.failure();
        if (failure == null) {
            // A rollback counts like an exception, because a refused event would not hold back its key.
            return Attempt.Failure.of(End.CRASH, null, "", false);
        }
        boolean begun = outcome.stage() != Stage.NOT_BEGUN;
        End end = ExceptionRules.ofListener(parts.services().calls())
                .classify(
                        failure,
                        new ExceptionRules.FailedWork(WorkKind.MESSAGE, null, begun, false),
                        (expected, chosen) -> outcome.written() || (!chosen && isTransient(failure, outcome)));
        boolean rolledBack = begun && outcome.transaction() != null && !outcome.written();
        return Attempt.Failure.of(
                end,
                failure,
                wasInterrupted() ? "" : outcome.explain(failure),
                rolledBack && !outcome.obstacleOf(failure).isCostly());
    }

    private boolean isTransient(Throwable failure, TransactionOutcome outcome) {
        return !(failure instanceof RetryLaterException)
                && (failure instanceof NotCommittedException
                        || parts.transactions().causeOf(failure) != Transactions.Cause.CHILD
                        || outcome.meetsSetback(failure));
    }
}
