package io.github.distributedsupervisor.boot.internal.jdbc.connections;

import java.io.IOException;
import java.net.Socket;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.NotReadablePropertyException;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.util.ClassUtils;

/**
 * The session of a physical connection. Reading it takes no round trip and no lock of the driver, so it works while
 * another thread waits for an answer.
 *
 * @param scope equal for connections that were opened at the same address
 * @param channel the connection, or its socket for MariaDB's driver. That driver's {@code abort} does not end a blocked
 *     read, and would kill the session that has this id on the new server
 */
public record DriverSession(long id, String scope, AutoCloseable channel) {

    private static final String POSTGRESQL = "org.postgresql.jdbc.PgConnection";
    private static final String MYSQL = "com.mysql.cj.jdbc.ConnectionImpl";
    private static final String MARIADB = "org.mariadb.jdbc.Connection";

    /** With several hosts, Connector/J has proxies around its connections. */
    private static final String MYSQL_INTERFACE = "com.mysql.cj.jdbc.JdbcConnection";

    private static final int DEEPEST = 3;

    private static final List<Class<?>> PRESENT = Stream.of(POSTGRESQL, MYSQL_INTERFACE, MARIADB)
            .filter(name -> ClassUtils.isPresent(name, DriverSession.class.getClassLoader()))
            .<Class<?>>map(name -> ClassUtils.resolveClassName(name, DriverSession.class.getClassLoader()))
            .toList();

    /** Returns null for another driver. Called on the thread that uses the connection, because a wrapper may have a lock. */
    public static @Nullable Connection physical(Connection connection) throws SQLException {
        for (Class<?> type : PRESENT) {
            if (connection.isWrapperFor(type) && connection.unwrap(type) instanceof Connection found) {
                return type.isInterface() ? active(found, type) : found;
            }
        }
        return null;
    }

    private static Connection active(Connection ofMysql, Class<?> type) throws SQLException {
        Connection inner = ofMysql;
        for (int i = 0; i < DEEPEST && !inner.getClass().getName().equals(MYSQL); i++) {
            inner = (Connection) ((Connection) read(inner, "activeMySQLConnection")).unwrap(type);
        }
        return inner;
    }

    /** Returns null for a closed connection, for a wrapper, and for another driver. Any thread. */
    public static @Nullable DriverSession of(Connection physical) {
        try {
            DriverSession session = switch (physical.getClass().getName()) {
                case POSTGRESQL -> of(read(physical, "backendPID"), read(physical, "URL"), physical);
                case MYSQL -> of(read(physical, "id"), read(physical, "URL"), physical);
                case MARIADB -> ofMariaDb(physical);
                default -> null;
            };
            return session != null && session.isOpen() ? session : null;
        } catch (NotReadablePropertyException e) {
            WatchedFields.warnOnce(physical, e);
            return null;
        } catch (RuntimeException e) {
            return null; // it is being closed
        }
    }

    /** With several hosts, the driver has one client for each. */
    private static @Nullable DriverSession ofMariaDb(Connection physical) {
        Object client = read(physical, "client");
        if (new DirectFieldAccessor(client).isReadableProperty("currentClient")) {
            client = Objects.requireNonNull(WatchedFields.read(client, "currentClient", Object.class));
        }
        Socket socket = WatchedFields.read(client, "socket", Socket.class);
        return socket != null && read(client, "primary").equals(true)
                ? of(read(client, "context.threadId"), read(physical, "metaData.URL"), socket)
                : null;
    }

    private static DriverSession of(Object id, Object url, AutoCloseable channel) {
        return new DriverSession(((Number) id).longValue(), serverIn(url.toString()), channel);
    }

    private static Object read(Object bean, String property) {
        BeanWrapper properties = PropertyAccessorFactory.forBeanPropertyAccess(bean);
        return Objects.requireNonNull(properties.getPropertyValue(property));
    }

    /** Drops the parameters, unless they may choose among several hosts, or name the only one. */
    private static String serverIn(String url) {
        int parameters = url.indexOf('?');
        return parameters < 0 || url.lastIndexOf(',', parameters) >= 0 || url.lastIndexOf(":///", parameters) >= 0
                ? url
                : url.substring(0, parameters);
    }

    public boolean isOpen() {
        try {
            return !(channel instanceof Socket socket ? socket.isClosed() : ((Connection) channel).isClosed());
        } catch (SQLException e) {
            return false;
        }
    }

    /** Closes the socket, so that a thread that waits for an answer gets an exception. With TLS, this may block. */
    public void end() throws SQLException, IOException {
        if (channel instanceof Socket socket) {
            socket.close();
        } else {
            ((Connection) channel).abort(Runnable::run);
        }
    }

    /** A URL may have a password. */
    @Override
    public String toString() {
        return "session " + id;
    }
}
