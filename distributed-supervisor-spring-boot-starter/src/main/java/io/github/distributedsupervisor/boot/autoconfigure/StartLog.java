package io.github.distributedsupervisor.boot.autoconfigure;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.boot.internal.jdbc.checks.DatabaseKind;
import io.github.distributedsupervisor.boot.internal.threadlocals.WithoutDefault;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.operations.NodeRole;
import java.util.List;
import org.slf4j.Logger;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Logs the cluster, the nodes and the main settings. They help when nodes do not find each other or children do not
 * start.
 */
class StartLog {

    private static final Logger LOGGER = LogText.logger(StartLog.class);

    private final ApplicationFacts application;
    private final ConfigurableListableBeanFactory beanFactory;
    private final CallSettings calls;

    StartLog(ApplicationFacts application, CallSettings calls) {
        this.calls = calls;
        this.application = application;
        this.beanFactory = application.beanFactory();
    }

    void logStartedSupervisors() {
        if (application.isClient()) {
            LOGGER.info(
                    "This process is a client of the cluster '{}': it runs no child, job or listener, and joins at its first call",
                    application.nameInDatabase());
            return;
        }
        HazelcastInstance hazelcast =
                beanFactory.getBeanProvider(HazelcastInstance.class).getIfUnique();
        if (hazelcast == null) {
            return; // the application has built its own supervisor on one of several members
        }
        beanFactory.getBeansOfType(DistributedSupervisor.class).forEach((bean, supervisor) -> {
            NodeRole role = NodeRoles.of(supervisor).orElse(null);
            if (role != null) {
                LOGGER.info(
                        "Supervisor '{}' has joined the cluster '{}' at {}; the database decides, outage-tolerance: {},"
                                + " role: {}",
                        supervisor.name(),
                        application.nameInDatabase(),
                        role.address(),
                        application.first().cluster().outageTolerance(),
                        role.kind());
                return;
            }
            List<SupervisorNode> nodes = supervisor.nodes();
            LOGGER.info(
                    "Supervisor '{}' has joined the cluster '{}' as node '{}'; nodes: {}, min-nodes: {}",
                    supervisor.name(),
                    hazelcast.getConfig().getClusterName(),
                    nodes.stream()
                            .filter(SupervisorNode::local)
                            .map(SupervisorNode::name)
                            .findFirst()
                            .orElse(""),
                    nodes.size(),
                    application.propertiesOf(bean).minNodes());
        });
        logSummary();
    }

    private void logSummary() {
        if (application.isOfTestKit()) {
            return;
        }
        DatabaseKind database = application.setUp().isDatabase()
                ? beanFactory.getBeanProvider(DatabaseMode.class).stream()
                        .map(DatabaseMode::kind)
                        .findFirst()
                        .orElse(null)
                : null;
        StartSummary summary = StartSummary.of(application.first(), database);
        WithoutDefault tenant = calls.tenant();
        if (tenant != null) {
            summary.addTenant(tenant.name(), tenant.defaults());
        }
        summary.log();
    }
}
