package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.setup.UnresolvedProperties;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Brings the settings into the form that Spring Boot understands, before any condition or bean reads them. */
final class SettingsInitializer implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    /** The properties that conditions read, with their defaults. */
    private static final Map<String, Boolean> SWITCHES =
            Map.of("distributed-supervisor.enabled", true, "distributed-supervisor.console.enabled", false);

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        SpringBootVersions.requireSupported();
        ConfigurableEnvironment environment = context.getEnvironment();
        EnvironmentVariables.of(environment).forEach(EnvironmentVariables::addAsProperties);
        spellOutSwitches(environment);
        rankStandby(environment);
    }

    /** Spring Boot ignores a health status that is not in its order, so a standby would show as UP. */
    private static void rankStandby(ConfigurableEnvironment environment) {
        Map<String, Object> order =
                Map.of("management.endpoint.health.status.order", "DOWN,OUT_OF_SERVICE,STANDBY,UP,UNKNOWN");
        environment.getPropertySources().addLast(new MapPropertySource("healthOfDistributedSupervisor", order));
    }

    /** A condition takes each text other than "true" for false, also "yes", "on", an empty text and a typo. */
    private static void spellOutSwitches(ConfigurableEnvironment environment) {
        Binder binder = Binder.get(environment);
        BindHandler explaining = UnresolvedProperties.explainingFailures(BindHandler.DEFAULT, environment);
        Map<String, Object> spelled = new LinkedHashMap<>();
        SWITCHES.forEach((name, usual) -> binder.bind(name, String.class).ifBound(text -> {
            if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
                spelled.put(
                        name,
                        text.isBlank()
                                ? usual
                                : binder.bind(name, Bindable.of(Boolean.class), explaining)
                                        .get());
            }
        }));
        if (!spelled.isEmpty()) {
            environment
                    .getPropertySources()
                    .addFirst(new MapPropertySource("switchesOfDistributedSupervisor", spelled));
        }
    }
}
