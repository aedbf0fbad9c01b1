package io.github.distributedsupervisor.boot.internal.setup;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.util.PlaceholderResolutionException;
import org.springframework.util.StringValueResolver;

/**
 * Finds and explains placeholders whose key is not set, which Spring Boot binds as text. No message contains a value,
 * because it may be a secret.
 */
public final class Placeholders {

    /** Anything else is more likely a part of a password than a key. */
    private static final Pattern KEY = Pattern.compile("[\\p{L}\\p{N}._\\[\\] -]{1,100}");

    private static final String ADVICE = "Set or correct the key, or give it a default, as in ${key:default}. If the"
            + " text itself is meant, write '\\${key}' in YAML or a variable, and \\\\${key} in a properties file.";

    private final Environment environment;

    public Placeholders(Environment environment) {
        this.environment = environment;
    }

    /**
     * A property with a placeholder whose key is not set.
     *
     * @param value what Spring Boot binds; never log it
     */
    public record Unresolved(ConfigurationPropertyName property, String key, String value) {

        /** Whether a text has the placeholder from this property: it includes the value, or is an entry of it. */
        public boolean isSourceOf(String text) {
            return isIn(text) && (text.contains(value.strip()) || value.contains(text));
        }

        /** Whether the placeholder has stayed in a text. */
        boolean isIn(String text) {
            return text.contains("${" + key + "}");
        }
    }

    /** Returns the first key that a property needs, directly or through others, and that is not set. */
    Optional<Unresolved> of(ConfigurationProperty property) {
        String text = property.getValue().toString();
        try {
            environment.resolveRequiredPlaceholders(text);
            return Optional.empty();
        } catch (PlaceholderResolutionException e) {
            return boundAs(text).map(value -> new Unresolved(property.getName(), e.getPlaceholder(), value));
        }
    }

    private Optional<String> boundAs(String text) {
        try {
            return Optional.of(environment.resolvePlaceholders(text));
        } catch (PlaceholderResolutionException circular) {
            return Optional.empty(); // Spring Boot refuses this itself
        }
    }

    /** Returns those of all properties, also of the application's own. */
    public List<Unresolved> all() {
        return withPlaceholders().stream().flatMap(each -> of(each).stream()).toList();
    }

    /** Whether a property asks for this placeholder as text. */
    public boolean isEscaped(String key) {
        return withPlaceholders().stream()
                .anyMatch(each -> each.getValue().toString().contains("\\${" + key));
    }

    private List<ConfigurationProperty> withPlaceholders() {
        Map<ConfigurationPropertyName, ConfigurationProperty> winners = new LinkedHashMap<>();
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (source instanceof IterableConfigurationPropertySource names) {
                names.forEach(name -> winners.computeIfAbsent(name, source::getConfigurationProperty));
            }
        }
        return winners.values().stream()
                .filter(each -> each.getValue() instanceof CharSequence text
                        && text.toString().contains("${"))
                .toList();
    }

    /** Returns the key that is set and most similar, which may be the key itself. */
    public Optional<String> nearest(String key) {
        return environment instanceof ConfigurableEnvironment configurable
                        && KEY.matcher(key).matches()
                ? NearestName.find(
                        key,
                        configurable.getPropertySources().stream()
                                .filter(EnumerablePropertySource.class::isInstance)
                                .flatMap(source ->
                                        Arrays.stream(((EnumerablePropertySource<?>) source).getPropertyNames()))
                                .filter(name -> KEY.matcher(name).matches())
                                .toList())
                : Optional.empty();
    }

    /** Returns sentences that name the property, the placeholder and a similar key. */
    public String describe(Unresolved found) {
        return "The property '" + found.property() + "' needs " + missing(found.key()) + "."
                + nearest(found.key())
                        .map(name -> " Did you mean '" + name + "'?")
                        .orElse("");
    }

    private static String missing(String key) {
        return (KEY.matcher(key).matches() ? "the placeholder ${" + key + "}" : "a placeholder")
                + ", whose key is not set";
    }

    /** Refuses the start, unless there are no descriptions. */
    public static void refuse(List<String> descriptions) {
        if (!descriptions.isEmpty()) {
            throw refusal(descriptions);
        }
    }

    static InvalidSupervisorSetupException refusal(List<String> descriptions) {
        return new InvalidSupervisorSetupException(String.join(System.lineSeparator(), descriptions), ADVICE);
    }

    /** Resolves the attributes of annotations as Spring does. Its exception names a similar key, and no values. */
    public static StringValueResolver explaining(StringValueResolver spring, ConfigurableListableBeanFactory beans) {
        return text -> {
            try {
                return spring.resolveStringValue(text);
            } catch (PlaceholderResolutionException e) {
                Placeholders placeholders = new Placeholders(beans.getBean(Environment.class));
                throw new IllegalArgumentException("it needs " + missing(e.getPlaceholder())
                        + placeholders
                                .nearest(e.getPlaceholder())
                                .map(name -> " (did you mean '" + name + "'?)")
                                .orElse(""));
            }
        };
    }

    /** The same for attributes that can also have expressions. */
    public static StringValueResolver explaining(ConfigurableListableBeanFactory beans) {
        return explaining(new EmbeddedValueResolver(beans), beans);
    }
}
