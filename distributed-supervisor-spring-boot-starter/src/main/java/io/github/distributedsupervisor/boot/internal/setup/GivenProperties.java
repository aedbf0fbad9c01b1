package io.github.distributedsupervisor.boot.internal.setup;

import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Tells what the application itself has set, which a bound default does not show. Names are without the prefix. */
public record GivenProperties(Environment environment) {

    /** An empty value counts as not set. */
    public boolean has(String name) {
        return Binder.get(environment)
                .bind(
                        PropertyNames.PREFIX + "." + name,
                        Bindable.listOf(String.class),
                        new EmptyValues(BindHandler.DEFAULT, PropertyNames.ROOT, environment))
                .isBound();
    }

    /** Returns an empty text for a property that is not set. */
    public String textOf(String name) {
        return Binder.get(environment)
                .bind(PropertyNames.PREFIX + "." + name, String.class)
                .orElseGet(() -> "")
                .strip();
    }
}
