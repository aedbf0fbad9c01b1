package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.OncePerClusterChildren;
import io.github.distributedsupervisor.boot.internal.setup.ProcessRole;
import io.github.distributedsupervisor.boot.internal.setup.SetUp;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.internal.bridge.DatabaseOfTest;
import io.github.distributedsupervisor.internal.bridge.SupervisorOfTest;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;

/**
 * What the classes that build, check and log the supervisors know about the application.
 *
 * @param first the properties of the first supervisor, which contain those of the cluster
 * @param ofTest null unless the test kit replaces the cluster
 * @param databaseOfTest null unless the test kit replaces the database
 */
record ApplicationFacts(
        SetUp setUp,
        SupervisorProperties first,
        ConfigurableListableBeanFactory beanFactory,
        Environment environment,
        @Nullable SupervisorOfTest ofTest,
        @Nullable DatabaseOfTest databaseOfTest) {

    boolean isClient() {
        return ofTest == null && first.role() == ProcessRole.CLIENT;
    }

    /** The test kit replaces the database and the network, so the properties say nothing about its nodes. */
    boolean isOfTestKit() {
        return ofTest != null || databaseOfTest != null;
    }

    /** The value for {@code cluster.name}. Hazelcast's name has a suffix, under which no child is stored. */
    String nameInDatabase() {
        return SetUp.nameInDatabase(first.cluster(), environment.getProperty("spring.application.name"));
    }

    SupervisorProperties propertiesOf(String bean) {
        return first.supervisors().containsKey(bean) ? FurtherSupervisors.propertiesOf(bean, environment) : first;
    }

    ObjectProvider<OncePerClusterChildren> oncePerCluster() {
        return beanFactory.getBeanProvider(OncePerClusterChildren.class);
    }

    boolean isJobOfOtherTier(String job) {
        return oncePerCluster().stream().anyMatch(once -> once.isInactive(job));
    }
}
