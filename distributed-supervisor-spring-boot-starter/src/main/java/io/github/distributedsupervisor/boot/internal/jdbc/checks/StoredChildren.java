package io.github.distributedsupervisor.boot.internal.jdbc.checks;

import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SetUp;
import io.github.distributedsupervisor.internal.support.LogText;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import javax.sql.DataSource;
import org.slf4j.Logger;

/**
 * Looks for children in the database of an application whose properties imply the network set-up. It uses plain JDBC and
 * portable SQL, because that application may have any database, and need not have Spring's JDBC module.
 */
public final class StoredChildren {

    private static final Logger LOGGER = LogText.logger(StoredChildren.class);

    private static final int SECONDS = 10;

    /** The class of these SQL states. */
    private static final String NO_SUCH_OBJECT_OR_RIGHT = "42";

    private StoredChildren() {}

    /** Refuses the start if the table has children under one of these names, or the database does not tell. */
    public static void refuseHidden(SetUp setUp, DataSource dataSource, Tables tables, Collection<String> names) {
        Optional<String> found;
        try (Connection connection = dataSource.getConnection()) {
            found = find(connection, tables, names);
        } catch (SQLException e) {
            if (String.valueOf(e.getSQLState()).startsWith(NO_SUCH_OBJECT_OR_RIGHT)) {
                LOGGER.debug("The table '{}' belongs to another schema or user", tables.child(), e);
                return;
            }
            throw new InvalidSupervisorSetupException(
                    "The set-up is " + setUp + ", but the database does not tell whether it has children of this"
                            + " cluster, which this node would not see: " + e.getMessage(),
                    "Start the database. If this cluster is meant to run in memory, set"
                            + " distributed-supervisor.cluster.type=network; it then never asks the database.",
                    e);
        } catch (IllegalStateException e) {
            LOGGER.debug(
                    "The DataSource routes and has no default target, so no supervisor has stored children in it", e);
            return;
        }
        if (found.isPresent()) {
            throw new InvalidSupervisorSetupException(
                    "The table '" + tables.child() + "' has children of the cluster '" + found.get()
                            + "', but the set-up is " + setUp + ". This node would not see them.",
                    "To keep them, stop all nodes that run in memory, set distributed-supervisor.cluster.type=database"
                            + " and distributed-supervisor.cluster.name=" + found.get()
                            + ", and remove distributed-supervisor.min-nodes (docs/operations/upgrading.md). To run"
                            + " without them, set distributed-supervisor.cluster.type=network.");
        }
    }

    private static Optional<String> find(Connection connection, Tables tables, Collection<String> names)
            throws SQLException {
        if (!mayExist(connection.getMetaData(), tables.childWithoutSchema())) {
            return Optional.empty();
        }
        String sql = "SELECT 1 FROM " + tables.child() + " WHERE cluster_name = ? AND phase <> 'REMOVED'";
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            query.setMaxRows(1);
            query.setQueryTimeout(SECONDS);
            for (String name : names) {
                query.setString(1, name);
                try (ResultSet rows = query.executeQuery()) {
                    if (rows.next()) {
                        return Optional.of(name);
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** Asks the catalog first, because databases and drivers log a failed query as an error. */
    private static boolean mayExist(DatabaseMetaData catalog, String table) throws SQLException {
        String stored = catalog.storesUpperCaseIdentifiers()
                ? table.toUpperCase(Locale.ROOT)
                : catalog.storesLowerCaseIdentifiers() ? table.toLowerCase(Locale.ROOT) : table;
        try (ResultSet found = catalog.getTables(null, null, stored, null)) {
            return found.next();
        }
    }
}
