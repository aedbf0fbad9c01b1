package io.github.distributedsupervisor.boot.autoconfigure;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.SupervisorListener;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.boot.StoreWentBackEvent;
import io.github.distributedsupervisor.boot.internal.children.ChildTypes;
import io.github.distributedsupervisor.boot.internal.jdbc.JdbcClusterDatabase;
import io.github.distributedsupervisor.boot.internal.jdbc.members.LockDirectory;
import io.github.distributedsupervisor.boot.internal.listeners.DurableListeners;
import io.github.distributedsupervisor.boot.internal.setup.BuildChecksum;
import io.github.distributedsupervisor.boot.internal.setup.GivenProperties;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.OutageTolerance;
import io.github.distributedsupervisor.boot.internal.setup.SetUp;
import io.github.distributedsupervisor.boot.internal.setup.SetUpRules;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.setup.member.ClusterTls;
import io.github.distributedsupervisor.internal.bridge.DatabaseOfTest;
import io.github.distributedsupervisor.internal.bridge.SupervisorOfTest;
import io.github.distributedsupervisor.internal.cluster.ClientMember;
import io.github.distributedsupervisor.internal.records.rows.DatabaseOfBuilder;
import io.github.distributedsupervisor.spi.MessageCodec;
import io.github.distributedsupervisor.spi.PlacementStrategy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.thread.Threading;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.annotation.AnnotationAwareOrderComparator;
import org.springframework.core.env.Environment;

/**
 * Builds the supervisors that properties and beans describe. They accept no children before
 * {@link DistributedSupervisor#join} is called.
 */
class SupervisorFactory {

    static final String BEAN_NAME = "distributedSupervisorFactory";

    private final ApplicationFacts application;
    private final SetUp setUp;
    private final SupervisorProperties first;
    private final ConfigurableListableBeanFactory beanFactory;
    private final Environment environment;
    private final ApplicationEventPublisher publisher;
    private final SupervisorBeans beans;
    private final CallSettings calls;
    private final StartChecks checks;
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
        this.application = new ApplicationFacts(setUp, first, beanFactory, environment, ofTest, databaseOfTest);
        this.checks = new StartChecks(application, calls);
    }

    StartLog startLog() {
        return new StartLog(application, calls);
    }

    DistributedSupervisor createFirst() {
        checks.warnOfProperties();
        DistributedSupervisor supervisor = create(first.name(), first);
        beanFactory.getBeanProvider(DurableListeners.class).ifAvailable(each -> each.publishTo(supervisor));
        if (ofTest == null && !application.isClient()) {
            HazelcastMember.tellIfAlone(beanFactory.getBean(HazelcastInstance.class));
        }
        return supervisor;
    }

    /** Called for each bean that {@link FurtherSupervisors} has registered. */
    DistributedSupervisor createFurther(String name) {
        return create(name, FurtherSupervisors.propertiesOf(name, environment));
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
            properties.applyTo(builder.name(name), property -> new GivenProperties(environment).has(name, property));
            if (ofTest == null) {
                builder.buildName(buildOf(properties));
            }
        } catch (IllegalArgumentException e) {
            throw new InvalidSupervisorSetupException(
                    "The configuration of the supervisor '" + name + "' is not valid: " + e.getMessage(),
                    "Correct the properties that begin with 'distributed-supervisor.'.",
                    e);
        }
        builder.virtualThreads(Threading.VIRTUAL.isActive(environment));
        beanFactory.getBeanProvider(PlacementStrategy.class).ifUnique(builder::placement);
        String locks = first.cluster().lockDirectory();
        if (locks != null && ofTest == null && !setUp.isDatabase()) {
            builder.lockDirectory(LockDirectory.configured(locks));
        }
        ChildTypes types = ChildTypes.find(beanFactory);
        types.registerWith(builder);
        Runnable chooseTenant = calls.apply(builder, properties);
        if (!first.supervisors().containsKey(name)) {
            application.oncePerCluster().ifAvailable(once -> once.registerWith(builder));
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
        chooseTenant.run();
        if (databaseOfTest != null && setUp.isDatabase()) {
            databaseOfTest.installIn(
                    builder,
                    OutageTolerance.millis(first.cluster().outageTolerance()),
                    properties.messages().policies());
        }
        return builder.build();
    }

    private String buildOf(SupervisorProperties properties) {
        String given = properties.build();
        return given != null && !given.isBlank()
                ? given
                : BuildChecksum.of(Objects.requireNonNullElse(
                        beanFactory.getBeanClassLoader(), getClass().getClassLoader()));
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
                            + " of time for the network set-up, or its DataSource is defined after the supervisor's"
                            + " auto-configuration.",
                    "Build with the properties that choose the set-up in production, or declare the DataSource in a"
                            + " configuration of the application." + SetUpRules.OR_MEMORY);
        }
        return stores;
    }

    /** Returns all supervisors of the application, each with the children that are declared for it. */
    List<RunningSupervisor> running() {
        checks.checkBeans();
        List<RunningSupervisor> running = new ArrayList<>();
        beanFactory
                .getBeansOfType(DistributedSupervisor.class)
                .forEach((bean, supervisor) -> running.add(new RunningSupervisor(
                        supervisor,
                        new DeclaredChildren(supervisor, ChildDeclarations.of(bean, application, beans))
                                .holdingRenamedJobs(application::isJobOfOtherTier),
                        application.propertiesOf(bean).drainTimeout())));
        if (ofTest != null) {
            running.forEach(each -> each.declaredChildren().declare());
            return List.of(); // each test starts its own children
        }
        if (setUp.isDatabase() && !application.isClient()) {
            running.forEach(each -> ModeSettings.requireDatabaseMode(each.supervisor()));
            // a mock in the tests of an application has no name
            running.forEach(
                    each -> declared.put(String.valueOf(each.supervisor().name()), each.declaredChildren()));
        }
        return running;
    }

    /** Creates the listener beans and delivers all events to them, including earlier ones. Idempotent. */
    void openEvents() {
        listeners.forEach(LateListener::open);
    }
}
