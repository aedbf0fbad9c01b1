package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.core.type.MethodMetadata;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.util.ClassUtils;

/**
 * Registers each class with {@link SupervisedEntity} or {@link SupervisedChild} in the packages of the application as a prototype bean, unless the
 * application already has a bean of that class. Excludes children from injection.
 */
final class SupervisedChildRegistrar implements BeanDefinitionRegistryPostProcessor {

    private final Environment environment;
    private final ResourceLoader resourceLoader;

    SupervisedChildRegistrar(Environment environment, ResourceLoader resourceLoader) {
        this.environment = environment;
        this.resourceLoader = resourceLoader;
    }

    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        if (!(registry instanceof ConfigurableListableBeanFactory beanFactory)
                || !AutoConfigurationPackages.has(beanFactory)) {
            return;
        }
        ClassPathScanningCandidateComponentProvider scanner = new Scanner(environment);
        scanner.setResourceLoader(resourceLoader);
        scanner.addIncludeFilter(new AnnotationTypeFilter(SupervisedChild.class, false));
        scanner.addIncludeFilter(new AnnotationTypeFilter(SupervisedEntity.class, false));
        Set<String> known = classesOfBeans(registry);
        List<String> packages = AutoConfigurationPackages.get(beanFactory);
        for (String basePackage : packages) {
            for (BeanDefinition candidate : scanner.findCandidateComponents(basePackage)) {
                String className = candidate.getBeanClassName();
                if (className != null && known.add(className)) {
                    register(registry, candidate, className);
                }
            }
        }
    }

    /** Throws an exception for inner classes, which Spring would ignore silently. */
    private static final class Scanner extends ClassPathScanningCandidateComponentProvider {

        Scanner(Environment environment) {
            super(false, environment);
        }

        @Override
        protected boolean isCandidateComponent(AnnotatedBeanDefinition definition) {
            if (!definition.getMetadata().isIndependent()) {
                throw new InvalidSupervisorSetupException(
                        "The class " + definition.getBeanClassName()
                                + " has @Supervised"
                                + (definition.getMetadata().hasAnnotation(SupervisedEntity.class.getName())
                                        ? "Entity"
                                        : "Child")
                                + " but is an inner class: it cannot be made without an object of"
                                + " the class around it.",
                        "Make the class static, or move it into a file of its own.");
            }
            return super.isCandidateComponent(definition);
        }
    }

    private void register(BeanDefinitionRegistry registry, BeanDefinition candidate, String className) {
        Class<?> type = ClassUtils.resolveClassName(className, resourceLoader.getClassLoader());
        if (!Child.class.isAssignableFrom(type)) {
            throw new InvalidSupervisorSetupException(
                    "The class " + className + " has "
                            + ChildClass.of(type).declared().annotation() + " but does not implement "
                            + Child.class.getName() + ".",
                    "Let the class implement Child or extend EntityChild, or remove the annotation.");
        }
        candidate.setScope(BeanDefinition.SCOPE_PROTOTYPE);
        candidate.setLazyInit(true);
        registry.registerBeanDefinition(className, candidate);
    }

    /**
     * Excludes children from injection. An injected child would be a second instance without supervision; call children
     * by their names instead.
     */
    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beanFactory) {
        for (String name : beanFactory.getBeanNamesForType(Child.class, true, false)) {
            if (beanFactory.containsBeanDefinition(name) && beanFactory.isPrototype(name)) {
                beanFactory.getBeanDefinition(name).setAutowireCandidate(false);
            }
        }
    }

    private static Set<String> classesOfBeans(BeanDefinitionRegistry registry) {
        Set<String> classes = new HashSet<>();
        for (String name : registry.getBeanDefinitionNames()) {
            String className = classOf(registry.getBeanDefinition(name));
            if (className != null) {
                classes.add(className);
            }
        }
        return classes;
    }

    private static @Nullable String classOf(BeanDefinition definition) {
        if (definition instanceof AnnotatedBeanDefinition annotated) {
            MethodMetadata factoryMethod = annotated.getFactoryMethodMetadata();
            if (factoryMethod != null) {
                return factoryMethod.getReturnTypeName();
            }
        }
        return definition.getBeanClassName();
    }
}
