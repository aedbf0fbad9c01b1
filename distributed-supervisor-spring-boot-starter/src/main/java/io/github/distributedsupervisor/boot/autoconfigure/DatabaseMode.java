package io.github.distributedsupervisor.boot.autoconfigure;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.boot.internal.jdbc.JdbcClusterDatabase;
import io.github.distributedsupervisor.boot.internal.jdbc.StoreDatabase;
import io.github.distributedsupervisor.boot.internal.jdbc.checks.DatabaseKind;
import io.github.distributedsupervisor.boot.internal.jdbc.checks.HiddenChildren;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.FirstConnection;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.TablePlace;
import io.github.distributedsupervisor.boot.internal.jdbc.members.LockDirectory;
import io.github.distributedsupervisor.boot.internal.jdbc.members.MemberTable;
import io.github.distributedsupervisor.boot.internal.jdbc.members.OldData;
import io.github.distributedsupervisor.boot.internal.jdbc.members.OtherKinds;
import io.github.distributedsupervisor.boot.internal.jdbc.messages.JdbcMessageTable;
import io.github.distributedsupervisor.boot.internal.jdbc.schema.StoreSchema;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.boot.internal.jdbc.transactions.SpringTransactions;
import io.github.distributedsupervisor.boot.internal.jdbc.transactions.TransactionalMethods;
import io.github.distributedsupervisor.boot.internal.listeners.DurableListeners;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.OutageTolerance;
import io.github.distributedsupervisor.boot.internal.setup.ProcessRole;
import io.github.distributedsupervisor.boot.internal.setup.SetUp;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.setup.member.CompatibleMembers;
import io.github.distributedsupervisor.boot.internal.setup.member.DatabaseDiscovery;
import io.github.distributedsupervisor.boot.internal.setup.member.JoinRefusal;
import io.github.distributedsupervisor.boot.internal.setup.member.KnownPeers;
import io.github.distributedsupervisor.boot.internal.setup.member.MemberAddress;
import io.github.distributedsupervisor.boot.internal.setup.member.OwnMember;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.cluster.database.LockFiles;
import io.github.distributedsupervisor.internal.cluster.database.Successors;
import io.github.distributedsupervisor.internal.records.rows.StoreBusyException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.Environment;
import org.springframework.dao.DataAccessException;
import org.springframework.util.function.SingletonSupplier;

/** Puts the parts of the database set-up together. Does nothing until one of them is asked for. */
final class DatabaseMode implements CompatibleMembers, AutoCloseable {

    private final DataSource dataSource;
    private final SupervisorProperties properties;
    private final Environment environment;
    private final ConfigurableListableBeanFactory beans;
    private final DatabaseDiscovery discovery;
    private final StoreDatabase database;
    private final DatabaseInMemory inMemory;
    private final SingletonSupplier<@Nullable Path> locks;
    private final SingletonSupplier<@Nullable KnownPeers> peers;
    private @Nullable DatabaseKind kind;
    private @Nullable StoreSchema schema;
    private boolean prepared;

    /** Null unless nodes on other machines may use the database. */
    private volatile @Nullable String sharedUrl;

    /** Null unless the starter has created the member. */
    private volatile @Nullable String hazelcastName;

    DatabaseMode(
            DataSource dataSource,
            StoreDatabase database,
            SupervisorProperties properties,
            Environment environment,
            ConfigurableListableBeanFactory beans) {
        this.dataSource = dataSource;
        this.database = database;
        this.properties = properties;
        this.environment = environment;
        this.beans = beans;
        this.locks = SingletonSupplier.of(
                () -> LockDirectory.prepare(properties.cluster().lockDirectory()));
        this.peers = SingletonSupplier.of(() -> properties.cluster().ssl().generatesKeys() ? new KnownPeers() : null);
        this.inMemory = new DatabaseInMemory(properties.cluster(), environment, beans);
        this.discovery = new DatabaseDiscovery(this::members);
    }

    MemberTable members(String hazelcastName) {
        KnownPeers known = peers.get();
        return new MemberTable(
                database.statements(),
                database.tables(),
                clusterName(),
                hazelcastName,
                properties.role(),
                known == null ? null : known.key(),
                database.schemaBeforeTables());
    }

    private long toleranceMillis() {
        return OutageTolerance.millis(properties.cluster().outageTolerance());
    }

    /** Refuses a database that is not supported. */
    synchronized DatabaseKind kind() {
        if (kind == null) {
            kind = DatabaseKind.of(dataSource);
        }
        return kind;
    }

