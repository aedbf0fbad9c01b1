package io.github.distributedsupervisor.boot.internal.children;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.stream.Stream;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;

/** Finds the methods that fill a cache under a key that is made of their arguments alone. */
final class CacheKeys {

    private static final String JCACHE = "javax.cache.annotation.";

    private CacheKeys() {}

    /** Whether a method reads or writes an entry under the default key. An eviction gives nobody a wrong value. */
    static boolean usesDefault(CacheOperationSource source, Class<?> type, Method method) {
        if (Modifier.isPrivate(method.getModifiers()) || Modifier.isStatic(method.getModifiers())) {
            return false; // no proxy intercepts it
        }
        Collection<CacheOperation> operations = source.getCacheOperations(method, type);
        return (operations != null && operations.stream().anyMatch(CacheKeys::lacksKey)) || usesDefaultOfJCache(method);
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
