package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.setup.EmptyValues;
import io.github.distributedsupervisor.boot.internal.setup.NearestName;
import io.github.distributedsupervisor.boot.internal.setup.PropertyNames;
import io.github.distributedsupervisor.boot.internal.setup.RemovedProperties;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.internal.support.LogText;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/** Finds properties and environment variables for the supervisor that have no effect, because their name is wrong. */
final class UnknownProperties {

    private static final Logger LOGGER = LogText.logger(UnknownProperties.class);

    private UnknownProperties() {}

    static void warn(Environment environment) {
        for (ConfigurationProperty property : find(environment)) {
            if (!EmptyValues.isEmpty(property, environment)
                    && !RemovedProperties.contains(property.getName().toString())) {
                LOGGER.warn(
                        "The property '{}' has no effect, because it does not exist{}.{}",
                        property.getName(),
                        property.getOrigin() == null ? "" : " (" + property.getOrigin() + ")",
                        question(meant(property.getName())));
            }
        }
        if (environment instanceof ConfigurableEnvironment configurable) {
            EnvironmentVariables.of(configurable)
                    .forEach(variables -> variables.withoutEffect().stream()
                            .filter(variable -> !RemovedProperties.contains(variable))
                            .forEach(UnknownProperties::warnOfVariable));
        }
    }

    private static void warnOfVariable(String variable) {
        LOGGER.warn(
                "The environment variable '{}' has no effect, because no property has this name, or another variable"
                        + " sets the same one.{}",
                variable,
                question(PropertyNames.split(variable).flatMap(PropertyNames::nearest)));
    }

    private static String question(Optional<String> meant) {
        return meant.map(name -> " Did you mean '" + name + "'?").orElse("");
    }

    private static Set<ConfigurationProperty> find(Environment environment) {
        try {
            SupervisorProperties.bind(
                    environment,
                    new NoUnboundElementsBindHandler(
                            BindHandler.DEFAULT, source -> !EnvironmentVariables.isOfVariables(source)));
        } catch (BindException e) {
            if (e.getCause() instanceof UnboundConfigurationPropertiesException unbound) {
                return unbound.getUnboundProperties();
            }
            throw e;
        }
        return Set.of();
    }

    /**
     * Suggests a known name for an unknown property. Replaces the first unknown part of the name by the most similar
     * known part.
     */
    static Optional<String> meant(ConfigurationPropertyName unknown) {
        Type type = SupervisorProperties.class;
        for (int i = 1; i < unknown.getNumberOfElements(); i++) {
            if (type instanceof ParameterizedType several) { // this part is an index or a key
                Type[] arguments = several.getActualTypeArguments();
                type = arguments[arguments.length - 1];
                if (type == SupervisorProperties.MessageType.class && hasKeyWithDots(unknown, i, type)) {
                    int last = unknown.getNumberOfElements() - 1;
                    String key = IntStream.range(i, last)
                            .mapToObj(each -> unknown.getElement(each, Form.ORIGINAL))
                            .collect(Collectors.joining("."));
                    return Optional.of(unknown.chop(i) + "[" + key + "]." + unknown.subName(last));
                }
                continue;
            }
            Map<String, Type> known = PropertyNames.partsOf(type);
            String part = unknown.getElement(i, Form.UNIFORM);
            Type next = typeOf(part, known);
            if (next == null) {
                ConfigurationPropertyName right = unknown.chop(i);
                ConfigurationPropertyName rest = unknown.subName(i + 1);
                return NearestName.find(unknown.getElement(i, Form.ORIGINAL), known.keySet())
                        .map(name -> right.append(name).append(rest).toString());
            }
            type = next;
        }
        return Optional.empty();
    }

    /** Whether several parts stand between a map and a property of its values. Spring Boot needs them in brackets. */
    private static boolean hasKeyWithDots(ConfigurationPropertyName name, int keyIndex, Type values) {
        return name.getNumberOfElements() - keyIndex > 2
                && typeOf(name.getLastElement(Form.UNIFORM), PropertyNames.partsOf(values)) != null;
    }

    private static @Nullable Type typeOf(String part, Map<String, Type> known) {
        return known.entrySet().stream()
                .filter(each -> each.getKey().replace("-", "").equals(part))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(null);
    }
}
