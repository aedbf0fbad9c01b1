package io.github.distributedsupervisor.boot.internal.store;

import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The database of the store. Does not connect until its statements are asked for. */
public final class StoreDatabase implements AutoCloseable {

    /** The name of the bean with which an application gives the store a data source of its own. */
    public static final String DATA_SOURCE_BEAN = "supervisorStoreDataSource";

    private final DataSource dataSource;
    private final boolean onlyForStore;
    private final SupervisorProperties.Store settings;
    private @Nullable StoreConnections connections;
    private @Nullable Statements statements;

    public StoreDatabase(DataSource dataSource, boolean onlyForStore, SupervisorProperties.Store settings) {
        this.dataSource = dataSource;
        this.onlyForStore = onlyForStore;
        this.settings = settings;
    }

    public synchronized Statements statements() {
        if (statements == null) {
            Dialect dialect =
                    Dialect.ofProduct(FirstConnection.to(dataSource).product()).orElse(null);
            String flush = dialect == null ? null : Durability.prepare(dataSource, dialect, settings.table());
            connections =
                    new StoreConnections(new Connector(dataSource, onlyForStore, dialect), settings.maxConnections());
            statements = new Statements(connections, dialect, flush);
        }
        return statements;
    }

    /** The children of one supervisor. Their table must exist. */
    public JdbcChildStore childrenOf(Owner owner) {
        Statements ready = statements();
        return new JdbcChildStore(
                ready, settings.table(), owner, Fence.NONE, RowSaves.canUpsert(ready, settings.table()));
    }

    @Override
    public synchronized void close() {
        if (connections != null) {
            connections.close();
        }
    }
}
