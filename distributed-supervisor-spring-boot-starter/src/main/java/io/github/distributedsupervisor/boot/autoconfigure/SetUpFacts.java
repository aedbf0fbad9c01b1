package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.Pools;
import io.github.distributedsupervisor.boot.internal.setup.GivenProperties;
import io.github.distributedsupervisor.boot.internal.setup.PropertyNames;
import io.github.distributedsupervisor.boot.internal.setup.SetUpRules;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.setup.TrainingRun;
import io.github.distributedsupervisor.boot.internal.setup.member.HazelcastConfigs;
import io.github.distributedsupervisor.internal.bridge.RowsOfTest;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Reads what {@link SetUpRules} needs from the properties and the bean definitions. It creates no data source. */
record SetUpFacts(SupervisorProperties properties, Environment environment, ConfigurableListableBeanFactory beans) {

    /** The properties that describe a cluster in memory. */
    static final List<String> OF_MEMORY = List.of("cluster.members", "cluster.kubernetes.service-dns", "min-nodes");

    private static final List<String> JDBC_MODULE = List.of(
            "org.springframework.jdbc.core.JdbcTemplate",
            "org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer");

    SetUpRules.Facts read() {
        boolean hadStore = new GivenProperties(environment).textOf("store.type").equalsIgnoreCase("jdbc");
        if (beans.getBeanNamesForType(RowsOfTest.class).length == 0) {
            return new SetUpRules.Facts(
                    properties.cluster().type(),
                    memoryProperty(),
                    hadStore,
                    hasOwnNetwork(),
                    database(),
                    platform(environment));
        }
        // the test kit brings a database and a network of its own, so it only matters whether the application wants one
        boolean wanted = hadStore
                || properties.cluster().type() != null
                || !database().candidates().isEmpty();
        SetUpRules.Database ofKit =
                new SetUpRules.Database(wanted ? List.of("of the test kit") : List.of(), false, true);
        return new SetUpRules.Facts(properties.cluster().type(), memoryProperty(), false, false, ofKit, null);
    }

    private @Nullable String memoryProperty() {
        Stream<String> ofFurther =
                properties.supervisors().keySet().stream().sorted().map(name -> "supervisors." + name + ".min-nodes");
        return Stream.concat(OF_MEMORY.stream(), ofFurther)
                .filter(new GivenProperties(environment)::has)
                .map(name -> PropertyNames.PREFIX + "." + name)
                .findFirst()
                .orElse(null);
    }

    private boolean hasOwnNetwork() {
        return !beans.containsBeanDefinition(HazelcastConfigs.OWN_CONFIG)
                || Stream.of(beans.getBeanNamesForType(HazelcastConfigCustomizer.class))
                        .map(name -> String.valueOf(definitionOf(name).getFactoryBeanName()))
                        .anyMatch(maker -> !maker.startsWith("org.springframework.boot.")
                                && !maker.equals(SupervisorHazelcastAutoConfiguration.class.getName()));
    }

    /** A test may leave the data source out on purpose, and has a cluster of its own. */
    private SetUpRules.Database database() {
        return new SetUpRules.Database(
                candidates(),
                StringUtils.hasText(environment.getProperty("spring.datasource.url"))
                        && !TestContexts.isTest(environment),
                JDBC_MODULE.stream().allMatch(type -> ClassUtils.isPresent(type, beans.getBeanClassLoader())));
    }

    /** Without a data source for the store, these are the beans among which Spring would choose for an injection. */
    List<String> candidates() {
        if (beans.containsBean(Pools.STORE_BEAN)) {
            return List.of(Pools.STORE_BEAN);
        }
        List<String> all = Stream.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, DataSource.class))
                .filter(name -> isInjected(definitionOf(name)))
                .toList();
        return preferring(preferring(all, BeanDefinition::isPrimary), definition -> !definition.isFallback());
    }

    private List<String> preferring(List<String> names, Predicate<BeanDefinition> wish) {
        List<String> preferred =
                names.stream().filter(name -> wish.test(definitionOf(name))).toList();
        return preferred.isEmpty() ? names : preferred;
    }

    private static boolean isInjected(BeanDefinition definition) {
        return definition.isAutowireCandidate()
                && (!(definition instanceof AbstractBeanDefinition known) || known.isDefaultCandidate());
    }

    private BeanDefinition definitionOf(String name) {
        try {
            return beans.getMergedBeanDefinition(name);
        } catch (NoSuchBeanDefinitionException registeredAsInstance) {
            return new RootBeanDefinition();
        }
    }

    /** A test or a training run has no replicas, even if the build runs in a pod. */
    static @Nullable String platform(Environment environment) {
        CloudPlatform platform = CloudPlatform.getActive(environment);
        return platform == null
                        || platform == CloudPlatform.NONE
                        || TestContexts.isTest(environment)
                        || TrainingRun.isActive()
                ? null
                : platform.name();
    }
}
