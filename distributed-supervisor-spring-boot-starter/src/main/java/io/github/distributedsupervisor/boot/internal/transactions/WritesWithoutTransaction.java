package io.github.distributedsupervisor.boot.internal.transactions;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Notices the writes that Spring's JDBC classes make on one thread outside a transaction. They ask the thread for a
 * connection first. This class answers with one from the pool, for each statement, and reads the beginning of its SQL.
 */
final class WritesWithoutTransaction implements ConnectionHandle {

    private static final Pattern WRITES =
            Pattern.compile("\\s*(INSERT|UPDATE|DELETE|MERGE|TRUNCATE)\\b", Pattern.CASE_INSENSITIVE);

    private final DataSource dataSource;
    private final Runnable written;
    private final Holder holder = new Holder();
    private boolean bound;
    private @Nullable Connection lent;

    WritesWithoutTransaction(DataSource dataSource, Runnable written) {
        this.dataSource = dataSource;
        this.written = written;
    }

    private final class Holder extends ConnectionHolder {
        Holder() {
            super(WritesWithoutTransaction.this);
        }

        /** A transaction manager that has seen this holder before it was unbound must take a connection of its own. */
        @Override
        public boolean isSynchronizedWithTransaction() {
            return !bound;
        }
    }

    void bind() {
        bound = !TransactionSynchronizationManager.hasResource(dataSource);
        if (bound) {
            TransactionSynchronizationManager.bindResource(dataSource, holder);
        }
    }

    /** Called before a transaction begins, and at the end of the turn. */
    void unbind() {
        if (bound) {
            bound = false;
            TransactionSynchronizationManager.unbindResourceIfPossible(dataSource);
        }
    }

    @Override
    public Connection getConnection() {
        try {
            lent = dataSource.getConnection();
            return watched(Connection.class, lent);
        } catch (SQLException e) {
            throw new CannotGetJdbcConnectionException("Failed to obtain JDBC Connection", e);
        }
    }

    @Override
    public void releaseConnection(Connection connection) {
        JdbcUtils.closeConnection(lent);
        lent = null;
    }

    private <T> T watched(Class<T> type, T target) {
        return type.cast(Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (arguments != null
                            && arguments[0] instanceof String sql
                            && WRITES.matcher(sql).lookingAt()) {
                        written.run();
                    }
                    if (type == Connection.class && method.getName().equals("close")) {
                        unbind(); // if the application has closed it, the holder must not hand it out again
                    }
                    Object result = invoke(method, target, arguments);
                    return method.getName().equals("createStatement")
                            ? watched(Statement.class, (Statement) result)
                            : result;
                }));
    }

    private static Object invoke(Method method, Object target, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
