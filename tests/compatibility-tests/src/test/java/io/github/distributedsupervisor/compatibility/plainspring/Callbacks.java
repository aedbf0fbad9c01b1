package io.github.distributedsupervisor.compatibility.plainspring;

import jakarta.persistence.EntityManager;
import jakarta.transaction.Synchronization;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.hibernate.Session;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;

/** The advice and the listeners of the application, which report to the current {@link Script}. */
@Component
class Callbacks implements TransactionExecutionListener, TransactionSynchronization {

    private static final String DESK =
            "execution(* io.github.distributedsupervisor.compatibility.plainspring.Desk+.run*(..))";

    record Happened() {}

    @Aspect
    @Order(0)
    @Component
    static class Outer {
        @Around(DESK)
        Object around(ProceedingJoinPoint call) throws Throwable {
            Script script = Script.of((String) call.getArgs()[0]);
            Script.CURRENT.set(script);
            Script.reach(Point.OUTER_ADVICE_BEFORE);
            Object outcome = null;
            try {
                outcome = script.advice.around(call);
                return outcome;
            } catch (Exception e) {
                outcome = e.getClass();
                throw e;
            } finally {
                Script.reach(Point.OUTER_ADVICE_AFTER, outcome);
            }
        }
    }

    @Aspect
    @Order(200)
    @Component
    static class Inner {
        @Around(DESK)
        Object around(ProceedingJoinPoint call) throws Throwable {
            Script.reach(Point.INNER_ADVICE_BEFORE);
            try {
                return call.proceed();
            } finally {
                Script.reach(Point.INNER_ADVICE_AFTER);
            }
        }
    }

    static void listenTo(EntityManager entities) {
        ((Session) entities.getDelegate()).getTransaction().registerSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {
                Script.reach(Point.HIBERNATE_BEFORE_COMPLETION);
            }

            @Override
            public void afterCompletion(int status) {
                Script.reach(Point.HIBERNATE_AFTER_COMPLETION, status);
            }
        });
    }

    private static void reach(Point point, TransactionExecution transaction) {
        if (transaction.getTransactionName().contains(".Desk")) {
            Script.reach(point);
        }
    }

    @Override
    public void afterBegin(TransactionExecution transaction, Throwable failure) {
        reach(Point.LISTENER_AFTER_BEGIN, transaction);
    }

    @Override
    public void beforeCommit(TransactionExecution transaction) {
        reach(Point.LISTENER_BEFORE_COMMIT, transaction);
    }

    @Override
    public void beforeCommit(boolean readOnly) {
        Script.reach(Point.BEFORE_COMMIT);
    }

    @Override
    public void beforeRollback(TransactionExecution transaction) {
        reach(Point.LISTENER_BEFORE_ROLLBACK, transaction);
    }

    @Override
    public void afterCommit(TransactionExecution transaction, Throwable failure) {
        reach(Point.LISTENER_AFTER_COMMIT, transaction);
    }

    @Override
    public void afterCommit() {
        Script.reach(Point.AFTER_COMMIT);
    }

    @Override
    public void afterRollback(TransactionExecution transaction, Throwable failure) {
        reach(Point.LISTENER_AFTER_ROLLBACK, transaction);
    }

    @Override
    public void beforeCompletion() {
        Script.reach(Point.BEFORE_COMPLETION);
    }

    @Override
    public void afterCompletion(int status) {
        Script.reach(Point.AFTER_COMPLETION, status);
    }

    @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
    void onCommitting(Happened event) {
        Script.reach(Point.EVENT_BEFORE_COMMIT);
    }

    @TransactionalEventListener(phase = TransactionPhase.AFTER_COMMIT)
    void onCommitted(Happened event) {
        Script.reach(Point.EVENT_AFTER_COMMIT);
    }

    @TransactionalEventListener(phase = TransactionPhase.AFTER_ROLLBACK)
    void onRolledBack(Happened event) {
        Script.reach(Point.EVENT_AFTER_ROLLBACK);
    }
}
