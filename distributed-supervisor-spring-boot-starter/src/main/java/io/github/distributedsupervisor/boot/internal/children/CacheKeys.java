package io.github.distributedsupervisor.boot.internal.children;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;

/** Finds the methods that fill a cache under a key that is made of their arguments alone. */
final class CacheKeys {

    private static final String JCACHE = "javax.cache.annotation.";

    /** The parts of an expression that refer to the entity, a bean or a class. */
    private static final Pattern BEYOND_ARGUMENTS = Pattern.compile("(?<![#\\w])(target\\b|getTarget\\(|T\\(|@)");

    private CacheKeys() {}

    /** Whether a method reads or writes an entry under the default key. An eviction gives nobody a wrong value. */
    static boolean usesDefault(CacheOperationSource source, Class<?> type, Method method) {
        return isIntercepted(method)
                && (operationsOf(source, type, method).anyMatch(CacheKeys::lacksKey) || usesDefaultOfJCache(method));
    }

    /** Whether a method reads an entry under an expression that cannot reach the entity's id. */
    static boolean omitsId(CacheOperationSource source, Class<?> type, Method method) {
        return isIntercepted(method)
                && operationsOf(source, type, method)
                        .filter(CacheableOperation.class::isInstance)
                        .map(CacheOperation::getKey)
                        .anyMatch(key ->
                                !key.isBlank() && !BEYOND_ARGUMENTS.matcher(key).find());
    }

    private static boolean isIntercepted(Method method) {
        return !Modifier.isPrivate(method.getModifiers()) && !Modifier.isStatic(method.getModifiers());
    }

    private static Stream<CacheOperation> operationsOf(CacheOperationSource source, Class<?> type, Method method) {
        return Stream.ofNullable(source.getCacheOperations(method, type)).flatMap(Collection::stream);
    }

    private static boolean lacksKey(CacheOperation operation) {
        return !(operation instanceof CacheEvictOperation)
                && operation.getKey().isBlank()
                && operation.getKeyGenerator().isBlank();
    }

    private static boolean usesDefaultOfJCache(Method method) {
        MergedAnnotations annotations = MergedAnnotations.from(method);
        return Stream.of(JCACHE + "CacheResult", JCACHE + "CachePut")
                        .anyMatch(name -> annotations.isPresent(name) && !namesGenerator(annotations.get(name)))
                && !namesGenerator(
                        MergedAnnotations.from(method.getDeclaringClass()).get(JCACHE + "CacheDefaults"));
    }

    private static boolean namesGenerator(MergedAnnotation<?> annotation) {
        return annotation.isPresent() && annotation.hasNonDefaultValue("cacheKeyGenerator");
    }
}
