package io.github.distributedsupervisor.boot.once;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.SimpleBeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.annotation.AnnotationBeanNameGenerator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.MethodMetadata;
import org.springframework.core.type.classreading.MetadataReader;

/** Finds the jobs that the application's classes have, but that a profile, a condition or a property turns off on this node. */
final class InactiveJobs {

    private static final String ANNOTATION = OncePerCluster.class.getName();

    private final ConfigurableListableBeanFactory beanFactory;
    private final List<Predicate<String>> names = new ArrayList<>();

    /**
     * Reads the class files of the application's packages, and loads no class.
     *
     * @param active the scheduled methods and listeners that this node can run
     */
    InactiveJobs(ConfigurableListableBeanFactory beanFactory, Set<Method> active) {
        this.beanFactory = beanFactory;
        Scanner scanner = new Scanner();
        scanner.setResourceLoader(new DefaultResourceLoader(beanFactory.getBeanClassLoader()));
        List<String> packages =
                AutoConfigurationPackages.has(beanFactory) ? AutoConfigurationPackages.get(beanFactory) : List.of();
        for (String name : packages) {
            for (BeanDefinition found : scanner.findCandidateComponents(name)) {
                add((AnnotatedBeanDefinition) found, active);
            }
        }
    }

    boolean has(String job) {
        return names.stream().anyMatch(each -> each.test(job));
    }

    private void add(AnnotatedBeanDefinition type, Set<Method> active) {
        AnnotationMetadata metadata = type.getMetadata();
        if (metadata.isAnnotated(ANNOTATION)) {
            String bean =
                    AnnotationBeanNameGenerator.INSTANCE.generateBeanName(type, new SimpleBeanDefinitionRegistry());
            add(metadata.getAnnotations().get(OncePerCluster.class), bean::equals);
        }
        for (MethodMetadata method : metadata.getAnnotatedMethods(ANNOTATION)) {
            String name = method.getMethodName();
            if (active.stream()
                    .anyMatch(each -> each.getName().equals(name)
                            && each.getDeclaringClass().getName().equals(metadata.getClassName()))) {
                continue; // under another name of its bean, it is a renamed job
            }
            // a class does not tell what its bean is called
            add(
                    method.getAnnotations().get(OncePerCluster.class),
                    method.isAnnotated(Bean.class.getName()) ? name::equals : job -> job.endsWith("." + name));
        }
    }

    private void add(MergedAnnotation<OncePerCluster> annotation, Predicate<String> isDefaultName) {
        String given;
        try {
            given = beanFactory.resolveEmbeddedValue(annotation.getString("value"));
        } catch (IllegalArgumentException e) {
            return; // only the nodes that have the job have the property for its name
        }
        names.add(given == null || given.isBlank() ? isDefaultName : given::equals);
    }

    /** Ignores the conditions of the classes. */
    private static final class Scanner extends ClassPathScanningCandidateComponentProvider {

        Scanner() {
            super(false);
        }

        @Override
        protected boolean isCandidateComponent(MetadataReader reader) {
            AnnotationMetadata metadata = reader.getAnnotationMetadata();
            return metadata.isAnnotated(ANNOTATION) || metadata.hasAnnotatedMethods(ANNOTATION);
        }

        @Override
        protected boolean isCandidateComponent(AnnotatedBeanDefinition definition) {
            return true;
        }
    }
}
