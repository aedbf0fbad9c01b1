package io.github.distributedsupervisor.boot.internal.children;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.QualifierAnnotationAutowireCandidateResolver;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils;

/** Tries the {@code @Value} annotations of a class without creating an object. */
final class InjectedValues {

    /** Spring Boot sets these properties, such as {@code local.server.port}, only when its servers have started. */
    private static final Pattern LATE_PROPERTY = Pattern.compile("placeholder 'local\\.[\\w.]+\\.port'");

    private InjectedValues() {}

    /** Throws Spring's exception for a property that is missing or has the wrong type. Evaluates no expression. */
    static void resolveAll(Class<?> type, ConfigurableListableBeanFactory beans) {
        var annotations = new QualifierAnnotationAutowireCandidateResolver();
        for (DependencyDescriptor point : injectionPointsOf(type)) {
            if (annotations.getSuggestedValue(point) instanceof String text
                    && !ObjectFactory.class.isAssignableFrom(point.getDependencyType())) {
                resolve(text, point, beans);
            }
        }
    }

    private static void resolve(String text, DependencyDescriptor point, ConfigurableListableBeanFactory beans) {
        try {
            if (!String.valueOf(beans.resolveEmbeddedValue(text)).contains("#{")) {
                beans.resolveDependency(point, null);
            }
        } catch (IllegalArgumentException e) {
            if (!LATE_PROPERTY.matcher(String.valueOf(e.getMessage())).find()) {
                throw e;
            }
        }
    }

    private static List<DependencyDescriptor> injectionPointsOf(Class<?> type) {
        List<DependencyDescriptor> points = new ArrayList<>();
        ReflectionUtils.doWithFields(
                type,
                field -> points.add(new DependencyDescriptor(field, true)),
                field -> !Modifier.isStatic(field.getModifiers()));
        Constructor<?>[] constructors = type.getDeclaredConstructors();
        for (Constructor<?> constructor : constructors) {
            if (constructors.length == 1 || isInjected(constructor)) {
                addParameters(constructor, points);
            }
        }
        for (Method method : ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS)) {
            if (!Modifier.isStatic(method.getModifiers()) && isInjected(method)) {
                addParameters(method, points);
            }
        }
        points.forEach(point -> point.setContainingClass(type));
        return points;
    }

    private static boolean isInjected(Executable code) {
        Autowired autowired = AnnotatedElementUtils.getMergedAnnotation(code, Autowired.class);
        return autowired != null ? autowired.required() : AnnotatedElementUtils.isAnnotated(code, Value.class);
    }

    private static void addParameters(Executable code, List<DependencyDescriptor> points) {
        for (int i = 0; i < code.getParameterCount(); i++) {
            points.add(new DependencyDescriptor(MethodParameter.forExecutable(code, i), true));
        }
    }
}
