package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.member.HazelcastConfigs;
import io.github.distributedsupervisor.boot.internal.settings.ClusterType;
import io.github.distributedsupervisor.boot.internal.settings.PropertyNames;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties;
import io.github.distributedsupervisor.internal.group.FailoverTime;
import io.github.distributedsupervisor.internal.transactions.MessagePolicy;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * What {@code cluster.type: database} implies, for each property that the application
 * leaves out or empty. {@link DatabaseMode} has the last word on those that depend on the database.
 */
final class ImpliedSettings {

    static final String STORE = "store.type";
    static final String SCHEMA = "store.initialize-schema";
    static final String NAME = "cluster.name";
    static final String RECORDS = "cluster.records";

    private static final String SOURCE = "impliedByDistributedSupervisor";
    private static final String PREFIX = PropertyNames.PREFIX + ".";

    private ImpliedSettings() {}

    /** Called when the configuration classes have added their sources, and before the properties are bound. */
    static void addTo(Environment environment) {
        if (!(environment instanceof ConfigurableEnvironment configurable)) {
            return;
        }
        Map<String, Object> implied = new LinkedHashMap<>();
        configurable.getPropertySources().remove(SOURCE); // a parent context may have passed its own on
        implied.put(PREFIX + "messages.max-attempts", MessagePolicy.ATTEMPTS_FOR_A_DAY);
        if (apply(environment)) {
            implied.put(PREFIX + STORE, "jdbc");
            implied.put(PREFIX + SCHEMA, "embedded");
            implied.put(
                    PREFIX + NAME, HazelcastConfigs.defaultName(environment.getProperty("spring.application.name")));
            implied.put(PREFIX + RECORDS, "database");
            implied.put(PREFIX + "call-timeout", callTimeout(environment).toMillis() + "ms");
        }
        implied.keySet().removeIf(name -> !textOf(environment, name).isEmpty());
        // first, because an empty value would hide it otherwise
        configurable.getPropertySources().addFirst(new MapPropertySource(SOURCE, implied));
    }

    /** Whether the value of a property comes from here. */
    static boolean isImplied(Environment environment, String name) {
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (source.getConfigurationProperty(ConfigurationPropertyName.of(PREFIX + name)) != null) {
                return source.getUnderlyingSource() instanceof PropertySource<?> first
                        && first.getName().equals(SOURCE);
            }
        }
        return false;
    }

    /** Whether the application asks for the database mode. */
    static boolean apply(Environment environment) {
        try {
            return Binder.get(environment)
                            .bind(PREFIX + "cluster.type", ClusterType.class)
                            .orElse(null)
                    == ClusterType.DATABASE;
        } catch (IllegalArgumentException | BindException e) {
            return false; // the binding of all properties reports the wrong value, with its origin
        }
    }

    /** Further supervisors get the timeout of the first, so the longest lease counts. */
    private static Duration callTimeout(Environment environment) {
        SupervisorProperties first = SupervisorProperties.bind(environment, BindHandler.DEFAULT);
        return FailoverTime.callTimeout(first.cluster().heartbeatTimeout(), longestLease(environment));
    }

    static Duration longestLease(Environment environment) {
        SupervisorProperties first = SupervisorProperties.bind(environment, BindHandler.DEFAULT);
        return first.supervisors().keySet().stream()
                .map(name -> FurtherSupervisors.propertiesOf(name, environment).lease())
                .reduce(first.lease(), (one, other) -> one.compareTo(other) >= 0 ? one : other);
    }

    static String textOf(Environment environment, String property) {
        return Binder.get(environment)
                .bind(property, String.class)
                .orElseGet(() -> "")
                .strip();
    }

    /** Matches when the store is {@code jdbc}. Conditions are evaluated before the implied settings are added. */
    static final class OnJdbcStore implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            String type = textOf(context.getEnvironment(), PREFIX + STORE);
            return type.isEmpty() ? apply(context.getEnvironment()) : type.equalsIgnoreCase("jdbc");
        }
    }
}
