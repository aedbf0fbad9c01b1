package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.delivery.RunningMethods.Interruption;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.ExceptionRules;
import io.github.distributedsupervisor.internal.turn.FailedAttempt;
import io.github.distributedsupervisor.internal.turn.Observing;
import io.github.distributedsupervisor.internal.turn.TurnRules.End;
import io.github.distributedsupervisor.internal.turn.TurnRules.WorkKind;
import io.github.distributedsupervisor.internal.turn.transactions.CurrentEvent;
import io.github.distributedsupervisor.internal.turn.transactions.DurableListener;
import io.github.distributedsupervisor.internal.turn.transactions.MessageTable;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import io.github.distributedsupervisor.internal.turn.transactions.ServiceTransactions;
import io.github.distributedsupervisor.internal.turn.transactions.StoredMessage;
import io.github.distributedsupervisor.internal.turn.transactions.Transaction;
import io.github.distributedsupervisor.internal.turn.transactions.Transactions;
import io.github.distributedsupervisor.internal.turn.transactions.WorkInterruptedException;
import io.github.distributedsupervisor.spi.MessageObserver;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** One call of a listener. If its method has a transaction, that commits only together with the deletion of the event. */
final class EventCall implements Transaction.Steps {

    private static final Logger LOG = LogText.logger(EventCall.class);

    enum Stage {
        /** The method has none, or advice has ended the call before it. */
        WITHOUT_TRANSACTION,
        NOT_BEGUN,
        NOT_COMMITTED,
        /** The commit may have been sent. Whether the row is still there tells its outcome. */
        IN_DOUBT,
        COMMITTED
    }

    private final ListenerParts parts;
    private final StoredMessage event;
    private final MessageContent content;
    private final Object value;
    private final DurableListener.Target target;
    private final Transactions.@Nullable Boundary boundary;
    private Stage stage = Stage.WITHOUT_TRANSACTION;
    private @Nullable Transaction transaction;
    private RunningMethods.@Nullable Call running;

    /** What has ended the transaction. Advice outside it must not hide that. */
    private @Nullable Throwable inside;

    EventCall(ListenerParts parts, StoredMessage event, MessageContent content, Object value) {
        DurableListener listener = parts.listener();
        this.parts = parts;
        this.event = event;
        this.content = content;
        this.value = value;
        this.target = new DurableListener.Target(listener.bean(), parts.type().idleLimit());
        this.boundary = parts.transactions().boundaryOf(target, listener.beanClass(), listener.method());
    }

    Stage stage() {
        return stage;
    }

    /** Returns its failure, or null. */
    @Nullable
    Throwable run(RunningMethods.Call call) {
        running = call;
        Observing observing = parts.services().observing();
        MessageObserver.Handling observer = observing == null
                ? null
                : observing.handling(
                        parts.name(),
                        content.headers(),
                        new Object[] {content.signature()},
                        MessageTable.typeOf(parts.name()),
                        parts.incarnation());
        Throwable failure = withAdvice();
        if (stage != Stage.COMMITTED && call.interruption() != Interruption.NONE && FatalError.of(failure) == null) {
            failure = call.interruption() == Interruption.STOP ? new WorkInterruptedException() : timeout(failure);
        }
        if (failure != null && stage == Stage.COMMITTED) {
            LOG.warn(
                    "advice or a callback has failed after a transaction of the {} had committed",
                    parts.subject(),
                    failure);
        }
        if (observer != null) {
            observer.ended(failure);
            observer.left();
        }
        return failure;
    }

    /** The method's own exception is only suppressed, so that it does not decide on the retry. */
    private Throwable timeout(@Nullable Throwable thrown) {
        Throwable timeout = new SupervisorException("its method has not ended within its timeout of "
                + Objects.requireNonNull(parts.type().timeout()).toMillis() + " ms");
        Optional.ofNullable(thrown).ifPresent(timeout::addSuppressed);
        return timeout;
    }

    private boolean wasInterrupted() {
        return Objects.requireNonNull(running).interruption() != Interruption.NONE;
    }

    private @Nullable Throwable withAdvice() {
        ServiceTransactions services = boundary == null && parts.type().followsPool()
                ? new ServiceTransactions(parts.transactions(), parts.group())
                : null;
        Transactions.Code method = () -> CurrentEvent.during(
                content.key().toString(), services, () -> parts.listener().invoke(target.bean(), value));
        try {
            var unused = boundary == null ? method.run() : boundary.call(target, method, this::inTransaction);
            return inside;
        } catch (Throwable e) {
            return e;
        }
    }

    private @Nullable Object inTransaction(Transactions.Code method) throws Throwable {
        if (stage == Stage.COMMITTED) {
            return null; // advice retries after a callback has failed
        }
        inside = null;
        stage = Stage.NOT_BEGUN;
        Transaction open = null;
        CurrentChild current = CurrentChild.enterListener(parts.name());
        try {
            open = Objects.requireNonNull(boundary).begin(parts.name());
            transaction = open;
            stage = Stage.NOT_COMMITTED;
            CurrentChild.set(CurrentChild.InTransaction.OPEN); // a call to a child would not roll back
            method.run();
            if (!wasInterrupted() && !open.mustRollBack(null)) {
                Transaction committing = open;
                open = null;
                committing.commit(this);
            }
            return null;
        } catch (Throwable e) {
            inside = e;
            throw e;
        } finally {
            ended();
            if (open != null) {
                open.rollBack();
            }
            CurrentChild.set(CurrentChild.InTransaction.NO);
            current.leave();
        }
    }

    @Override
    public void writeRow() {
        Transaction open = Objects.requireNonNull(transaction);
        if (wasInterrupted()) {
            throw new NotCommittedException("it was interrupted before its commit");
        }
        if (!open.delete(event)) {
            throw new NotCommittedException("its event was delivered or discarded meanwhile");
        }
        open.writeWithoutRow(parts.name());
        stage = Stage.IN_DOUBT;
    }

    @Override
    public void committed() {
        stage = Stage.COMMITTED;
        ended();
    }

    @Override
    public void ended() {
        CurrentChild.set(CurrentChild.InTransaction.ENDED);
    }

    /** Describes a call that has not taken effect. The failure is null when its method has asked for a rollback. */
    FailedAttempt failed(@Nullable Throwable failure) {
        if (failure == null) {
            return new FailedAttempt(End.ROLLBACK, null, FailedAttempt.ASKED_FOR_ROLLBACK, false);
        }
        End end = ExceptionRules.ofListener(parts.services().calls())
                .classify(
                        failure,
                        new ExceptionRules.Attempt(WorkKind.MESSAGE, null, stage != Stage.NOT_BEGUN, false, null),
                        (expected, chosen) -> stage == Stage.IN_DOUBT || (!chosen && isTransient(failure)));
        return new FailedAttempt(
                end,
                failure,
                LogText.explain(failure)
                        + (transaction == null || wasInterrupted() ? "" : transaction.explain(failure)),
                stage == Stage.NOT_COMMITTED
                        && transaction != null
                        && !transaction.obstacleOf(failure).isCostly());
    }

    private boolean isTransient(Throwable failure) {
        return !(failure instanceof RetryLaterException)
                && (failure instanceof NotCommittedException
                        || parts.transactions().causeOf(failure) != Transactions.Cause.CHILD
                        || (transaction != null && transaction.meetsSetback(failure)));
    }
}
