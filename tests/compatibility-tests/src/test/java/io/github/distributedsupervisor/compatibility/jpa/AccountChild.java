package io.github.distributedsupervisor.compatibility.jpa;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.exception.ChildReplyException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The recipe of docs/workers/non-transactional.md for SQL that takes effect once. An id that begins with "jdbc" uses no
 * JPA.
 */
@Durable(separateSql = true)
@SupervisedChild(value = "account", onDemand = true)
class AccountChild implements Account, Child, Stateful<AccountChild.Balance> {

    /** What happens once after the commit of the request with this key, before the state is saved. */
    static final Map<String, Runnable> AFTER_COMMIT = new ConcurrentHashMap<>();

    record Balance(long cents, long lastBooking) {}

    private final JpaBookings jpa;
    private final JdbcBookings jdbc;
    private Bookings bookings;
    private String id = "";
    private Balance state = new Balance(0, 0);

    AccountChild(JpaBookings jpa, JdbcBookings jdbc) {
        this.jpa = jpa;
        this.jdbc = jdbc;
        this.bookings = jpa;
    }

    @Override
    public void onStart(ChildContext context) {
        id = context.id();
        bookings = id.startsWith("jdbc") ? jdbc : jpa;
        catchUp();
    }

    @Override
    @Transactional
    public long deposit(String key, long amount) {
        Booking booking = bookings.findByAccountAndRequest(id, key).orElse(null);
        if (booking == null) {
            booking = bookings.save(new Booking(id, key, state.lastBooking() + 1, amount, state.cents() + amount));
        } else if (booking.amount != amount) {
            throw new ChildReplyException("this key was used for another amount");
        }
        catchUp();
        injectFault(key);
        return booking.balance;
    }

    private void catchUp() {
        for (Booking each : bookings.findByAccountAndNumberGreaterThanOrderByNumber(id, state.lastBooking())) {
            state = new Balance(state.cents() + each.amount, each.number);
        }
    }

    private static void injectFault(String key) {
        Runnable fault = AFTER_COMMIT.remove(key);
        if (fault != null) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    fault.run();
                }
            });
        }
    }

    @Override
    public long balance() {
        return state.cents();
    }

    @Override
    public Balance captureState() {
        return state;
    }

    @Override
    public void restoreState(Balance saved) {
        state = saved;
    }
}
