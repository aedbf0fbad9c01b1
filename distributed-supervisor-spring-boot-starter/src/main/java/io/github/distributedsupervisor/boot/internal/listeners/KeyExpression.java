package io.github.distributedsupervisor.boot.internal.listeners;

import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.bridge.KeyText;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.expression.BeanFactoryResolver;
import org.springframework.core.ResolvableType;
import org.springframework.expression.ExpressionException;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.CompoundExpression;
import org.springframework.expression.spel.ast.Indexer;
import org.springframework.expression.spel.ast.InlineList;
import org.springframework.expression.spel.ast.InlineMap;
import org.springframework.expression.spel.ast.MethodReference;
import org.springframework.expression.spel.ast.Projection;
import org.springframework.expression.spel.ast.PropertyOrFieldReference;
import org.springframework.expression.spel.ast.Selection;
import org.springframework.expression.spel.ast.VariableReference;
import org.springframework.expression.spel.standard.SpelExpression;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.expression.spel.support.StandardEvaluationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** The {@code key} of a listener. It is checked against the declared type of the event, and evaluated by each publisher. Any thread. */
final class KeyExpression {

    static final int LONGEST = 1_000;

    private final BeanListener listener;
    private final SpelExpression expression;

    /** The names under which the expression finds the event. */
    private final Set<String> variables = new HashSet<>(Set.of("event"));

    /** Keeps what reflection has found. */
    private final StandardEvaluationContext shared = new StandardEvaluationContext();

    /** Refuses an expression that cannot work. */
    KeyExpression(BeanListener listener, BeanFactory beans) {
        this.listener = listener;
        try {
            this.expression = new SpelExpressionParser().parseRaw(text());
        } catch (ExpressionException | IllegalArgumentException | IllegalStateException e) {
            throw invalid("it is no expression: " + e.getMessage());
        }
        variables.addAll(listener.variables());
        BeanListener.checkVariables(expression.getAST(), variables, this::invalid);
        shared.setBeanResolver(new BeanFactoryResolver(beans));
        Class<?> result = typeOf(expression.getAST(), eventType());
        if (result != null
                && Modifier.isFinal(result.getModifiers())
                && !result.isPrimitive()
                && !KeyText.isDeclaredBy(result)) {
            throw invalid("a " + result.getSimpleName() + " has no toString() of its own");
        }
    }

    private String text() {
        return listener.annotation().key();
    }

    private Class<?> eventType() {
        return listener.eventClass();
    }

    /**
     * Checks a part of the expression, and returns its type; null when only its value can tell.
     *
     * @param target the type that it is applied to
     */
    private @Nullable Class<?> typeOf(SpelNode node, @Nullable Class<?> target) {
        if (node instanceof CompoundExpression) {
            Class<?> type = target;
            for (int i = 0; i < node.getChildCount(); i++) {
                type = typeOf(node.getChild(i), type);
            }
            return type;
        }
        if (node instanceof VariableReference) {
            return node.toStringAST().equals("#this") ? null : eventType();
        }
        for (int i = 0; i < node.getChildCount(); i++) {
            boolean hasOtherRoot = node instanceof Projection || node instanceof Selection || node instanceof Indexer;
            boolean isMapKey =
                    node instanceof InlineMap && i % 2 == 0 && node.getChild(i) instanceof PropertyOrFieldReference;
            var unused = typeOf(node.getChild(i), hasOtherRoot || isMapKey ? null : eventType());
        }
        if (target == null || target == Object.class || target.isArray()) {
            return null;
        }
        Class<?> type = ClassUtils.resolvePrimitiveIfNecessary(target);
        if (node instanceof PropertyOrFieldReference property) {
            return typeOfProperty(type, property.getName());
        }
        if (node instanceof MethodReference call
                && methodsOf(type, call.getName()).findAny().isEmpty()) {
            throw invalid(type.getName() + " has no public method '" + call.getName() + "'");
        }
        return null;
    }

    private @Nullable Class<?> typeOfProperty(Class<?> type, String name) {
        String suffix = StringUtils.capitalize(name);
        Type found = Stream.concat(
                        Stream.of("get" + suffix, "get" + name, "is" + suffix, name)
                                .flatMap(getter -> methodsOf(type, getter))
                                .filter(getter -> getter.getParameterCount() == 0)
                                .sorted(Comparator.comparing(Method::isBridge))
                                .map(Method::getGenericReturnType),
                        Stream.of(type.getFields())
                                .filter(field -> field.getName().equals(name))
                                .map(Field::getGenericType))
                .findFirst()
                .orElseThrow(() -> invalid(type.getName() + " has no public property '" + name + "'"));
        return found instanceof TypeVariable<?>
                ? null
                : ResolvableType.forType(found).toClass();
    }

    private static Stream<Method> methodsOf(Class<?> type, String name) {
        return Stream.of(type, Object.class)
                .flatMap(each -> Stream.of(each.getMethods()))
                .filter(method -> method.getName().equals(name));
    }

    private InvalidSupervisorSetupException invalid(String why) {
        return listener.refusal(
                "has the invalid key '" + text() + "', because " + why,
                "Write an expression such as #event.customerId, with a property that the type of the parameter declares.");
    }

    /** Returns the key of an event. */
    KeyText of(Object event) {
        StandardEvaluationContext context = new StandardEvaluationContext(event);
        shared.applyDelegatesTo(context);
        variables.forEach(name -> context.setVariable(name, event));
        Object value;
        try {
            value = expression.getValue(context);
        } catch (RuntimeException e) {
            throw unusable("has failed: " + e.getMessage(), e);
        }
        if (value == null) {
            throw unusable("is null. Give the event a value, or the expression a default with ?:", null);
        }
        KeyText.flawOf(value).ifPresent(flaw -> {
            throw unusable("contains " + flaw, null);
        });
        SpelNode root = expression.getAST();
        KeyText key = KeyText.of(value, root instanceof InlineList || root instanceof InlineMap);
        if (key.text().length() > LONGEST) {
            throw unusable("has " + key.text().length() + " characters. Use an id with at most " + LONGEST, null);
        }
        return key;
    }

    private InvalidMessageException unusable(String why, @Nullable Throwable cause) {
        return new InvalidMessageException(
                "the event cannot be saved for the durable listener '"
                        + listener.annotation().value() + "', because its key " + text() + " " + why,
                cause);
    }
}
