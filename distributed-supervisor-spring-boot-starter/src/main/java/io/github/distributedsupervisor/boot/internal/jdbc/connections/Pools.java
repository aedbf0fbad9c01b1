package io.github.distributedsupervisor.boot.internal.jdbc.connections;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Deals with the pools of the application, whose connections keep the schema that their last user has chosen. */
public final class Pools {

    /** The name of the bean with which an application gives the store a data source of its own. */
    public static final String STORE_BEAN = "supervisorStoreDataSource";

    private Pools() {}

    /** Also finds a router inside wrappers, such as a lazy proxy. */
    public static Optional<AbstractRoutingDataSource> routerBehind(DataSource given) {
        try {
            return given.isWrapperFor(AbstractRoutingDataSource.class)
                    ? Optional.ofNullable(given.unwrap(AbstractRoutingDataSource.class))
                    : Optional.empty();
        } catch (SQLException e) {
            return Optional.empty();
        }
    }

    /** Returns the data sources to which this one routes, or itself. */
    public static List<DataSource> targetsOf(DataSource given) {
        AbstractRoutingDataSource router = routerBehind(given).orElse(null);
        if (router == null) {
            return List.of(given);
        }
        return Stream.concat(
                        Stream.ofNullable(router.getResolvedDefaultDataSource()),
                        router.getResolvedDataSources().values().stream())
                .flatMap(target -> targetsOf(target).stream())
                .distinct()
                .toList();
    }

    /** Replaces the connections of the HikariCP pools. Returns whether there are no other sources. */
    static boolean renew(DataSource given) {
        List<Optional<Hikari>> pools =
                targetsOf(given).stream().map(Hikari::behind).toList();
        pools.forEach(pool -> pool.ifPresent(Hikari::renew));
        return !pools.isEmpty() && pools.stream().allMatch(Optional::isPresent);
    }

    /** For the library's checks. They use the transaction of the thread, or a connection from {@link #borrow}. */
    public static JdbcTemplate queries(DataSource source) {
        return new JdbcTemplate(new Lender(source));
    }

    /**
     * Without auto-commit, HikariCP sets its schema in a transaction that it leaves open. The rollback after a mere
     * query would undo that for all later users of the connection, so this commits first.
     */
    public static Connection borrow(DataSource source) throws SQLException {
        Connection connection = source.getConnection();
        try {
            connection.getMetaData(); // makes a lazy connection real
            if (!connection.getAutoCommit() && !TransactionSynchronizationManager.isActualTransactionActive()) {
                connection.commit();
            }
            return connection;
        } catch (SQLException | RuntimeException e) {
            JdbcUtils.closeConnection(connection);
            throw e;
        }
    }

    private static final class Lender extends SameDataSource {

        Lender(DataSource target) {
            super(target);
        }

        @Override
        public Connection getConnection() throws SQLException {
            return borrow(obtainTargetDataSource());
        }
    }
}
