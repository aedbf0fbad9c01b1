package io.github.distributedsupervisor.boot.applications;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Starts applications with scheduling that form a cluster on a database of their own, and closes them after the test. */
public final class Applications implements AfterEachCallback {

    private final String cluster = UUID.randomUUID().toString();
    private final int port = 23_000 + 10 * ThreadLocalRandom.current().nextInt(900);
    private final List<ConfigurableApplicationContext> started = new ArrayList<>();
    private final Map<String, Object> variables = new LinkedHashMap<>();

    /** Sets a variable in the environment of the applications that are started from now on. */
    public Applications variable(String name, String value) {
        variables.put(name, value);
        return this;
    }

    /** Returns the first port that the applications try. */
    public int port() {
        return port;
    }

    /** Starts an application with the supervisor, or as plain Spring without it. */
    public ConfigurableApplicationContext start(boolean supervised, Class<?> beans, String... properties) {
        List<String> all = new ArrayList<>(List.of(properties));
        all.add("distributed-supervisor.enabled=" + supervised);
        return start(beans, all.toArray(String[]::new));
    }

    /** Starts an application without beans of its own. */
    public ConfigurableApplicationContext start(String... properties) {
        return start(Base.class, properties);
    }

    /** Starts an application. Each property has the form {@code name=value}. */
    public ConfigurableApplicationContext start(Class<?> beans, String... properties) {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("distributed-supervisor.cluster.name", cluster);
        values.put("distributed-supervisor.cluster.port", port);
        values.put("spring.datasource.url", "jdbc:h2:mem:" + cluster + ";DB_CLOSE_DELAY=-1");
        for (String property : properties) {
            int equals = property.indexOf('=');
            values.put(property.substring(0, equals), property.substring(equals + 1));
        }
        StandardEnvironment environment = new StandardEnvironment();
        String system = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment
                .getPropertySources()
                .replace(system, new SystemEnvironmentPropertySource(system, new LinkedHashMap<>(variables)));
        environment.getPropertySources().addAfter(system, new MapPropertySource("test", values));
        ConfigurableApplicationContext context = new SpringApplicationBuilder(Base.class, beans)
                .environment(environment)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .registerShutdownHook(false)
                .run();
        started.add(0, context);
        return context;
    }

    @Override
    public void afterEach(ExtensionContext test) {
        started.forEach(ConfigurableApplicationContext::close);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableScheduling
    static class Base {}
}
