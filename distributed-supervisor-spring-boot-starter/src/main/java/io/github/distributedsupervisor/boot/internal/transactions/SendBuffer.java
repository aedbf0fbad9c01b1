package io.github.distributedsupervisor.boot.internal.transactions;

import io.github.distributedsupervisor.boot.internal.store.MessageInserts;
import io.github.distributedsupervisor.boot.internal.store.TurnFailures;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transactions.MessageTable.NewMessage;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

/**
 * Inserts the messages of a large transaction in batches. That must look like one {@code INSERT} at each send. So the buffer stands in
 * for the transaction's connection, and empties itself before anything that could tell the difference, such as a savepoint.
 */
final class SendBuffer {

    private static final Logger LOGGER = LogText.logger(SendBuffer.class);

    /** PostgreSQL's driver sends about so many statements in one round trip. */
    private static final int MOST_MESSAGES = 200;

    private static final int MOST_BYTES = 1 << 20;

    private static final Pattern PLAIN = Pattern.compile("(?i)\\s*(select|insert|update|delete|merge|with)\\b");
    private static final Pattern TELLING = Pattern.compile("(?i);\\s*\\S|supervised_message|set_config");

    private final ConnectionHolder holder;
    private final Connection target;
    private final MessageInserts inserts;
    private final List<NewMessage> waiting = new ArrayList<>();
    private Runnable restoreSession = () -> {};
    private int bytes;

    /** Whether the application has got the connection of the driver. */
    private boolean escaped;

    /** Statements that take any SQL at any time. Nothing waits while one is open. */
    private final List<Statement> unwatched = new ArrayList<>(0);

    /** Sends that had returned are lost, so the transaction must not commit, even if this exception was caught. */
    private @Nullable RuntimeException failure;

    private SendBuffer(ConnectionHolder holder, MessageInserts inserts) {
        this.holder = holder;
        this.target = holder.getConnection();
        this.inserts = inserts;
    }

    /** Null while the application has the connection itself, and could set a savepoint unseen. */
    static @Nullable SendBuffer install(Object manager, ConnectionHolder holder, MessageInserts inserts) {
        if (holder.isOpen()) {
            return null;
        }
        SendBuffer buffer = new SendBuffer(holder, inserts);
        if (!(manager instanceof DataSourceTransactionManager)) {
            OrmSession session = OrmSession.of(manager);
            Runnable restore = session == null ? null : session.replaceConnection(buffer::watch);
            if (restore == null) {
                return null;
            }
            buffer.restoreSession = restore;
        }
        GuardedConnection.put(holder, buffer.watch(buffer.target));
        return buffer;
    }

    /** Returns false when the caller must insert the message now. */
    boolean add(MessageInserts ofMessage, NewMessage message) {
        unwatched.removeIf(SendBuffer::isClosed);
        if (!inserts.equals(ofMessage) || escaped || !unwatched.isEmpty()) {
            return false;
        }
        waiting.add(message);
        bytes += message.content().length;
        if (waiting.size() >= MOST_MESSAGES || bytes >= MOST_BYTES) {
            flush();
        }
        return true;
    }

    private static boolean isClosed(Statement statement) {
        try {
            return statement.isClosed();
        } catch (SQLException e) {
            return false;
        }
    }

    private void flush() {
        if (waiting.isEmpty()) {
            return;
        }
        try {
            inserts.on(target, waiting);
        } catch (RuntimeException e) {
            failure = isAborted(e) ? failure : e;
            throw e;
        } finally {
            waiting.clear();
            bytes = 0;
        }
    }

    /** Such a transaction can only roll back, at least to its last savepoint, which is older than all that has waited. */
    private static boolean isAborted(RuntimeException thrown) {
        return thrown.getCause() instanceof SQLException cause && TurnFailures.isAborted(cause);
    }

    void beforeCommit() {
        if (failure != null) {
            throw failure;
        }
        flush();
    }

    /** Gives the connection back to Spring and Hibernate. After some exceptions of callbacks, Spring still lets the SQL commit. */
    void remove() {
        try {
            flush();
        } catch (RuntimeException e) {
            LOGGER.debug("The messages of a failed transaction cannot be inserted", e);
        }
        restoreSession.run();
        GuardedConnection.put(holder, target);
    }

    /** In a turn, Spring and Hibernate have different objects for the connection. */
    private Connection watch(Connection own) {
        return GuardedConnection.proxyOf((proxy, method, arguments) -> invoke(own, proxy, method, arguments));
    }

    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    private @Nullable Object invoke(
            Connection own, Object proxy, Method method, @Nullable Object @Nullable [] arguments) throws Throwable {
        String name = method.getName();
        Object first = arguments == null ? null : arguments[0];
        if (name.equals("getTargetConnection")) {
            escaped = true;
            flush();
            return own;
        }
        if (name.equals("equals")) {
            return proxy == first;
        }
        if (method.getDeclaringClass() == Object.class
                || name.startsWith("get")
                || name.startsWith("is")
                || name.equals("clearWarnings")
                || (name.equals("prepareStatement")
                        && first instanceof String sql
                        && PLAIN.matcher(sql).lookingAt()
                        && !TELLING.matcher(sql).find())) {
            return WatchedDataSource.invoke(method, own, arguments);
        }
        try {
            flush();
        } catch (RuntimeException e) {
            if (!isAborted(e) && !name.equals("rollback")) {
                throw e;
            }
        }
        Object result = WatchedDataSource.invoke(method, own, arguments);
        if (result instanceof Statement statement) {
            unwatched.removeIf(SendBuffer::isClosed);
            unwatched.add(statement);
        }
        escaped |= name.equals("unwrap");
        return result;
    }
}
