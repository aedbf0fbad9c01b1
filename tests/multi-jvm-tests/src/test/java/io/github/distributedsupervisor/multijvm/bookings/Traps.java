package io.github.distributedsupervisor.multijvm.bookings;

import static org.awaitility.Awaitility.await;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Holds turns at a {@link Point}, until the test has caused its fault. */
final class Traps {

    private final AtomicReference<@Nullable Trap> armed = new AtomicReference<>();
    private final JdbcTemplate sql;
    private volatile CompletableFuture<Boolean> released = new CompletableFuture<>();

    private record Trap(
            String kind, Point point, CompletableFuture<String> caught, CompletableFuture<Boolean> released) {}

    Traps(JdbcTemplate sql) {
        this.sql = sql;
    }

    /** Waits until the next turn of this kind is at the point. Returns its child and its key. */
    String catchNext(String kind, Point point) {
        Trap trap = new Trap(kind, point, new CompletableFuture<>(), released);
        armed.set(trap);
        String turn = trap.caught().join();
        if (point == Point.IN_COMMIT) {
            await("the slow commit")
                    .until(() ->
                            !sql.queryForList(BookingSql.ofNode().slowCommits()).isEmpty());
        }
        return turn;
    }

    void release() {
        armed.set(null);
        released.complete(true);
        released = new CompletableFuture<>();
    }

    /** Called by a method at the end of its SQL. */
    void pass(String kind, String child, String key) {
        Trap trap = armed.get();
        if (trap == null || !trap.kind().equals(kind) || !armed.compareAndSet(trap, null)) {
            return;
        }
        Runnable hold = () -> {
            trap.caught().complete(child + " " + key);
            trap.released().join(); // ignores interrupts, as a paused process does
        };
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                WatchedPool.unwatch();
                armed.compareAndSet(null, trap.caught().isDone() ? null : trap); // it has failed before the point
            }
        });
        switch (trap.point()) {
            case IN_METHOD -> hold.run();
            case IN_COMMIT ->
                WatchedPool.watch(Point.BEFORE_COMMIT, () -> {
                    trap.caught().complete(child + " " + key);
                    sql.execute(BookingSql.ofNode().slowCommit());
                });
            default -> WatchedPool.watch(trap.point(), hold);
        }
    }
}
