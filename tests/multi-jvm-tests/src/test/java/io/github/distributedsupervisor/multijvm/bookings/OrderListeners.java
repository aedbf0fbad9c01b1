package io.github.distributedsupervisor.multijvm.bookings;

import io.github.distributedsupervisor.boot.DurableEvent;
import io.github.distributedsupervisor.boot.DurableEventListener;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;

/** Publishes an event with each row in {@code sent}. One listener books it in a transaction, and another notes each of its runs. */
@ConditionalOnBooleanProperty(BookingApplication.WITH_LISTENERS)
class OrderListeners {

    private final JdbcTemplate sql;
    private final Traps traps;
    private final ApplicationEventPublisher events;

    record Placed(String key) {}

    OrderListeners(JdbcTemplate sql, Traps traps, ApplicationEventPublisher events) {
        this.sql = sql;
        this.traps = traps;
        this.events = events;
    }

    /** A repeated request publishes nothing, because its row is there. */
    @Transactional
    long publish(String key, boolean rollsBack) {
        if (BookingSql.insertUnlessPresent(sql, "into sent (request) values (?)", key)) {
            events.publishEvent(new Placed(key));
            if (!rollsBack) {
                book("sender", key);
            }
        }
        if (rollsBack) {
            TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
        }
        return 0;
    }

    /** Its transaction outlasts a failover, so that only the check of the deletion keeps a replaced host from committing. */
    @Transactional(timeout = 120)
    @DurableEventListener("booking")
    void book(Placed event) {
        book("listener", "got-" + event.key());
    }

    private void book(String role, String request) {
        sql.update("insert into booking (child, request) values (?, ?)", role, request);
        traps.pass(role, "booking:events", request);
    }

    @DurableEventListener("mail")
    void mail(Placed event) {
        sql.update("insert into mailed values (?, ?)", event.key(), DurableEvent.id());
    }
}
