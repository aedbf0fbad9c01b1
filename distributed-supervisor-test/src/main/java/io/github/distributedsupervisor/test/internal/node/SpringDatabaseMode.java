package io.github.distributedsupervisor.test.internal.node;

import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.internal.group.Group;
import io.github.distributedsupervisor.internal.transactions.MessagePolicies;
import io.github.distributedsupervisor.internal.transactions.MessagePolicy;
import io.github.distributedsupervisor.internal.transactions.RowsOfTest;
import io.github.distributedsupervisor.internal.transactions.Transactions;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/** Lets the database of the test decide where an application would let its own database decide. */
final class SpringDatabaseMode {

    private static final String TYPE = "distributed-supervisor.cluster.type";
    private static final String RECORDS = "distributed-supervisor.cluster.records";
    private static final String TOLERANCE = "distributed-supervisor.cluster.outage-tolerance";
    private static final String CALL_TIMEOUT = "distributed-supervisor.call-timeout";

    /** By its name, because the starter's tests depend on this module. */
    private static final String CUSTOMIZER = "io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer";

    private SpringDatabaseMode() {}

    /**
     * Hides the mode from the starter, which would look for a DataSource.
     *
     * @param own the properties of the test kit, which have the highest precedence
     * @param ownName the name of their source
     */
    static void install(
            ConfigurableApplicationContext context, NodeSetup setup, Map<String, Object> own, String ownName) {
        own.put(TYPE, "network");
        own.put(TOLERANCE, "");
        own.put(RECORDS, "memory");
        own.put("distributed-supervisor.cluster.lock-directory", "");
        if (!ClassUtils.isPresent(CUSTOMIZER, context.getClassLoader())) {
            return;
        }
        context.addBeanFactoryPostProcessor(beanFactory -> implyCallTimeout(context.getEnvironment(), setup, ownName));
        Class<?> type = ClassUtils.resolveClassName(CUSTOMIZER, context.getClassLoader());
        Object identity = new Object();
        InvocationHandler customizer = (proxy, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.invoke(identity, arguments);
            }
            DistributedSupervisorBuilder builder = (DistributedSupervisorBuilder) arguments[0];
            Binder application = propertiesWithout(context.getEnvironment(), ownName);
            Long tolerance = toleranceMillis(setup, application);
            if (tolerance != null) {
                setup.database().deliversMessages(policiesOf(application));
                builder.store(setup.database().storeOf(builder.name(), tolerance, rowsOwn(application)));
            }
            return null;
        };
        context.getBeanFactory()
                .registerSingleton(
                        "supervisorClusterDatabase",
                        Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, customizer));
        context.getBeanFactory()
                .registerSingleton("supervisorClusterRows", new Rows(setup, context.getEnvironment(), ownName));
    }

    /** The starter would do this if it saw the mode. */
    private static void implyCallTimeout(ConfigurableEnvironment environment, NodeSetup setup, String ownName) {
        Binder application = propertiesWithout(environment, ownName);
        if (toleranceMillis(setup, application) == null
                || !textOf(application, CALL_TIMEOUT).isEmpty()) {
            return;
        }
        Duration lease = application
                .bind("distributed-supervisor.lease", Duration.class)
                .orElseGet(() -> DistributedSupervisorBuilder.DEFAULT_LEASE);
        Map<String, Object> timeout =
                Map.of(CALL_TIMEOUT, NodeSetup.callTimeout(lease).toMillis() + "ms");
        environment.getPropertySources().addFirst(new MapPropertySource(ownName + "-timeout", timeout));
    }

    /** The database of a test is always new. */
    private static boolean rowsOwn(Binder application) {
        return textOf(application, RECORDS).isEmpty() || isDatabase(application, RECORDS);
    }

    private record Rows(NodeSetup setup, ConfigurableEnvironment environment, String ownName) implements RowsOfTest {

        @Override
        public boolean ownChildren() {
            Binder application = propertiesWithout(environment, ownName);
            return toleranceMillis(setup, application) != null
                    && (setup.database().rowsOwn() || rowsOwn(application));
        }

        @Override
        public void commitWith(Supplier<Transactions> application) {
            setup.database().commitWith(application);
        }
    }

    private static MessagePolicies policiesOf(Binder application) {
        String prefix = "distributed-supervisor.messages";
        return new MessagePolicies(
                MessagePolicy.USUAL.with(application.bindOrCreate(prefix, MessagePolicy.Overrides.class)),
                application
                        .bind(prefix + ".types", Bindable.mapOf(String.class, MessagePolicy.Overrides.class))
                        .orElseGet(Map::of));
    }

    /** Null when neither the test nor the application wants the mode. */
    private static @Nullable Long toleranceMillis(NodeSetup setup, Binder application) {
        Duration ofTest = setup.outageTolerance();
        if (ofTest != null) {
            return ofTest.toMillis();
        }
        if (!isDatabase(application, TYPE)) {
            return null;
        }
        String text = textOf(application, TOLERANCE);
        if (text.equalsIgnoreCase("forever")) {
            return Group.FOREVER;
        }
        return DurationStyle.detectAndParse(text.isEmpty() ? "2m" : text).toMillis();
    }

    private static Binder propertiesWithout(ConfigurableEnvironment environment, String hidden) {
        return new Binder(
                ConfigurationPropertySources.from(environment.getPropertySources().stream()
                        .filter(source -> !source.getName().equals(hidden))
                        .toList()),
                new PropertySourcesPlaceholdersResolver(environment));
    }

    private static boolean isDatabase(Binder application, String property) {
        return textOf(application, property).equalsIgnoreCase("database");
    }

    private static String textOf(Binder application, String property) {
        return application.bind(property, String.class).orElseGet(() -> "").strip();
    }
}
