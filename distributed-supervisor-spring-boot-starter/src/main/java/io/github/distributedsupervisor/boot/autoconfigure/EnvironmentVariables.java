package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.setup.PropertyNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * The environment variables that set properties of the supervisor. Spring Boot reads a variable only if all dashes of
 * the property are left out, or all are underscores. Here each dash may be either.
 */
final class EnvironmentVariables {

    private static final ConfigurationPropertyName FURTHER = PropertyNames.ROOT.append("supervisors");

    private final ConfigurableEnvironment environment;
    private final SystemEnvironmentPropertySource variables;
    private final Set<String> supervisors = new TreeSet<>();

    private EnvironmentVariables(ConfigurableEnvironment environment, SystemEnvironmentPropertySource variables) {
        this.environment = environment;
        this.variables = variables;
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (source instanceof IterableConfigurationPropertySource names && !isOfVariables(source)) {
                names.stream()
                        .filter(FURTHER::isAncestorOf)
                        .forEach(name -> supervisors.add(name.getElement(FURTHER.getNumberOfElements(), Form.DASHED)));
            }
        }
    }

    static List<EnvironmentVariables> of(ConfigurableEnvironment environment) {
        return environment.getPropertySources().stream()
                .filter(SystemEnvironmentPropertySource.class::isInstance)
                .map(source -> new EnvironmentVariables(environment, (SystemEnvironmentPropertySource) source))
                .toList();
    }

    static boolean isOfVariables(ConfigurationPropertySource source) {
        return source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource;
    }

    /**
     * Adds the variables under the names of their properties, with the same precedence. Those that Spring Boot reads
     * itself are included, because it takes all entries of a list from one source.
     */
    void addAsProperties() {
        Map<String, Object> values = new LinkedHashMap<>();
        names().forEach(variable -> propertyOf(variable).ifPresent(property -> {
            Object known = readBySpringBoot(property);
            values.putIfAbsent(
                    property, known != null ? known : variables.getSource().get(variable));
        }));
        if (!values.isEmpty()) {
            environment
                    .getPropertySources()
                    .addBefore(variables.getName(), new MapPropertySource(nameOfProperties(), values));
        }
    }

    /** Returns the variables that have the prefix of the supervisor, but set nothing. */
    List<String> withoutEffect() {
        return names().filter(variable -> propertyOf(variable)
                        .map(this::valueOf)
                        .filter(value -> value.equals(variables.getSource().get(variable)))
                        .isEmpty())
                .toList();
    }

    private Stream<String> names() {
        return Stream.of(variables.getPropertyNames())
                .filter(name -> PropertyNames.split(name).isPresent())
                .sorted();
    }

    private Optional<String> propertyOf(String variable) {
        return PropertyNames.split(variable).flatMap(words -> PropertyNames.of(words, supervisors));
    }

    private @Nullable Object valueOf(String property) {
        PropertySource<?> added = environment.getPropertySources().get(nameOfProperties());
        return added == null ? readBySpringBoot(property) : added.getProperty(property);
    }

    private @Nullable Object readBySpringBoot(String property) {
        ConfigurationPropertySource source = ConfigurationPropertySource.from(variables);
        ConfigurationProperty found =
                source == null ? null : source.getConfigurationProperty(ConfigurationPropertyName.adapt(property, '.'));
        return found == null ? null : found.getValue();
    }

    private String nameOfProperties() {
        return variables.getName() + "OfDistributedSupervisor";
    }
}
