package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.jdbc.checks.OnlyProcess;
import io.github.distributedsupervisor.boot.internal.jdbc.checks.VolatileDatabase;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.setup.member.HazelcastConfigs;
import java.nio.file.Path;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.core.env.Environment;

/** Lets H2 in memory serve one process. A second one would have a database of its own, and run each job again. */
final class DatabaseInMemory implements AutoCloseable {

    private final SupervisorProperties.Cluster cluster;
    private final Environment environment;
    private final ConfigurableListableBeanFactory beans;
    private final OnlyProcess onlyProcess = new OnlyProcess();

    DatabaseInMemory(
            SupervisorProperties.Cluster cluster, Environment environment, ConfigurableListableBeanFactory beans) {
        this.cluster = cluster;
        this.environment = environment;
        this.beans = beans;
    }

    /**
     * Refuses the start if the application has another process, or is set up to have one.
     *
     * @param locks null if this machine has no folder for lock files
     */
    void requireOnlyProcess(DataSource dataSource, String clusterName, @Nullable Path locks) {
        if (othersCanJoin()) {
            VolatileDatabase.refuse(dataSource, isOfSpringBoot(), environment);
        }
        String platform = SetUpFacts.platform(environment);
        if (platform != null && cluster.type() == null) {
            throw new InvalidSupervisorSetupException(
                    "The application runs on " + platform + " with H2 in memory, so each replica would have a database"
                            + " of its own, and run all children and jobs.",
                    "Set spring.datasource.url to a database that all replicas reach. With only one replica, set"
                            + " distributed-supervisor.cluster.type=database.");
        }
        // a build runs the contexts of tests in several processes, and those of a context runner have no packages
        if (locks != null && !TestContexts.isTest(environment) && AutoConfigurationPackages.has(beans)) {
            onlyProcess.claim(locks, application(clusterName));
        }
    }

    /** The packages tell applications without a name apart, and a configured URL the environments of one application. */
    private String application(String clusterName) {
        List<String> packages = AutoConfigurationPackages.get(beans);
        return List.of(clusterName, packages, environment.getProperty("spring.datasource.url", ""))
                .toString();
    }

    /** Such a node has probably lost its {@code spring.datasource.url} by mistake. */
    private boolean othersCanJoin() {
        String address = cluster.networkInterface();
        return !beans.containsBean(HazelcastConfigs.OWN_CONFIG)
                || (address == null
                        ? cluster.kubernetes().serviceDns() != null
                        : !HazelcastConfigs.isLoopback(address));
    }

    private boolean isOfSpringBoot() {
        for (String name : beans.getBeanNamesForType(DataSource.class, true, false)) {
            BeanDefinition definition = beans.containsBeanDefinition(name) ? beans.getMergedBeanDefinition(name) : null;
            String factory = definition == null ? null : definition.getFactoryBeanName();
            if (factory == null || !factory.startsWith("org.springframework.boot.")) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() {
        onlyProcess.close();
    }
}
