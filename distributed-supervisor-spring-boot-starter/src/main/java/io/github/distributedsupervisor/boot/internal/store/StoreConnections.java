package io.github.distributedsupervisor.boot.internal.store;

import io.github.distributedsupervisor.boot.internal.database.LentConnections;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;

/**
 * Lends connections to the store, and replaces those that have become useless. If possible, they come from a pool of its
 * own, because callers that wait for the store may hold all connections of the application.
 */
public final class StoreConnections implements LentConnections, AutoCloseable {

    /** The name of the bean with which an application gives the store a data source of its own. */
    public static final String DATA_SOURCE_BEAN = "supervisorStoreDataSource";

    private static final Logger LOGGER = LoggerFactory.getLogger(StoreConnections.class);
    private static final int UNKNOWN = -1;
    /** The SQL states of invalid values, violated constraints and deadlocks. */
    private static final Pattern ABOUT_DATA = Pattern.compile("(22|23|40)...");

    private static final String READ_ONLY_STATE = "25006";
    /** Many databases have no SQL state for it. */
    private static final Pattern READ_ONLY = Pattern.compile("(?i)read.only");

    private static final int ABORTS_PER_SECOND = 20;

    private final DataSource given;
    private volatile JdbcTemplate jdbc;
    private volatile @Nullable OwnPool own;
    private long second;
    private int replacedInSecond;

    public StoreConnections(DataSource given) {
        this.given = given;
        this.jdbc = new JdbcTemplate(given);
    }

    /** Stops using the connections of the given data source, or warns that this is not possible. */
    public void separate() {
        String why = given instanceof AbstractDriverBasedDataSource ? null : openOwnPool(); // null for no pool at all
        if (why != null) {
            LOGGER.warn(
                    "The store of the supervisor shares the connections of the application, because {}. While"
                            + " transactions hold all of them, no child can start and nothing is saved. Give the store"
                            + " a pool of its own: a DataSource with @Bean(name = \"{}\", defaultCandidate = false).",
                    why,
                    DATA_SOURCE_BEAN);
        }
    }

    /** Returns why that is not possible, or null. */
    private @Nullable String openOwnPool() {
        OwnPool pool = null;
        try {
            pool = OwnPool.like(given);
            if (pool == null) {
                return "its DataSource is not a single HikariCP pool";
            }
            if (!placeOf(pool.dataSource()).equals(placeOf(given))) {
                return "its DataSource changes the database, user or schema of the connections of its pool";
            }
            jdbc = new JdbcTemplate(pool.dataSource());
            own = pool;
            return null;
        } catch (ReflectiveOperationException | SQLException | RuntimeException e) {
            return "a second pool cannot be opened: " + NestedExceptionUtils.getMostSpecificCause(e);
        } finally {
            if (pool != null && own == null) {
                pool.close();
            }
        }
    }

    /** What decides which table a name means. */
    private static List<@Nullable String> placeOf(DataSource dataSource) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            DatabaseMetaData about = connection.getMetaData();
            return Arrays.asList(about.getURL(), about.getUserName(), connection.getCatalog(), connection.getSchema());
        }
    }

    /** Runs an action, and once more if its connection may be the reason for a failure. It must be repeatable. */
    @Override
    public <T> T use(int seconds, ConnectionCallback<T> action) {
        AtomicBoolean useless = new AtomicBoolean();
        ConnectionCallback<T> limited = connection -> {
            int usual = limitAnswers(connection, (int) TimeUnit.SECONDS.toMillis(seconds));
            try {
                return action.doInConnection(connection);
            } catch (SQLException e) {
                useless.set(replaceAfter(e, connection));
                throw e;
            } finally {
                if (usual != UNKNOWN) {
                    limitAnswers(connection, usual);
                }
            }
        };
        try {
            return Objects.requireNonNull(jdbc.execute(limited));
        } catch (DataAccessException e) {
            if (!useless.get()) {
                throw e;
            }
            LOGGER.debug("Trying again with another connection", e);
            return Objects.requireNonNull(jdbc.execute(limited));
        }
    }

    /**
     * Returns whether another connection may do better. A pool notices by itself that a connection is closed. But it
     * keeps one that still answers, for example from a server that is read-only since a failover.
     */
    private boolean replaceAfter(SQLException failure, Connection connection) {
        String state = String.valueOf(failure.getSQLState());
        if (ABOUT_DATA.matcher(state).matches()) {
            return false;
        }
        OwnPool pool = own;
        if (pool != null) {
            if (mayReplace(1)) {
                pool.replaceConnections();
            }
            return true;
        }
        // the application may use this connection too, so it is ended only when it is certainly useless
        boolean readOnly = state.equals(READ_ONLY_STATE)
                || READ_ONLY.matcher(String.valueOf(failure.getMessage())).find();
        if (readOnly && mayReplace(ABORTS_PER_SECOND)) {
            try {
                connection.abort(Runnable::run);
                return true;
            } catch (SQLException | AbstractMethodError e) {
                LOGGER.debug("Cannot end a read-only connection", e);
            }
        }
        return false;
    }

    /** A database that refuses everything must not be flooded with new connections. */
    private synchronized boolean mayReplace(int perSecond) {
        long now = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime());
        if (now != second) {
            second = now;
            replacedInSecond = 0;
        }
        return ++replacedInSecond <= perSecond;
    }

    /**
     * Limits how long a connection waits for an answer. Otherwise it would take many minutes until the operating system
     * notices that a database is gone.
     *
     * @return the previous limit; {@link #UNKNOWN} when the driver has none or the connection is broken
     */
    private static int limitAnswers(Connection connection, int millis) {
        try {
            int before = connection.getNetworkTimeout();
            connection.setNetworkTimeout(Runnable::run, millis);
            return before;
        } catch (SQLException | AbstractMethodError e) {
            LOGGER.trace("No limit for answers of the database", e);
            return UNKNOWN;
        }
    }

    @Override
    public void close() {
        OwnPool pool = own;
        if (pool != null) {
            pool.close();
        }
    }
}
