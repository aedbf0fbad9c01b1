package io.github.distributedsupervisor.test.internal.node;

import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.internal.group.Group;
import io.github.distributedsupervisor.internal.transactions.MessageFailure;
import io.github.distributedsupervisor.internal.transactions.RowsOfTest;
import io.github.distributedsupervisor.internal.transactions.Transactions;
import io.github.distributedsupervisor.test.internal.transactions.MemoryMessages;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;

/** Lets the database of the test decide where an application would let its own database decide. */
final class SpringDatabaseMode {

    private static final String TYPE = "distributed-supervisor.cluster.type";
    private static final String RECORDS = "distributed-supervisor.cluster.records";
    private static final String TOLERANCE = "distributed-supervisor.cluster.outage-tolerance";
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
                setup.database().retriesMessages(retriesOf(application));
                builder.store(setup.database().storeOf(builder.name(), tolerance, isDatabase(application, RECORDS)));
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

    private record Rows(NodeSetup setup, ConfigurableEnvironment environment, String ownName) implements RowsOfTest {

        @Override
        public boolean ownChildren() {
            Binder application = propertiesWithout(environment, ownName);
            return toleranceMillis(setup, application) != null
                    && (setup.database().rowsOwn() || isDatabase(application, RECORDS));
        }

        @Override
        public void commitWith(Supplier<Transactions> application) {
            setup.database().commitWith(application);
        }
    }

    private static MessageFailure.Retries retriesOf(Binder application) {
        String prefix = "distributed-supervisor.messages.";
        MessageFailure.Retries usual = MemoryMessages.USUAL;
        return new MessageFailure.Retries(
                application.bind(prefix + "max-attempts", Integer.class).orElseGet(usual::attempts),
                application
                        .bind(prefix + "initial-delay", Duration.class)
                        .map(Duration::toMillis)
                        .orElseGet(usual::firstMillis),
                application
                        .bind(prefix + "max-delay", Duration.class)
                        .map(Duration::toMillis)
                        .orElseGet(usual::longestMillis));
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
        String text =
                application.bind(TOLERANCE, String.class).orElseGet(() -> "").strip();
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
        return application
                .bind(property, String.class)
                .orElseGet(() -> "")
                .strip()
                .equalsIgnoreCase("database");
    }
}
