package io.github.distributedsupervisor.multijvm.bookings;

import io.github.distributedsupervisor.boot.DurableEvent;
import io.github.distributedsupervisor.boot.DurableEventListener;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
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

    /** Some requests publish three of these, which must arrive in their order. Many requests share a lane. */
    record Stepped(String request, int lane, int step) {}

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
            if (key.hashCode() % 8 == 0) {
                IntStream.range(0, 3).forEach(step -> events.publishEvent(new Stepped(key, key.hashCode() % 25, step)));
            }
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

    @Transactional
    @DurableEventListener(value = "ledger", key = "#event.lane")
    void enter(Stepped event) {
        step("ledger", event);
    }

    @DurableEventListener(value = "webhook", key = "#event.lane", concurrency = 6)
    void post(Stepped event) {
        step("webhook", event);
    }

    /** The first step is the slowest, so that the others would pass it. */
    private void step(String listener, Stepped event) {
        LockSupport.parkNanos(event.step() == 0 ? 30_000_000 : 0);
        sql.update(
                "insert into stepped (listener, request, step) values (?, ?, ?)",
                listener,
                event.request(),
                event.step());
    }
}
