package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.boot.internal.setup.Placeholders;
import io.github.distributedsupervisor.boot.internal.setup.Placeholders.Unresolved;
import io.github.distributedsupervisor.internal.support.LogText;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.core.env.Environment;
import org.springframework.util.ReflectionUtils;

/**
 * Finds placeholders in the arguments and nodes of {@link ChildSpec} beans. They come from the application's own
 * properties, which Spring Boot binds with a missing placeholder as text, or from code, where nothing resolves them.
 */
final class SpecPlaceholders {

    private static final Logger LOGGER = LogText.logger(SpecPlaceholders.class);
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^${}:]{1,100})[}:]");
    private static final int MOST_OBJECTS_OF_A_SPEC = 100_000;

    private SpecPlaceholders() {}

    static void check(Map<String, Collection<ChildSpec>> beans, Environment environment) {
        Placeholders placeholders = new Placeholders(environment);
        List<String> unresolved = new ArrayList<>();
        beans.forEach((bean, specs) -> {
            Set<String> texts = new TreeSet<>();
            specs.forEach(spec -> addTextsWithPlaceholders(spec, texts));
            if (!texts.isEmpty()) {
                List<Unresolved> sources = placeholders.all().stream()
                        .filter(property -> texts.stream().anyMatch(property::isSourceOf))
                        .toList();
                sources.forEach(property -> unresolved.add("The ChildSpec bean '" + bean
                        + "' has a placeholder in its arguments or node. " + placeholders.describe(property)));
                texts.stream()
                        .flatMap(text -> PLACEHOLDER.matcher(text).results())
                        .map(match -> match.group(1))
                        .distinct()
                        .filter(key -> sources.stream()
                                .noneMatch(property -> property.key().equals(key)))
                        .forEach(key -> warnIfMeantAsProperty(bean, key, placeholders));
            }
        });
        Placeholders.refuse(unresolved);
    }

    /** Only a warning, because the text may be a template, and code has no escape. */
    private static void warnIfMeantAsProperty(String bean, String key, Placeholders placeholders) {
        if (key.contains(".") && !placeholders.isEscaped(key)) {
            placeholders
                    .nearest(key)
                    .ifPresent(property -> LOGGER.warn(
                            "The ChildSpec bean '{}' has the text ${{}} in its arguments or node. Placeholders in code"
                                    + " are not resolved. If you mean the property '{}', inject it with @Value.",
                            bean,
                            key,
                            property));
        }
    }

    private static void addTextsWithPlaceholders(ChildSpec spec, Set<String> texts) {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<@Nullable Object> open = new ArrayList<>(spec.arguments());
        spec.pin().ifPresent(pin -> open.add(pin.node()));
        while (!open.isEmpty() && seen.size() < MOST_OBJECTS_OF_A_SPEC) {
            Object value = open.remove(open.size() - 1);
            if (value instanceof String text && text.contains("${")) {
                texts.add(text);
            } else if (value != null && seen.add(value)) {
                addParts(value, open);
            }
        }
    }

    /** Calls no code of the application or of other libraries, whose collections may load their elements. */
    private static void addParts(Object value, List<@Nullable Object> parts) {
        if (value instanceof Object[] array) {
            parts.addAll(Arrays.asList(array));
        } else if (!value.getClass().getName().startsWith("java.")) {
            ReflectionUtils.doWithFields(
                    value.getClass(),
                    field -> parts.add(field.get(value)),
                    field -> !Modifier.isStatic(field.getModifiers())
                            && !Modifier.isTransient(field.getModifiers())
                            && field.trySetAccessible());
        } else if (value instanceof Collection<?> collection) {
            parts.addAll(collection);
        } else if (value instanceof Map<?, ?> map) {
            parts.addAll(map.keySet());
            parts.addAll(map.values());
        } else if (value instanceof Optional<?> optional) {
            optional.ifPresent(parts::add);
        }
    }
}
