package io.github.distributedsupervisor.boot.internal.store;

import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Borrows connections on threads that have no context. An unknown data source may route by the tenant or the transaction of the
 * thread that asks, which can be a sender or a child. Any thread.
 */
final class Borrower implements AutoCloseable {

    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(null, task, "distributed-supervisor-borrow", 0, false);
        thread.setDaemon(true);
        return thread;
    });

    Link borrow(Connector connector) throws SQLException {
        CompletableFuture<Link> lent = new CompletableFuture<>();
        Future<?> task = threads.submit(() -> {
            try {
                lent.complete(connector.borrow());
            } catch (Throwable e) {
                lent.completeExceptionally(e);
            }
        });
        try {
            return lent.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof SQLException failure
                    ? failure
                    : new SQLException(e.getMessage(), e.getCause());
        } catch (InterruptedException e) {
            task.cancel(true);
            var unused = lent.thenAcceptAsync(Link::close, Runnable::run);
            Thread.currentThread().interrupt();
            throw new SQLTransientConnectionException("interrupted while waiting for a connection", e);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
