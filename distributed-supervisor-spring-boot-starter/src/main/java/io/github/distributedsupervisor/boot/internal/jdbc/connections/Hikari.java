package io.github.distributedsupervisor.boot.internal.jdbc.connections;

import com.zaxxer.hikari.HikariConfigMXBean;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import com.zaxxer.hikari.util.ConcurrentBag;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.util.ClassUtils;

/** A HikariCP pool. That library is optional, so callers see none of its types. Any thread. */
public record Hikari(DataSource source) {

    private static final boolean PRESENT =
            ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource", Hikari.class.getClassLoader());

    /** Asks for the class too, because a proxy of its interfaces lacks some methods. */
    public static Optional<Hikari> behind(DataSource given) {
        DataSource pool =
                PRESENT ? DataSourceUnwrapper.unwrap(given, HikariConfigMXBean.class, HikariDataSource.class) : null;
        return Optional.ofNullable(pool).map(Hikari::new);
    }

    /** HikariCP has it only after its start. */
    public String name() {
        return pool().getPoolName();
    }

    /** Replaces the idle connections now, and the others when they return. */
    public void renew() {
        HikariPoolMXBean started = pool().getHikariPoolMXBean();
        if (started != null) {
            started.softEvictConnections();
        }
    }

    public boolean isExhausted() {
        HikariPoolMXBean started = pool().getHikariPoolMXBean();
        return started != null && started.getActiveConnections() >= pool().getMaximumPoolSize();
    }

    /** The physical connections, also the borrowed ones. The pool has no method for that. Warns if it cannot be read. */
    public List<Connection> connections() {
        HikariPoolMXBean started = pool().getHikariPoolMXBean();
        ConcurrentBag<?> bag =
                started == null ? null : WatchedFields.read(started, "connectionBag", ConcurrentBag.class);
        if (bag == null) {
            return List.of();
        }
        List<Connection> connections = new ArrayList<>();
        for (Object entry : bag.values()) {
            Connection connection = WatchedFields.read(entry, "connection", Connection.class);
            if (connection != null) {
                connections.add(connection);
            }
        }
        return connections;
    }

    private HikariDataSource pool() {
        return (HikariDataSource) source;
    }
}
