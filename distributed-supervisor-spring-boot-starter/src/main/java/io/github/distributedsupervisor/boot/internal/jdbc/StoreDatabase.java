package io.github.distributedsupervisor.boot.internal.jdbc;

import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.internal.support.LogText;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.jdbc.core.JdbcTemplate;

/** The database of the store. Does not connect until its statements are asked for. */
public final class StoreDatabase implements AutoCloseable {

    /** The name of the bean with which an application gives the store a data source of its own. */
    public static final String DATA_SOURCE_BEAN = "supervisorStoreDataSource";

    private static final Logger LOGGER = LogText.logger(StoreDatabase.class);

    private final DataSource dataSource;
    private final boolean onlyForStore;
    private final SupervisorProperties.Store settings;
    private @Nullable Parts parts;

    private record Parts(Connector connector, StoreConnections connections, Statements statements) {}

    public StoreDatabase(DataSource dataSource, boolean onlyForStore, SupervisorProperties.Store settings) {
        this.dataSource = dataSource;
        this.onlyForStore = onlyForStore;
        this.settings = settings;
    }

    public Statements statements() {
        return parts().statements();
    }

    private synchronized Parts parts() {
        if (parts == null) {
            Dialect dialect = SupportedDatabases.requireForMode(dataSource);
            String flush = Durability.prepare(dataSource, dialect, settings.table());
            String emptyText = dialect == Dialect.H2 && takesEmptyTextForNull() ? " " : "";
            Connector connector = new Connector(dataSource, onlyForStore, dialect);
            warnOfSharedConnection();
            StoreConnections connections = new StoreConnections(connector, settings.maxConnections());
            parts = new Parts(connector, connections, new Statements(connections, dialect, flush, emptyText));
        }
        return parts;
    }

    private void warnOfSharedConnection() {
        if (Purpose.READ.shareOf(settings.maxConnections()) == 1) {
            LOGGER.warn(
                    "With distributed-supervisor.store.max-connections={}, the loads and saves of children share one"
                            + " connection with background work, so a backlog of messages can make calls fail. Allow"
                            + " five connections if the database has room for them.",
                    settings.maxConnections());
        }
    }

    /** H2 does so in its mode for Oracle. A space can stand in, because it too comes before all names. */
    private boolean takesEmptyTextForNull() {
        return new JdbcTemplate(dataSource).queryForObject("SELECT ''", String.class) == null;
    }

    /** Refuses a database in which other connections do not see what this node commits. The table must exist. */
    public void requireVisibleCommits() {
        new CommitCheck(statements(), parts().connector(), settings.table()).run();
    }

    @Override
    public synchronized void close() {
        if (parts != null) {
            parts.connections().close();
        }
    }
}
