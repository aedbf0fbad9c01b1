package io.github.distributedsupervisor.boot.internal.setup;

import io.github.distributedsupervisor.boot.internal.setup.Placeholders.Unresolved;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;

/** Refuses each of the {@link SupervisorProperties} that is bound with a placeholder as its text. This happens while
 * their bean is bound: all sources of properties exist by then, and the node has not joined a cluster.
 */
public final class UnresolvedProperties extends AbstractBindHandler {

    private final Placeholders placeholders;
    private final List<Unresolved> found = new ArrayList<>();

    public UnresolvedProperties(BindHandler parent, Environment environment) {
        super(explainingFailures(parent, environment));
        this.placeholders = new Placeholders(environment);
    }

    /** Names the placeholder when it has made a value invalid, such as a duration. */
    public static BindHandler explainingFailures(BindHandler parent, Environment environment) {
        return new AbstractBindHandler(parent) {

            @Override
            public @Nullable Object onFailure(
                    ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error)
                    throws Exception {
                if (PropertyNames.ROOT.equals(name) || PropertyNames.ROOT.isAncestorOf(name)) {
                    Placeholders placeholders = new Placeholders(environment);
                    List<String> causes = placeholders.all().stream()
                            .filter(each -> name.equals(each.property()) || name.isAncestorOf(each.property()))
                            .filter(each -> isCause(each, error))
                            .map(placeholders::describe)
                            .toList();
                    if (!causes.isEmpty()) {
                        throw Placeholders.refusal(causes); // without the error, which has the value
                    }
                }
                return super.onFailure(name, target, context, error);
            }
        };
    }

    private static boolean isCause(Unresolved placeholder, @Nullable Throwable error) {
        return error != null
                && !(error instanceof InvalidSupervisorSetupException)
                && (placeholder.isIn(String.valueOf(error.getMessage())) || isCause(placeholder, error.getCause()));
    }

    @Override
    public @Nullable Object onSuccess(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
        ConfigurationProperty property = context.getConfigurationProperty();
        if (PropertyNames.ROOT.isAncestorOf(name)
                && property != null
                && property.getName().equals(name)) {
            // the binder can have more sources than the environment
            placeholders
                    .of(property)
                    .filter(each -> each.isIn(result.toString()))
                    .ifPresent(found::add);
        }
        return super.onSuccess(name, target, context, result);
    }

    @Override
    public void onFinish(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, @Nullable Object result)
            throws Exception {
        if (result instanceof SupervisorProperties && PropertyNames.ROOT.equals(name)) {
            Placeholders.refuse(found.stream().map(placeholders::describe).toList());
        }
        super.onFinish(name, target, context, result);
    }
}
