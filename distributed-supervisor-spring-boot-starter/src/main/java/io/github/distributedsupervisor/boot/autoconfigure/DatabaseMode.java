package io.github.distributedsupervisor.boot.autoconfigure;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.boot.internal.discovery.CompatibleMembers;
import io.github.distributedsupervisor.boot.internal.discovery.DatabaseDiscovery;
import io.github.distributedsupervisor.boot.internal.discovery.MissingListeners;
import io.github.distributedsupervisor.boot.internal.events.DurableListeners;
import io.github.distributedsupervisor.boot.internal.member.HazelcastConfigs;
import io.github.distributedsupervisor.boot.internal.member.JoinRefusal;
import io.github.distributedsupervisor.boot.internal.settings.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.settings.OutageTolerance;
import io.github.distributedsupervisor.boot.internal.settings.ProcessRole;
import io.github.distributedsupervisor.boot.internal.settings.RecordPlace;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties.InitializeSchema;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties.Store;
import io.github.distributedsupervisor.boot.internal.store.ChildStoreSchema;
import io.github.distributedsupervisor.boot.internal.store.ClusterSchema;
import io.github.distributedsupervisor.boot.internal.store.DatabaseKind;
import io.github.distributedsupervisor.boot.internal.store.ExistingRecords;
import io.github.distributedsupervisor.boot.internal.store.JdbcClusterDatabase;
import io.github.distributedsupervisor.boot.internal.store.JdbcMessageTable;
import io.github.distributedsupervisor.boot.internal.store.ListenerRows;
import io.github.distributedsupervisor.boot.internal.store.LockDirectory;
import io.github.distributedsupervisor.boot.internal.store.MemberTable;
import io.github.distributedsupervisor.boot.internal.store.ModeSwitch;
import io.github.distributedsupervisor.boot.internal.store.Owner;
import io.github.distributedsupervisor.boot.internal.store.StoreDatabase;
import io.github.distributedsupervisor.boot.internal.store.TablePlace;
import io.github.distributedsupervisor.boot.internal.store.Tables;
import io.github.distributedsupervisor.boot.internal.transactions.SpringTransactions;
import io.github.distributedsupervisor.boot.internal.transactions.TransactionalMethods;
import io.github.distributedsupervisor.internal.store.StoreBusyException;
import io.github.distributedsupervisor.internal.transactions.MessageTable;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.Environment;
import org.springframework.dao.DataAccessException;

/** Puts the parts of {@code cluster.type: database} together. Does nothing until one of them is asked for. */
final class DatabaseMode implements CompatibleMembers, AutoCloseable {

    private final DataSource dataSource;
    private final SupervisorProperties properties;
    private final Environment environment;
    private final ConfigurableListableBeanFactory beans;
    private final Tables tables;
    private final DatabaseDiscovery discovery;
    private final StoreDatabase database;
    private final Supplier<List<List<String>>> listenerNames;
    private final MissingListeners missingListeners;
    private @Nullable DatabaseKind kind;
    private @Nullable RecordPlace records;

    DatabaseMode(
            DataSource dataSource,
            StoreDatabase database,
            SupervisorProperties properties,
            Environment environment,
            ConfigurableListableBeanFactory beans,
            Supplier<List<List<String>>> listenerNames) {
        this.dataSource = dataSource;
        this.database = database;
        this.properties = properties;
        this.environment = environment;
        this.beans = beans;
        this.tables = new Tables(properties.store().table());
        this.listenerNames = listenerNames;
        this.missingListeners = new MissingListeners(this::listenerRows, listenerNames);
        this.discovery = new DatabaseDiscovery(this::members, missingListeners);
    }

    MemberTable members(String hazelcastName) {
        return new MemberTable(
                database.statements(), tables, clusterName(), hazelcastName, properties.role(), listenerRows());
    }

    private ListenerRows listenerRows() {
        List<List<String>> hosted = properties.role() == ProcessRole.CLIENT ? List.of() : listenerNames.get();
        return new ListenerRows(database.statements(), tables, new Owner(clusterName(), properties.name()), hosted);
    }

    /** Returns the settings of the store. H2 is for development, so there the implied settings create the tables. */
    Store store() {
        Store given = properties.store();
        if (!kind().isForDevelopment() || !ImpliedSettings.isImplied(environment, ImpliedSettings.SCHEMA)) {
            return given;
        }
        return new Store(
                given.type(),
                given.table(),
                InitializeSchema.ALWAYS,
                given.schema(),
                given.platform(),
                given.maxConnections());
    }

    /** Refuses a database that cannot decide, and the name for development on a database for production. */
    void requireFittingDatabase() {
        if (!kind().isForDevelopment() && !isNamed()) {
            throw ModeSettings.refusalOfName("not set, which only H2 allows", properties);
        }
    }

    /** Runs the script of the children's table ahead of its bean, if the properties ask for the script. */
    void createChildTable() {
        requireFittingDatabase();
        new ChildStoreSchema(dataSource, store()).initializeDatabase();
    }

    StartSummary.Database found() {
        return new StartSummary.Database(kind(), records(), isNamed(), tolerance());
    }

