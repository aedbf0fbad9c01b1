package io.github.distributedsupervisor.boot.autoconfigure;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.boot.internal.database.Connector;
import io.github.distributedsupervisor.boot.internal.database.JdbcClusterDatabase;
import io.github.distributedsupervisor.boot.internal.database.MemberTable;
import io.github.distributedsupervisor.boot.internal.database.Owner;
import io.github.distributedsupervisor.boot.internal.database.Tables;
import io.github.distributedsupervisor.boot.internal.discovery.DatabaseDiscovery;
import io.github.distributedsupervisor.boot.internal.member.HazelcastConfigs;
import io.github.distributedsupervisor.boot.internal.member.JoinRefusal;
import io.github.distributedsupervisor.boot.internal.settings.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.settings.OutageTolerance;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.store.ClusterSchema;
import io.github.distributedsupervisor.boot.internal.store.Durability;
import io.github.distributedsupervisor.boot.internal.store.JdbcChildStore;
import io.github.distributedsupervisor.boot.internal.store.LockDirectory;
import io.github.distributedsupervisor.boot.internal.store.ModeSwitch;
import io.github.distributedsupervisor.boot.internal.store.StoreConnections;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.Environment;
import org.springframework.dao.DataAccessException;

/** Puts the parts of {@code cluster.type: database} together. Does nothing until one of them is asked for. */
final class DatabaseMode implements AutoCloseable {

    private final DataSource dataSource;
    private final SupervisorProperties properties;
    private final Environment environment;
    private final Tables tables;
    private final DatabaseDiscovery discovery;
    private @Nullable Connector connector;

    DatabaseMode(DataSource dataSource, SupervisorProperties properties, Environment environment) {
        this.dataSource = dataSource;
        this.properties = properties;
        this.environment = environment;
        this.tables = new Tables(properties.store().table());
        this.discovery = new DatabaseDiscovery(name -> new MemberTable(connector(), tables, clusterName(), name));
    }

    /** Returns the stores of the supervisors. Their key is {@code cluster.name}, whatever Hazelcast's name is. */
    ChildStores stores(StoreConnections connections, Durability durability) {
        Connector ready = connector();
        Path locks = LockDirectory.prepare(properties.cluster().lockDirectory());
        return (hazelcastName, supervisor) -> {
            Owner owner = new Owner(clusterName(), supervisor);
            ModeSwitch modeSwitch = new ModeSwitch(dataSource, tables, owner);
            modeSwitch.warnOfChildrenLeftUnder(hazelcastName);
            modeSwitch.warnOfChildrenLeftUnder(
                    HazelcastConfigs.defaultName(environment.getProperty("spring.application.name")));
            return new JdbcClusterDatabase(
                    new JdbcChildStore(connections, durability, tables.child(), owner.cluster(), supervisor),
                    connections,
                    ready,
                    durability,
                    tables,
                    owner,
                    properties.supervisors().containsKey(supervisor)
                            ? FurtherSupervisors.propertiesOf(supervisor, environment)
                                    .lease()
                            : properties.lease(),
                    OutageTolerance.millis(properties.cluster().outageTolerance()),
                    locks);
        };
    }

    /** Creates the member so that it finds the others through the database. */
    HazelcastInstance join(Config config, Supplier<HazelcastInstance> member) {
        connector(); // the tables come before the member
        try {
            return discovery.join(config, member, () -> JoinRefusal.last() != null);
        } catch (DataAccessException e) {
            throw new InvalidSupervisorSetupException(
                    "This node cannot write its address into the table '" + tables.member() + "': "
                            + NestedExceptionUtils.getMostSpecificCause(e).getMessage(),
                    "Connect to the primary database, as a user who may select, insert, update and delete rows of '"
                            + tables.member() + "' and '" + tables.group() + "'.",
                    e);
        }
    }

    private synchronized Connector connector() {
        if (connector == null) {
            connector = Connector.to(
                    dataSource,
                    ClusterSchema.prepare(dataSource, tables, properties.store().initializeSchema()));
        }
        return connector;
    }

    private String clusterName() {
        return Objects.requireNonNull(properties.cluster().name(), "distributed-supervisor.cluster.name");
    }

    @Override
    public void close() {
        discovery.close();
    }
}
