package io.github.distributedsupervisor.boot.internal.jdbc.connections;

import io.github.distributedsupervisor.boot.internal.DaemonThread;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * Borrows connections on threads that have no context. An unknown data source may route by the tenant or the transaction of the
 * thread that asks, which can be a sender or a child.
 */
public final class ConnectionBorrower extends SameDataSource {

    /** Its threads end by themselves, so nobody has to close it. */
    private final ExecutorService threads = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            1,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            task -> DaemonThread.withoutContext("distributed-supervisor-borrow", task));

    private ConnectionBorrower(DataSource target) {
        super(target);
    }

    /** A plain pool needs no other thread. */
    public static DataSource of(DataSource given) {
        return isPlainPool(given) ? given : new ConnectionBorrower(given);
    }

    static boolean isPlainPool(DataSource given) {
        return given.getClass().getName().equals("com.zaxxer.hikari.HikariDataSource");
    }

    @Override
    public Connection getConnection() throws SQLException {
        CompletableFuture<Connection> lent = new CompletableFuture<>();
        Future<?> task = threads.submit(() -> lend(lent));
        try {
            return lent.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof SQLException failure
                    ? failure
                    : new SQLException(e.getMessage(), e.getCause());
        } catch (InterruptedException e) {
            task.cancel(true);
            var unused = lent.thenAcceptAsync(JdbcUtils::closeConnection, Runnable::run);
            Thread.currentThread().interrupt();
            throw new SQLTransientConnectionException("interrupted while waiting for a connection", e);
        }
    }

    private void lend(CompletableFuture<Connection> lent) {
        Connection connection = null;
        try {
            connection = super.getConnection();
            connection.getMetaData(); // makes a lazy connection choose its database now
            lent.complete(connection);
        } catch (Throwable e) {
            JdbcUtils.closeConnection(connection);
            lent.completeExceptionally(e);
        }
    }
}
