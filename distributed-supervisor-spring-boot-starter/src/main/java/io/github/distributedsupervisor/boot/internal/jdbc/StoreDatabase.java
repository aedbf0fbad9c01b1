package io.github.distributedsupervisor.boot.internal.jdbc;

import io.github.distributedsupervisor.boot.internal.jdbc.checks.CommitCheck;
import io.github.distributedsupervisor.boot.internal.jdbc.checks.Durability;
import io.github.distributedsupervisor.boot.internal.jdbc.checks.SupportedDatabases;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Connector;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Link;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Pools;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.StoreConnections;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.TableSearch;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The database of the store. Does not connect until its statements are asked for. */
public final class StoreDatabase implements AutoCloseable {

    private static final Logger LOGGER = LogText.logger(StoreDatabase.class);

    /** The second one only asks whether the server still runs a statement that has had no answer. */
    private static final int LEASE_CONNECTIONS = 2;

    private final DataSource dataSource;
    private final boolean onlyForStore;
    private final SupervisorProperties.Store settings;
    private @Nullable Parts parts;

    private record Parts(
            Connector connector,
            StoreConnections connections,
            Statements statements,
            StoreConnections leaseConnections,
            Statements ofLeases,
            Found found) {}

    private record Found(Tables tables, @Nullable String schemaBefore) {}

    public StoreDatabase(DataSource dataSource, boolean onlyForStore, SupervisorProperties.Store settings) {
        this.dataSource = dataSource;
        this.onlyForStore = onlyForStore;
        this.settings = settings;
    }

    public Statements statements() {
        return parts().statements();
    }

    /** Those of the short leases, which have a connection of their own unless it would be taken from a pool. */
    public Statements statementsOfLeases() {
        return parts().connector().logsIn() ? parts().ofLeases() : statements();
    }

    /** The names with their schemas. The first call must come after the migrations. */
    public Tables tables() {
        return parts().found().tables();
    }

    /** See {@link TableSearch#schemaBefore}. */
    public @Nullable String schemaBeforeTables() {
        return parts().found().schemaBefore();
    }

    private synchronized Parts parts() {
        if (parts == null) {
            Dialect dialect = SupportedDatabases.requireForMode(dataSource);
            Connector connector = new Connector(dataSource, onlyForStore, dialect);
            try {
                parts = partsOn(connector, dialect);
            } finally {
                connector.takeFirst().ifPresent(Link::close); // still there only after a failure
            }
        }
        return parts;
    }

    private Parts partsOn(Connector connector, Dialect dialect) {
        Tables named = new Tables(settings.table());
        Found found = connector.search(search -> new Found(search.locate(named), search.schemaBefore(named)));
        String flush = Durability.prepare(dataSource, dialect, found.tables().child());
        String emptyText = dialect == Dialect.H2 && takesEmptyTextForNull() ? " " : "";
        warnOfSharedConnection();
        StoreConnections connections = new StoreConnections(connector, settings.maxConnections());
        StoreConnections ofLeases = new StoreConnections(
                connector,
                LEASE_CONNECTIONS,
                dialect == Dialect.MYSQL ? StoreConnections.SEVERAL_STATEMENTS : Map.of());
        return new Parts(
                connector,
                connections,
                new Statements(connections, dialect, flush, emptyText),
                ofLeases,
                new Statements(ofLeases, dialect, flush, emptyText),
                found);
    }

    private void warnOfSharedConnection() {
        if (ConnectionPurpose.READ.shareOf(settings.maxConnections()) == 1) {
            LOGGER.warn(
                    "With distributed-supervisor.store.max-connections={}, the loads and saves of children share one"
                            + " connection with background work, so a backlog of messages can make calls fail. Allow"
                            + " five connections if the database has room for them.",
                    settings.maxConnections());
        }
    }

    /** H2 does so in its mode for Oracle. A space can stand in, because it too comes before all names. */
    private boolean takesEmptyTextForNull() {
        return Pools.queries(dataSource).queryForObject("SELECT ''", String.class) == null;
    }

    /** Refuses a database in which other connections do not see what this node commits. The table must exist. */
    public void requireVisibleCommits() {
        new CommitCheck(statements(), parts().connector(), tables().child()).run();
    }

    @Override
    public synchronized void close() {
        if (parts != null) {
            parts.connections().close();
            parts.leaseConnections().close();
        }
    }
}
