package io.github.distributedsupervisor.boot.autoconfigure;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.SupervisorListener;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.boot.StoreWentBackEvent;
import io.github.distributedsupervisor.boot.internal.OncePerClusterChildren;
import io.github.distributedsupervisor.boot.internal.children.ChildTypes;
import io.github.distributedsupervisor.boot.internal.jdbc.DatabaseKind;
import io.github.distributedsupervisor.boot.internal.jdbc.JdbcClusterDatabase;
import io.github.distributedsupervisor.boot.internal.jdbc.LockDirectory;
import io.github.distributedsupervisor.boot.internal.jdbc.StoredChildren;
import io.github.distributedsupervisor.boot.internal.jdbc.Tables;
import io.github.distributedsupervisor.boot.internal.listeners.DurableListeners;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.OutageTolerance;
import io.github.distributedsupervisor.boot.internal.setup.ProcessRole;
import io.github.distributedsupervisor.boot.internal.setup.SetUp;
import io.github.distributedsupervisor.boot.internal.setup.SetUpRules;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.setup.TrainingRun;
import io.github.distributedsupervisor.boot.internal.setup.member.ClusterTls;
import io.github.distributedsupervisor.internal.cluster.ClientMember;
import io.github.distributedsupervisor.internal.records.rows.DatabaseOfBuilder;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.transactions.DatabaseOfTest;
import io.github.distributedsupervisor.internal.turn.transactions.SupervisorOfTest;
import io.github.distributedsupervisor.operations.NodeRole;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.annotation.AnnotationAwareOrderComparator;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Builds the supervisors that properties and beans describe. They accept no children before
 * {@link DistributedSupervisor#join} is called.
 */
class SupervisorFactory {

    private static final Logger LOGGER = LogText.logger(SupervisorFactory.class);

    static final String BEAN_NAME = "distributedSupervisorFactory";

    private final SetUp setUp;
    private final SupervisorProperties first;
    private final ConfigurableListableBeanFactory beanFactory;
    private final Environment environment;
    private final ApplicationEventPublisher publisher;
    private final SupervisorBeans beans;
    private final CallSettings calls;
    private final @Nullable SupervisorOfTest ofTest;
    private final @Nullable DatabaseOfTest databaseOfTest;
    private final List<LateListener> listeners = new ArrayList<>();

    /** By the name of their supervisor. */
    private final Map<String, DeclaredChildren> declared = new ConcurrentHashMap<>();

    SupervisorFactory(
            SetUp setUp,
            SupervisorProperties first,
            ConfigurableListableBeanFactory beanFactory,
            Environment environment,
            ApplicationEventPublisher publisher) {
        this.setUp = setUp;
        this.first = first;
        this.ofTest = beanFactory.getBeanProvider(SupervisorOfTest.class).getIfAvailable();
        this.databaseOfTest = beanFactory.getBeanProvider(DatabaseOfTest.class).getIfAvailable();
        this.beanFactory = beanFactory;
        this.environment = environment;
        this.publisher = publisher;
        this.calls = new CallSettings(beanFactory);
        this.beans = new SupervisorBeans(beanFactory, first.supervisors().keySet());
    }

    DistributedSupervisor createFirst() {
        UnknownProperties.warn(environment);
        IgnoredProperties.warn(
                environment,
                setUp.isDatabase(),
                ofTest != null || beanFactory.containsBean(SupervisorHazelcastAutoConfiguration.OWN_CONFIG));
        ImplausibleValues.warn(environment);
        DistributedSupervisor supervisor = create(first.name(), first);
        beanFactory.getBeanProvider(DurableListeners.class).ifAvailable(each -> each.publishTo(supervisor));
        if (ofTest == null && !isClient()) {
            HazelcastMember.tellIfAlone(beanFactory.getBean(HazelcastInstance.class));
        }
        return supervisor;
    }

    /** Called for each bean that {@link FurtherSupervisors} has registered. */
    DistributedSupervisor createFurther(String name) {
        return create(name, FurtherSupervisors.propertiesOf(name, environment));
    }

    private boolean isClient() {
        return ofTest == null && first.role() == ProcessRole.CLIENT;
    }

    private HazelcastInstance onlyHazelcast() {
        HazelcastInstance hazelcast =
                beanFactory.getBeanProvider(HazelcastInstance.class).getIfUnique();
        if (hazelcast == null) {
            throw new InvalidSupervisorSetupException(
                    "The supervisor needs one Hazelcast member, but there are several HazelcastInstance beans: "
                            + List.of(beanFactory.getBeanNamesForType(HazelcastInstance.class)) + ".",
                    "Mark the one that the supervisor is to use with @Primary.");
        }
        return hazelcast;
    }

    private DistributedSupervisor create(String name, SupervisorProperties properties) {
        if (ofTest != null) {
            return build(ofTest.builder(properties.messages().policies()), name, properties, () -> null);
        }
        ChildStores stores = stores(); // first, so that a node whose database is down does not join the cluster
        HazelcastInstance hazelcast = onlyHazelcast();
        if (!(hazelcast instanceof ClientMember)) {
            ClusterTls.requireInstalled(first.cluster(), HazelcastMember.require(hazelcast));
        }
        return build(
                DistributedSupervisor.builder(hazelcast),
                name,
                properties,
                () -> stores == null ? null : stores.storeOf(name));
    }

    private DistributedSupervisor build(
            DistributedSupervisorBuilder builder,
            String name,
            SupervisorProperties properties,
            Supplier<@Nullable JdbcClusterDatabase> stores) {
        try {
            new BuilderSettings(beanFactory, environment).apply(builder.name(name), properties);
        } catch (IllegalArgumentException e) {
            throw new InvalidSupervisorSetupException(
                    "The configuration of the supervisor '" + name + "' is not valid: " + e.getMessage(),
                    "Correct the properties that begin with 'distributed-supervisor.'.",
                    e);
        }
        String locks = first.cluster().lockDirectory();
        if (locks != null && ofTest == null && !setUp.isDatabase()) {
            builder.lockDirectory(LockDirectory.configured(locks));
        }
        ChildTypes types = ChildTypes.find(beanFactory);
        types.registerWith(builder);
        calls.apply(builder, properties);
        if (!first.supervisors().containsKey(name)) {
            oncePerCluster().ifAvailable(once -> once.registerWith(builder));
            beanFactory
                    .getBeanProvider(DurableListeners.class)
                    .ifAvailable(each -> each.registerWith(
                            builder, properties, types.byType().keySet()));
        }
        JdbcClusterDatabase store = stores.get();
        listen(
                builder,
                () -> new EventPublishing(name, event -> {
                    if (event instanceof StoreWentBackEvent && store != null) {
                        startLostChildren(name, store);
                    }
                    publisher.publishEvent(event);
                }));
        for (String bean : beans.shared(SupervisorListener.class, name)) {
            listen(builder, () -> beanFactory.getBean(bean, SupervisorListener.class));
        }
        if (store != null) {
            DatabaseOfBuilder.set(builder, store);
        }
        builder.codec(beanFactory.getBeanProvider(MessageCodec.class).getIfAvailable())
                .joinLater();
        ClassLoader classLoader = beanFactory.getBeanClassLoader();
        if (classLoader != null) {
            builder.classLoader(classLoader);
        }
        beans.shared(DistributedSupervisorCustomizer.class, name).stream()
                .map(bean -> beanFactory.getBean(bean, DistributedSupervisorCustomizer.class))
                .sorted(AnnotationAwareOrderComparator.INSTANCE)
                .forEach(customizer -> customizer.customize(builder));
        if (databaseOfTest != null && setUp.isDatabase()) {
            databaseOfTest.installIn(
                    builder,
                    OutageTolerance.millis(first.cluster().outageTolerance()),
                    properties.messages().policies());
        }
        return builder.build();
    }

    private void startLostChildren(String supervisor, JdbcClusterDatabase store) {
        DeclaredChildren children = declared.get(supervisor);
        if (children != null) {
            children.startLost(store);
        }
    }

    /** Registers a listener that is created when the context is ready, so the supervisor can be injected into it. */
    private void listen(DistributedSupervisorBuilder builder, Supplier<SupervisorListener> maker) {
        LateListener listener = new LateListener(maker);
        listeners.add(listener);
        builder.listener(listener);
    }

    private @Nullable ChildStores stores() {
        if (!setUp.opensDatabase() || databaseOfTest != null) {
            return null;
        }
        ChildStores stores = beanFactory.getBeanProvider(ChildStores.class).getIfAvailable();
        if (stores == null) {
            throw new InvalidSupervisorSetupException(
                    "The set-up is " + setUp + ", but its beans are missing. Either the application was compiled ahead"
                            + " of time for the memory set-up, or its DataSource is defined after the supervisor's"
                            + " auto-configuration.",
                    "Build with the properties that choose the set-up in production, or declare the DataSource in a"
                            + " configuration of the application." + SetUpRules.OR_MEMORY);
        }
        return stores;
    }

    /** Returns all supervisors of the application, each with the children that are declared for it. */
    List<RunningSupervisor> running() {
        refuseHiddenChildren();
        calls.check();
        TransactionalChildren.check(beanFactory, first, setUp);
        beanFactory.getBeanProvider(DurableListeners.class).ifAvailable(DurableListeners::checkEvents);
        List<RunningSupervisor> running = new ArrayList<>();
        beanFactory
                .getBeansOfType(DistributedSupervisor.class)
                .forEach((bean, supervisor) -> running.add(new RunningSupervisor(
                        supervisor,
                        new DeclaredChildren(supervisor, declarations(bean)).holdingRenamedJobs(this::isJobOfOtherTier),
                        propertiesOf(bean).drainTimeout())));
        if (ofTest != null) {
            running.forEach(each -> each.declaredChildren().declare());
            return List.of(); // each test starts its own children
        }
        if (setUp.isDatabase() && !isClient()) {
            running.forEach(each -> ModeSettings.requireDatabaseMode(each.supervisor()));
            // a mock in the tests of an application has no name
            running.forEach(
                    each -> declared.put(String.valueOf(each.supervisor().name()), each.declaredChildren()));
        }
        return running;
    }

    /** Comes when all beans exist, because the DataSource of a cluster in memory may need the supervisor or its member. */
    private void refuseHiddenChildren() {
        if (setUp.isDatabase() || first.cluster().type() != null || isOfTestKit() || TrainingRun.isActive()) {
            return;
        }
        List<String> dataSources = new SetUpFacts(first, environment, beanFactory).candidates();
        if (dataSources.size() != 1) {
            return;
        }
        Set<String> names = new LinkedHashSet<>();
        names.add(nameInDatabase());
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

    private SupervisorProperties propertiesOf(String bean) {
        return first.supervisors().containsKey(bean) ? FurtherSupervisors.propertiesOf(bean, environment) : first;
    }

    /** Also for a mock in the tests of an application, which has no operations. */
    static Optional<NodeRole> roleOf(DistributedSupervisor supervisor) {
        return Optional.ofNullable(supervisor.operations()).flatMap(operations -> operations.role());
    }

    /**
     * Logs the cluster, the nodes and the main settings. They help when nodes do not find each other or children do not
     * start.
     */
    void logStartedSupervisors() {
        if (isClient()) {
            LOGGER.info(
                    "This process is a client of the cluster '{}': it runs no child, job or listener, and joins at its first call",
                    nameInDatabase());
            return;
        }
        HazelcastInstance hazelcast =
                beanFactory.getBeanProvider(HazelcastInstance.class).getIfUnique();
        if (hazelcast == null) {
            return; // the application has built its own supervisor on one of several members
        }
        beanFactory.getBeansOfType(DistributedSupervisor.class).forEach((bean, supervisor) -> {
            NodeRole role = roleOf(supervisor).orElse(null);
            if (role != null) {
                LOGGER.info(
                        "Supervisor '{}' has joined the cluster '{}' at {}; the database decides, outage-tolerance: {},"
                                + " role: {}",
                        supervisor.name(),
                        nameInDatabase(),
                        role.address(),
                        first.cluster().outageTolerance(),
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
                    propertiesOf(bean).minNodes());
        });
        logSummary();
    }

    /** The value for {@code cluster.name}. Hazelcast's name has a suffix, under which no child is stored. */
    private String nameInDatabase() {
        return SetUp.nameInDatabase(first.cluster(), environment.getProperty("spring.application.name"));
    }

    /** The test kit replaces the database and the network, so the properties say nothing about its nodes. */
    private boolean isOfTestKit() {
        return ofTest != null || databaseOfTest != null;
    }

    private void logSummary() {
        if (isOfTestKit()) {
            return;
        }
        DatabaseKind database = setUp.isDatabase()
                ? beanFactory.getBeanProvider(DatabaseMode.class).stream()
                        .map(DatabaseMode::kind)
                        .findFirst()
                        .orElse(null)
                : null;
        StartSummary.of(first, database).log();
    }

    private ChildDeclarations declarations(String bean) {
        if (isClient()) {
            return new ChildDeclarations(ChildTypes.find(beanFactory));
        }
        var specs = beans.specs(bean);
        SpecPlaceholders.check(specs, environment);
        ChildDeclarations declarations = new ChildDeclarations(ChildTypes.find(beanFactory)).beans(specs);
        if (first.supervisors().containsKey(bean)) {
            return declarations.properties(
                    FurtherSupervisors.childrenOf(bean, environment),
                    setsShutdown("distributed-supervisor.supervisors." + bean));
        }
        declarations.properties(first.children(), setsShutdown("distributed-supervisor"));
        oncePerCluster().ifAvailable(once -> declarations.oncePerCluster(once.specs()));
        return declarations;
    }

    /** Tells for the index of a declared child whether its shutdown-timeout is set, which its bound value does not show. */
    private IntPredicate setsShutdown(String prefix) {
        return index -> Binder.get(environment)
                .bind(prefix + ".children[" + index + "].shutdown-timeout", String.class)
                .map(StringUtils::hasText)
                .orElseGet(() -> false);
    }

    private boolean isJobOfOtherTier(String job) {
        return oncePerCluster().stream().anyMatch(once -> once.isInactive(job));
    }

    private ObjectProvider<OncePerClusterChildren> oncePerCluster() {
        return beanFactory.getBeanProvider(OncePerClusterChildren.class);
    }

    /** Creates the listener beans and delivers all events to them, including earlier ones. Idempotent. */
    void openEvents() {
        listeners.forEach(LateListener::open);
    }
}
