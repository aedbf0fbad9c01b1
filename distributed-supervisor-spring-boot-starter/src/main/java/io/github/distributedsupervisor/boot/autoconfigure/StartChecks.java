package io.github.distributedsupervisor.boot.autoconfigure;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.boot.internal.jdbc.checks.StoredChildren;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.boot.internal.listeners.DurableListeners;
import io.github.distributedsupervisor.boot.internal.setup.SetUp;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.setup.TrainingRun;
import io.github.distributedsupervisor.boot.internal.setup.member.HazelcastConfigs;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;

/** Checks the properties before the first supervisor is built, and the beans before the supervisors join. */
final class StartChecks {

    private final ApplicationFacts application;
    private final ConfigurableListableBeanFactory beanFactory;
    private final CallSettings calls;

    StartChecks(ApplicationFacts application, CallSettings calls) {
        this.application = application;
        this.beanFactory = application.beanFactory();
        this.calls = calls;
    }

    void warnOfProperties() {
        Environment environment = application.environment();
        UnknownProperties.warn(environment);
        IgnoredProperties.warn(
                environment,
                application.first(),
                application.setUp().isDatabase(),
                application.ofTest() != null || beanFactory.containsBean(HazelcastConfigs.OWN_CONFIG));
    }

    void checkBeans() {
        refuseHiddenChildren();
        calls.check();
        TransactionalChildren.check(beanFactory, application.first(), application.setUp());
        beanFactory.getBeanProvider(DurableListeners.class).ifAvailable(DurableListeners::checkEvents);
    }

    /** Comes when all beans exist, because the DataSource of a cluster in memory may need the supervisor or its member. */
    private void refuseHiddenChildren() {
        SetUp setUp = application.setUp();
        SupervisorProperties first = application.first();
        if (setUp.isDatabase()
                || first.cluster().type() != null
                || application.isOfTestKit()
                || TrainingRun.isActive()) {
            return;
        }
        List<String> dataSources = new SetUpFacts(first, application.environment(), beanFactory).candidates();
        if (dataSources.size() != 1) {
            return;
        }
        Set<String> names = new LinkedHashSet<>();
        names.add(application.nameInDatabase());
        // a store beside a cluster in memory has kept its rows under the name of the Hazelcast cluster
        beanFactory
                .getBeanProvider(HazelcastInstance.class)
                .ifUnique(member -> names.add(member.getConfig().getClusterName()));
        StoredChildren.refuseHidden(
                setUp,
                beanFactory.getBean(dataSources.get(0), DataSource.class),
                new Tables(first.store().table()),
                names);
    }
}
