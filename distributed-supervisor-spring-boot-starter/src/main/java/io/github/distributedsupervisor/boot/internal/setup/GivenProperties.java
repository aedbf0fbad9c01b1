package io.github.distributedsupervisor.boot.internal.setup;

import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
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

    /** The same for one supervisor. A further supervisor also has the values of the first one. */
    public boolean has(String supervisor, String name) {
        // the name of the first supervisor need not be valid as a part of a property's name
        return has(name)
                || (ConfigurationPropertyName.isValid(supervisor) && has("supervisors." + supervisor + "." + name));
    }

    /** Returns an empty text for a property that is not set. */
    public String textOf(String name) {
        return Binder.get(environment)
                .bind(PropertyNames.PREFIX + "." + name, String.class)
                .orElseGet(() -> "")
                .strip();
    }
}
