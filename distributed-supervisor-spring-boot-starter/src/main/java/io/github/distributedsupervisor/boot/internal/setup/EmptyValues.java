package io.github.distributedsupervisor.boot.internal.setup;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.core.env.Environment;

/**
 * Gives an empty property its default, so that <code>${PEERS:}</code> means "not set". Removes empty and repeated
 * entries from lists, except from the arguments of a child, whose positions count.
 */
public final class EmptyValues extends AbstractBindHandler {

    private final ConfigurationPropertyName root;
    private final Environment environment;

    /** @param root other properties than those below this name are left alone */
    public EmptyValues(BindHandler parent, ConfigurationPropertyName root, Environment environment) {
        super(parent);
        this.root = root;
        this.environment = environment;
    }

    public static boolean isEmpty(ConfigurationProperty property, Environment environment) {
        return property.getValue() instanceof CharSequence text
                && environment.resolvePlaceholders(text.toString()).isBlank();
    }

    @Override
    public <T> @Nullable Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
        if (root.isAncestorOf(name) && !name.isLastElementIndexed() && isSetToEmpty(name, target, context)) {
            return null;
        }
        return super.onStart(name, target, context);
    }

    private boolean isSetToEmpty(ConfigurationPropertyName name, Bindable<?> target, BindContext context) {
        Class<?> type = target.getType().toClass();
        boolean merged = type.isRecord() || type == Map.class; // any other value comes from a single source
        boolean empty = false;
        for (ConfigurationPropertySource source : context.getSources()) {
            ConfigurationProperty property = source.getConfigurationProperty(name);
            if (property != null && !merged) {
                return isEmpty(property, environment);
            }
            if (source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT
                    && (merged || type == List.class)) {
                return false;
            }
            empty |= property != null && isEmpty(property, environment);
        }
        return empty;
    }

    @Override
    public @Nullable Object onSuccess(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
        Object bound = super.onSuccess(name, target, context, result);
        if (root.isAncestorOf(name)
                && bound instanceof List<?> list
                && target.getType().resolveGeneric(0) == String.class
                && !name.getLastElement(Form.UNIFORM).equals("args")) {
            boolean subjects = name.getLastElement(Form.UNIFORM).equals("allowednames"); // they contain commas
            List<String> entries = list.stream()
                    .flatMap(entry -> subjects
                            ? Stream.of(entry.toString())
                            : Stream.of(entry.toString().split(",", -1)))
                    .map(String::strip)
                    .filter(entry -> !entry.isEmpty())
                    .distinct()
                    .toList();
            return entries.isEmpty() ? null : entries;
        }
        return bound;
    }
}
