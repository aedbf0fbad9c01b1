package io.github.distributedsupervisor.boot.internal.threadlocals;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** The packages that an application declares as its own. */
public record ApplicationPackages(List<String> names) {

    /** Those of its main class. */
    public static ApplicationPackages of(ConfigurableListableBeanFactory beanFactory) {
        List<String> packages = new ArrayList<>();
        if (AutoConfigurationPackages.has(beanFactory)) {
            packages.addAll(AutoConfigurationPackages.get(beanFactory));
        }
        // A module test of Spring Modulith narrows those packages to its module, which also uses the values of others.
        classesOfBeans(beanFactory)
                .filter(type -> type.isAnnotated(SpringBootApplication.class.getName())
                        && !type.hasAnnotation(AutoConfigurationPackage.class.getName()))
                .forEach(type -> packages.add(ClassUtils.getPackageName(type.getClassName())));
        return new ApplicationPackages(
                packages.stream().filter(StringUtils::hasText).distinct().toList());
    }

    /** Also those that its configuration classes scan for components. */
    public static ApplicationPackages withScanned(ConfigurableListableBeanFactory beanFactory) {
        ApplicationPackages main = of(beanFactory);
        Set<String> packages = new LinkedHashSet<>(main.names);
        classesOfBeans(beanFactory)
                .filter(type -> main.contain(type.getClassName()))
                .flatMap(type -> type.getAnnotations().stream(ComponentScan.class))
                .forEach(scan -> packages.addAll(packagesOf(scan, beanFactory)));
        return new ApplicationPackages(
                packages.stream().filter(StringUtils::hasText).toList());
    }

    private static List<String> packagesOf(
            MergedAnnotation<ComponentScan> scan, ConfigurableListableBeanFactory beanFactory) {
        List<String> packages = new ArrayList<>();
        for (String text : scan.getStringArray("basePackages")) {
            packages.addAll(
                    List.of(StringUtils.tokenizeToStringArray(beanFactory.resolveEmbeddedValue(text), ",; \t\n")));
        }
        for (String type : scan.getStringArray("basePackageClasses")) {
            packages.add(ClassUtils.getPackageName(type));
        }
        return packages;
    }

    private static Stream<AnnotationMetadata> classesOfBeans(ConfigurableListableBeanFactory beanFactory) {
        return Stream.of(beanFactory.getBeanDefinitionNames())
                .map(beanFactory::getBeanDefinition)
                .filter(AnnotatedBeanDefinition.class::isInstance)
                .map(AnnotatedBeanDefinition.class::cast)
                .filter(bean -> bean.getFactoryMethodMetadata() == null)
                .map(AnnotatedBeanDefinition::getMetadata);
    }

    /** Whether the class is in one of the packages, or below it. */
    public boolean contain(String className) {
        return names.stream().anyMatch(name -> className.startsWith(name + "."));
    }
}
