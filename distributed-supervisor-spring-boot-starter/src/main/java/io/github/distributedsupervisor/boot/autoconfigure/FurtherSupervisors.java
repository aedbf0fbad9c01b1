package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.setup.EmptyValues;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.PropertyNames;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties.DeclaredChild;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.StreamSupport;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.core.env.Environment;

/**
 * Registers a bean for each further supervisor in the properties. The bean has the name of the supervisor and is
 * injected only where a {@code @Qualifier} names it.
 */
final class FurtherSupervisors implements BeanDefinitionRegistryPostProcessor {

    private static final String FURTHER = PropertyNames.PREFIX + ".supervisors";

    private final Environment environment;

    FurtherSupervisors(Environment environment) {
        this.environment = environment;
    }

    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        if (AotDetector.useGeneratedArtifacts()) {
            return; // the supervisors that were configured when the application was built are registered already
        }
        if (!anyIsConfigured()) {
            return; // binding all properties is slow
        }
        SupervisorProperties first = SupervisorProperties.bind(environment, BindHandler.DEFAULT);
        for (String name : first.supervisors().keySet()) {
            if (name.equals(first.name()) || registry.containsBeanDefinition(name)) {
                throw new InvalidSupervisorSetupException(
                        FURTHER + "." + name + " names a supervisor like "
                                + (name.equals(first.name()) ? "the first one." : "a bean that exists."),
                        "Choose another name.");
            }
            registry.registerBeanDefinition(name, definition(name));
        }
    }

    private boolean anyIsConfigured() {
        ConfigurationPropertyName further = ConfigurationPropertyName.of(FURTHER);
        return StreamSupport.stream(
                        ConfigurationPropertySources.get(environment).spliterator(), false)
                .anyMatch(source -> source.containsDescendantOf(further) == ConfigurationPropertyState.PRESENT);
    }

    private static RootBeanDefinition definition(String name) {
        RootBeanDefinition definition = new RootBeanDefinition(DistributedSupervisor.class);
        definition.setFactoryBeanName(SupervisorFactory.BEAN_NAME);
        definition.setFactoryMethodName("createFurther");
        definition.getConstructorArgumentValues().addIndexedArgumentValue(0, name);
        definition.setDestroyMethodName("close");
        definition.setDefaultCandidate(false);
        return definition;
    }

    /**
     * Returns the children that are declared for a further supervisor. Those of the first supervisor are not included.
     */
    static List<DeclaredChild> childrenOf(String name, Environment environment) {
        return Binder.get(environment)
                .bind(
                        FURTHER + "." + name + ".children",
                        Bindable.listOf(DeclaredChild.class),
                        new EmptyValues(BindHandler.DEFAULT, PropertyNames.ROOT, environment))
                .orElse(List.of());
    }

    /**
     * Returns the properties of a further supervisor. Properties that it does not set have the values of the first
     * supervisor.
     */
    static SupervisorProperties propertiesOf(String name, Environment environment) {
        List<ConfigurationPropertySource> sources = new ArrayList<>();
        for (String prefix : List.of(FURTHER + "." + name, PropertyNames.PREFIX)) {
            for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
                sources.add(source.withPrefix(prefix));
            }
        }
        return new Binder(sources, new PropertySourcesPlaceholdersResolver(environment))
                .bindOrCreate(
                        ConfigurationPropertyName.EMPTY,
                        Bindable.of(SupervisorProperties.class),
                        new EmptyValues(BindHandler.DEFAULT, ConfigurationPropertyName.EMPTY, environment));
    }
}
