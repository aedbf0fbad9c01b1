package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.ConnectionProxy;
import org.springframework.util.ReflectionUtils;

/**
 * The connection of a turn as the application gets it from Spring. Code that manages transactions by itself could commit SQL
 * without the state. So a commit waits for that of the turn, and a rollback is noted.
 */
final class GuardedConnection implements InvocationHandler {

    /** The holder itself must stay, because the transaction manager keeps its marks there. */
    private static final Method SET_CONNECTION = Objects.requireNonNull(
            ReflectionUtils.findMethod(ConnectionHolder.class, "setConnection", Connection.class));

    static {
        ReflectionUtils.makeAccessible(SET_CONNECTION);
    }

    final Connection target;
    private final ConnectionHolder holder;
    private final Consumer<String> beforeCall;
    private State state = State.GUARDED;
    private @Nullable SQLException ofCommit;

    private enum State {
        GUARDED,
        ROLLED_BACK,
        RELEASED
    }

    /** @param beforeCall gets the name of each method that is called on the connection */
    GuardedConnection(ConnectionHolder holder, Consumer<String> beforeCall) {
        this.beforeCall = beforeCall;
        this.holder = holder;
        this.target = holder.getConnection();
        Class<?>[] types = {ConnectionProxy.class};
        put((Connection) Proxy.newProxyInstance(ConnectionProxy.class.getClassLoader(), types, this));
    }

    private void put(Connection connection) {
        ReflectionUtils.invokeMethod(SET_CONNECTION, holder, connection);
    }

    boolean wasRolledBack() {
        return state == State.ROLLED_BACK;
    }

    /** Gives the connection back to the transaction manager. */
    void release() {
        state = State.RELEASED;
        put(target);
    }

    /** Lets the commit of the transaction manager throw the exception of one that was sent before. */
    void failCommit(SQLException failure) {
        state = State.RELEASED;
        ofCommit = failure;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        String name = method.getName();
        if (name.equals("getTargetConnection")) {
            return target;
        }
        if (name.equals("equals") && arguments != null) {
            return proxy == arguments[0];
        }
        beforeCall.accept(name);
        if (ofCommit != null && name.equals("commit")) {
            throw ofCommit;
        }
        if (state != State.RELEASED && (name.equals("commit") || name.equals("setAutoCommit"))) {
            return null;
        }
        if (state == State.GUARDED && name.equals("rollback") && arguments == null) {
            state = State.ROLLED_BACK;
        }
        return WatchedDataSource.invoke(method, target, arguments);
    }
}
