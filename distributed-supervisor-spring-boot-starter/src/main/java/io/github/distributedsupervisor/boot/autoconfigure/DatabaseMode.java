package io.github.distributedsupervisor.boot.autoconfigure;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.boot.internal.discovery.CompatibleMembers;
import io.github.distributedsupervisor.boot.internal.discovery.DatabaseDiscovery;
import io.github.distributedsupervisor.boot.internal.member.HazelcastConfigs;
import io.github.distributedsupervisor.boot.internal.member.JoinRefusal;
import io.github.distributedsupervisor.boot.internal.settings.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.settings.OutageTolerance;
import io.github.distributedsupervisor.boot.internal.settings.RecordPlace;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.store.ClusterSchema;
import io.github.distributedsupervisor.boot.internal.store.JdbcClusterDatabase;
import io.github.distributedsupervisor.boot.internal.store.JdbcMessageTable;
import io.github.distributedsupervisor.boot.internal.store.LockDirectory;
import io.github.distributedsupervisor.boot.internal.store.MemberTable;
import io.github.distributedsupervisor.boot.internal.store.ModeSwitch;
import io.github.distributedsupervisor.boot.internal.store.Owner;
import io.github.distributedsupervisor.boot.internal.store.StoreDatabase;
import io.github.distributedsupervisor.boot.internal.store.Tables;
import io.github.distributedsupervisor.boot.internal.transactions.SpringTransactions;
import io.github.distributedsupervisor.boot.internal.transactions.TransactionalMethods;
import io.github.distributedsupervisor.internal.store.StoreBusyException;
import io.github.distributedsupervisor.internal.transactions.MessageFailure;
import io.github.distributedsupervisor.internal.transactions.MessageTable;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.Environment;
import org.springframework.dao.DataAccessException;

/** Puts the parts of {@code cluster.type: database} together. Does nothing until one of them is asked for. */
final class DatabaseMode implements CompatibleMembers, AutoCloseable {

    private final DataSource dataSource;
    private final SupervisorProperties properties;
    private final Environment environment;
    private final Tables tables;
    private final DatabaseDiscovery discovery;
    private final StoreDatabase database;

    DatabaseMode(
            DataSource dataSource, StoreDatabase database, SupervisorProperties properties, Environment environment) {
        this.dataSource = dataSource;
        this.database = database;
        this.properties = properties;
        this.environment = environment;
        this.tables = new Tables(properties.store().table());
        this.discovery =
                new DatabaseDiscovery(name -> new MemberTable(database.statements(), tables, clusterName(), name));
    }

    /** Returns the stores of the supervisors. Their key is {@code cluster.name}, whatever Hazelcast's name is. */
    ChildStores stores(TransactionalMethods methods) {
        requireTables();
        Path locks = LockDirectory.prepare(properties.cluster().lockDirectory());
        return (hazelcastName, supervisor) -> {
            Owner owner = new Owner(clusterName(), supervisor);
            ModeSwitch modeSwitch = new ModeSwitch(dataSource, database.statements(), tables, owner);
            if (properties.cluster().records() == RecordPlace.MEMORY) {
                modeSwitch.refuseMarkedList();
            }
            modeSwitch.warnOfChildrenLeftUnder(hazelcastName);
            modeSwitch.warnOfChildrenLeftUnder(
                    HazelcastConfigs.defaultName(environment.getProperty("spring.application.name")));
            SupervisorProperties own = properties.supervisors().containsKey(supervisor)
                    ? FurtherSupervisors.propertiesOf(supervisor, environment)
                    : properties;
            MessageTable messages = properties.cluster().records() == RecordPlace.DATABASE
                            && JdbcMessageTable.isSupported(database.statements())
                    ? new JdbcMessageTable(
                            database.statements(), tables, owner, retriesOf(own.messages()), methods.sender())
                    : null;
            return new JdbcClusterDatabase(
                    database.childrenOf(owner),
                    database.statements(),
                    tables,
                    owner,
                    own.lease(),
                    OutageTolerance.millis(properties.cluster().outageTolerance()),
                    locks,
                    properties.cluster().records(),
                    rows -> new SpringTransactions(methods, rows, messages),
                    messages);
        };
    }

    private static MessageFailure.Retries retriesOf(SupervisorProperties.Messages messages) {
        return new MessageFailure.Retries(
                messages.maxAttempts(),
                messages.initialDelay().toMillis(),
                messages.maxDelay().toMillis());
    }

    /** Creates the member so that it finds the others through the database. */
    HazelcastInstance join(Config config, Supplier<HazelcastInstance> member) {
        requireTables(); // the tables come before the member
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

    private void requireTables() {
        ClusterSchema.prepare(
                dataSource,
                tables,
                properties.store().initializeSchema(),
                properties.cluster().records());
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
        discovery.close();
    }
}
