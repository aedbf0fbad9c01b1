package io.github.distributedsupervisor.test.internal.caller;

import io.github.distributedsupervisor.internal.bridge.SupervisorOfTest;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Looks like a connection of the pool, but each of its transactions is a savepoint in the transaction of a test. */
final class SavepointConnection implements InvocationHandler {

    private final Connection ofTest;
    private final Runnable mayWrite;
    private final List<String> statements = new ArrayList<>();
    private @Nullable Savepoint begun;
    private boolean autoCommit = true;
    private boolean closed;

    private SavepointConnection(Connection ofTest, Runnable mayWrite) {
        this.ofTest = ofTest;
        this.mayWrite = mayWrite;
    }

    static Object on(Connection ofTest, Runnable mayWrite) {
        return proxy(
                new SavepointConnection(ofTest, mayWrite), Connection.class, SupervisorOfTest.NestedConnection.class);
    }

    private static Object proxy(InvocationHandler handler, Class<?>... types) {
        return Proxy.newProxyInstance(SavepointConnection.class.getClassLoader(), types, handler);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] given) throws Throwable {
        @Nullable Object[] arguments = given == null ? new Object[0] : given;
        return switch (method.getName()) {
            case "equals" -> proxy == arguments[0];
            case "isWrapperFor" -> asksForNested(arguments) ? true : forward(ofTest, method, arguments);
            case "unwrap" -> asksForNested(arguments) ? proxy : forward(ofTest, method, arguments);
            case "statements" -> List.copyOf(statements);
            case "getAutoCommit" -> autoCommit;
            case "isClosed" -> closed;
            case "setReadOnly", "setTransactionIsolation", "setNetworkTimeout" -> null;
            case "setAutoCommit" -> setAutoCommit(Objects.equals(arguments[0], true));
            case "commit" -> end(true);
            case "rollback" -> arguments.length == 0 ? end(false) : forward(ofTest, method, arguments);
            case "close", "abort" -> close();
            case "prepareStatement", "prepareCall", "setSavepoint" -> inTransaction(ofTest, method, arguments);
            case "createStatement" -> {
                Object statement = forward(ofTest, method, arguments);
                yield proxy(
                        (same, called, sql) -> sql == null
                                ? forward(statement, called, new Object[0])
                                : inTransaction(statement, called, sql),
                        Statement.class);
            }
            default -> forward(ofTest, method, arguments);
        };
    }

    private static boolean asksForNested(@Nullable Object[] arguments) {
        return SupervisorOfTest.NestedConnection.class.equals(arguments[0]);
    }

    /** Also with auto-commit, because Hibernate may rely on a pool that has turned it off. */
    private Object inTransaction(Object target, Method method, @Nullable Object[] arguments) throws Throwable {
        if (begun == null) {
            begun = ofTest.setSavepoint();
        }
        if (arguments.length > 0 && arguments[0] instanceof String sql) {
            statements.add(sql);
            if (!sql.regionMatches(true, 0, "select", 0, "select".length())) {
                mayWrite.run();
            }
        }
        return forward(target, method, arguments);
    }

    private boolean setAutoCommit(boolean on) throws SQLException {
        boolean changes = autoCommit != on;
        autoCommit = on;
        return changes && end(true);
    }

    private boolean close() throws SQLException {
        closed = true;
        return end(autoCommit);
    }

    /** Returns whether there was a transaction. */
    private boolean end(boolean commits) throws SQLException {
        Savepoint savepoint = begun;
        begun = null;
        statements.clear();
        if (savepoint == null) {
            return false;
        }
        try {
            if (!commits) {
                ofTest.rollback(savepoint);
            }
            ofTest.releaseSavepoint(savepoint);
        } catch (SQLException aborted) {
            ofTest.rollback(savepoint); // as PostgreSQL does with a commit after a failed statement
        }
        return true;
    }

    private static Object forward(Object target, Method method, @Nullable Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
