package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.SameDataSource;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Notices the writes that a {@code JdbcTemplate} or MyBatis makes outside a transaction, because only then does it ask its data source
 * for a connection.
 */
final class WatchedDataSource extends SameDataSource {

    private static final Pattern WRITES = Pattern.compile(
            "(?>\\s++|/\\*.*?\\*/|--[^\\n]*+)*+(WITH\\b.*?[()]\\s*)?(INSERT|UPDATE|DELETE|MERGE|TRUNCATE|REPLACE(?!\\s*\\())\\b",
            Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    private final BooleanSupplier watches;
    private final Runnable written;

    /** @param watches whether the statements of this thread matter. Other threads get the connection itself */
    WatchedDataSource(DataSource target, BooleanSupplier watches, Runnable written) {
        super(target);
        this.watches = watches;
        this.written = written;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return watches.getAsBoolean() ? watched(Connection.class, super.getConnection()) : super.getConnection();
    }

    static boolean writes(String sql) {
        return WRITES.matcher(sql).lookingAt();
    }

    private <T> T watched(Class<T> type, T target) {
        return type.cast(Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (arguments != null && arguments[0] instanceof String sql && writes(sql)) {
                        written.run();
                    }
                    Object result = invoke(method, target, arguments);
                    return method.getName().equals("createStatement")
                            ? watched(Statement.class, (Statement) result)
                            : result;
                }));
    }

    static Object invoke(Method method, Object target, @Nullable Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
