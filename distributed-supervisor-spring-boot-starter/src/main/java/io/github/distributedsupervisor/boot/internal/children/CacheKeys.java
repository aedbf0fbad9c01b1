package io.github.distributedsupervisor.boot.internal.children;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.expression.ParseException;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.CompoundExpression;
import org.springframework.expression.spel.standard.SpelExpressionParser;

/** Finds the methods of a class that read, write or evict a cache entry under a key that cannot contain the entity's id. */
final class CacheKeys {

    private static final String JCACHE = "javax.cache.annotation.";
    private static final Set<String> TARGET = Set.of("target", "getTarget()");
    private static final Set<String> CLASS = Set.of("class", "getClass()");

    private final CacheOperationSource source = new AnnotationCacheOperationSource(false);
    private final Class<?> type;

    CacheKeys(Class<?> type) {
        this.type = type;
    }

    boolean lacksId(Method method) {
        return !Modifier.isPrivate(method.getModifiers())
                && !Modifier.isStatic(method.getModifiers())
                && (Stream.ofNullable(source.getCacheOperations(method, type))
                                .flatMap(Collection::stream)
                                .anyMatch(CacheKeys::lacksId)
                        || usesDefaultOfJCache(method));
    }

    private static boolean lacksId(CacheOperation operation) {
        if (operation instanceof CacheEvictOperation eviction && eviction.isCacheWide()) {
            return false;
        }
        if (operation.getKey().isBlank()) {
            return operation.getKeyGenerator().isBlank();
        }
        try {
            return !usesTarget(
                    new SpelExpressionParser().parseRaw(operation.getKey()).getAST());
        } catch (ParseException e) {
            return true;
        }
    }

    /** The property {@code target} of an argument is not the entity, and neither is the entity's class. */
    private static boolean usesTarget(SpelNode node) {
        if (!(node instanceof CompoundExpression)) {
            return isIn(TARGET, node) || childrenOf(node).anyMatch(CacheKeys::usesTarget);
        }
        int first = isIn(Set.of("#root", "#this"), node.getChild(0)) ? 1 : 0;
        if (isIn(TARGET, node.getChild(first))) {
            return first + 1 == node.getChildCount() || !isIn(CLASS, node.getChild(first + 1));
        }
        return childrenOf(node).filter(step -> !isIn(TARGET, step)).anyMatch(CacheKeys::usesTarget);
    }

    private static boolean isIn(Set<String> texts, SpelNode node) {
        return texts.contains(node.toStringAST().replace("?.", ""));
    }

    private static Stream<SpelNode> childrenOf(SpelNode node) {
        return IntStream.range(0, node.getChildCount()).mapToObj(node::getChild);
    }

    private static boolean usesDefaultOfJCache(Method method) {
        MergedAnnotations annotations = MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
        return Stream.of("CacheResult", "CachePut", "CacheRemove")
                .map(name -> annotations.get(JCACHE + name))
                .anyMatch(annotation -> annotation.getSource() instanceof Method annotated
                        && !namesGenerator(annotation)
                        && !namesGenerator(MergedAnnotations.from(annotated.getDeclaringClass())
                                .get(JCACHE + "CacheDefaults")));
    }

    private static boolean namesGenerator(MergedAnnotation<?> annotation) {
        return annotation.isPresent() && annotation.hasNonDefaultValue("cacheKeyGenerator");
    }
}
