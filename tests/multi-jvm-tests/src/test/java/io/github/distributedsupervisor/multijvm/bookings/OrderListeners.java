package io.github.distributedsupervisor.multijvm.bookings;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DurableEvents;
import io.github.distributedsupervisor.boot.DurableEvent;
import io.github.distributedsupervisor.boot.DurableEventListener;
import java.time.Duration;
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
    private final DistributedSupervisor supervisor;

    record Placed(String key) {}

    /** Some requests publish three of these, which must arrive in their order. Many requests share a lane. */
    record Stepped(String request, int lane, int step) {}

    /** A request replaces or cancels each of these but its last, in the same transaction. */
    record Nudged(String request, String outcome) {}

    OrderListeners(JdbcTemplate sql, Traps traps, ApplicationEventPublisher events, DistributedSupervisor supervisor) {
        this.supervisor = supervisor;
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
            if (key.hashCode() % 8 == 1 && Boolean.getBoolean(BookingApplication.WITH_NAMES)) {
                nudge(key);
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

    private void nudge(String key) {
        DurableEvents named = supervisor.events().named(key);
        named.publish(new Nudged(key, "replaced"));
        named.after(Duration.ofDays(1)).publish(new Nudged(key, "replaced"));
        named.after(Duration.ofMillis(key.length() % 2 * 300L)).publish(new Nudged(key, "last"));
        named.named(key + "!").publish(new Nudged(key, "cancelled"));
        named.cancel(key + "!");
        sql.update("insert into nudged values (?, 'published')", key);
    }

    @Transactional
    @DurableEventListener("nudge")
    void nudged(Nudged event) {
        sql.update("insert into nudged values (?, ?)", event.request(), event.outcome());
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