    /** Makes the tables ready for this cluster. The first call comes after the migrations, and before the member joins. */
    synchronized void prepare() {
        if (prepared) {
            return;
        }
        if (kind() == DatabaseKind.H2_IN_MEMORY) {
            inMemory.requireOnlyProcess(dataSource, clusterName(), locks.get());
        }
        if (!kind().isForDevelopment() && !TestContexts.isTest(environment)) {
            sharedUrl = FirstConnection.to(dataSource).url(); // a client joins later, when the pool may be exhausted
        }
        schema().prepare();
        database.requireVisibleCommits();
        if (properties.cluster().name() == null) {
            new HiddenChildren(database.statements(), database.tables()).refuse(clusterName());
        }
        openOldData();
        prepared = true;
    }

    private void openOldData() {
        List<Owner> owners = Stream.concat(Stream.of(properties.name()), properties.supervisors().keySet().stream())
                .map(supervisor -> new Owner(clusterName(), supervisor))
                .toList();
        OldData oldData = new OldData(database.statements(), database.tables(), OldData.Time.REAL);
        if (properties.role() == ProcessRole.CLIENT) {
            oldData.requireOpened(owners);
            return;
        }
        Path folder = locks.get();
        oldData.open(
                owners,
                properties.lease(),
                this::toleranceMillis,
                folder == null ? Successors.NONE : new LockFiles(folder));
    }

    synchronized StoreSchema schema() {
        if (schema == null) {
            schema = new StoreSchema(
                    dataSource,
                    database.tables(),
                    properties.store().initializeSchema(),
                    beans,
                    TestContexts.isTest(environment));
        }
        return schema;
    }

    void requireTableOf(DurableListeners listeners) {
        if (!listeners.all().isEmpty()) {
            schema().requireMessages(listeners.all().get(0).toString());
        }
    }

    /** Returns the stores of the supervisors. Their key is the name of the cluster, whatever Hazelcast's name is. */
    ChildStores stores(TransactionalMethods methods) {
        prepare();
        Path folder = locks.get();
        TablePlace ofTables = new TablePlace(database.statements(), database.tables());
        return supervisor -> {
            Owner owner = new Owner(clusterName(), supervisor);
            SupervisorProperties own = properties.supervisors().containsKey(supervisor)
                    ? FurtherSupervisors.propertiesOf(supervisor, environment)
                    : properties;
            MessageTable messages = new JdbcMessageTable(
                    database.statements(),
                    database.tables(),
                    ofTables,
                    owner,
                    own.messages().policies(),
                    methods.sender());
            return new JdbcClusterDatabase(
                    database.statements(),
                    database.statementsOfLeases(),
                    database.tables(),
                    ofTables,
                    owner,
                    own.lease(),
                    toleranceMillis(),
                    folder,
                    rows -> new SpringTransactions(methods, rows, messages),
                    messages,
                    ServerThreads.of(environment),
                    discovery::watchStillMembers,
                    this::whyApartFrom);
        };
    }

    /** A standby goes on without the explanation if the table fails. */
    private Optional<String> whyApartFrom(Set<String> addresses) {
        String own = hazelcastName;
        try {
            return own == null
                    ? Optional.empty()
                    : OtherKinds.explain(own, members(own).nodesSeenWithin(MemberTable.RUNNING), addresses);
        } catch (DataAccessException | StoreBusyException e) {
            return Optional.empty();
        }
    }

    /** Creates the member so that it finds the others through the database. */
    HazelcastInstance join(Config config, OwnMember member) {
        prepare();
        hazelcastName = config.getClusterName();
        MemberAddress.complete(config, properties.cluster(), sharedUrl);
        try {
            requireSameSchema(config);
            HazelcastInstance joined = discovery.join(
                    config, peers.get(), () -> member.create(config, peers.get()), () -> JoinRefusal.last() != null);
            try {
                requireSameSchema(config); // of two nodes that start together, one sees the row of the other by now
            } catch (RuntimeException e) {
                joined.shutdown();
                throw e;
            }
            return joined;
        } catch (DataAccessException | StoreBusyException e) {
            Tables tables = database.tables();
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

    private void requireSameSchema(Config config) {
        if (properties.role() != ProcessRole.CLIENT) {
            members(config.getClusterName()).requireSameSchema();
        }
    }

    @Override
    public List<String> running() {
        return discovery.running();
    }

    String clusterName() {
        return SetUp.nameInDatabase(properties.cluster(), environment.getProperty("spring.application.name"));
    }

    @Override
    public void close() {
        discovery.close();
        inMemory.close();
    }
}
