package io.github.distributedsupervisor.compatibility.transactions;

import io.github.distributedsupervisor.ChildContext;
import java.util.function.Consumer;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;

/** The beans of one replica that the children use. */
@Service
class Services {

    /** An event that says what its listeners do. */
    record Booked(Consumer<TransactionPhase> listener) {}

    private final ApplicationContext beans;

    Services(ApplicationContext beans) {
        this.beans = beans;
    }

    public <T> T bean(Class<T> type) {
        return beans.getBean(type);
    }

    public JdbcClient jdbc() {
        return bean(JdbcClient.class);
    }

    public void note(String subject, String content) {
        jdbc().sql("insert into note values (?, ?)").params(subject, content).update();
    }

    public long sumOfBookings(String account) {
        return jdbc().sql("select coalesce(sum(amount), 0) from booking where account = ?")
                .param(account)
                .query(Long.class)
                .single();
    }

    /** The isolation level and the time limits of this thread's connection. */
    public String settings() {
        return jdbc().sql("""
                select concat_ws(' ', current_setting('transaction_isolation'),
                    current_setting('idle_in_transaction_session_timeout'), current_setting('lock_timeout'))""").query(String.class).single();
    }

    public void runStep(String request, ChildContext context) {
        try {
            Step.OF_REQUEST.getOrDefault(request, (services, any) -> {}).run(bean(Services.class), context);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Transactional
    public void inTransaction(Runnable work) {
        work.run();
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void inNewTransaction(Runnable work) {
        work.run();
    }

    public void publish(Consumer<TransactionPhase> listener) {
        beans.publishEvent(new Booked(listener));
    }

    @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
    public void beforeCommit(Booked event) {
        event.listener().accept(TransactionPhase.BEFORE_COMMIT);
    }

    @TransactionalEventListener
    public void afterCommit(Booked event) {
        event.listener().accept(TransactionPhase.AFTER_COMMIT);
    }

    @TransactionalEventListener(phase = TransactionPhase.AFTER_ROLLBACK)
    public void afterRollback(Booked event) {
        event.listener().accept(TransactionPhase.AFTER_ROLLBACK);
    }

    @TransactionalEventListener(phase = TransactionPhase.AFTER_COMPLETION)
    public void afterCompletion(Booked event) {
        event.listener().accept(TransactionPhase.AFTER_COMPLETION);
    }
}
