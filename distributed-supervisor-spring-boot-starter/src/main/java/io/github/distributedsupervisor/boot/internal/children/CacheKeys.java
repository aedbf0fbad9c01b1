package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.internal.turn.classes.IdReaders;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.KotlinDetector;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.expression.ParseException;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.CompoundExpression;
import org.springframework.expression.spel.ast.MethodReference;
import org.springframework.expression.spel.ast.PropertyOrFieldReference;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.util.StringUtils;

/** Finds the methods of a class that read, write or evict a cache entry under a key that may be another call's. */
final class CacheKeys {

    private static final String JCACHE = "javax.cache.annotation.";
    private static final Set<String> TARGET = Set.of("target", "getTarget()");
    private static final Set<String> KEEPING = Set.of("concat", "toString");

    private final CacheOperationSource source = new AnnotationCacheOperationSource(false);
    private final Class<?> type;

    private final boolean withTenant;

    /** @param withTenant whether a key needs the tenant too */
    CacheKeys(Class<?> type, boolean withTenant) {
        this.withTenant = withTenant;
        this.type = type;
    }

    /** A key generator that an annotation names is taken to be written for the entity. The default one is not. */
    boolean lacksId(Method method) {
        return operationsOf(method).anyMatch(this::lacksId)
                || (isIntercepted(method) && usesDefaultKeyOfJCache(method));
    }

    /** Only a method that reads the cache needs its arguments. One that decides whether to cache at all counts as used. */
    boolean lacksArgument(Method method) {
        return operationsOf(method)
                .anyMatch(operation -> operation instanceof CacheableOperation read
                        && !read.getKey().isBlank()
                        && !namesEachArgument(
                                read.getKey() + " " + read.getCondition() + " " + read.getUnless(), method));
    }

    private Stream<CacheOperation> operationsOf(Method method) {
        return isIntercepted(method)
                ? Stream.ofNullable(source.getCacheOperations(method, type)).flatMap(Collection::stream)
                : Stream.empty();
    }

    private static boolean isIntercepted(Method method) {
        return !Modifier.isPrivate(method.getModifiers()) && !Modifier.isStatic(method.getModifiers());
    }

    private static boolean namesEachArgument(String expressions, Method method) {
        var names = new DefaultParameterNameDiscoverer().getParameterNames(method);
        int count = method.getParameterCount() - (KotlinDetector.isSuspendingFunction(method) ? 1 : 0);
        return IntStream.range(0, count).allMatch(i -> {
            String name = names != null && i < names.length ? "|" + Pattern.quote(String.valueOf(names[i])) : "";
            return Pattern.compile("#([ap]" + i + name + ")(?![\\w$])|(?<![#\\w])(args\\b|getArgs\\(\\))(\\[" + i
                            + "]|(?!\\[))")
                    .matcher(expressions)
                    .find();
        });
    }

    private boolean lacksId(CacheOperation operation) {
        if (operation instanceof CacheEvictOperation eviction && eviction.isCacheWide()) {
            return false;
        }
        if (operation.getKey().isBlank()) {
            return operation.getKeyGenerator().isBlank();
        }
        try {
            List<List<SpelNode>> paths = pathsFromTarget(new SpelExpressionParser()
                            .parseRaw(operation.getKey())
                            .getAST())
                    .toList();
            return paths.stream().noneMatch(this::givesId)
                    || paths.stream()
                            .anyMatch(path -> isIn(Set.of("id()"), path.get(0))
                                    && methodsOf(path.get(0)).findAny().isEmpty());
        } catch (ParseException e) {
            return true;
        }
    }

    /** The steps that follow each {@code target}. The property {@code target} of an argument is not the entity. */
    private static Stream<List<SpelNode>> pathsFromTarget(SpelNode node) {
        Stream<List<SpelNode>> nested = childrenOf(node).flatMap(CacheKeys::pathsFromTarget);
        if (!(node instanceof CompoundExpression)) {
            return nested;
        }
        int first = isIn(Set.of("#root", "#this"), node.getChild(0)) ? 1 : 0;
        return isIn(TARGET, node.getChild(first)) && first + 1 < node.getChildCount()
                ? Stream.concat(Stream.of(childrenOf(node).skip(first + 1L).toList()), nested)
                : nested;
    }

    private boolean givesId(List<SpelNode> path) {
        return methodsOf(path.get(0)).anyMatch(new IdReaders(type, withTenant)::include)
                && path.stream()
                        .skip(1)
                        .allMatch(step -> step instanceof MethodReference call && KEEPING.contains(call.getName()));
    }

    /** The methods of the entity that a step may call, which are only the public ones. */
    private Stream<Method> methodsOf(SpelNode step) {
        List<String> names = step instanceof PropertyOrFieldReference property
                ? List.of(property.getName(), "get" + StringUtils.capitalize(property.getName()))
                : step instanceof MethodReference call ? List.of(call.getName()) : List.of();
        return Stream.of(type.getMethods())
                .filter(method -> names.contains(method.getName()))
                .filter(method -> method.isVarArgs() || method.getParameterCount() == step.getChildCount());
    }

    private static boolean isIn(Set<String> texts, SpelNode node) {
        return texts.contains(node.toStringAST().replace("?.", ""));
    }

    private static Stream<SpelNode> childrenOf(SpelNode node) {
        return IntStream.range(0, node.getChildCount()).mapToObj(node::getChild);
    }

    private static boolean usesDefaultKeyOfJCache(Method method) {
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