    ChosenTolerance tolerance() {
        return ChosenTolerance.of(properties, records(), environment, beans);
    }

    private boolean isNamed() {
        return !ImpliedSettings.isImplied(environment, ImpliedSettings.NAME);
    }

    private synchronized DatabaseKind kind() {
        if (kind == null) {
            kind = DatabaseKind.of(dataSource);
        }
        return kind;
    }

    /** Returns where the records are. The first call prepares the tables, and comes before the member joins. */
    synchronized RecordPlace records() {
        if (records == null) {
            records = prepareTables();
        }
        return records;
    }

    /** Only an explicit setting switches an existing cluster, because that ends its rollback. */
    private RecordPlace prepareTables() {
        InitializeSchema schema = store().initializeSchema();
        if (!ImpliedSettings.isImplied(environment, ImpliedSettings.RECORDS)) {
            ClusterSchema.prepare(
                    dataSource, tables, schema, properties.cluster().records());
            return properties.cluster().records();
        }
        ClusterSchema.prepare(dataSource, tables, schema, RecordPlace.MEMORY);
        RecordPlace place =
                ExistingRecords.of(clusterName(), database.statements(), tables).orElse(RecordPlace.DATABASE);
        try {
            ClusterSchema.prepare(dataSource, tables, schema, place);
        } catch (InvalidSupervisorSetupException e) {
            throw new InvalidSupervisorSetupException(
                    "The rows own the children of a new cluster. So " + e.getMessage(), e.action(), e.getCause());
        }
        return place;
    }

    /** Without the rows, {@link TransactionalChildren} refuses the listeners. */
    void requireTableOf(DurableListeners listeners) {
        if (!listeners.all().isEmpty() && records() == RecordPlace.DATABASE) {
            ClusterSchema.requireMessages(
                    dataSource,
                    tables,
                    store().initializeSchema(),
                    listeners.all().get(0).toString());
        }
    }

    /** Returns the stores of the supervisors. Their key is {@code cluster.name}, whatever Hazelcast's name is. */
    ChildStores stores(TransactionalMethods methods) {
        RecordPlace place = records();
        if (properties.role() == ProcessRole.CLIENT && place == RecordPlace.MEMORY) {
            throw new InvalidSupervisorSetupException(
                    ProcessRole.IS_CLIENT + ", but this cluster keeps its records in memory.",
                    "Set distributed-supervisor.cluster.records=database on the nodes first, and then on this client.");
        }
        if (properties.role() == ProcessRole.CLIENT) {
            missingListeners.watch();
        }
        Path locks = LockDirectory.prepare(properties.cluster().lockDirectory());
        TablePlace ofTables = new TablePlace(database.statements(), tables);
        return (hazelcastName, supervisor) -> {
            Owner owner = new Owner(clusterName(), supervisor);
            ModeSwitch modeSwitch = new ModeSwitch(dataSource, database.statements(), tables, owner);
            if (place == RecordPlace.MEMORY) {
                modeSwitch.refuseMarkedList();
            }
            modeSwitch.warnOfChildrenLeftUnder(hazelcastName);
            modeSwitch.warnOfChildrenLeftUnder(
                    HazelcastConfigs.defaultName(environment.getProperty("spring.application.name")));
            SupervisorProperties own = properties.supervisors().containsKey(supervisor)
                    ? FurtherSupervisors.propertiesOf(supervisor, environment)
                    : properties;
            MessageTable messages = place == RecordPlace.DATABASE
                    ? new JdbcMessageTable(
                            database.statements(),
                            tables,
                            ofTables,
                            owner,
                            own.messages().policies(),
                            methods.sender())
                    : null;
            return new JdbcClusterDatabase(
                    database.childrenOf(owner),
                    database.statements(),
                    tables,
                    ofTables,
                    owner,
                    own.lease(),
                    OutageTolerance.millis(tolerance().value()),
                    locks,
                    place,
                    rows -> new SpringTransactions(methods, rows, messages),
                    messages,
                    ServerThreads.of(environment),
                    discovery::watchStillMembers);
        };
    }

    /** Creates the member so that it finds the others through the database. */
    HazelcastInstance join(Config config, Supplier<HazelcastInstance> member) {
        records(); // the tables come before the member
        try {
            return discovery.join(config, member, () -> JoinRefusal.last() != null);
        } catch (DataAccessException | StoreBusyException e) {
            throw new InvalidSupervisorSetupException(
                    "This node cannot write its address into the table '" + tables.member() + "': "
                            + NestedExceptionUtils.getMostSpecificCause(e).getMessage(),
                    e instanceof StoreBusyException
                            ? "Start it again when the database answers and nobody locks that table."
                            : "Connect to the primary database, as a user who may select, insert, update and delete rows of '"
                                    + tables.member() + "' and '" + tables.group() + "'.",
                    e);
        }
    }

    @Override
    public List<String> running() {
        return discovery.running();
    }

    private String clusterName() {
        return Objects.requireNonNull(properties.cluster().name(), "distributed-supervisor.cluster.name");
    }

    @Override
    public void close() {
        missingListeners.close();
        discovery.close();
    }
}
