package io.github.distributedsupervisor.boot.internal.listeners;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.FormerName;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.delivery.ListenerType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.EventObject;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.expression.ExpressionException;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.VariableReference;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ReflectionUtils;

/** A method with {@link DurableEventListener}. */
public record BeanListener(
        String beanName,
        Class<?> beanClass,
        Method method,
        DurableEventListener annotation,
        Supplier<Object> instance,
        List<String> names)
        implements DurableListener {

    private static final Pattern RATE = Pattern.compile("([1-9]\\d{0,8}) */ *([1-9]\\d{0,3})?(ms|s|m|h|d)");
    private static final int MOST_AT_ONCE = 1_000;
    private static final int UNSET = -1;
    private static final int ON_EACH_NODE = 4;
    private static final Duration MAX_TIMEOUT = Duration.ofDays(7);
    private static final List<Class<?>> NO_VALUES = List.of(
            AutoCloseable.class,
            Thread.class,
            Future.class,
            Executor.class,
            Runnable.class,
            Function.class,
            Supplier.class,
            Consumer.class);

    /** Returns none if the methods of the class name a missing class, because Spring then ignores them too. */
    static List<BeanListener> allOf(String beanName, Class<?> type, Supplier<Object> instance) {
        MethodIntrospector.MetadataLookup<DurableEventListener> lookup =
                method -> AnnotatedElementUtils.findMergedAnnotation(method, DurableEventListener.class);
        try {
            return MethodIntrospector.selectMethods(type, lookup).entrySet().stream()
                    .map(each -> new BeanListener(beanName, type, each.getKey(), each.getValue(), instance))
                    .toList();
        } catch (IllegalStateException | LinkageError e) {
            return List.of();
        }
    }

    BeanListener(
            String beanName,
            Class<?> beanClass,
            Method method,
            DurableEventListener annotation,
            Supplier<Object> instance) {
        this(beanName, beanClass, method, annotation, instance, namesOf(method, annotation));
    }

    private static List<String> namesOf(Method method, DurableEventListener annotation) {
        FormerName former = AnnotatedElementUtils.findMergedAnnotation(method, FormerName.class);
        return Stream.concat(Stream.of(annotation.value()), former == null ? Stream.empty() : Stream.of(former.value()))
                .toList();
    }

    /** The package that its parameter allows for messages. Empty for a class of the JDK. */
    Optional<String> eventPackage() {
        return Optional.of(eventClass().getPackageName()).filter(name -> !name.startsWith("java."));
    }

    @Override
    public int batchSize() {
        return annotation.batchSize();
    }

    @Override
    public Class<?> eventClass() {
        return batchSize() > 0 ? eventType().toClass() : method.getParameterTypes()[0];
    }

    ResolvableType eventType() {
        ResolvableType parameter = ResolvableType.forMethodParameter(method, 0, beanClass);
        return batchSize() > 0 ? parameter.getGeneric() : parameter;
    }

    @Override
    public int concurrencyPerKey() {
        return annotation.key().isEmpty() ? 0 : annotation.concurrencyPerKey();
    }

    @Override
    public Object bean() {
        return instance.get();
    }

    @Override
    public @Nullable Object invoke(Object bean, Object event) throws Throwable {
        return AopUtils.invokeJoinpointUsingReflection(
                bean, AopUtils.selectInvocableMethod(method, bean.getClass()), new Object[] {event});
    }

    void check() {
        if (method.getReturnType() != void.class
                || method.getParameterCount() != 1
                || method.getParameterTypes()[0].isPrimitive()) {
            throw refusal(
                    "must take one event and return void, because nobody would get a result",
                    "Let it finish its work before it returns, and publish further events itself.");
        }
        if (MergedAnnotations.from(method).stream(EventListener.class).count() > 1) {
            throw refusal("has another listener annotation too", "Keep only @DurableEventListener.");
        }
        if (AnnotatedElementUtils.hasAnnotation(method, Async.class)
                || AnnotatedElementUtils.hasAnnotation(beanClass, Async.class)) {
            throw refusal(
                    "has @Async, so its event would be deleted before it is handled",
                    "Remove @Async. The method runs on another thread anyway.");
        }
        for (String name : names()) {
            try {
                EntityName.of(name, ID);
            } catch (IllegalArgumentException e) {
                throw refusal("has the invalid name '" + name + "'", "Use only the characters A-Z a-z 0-9 . _ @ -.");
            }
        }
        int perKey = annotation.concurrencyPerKey();
        if (perKey < 1
                || perKey > MOST_AT_ONCE
                || (perKey > 1 && annotation.key().isEmpty())) {
            throw refusal(
                    "has the concurrencyPerKey " + perKey,
                    "Choose one from 1 to " + MOST_AT_ONCE + ", and give the listener a key.");
        }
        checkBatch();
        checkCondition();
        checkEvent(eventClass());
    }

    /** Without a size, a method that was meant for batches would silently get no events. */
    private void checkBatch() {
        boolean takesList = method.getParameterTypes()[0] == List.class;
        if (takesList && batchSize() == 0) {
            throw refusal(
                    "takes a List, but has no batchSize",
                    "Set batchSize to get several events in one call. If one event is a list, declare the parameter as a"
                            + " Collection, which keeps the waiting events.");
        }
        if (takesList && eventClass() == Object.class) {
            throw refusal("takes a List without the type of its events", "Declare it as in List<OrderPlaced>.");
        }
        if (batchSize() < 0 || batchSize() > MOST_AT_ONCE || (batchSize() > 0 && !takesList)) {
            throw refusal(
                    "has the batchSize " + batchSize(),
                    "Choose one from 1 to " + MOST_AT_ONCE + ", and let the method take a List of its events.");
        }
    }

    /** Spring takes an unknown variable for null, so such a condition can silently leave out each event. */
    private void checkCondition() {
        if (annotation.condition().isBlank()) {
            return;
        }
        try {
            SpelNode condition =
                    new SpelExpressionParser().parseRaw(annotation.condition()).getAST();
            checkVariables(condition, variables(), this::invalidCondition);
        } catch (ExpressionException e) {
            throw invalidCondition("it is no expression: " + e.getMessage());
        }
    }

    static void checkVariables(SpelNode node, Set<String> known, Function<String, RuntimeException> refusal) {
        if (node instanceof VariableReference) {
            String name = node.toStringAST().substring(1);
            if (!known.contains(name) && !name.equals("root") && !name.equals("this")) {
                throw refusal.apply("there is no variable #" + name);
            }
        }
        for (int i = 0; i < node.getChildCount(); i++) {
            checkVariables(node.getChild(i), known, refusal);
        }
    }

    /** The names under which Spring's expressions find one event. */
    Set<String> variables() {
        String[] parameters = new DefaultParameterNameDiscoverer().getParameterNames(method);
        return Stream.concat(
                        Stream.of("a0", "p0"), Stream.ofNullable(parameters).flatMap(Stream::of))
                .collect(Collectors.toSet());
    }

    private InvalidSupervisorSetupException invalidCondition(String why) {
        return refusal(
                "has the invalid condition '" + annotation.condition() + "', because " + why,
                "Write #a0 for the event, or the name of the parameter. In a batch, both stand for one event.");
    }

    /** What depends on the values is refused when an event is published. */
    private void checkEvent(Class<?> event) {
        String advice = "Publish a record with the ids and values that the listener needs.";
        if (EventObject.class.isAssignableFrom(event) || event.isAssignableFrom(ApplicationEvent.class)) {
            throw refusal("would get an ApplicationEvent, whose source cannot be saved", advice);
        }
        ReflectionUtils.doWithFields(event, field -> {
            if (!Modifier.isStatic(field.getModifiers())
                    && !Modifier.isTransient(field.getModifiers())
                    && NO_VALUES.stream().anyMatch(each -> each.isAssignableFrom(field.getType()))) {
                throw refusal(
                        "takes a " + event.getName() + ", whose field '" + field.getName() + "' cannot be saved",
                        advice);
            }
        });
    }

    ListenerType typeWith(SupervisorProperties.@Nullable MessageType properties) {
        Optional<SupervisorProperties.MessageType> own = Optional.ofNullable(properties);
        boolean isDefault =
                own.map(SupervisorProperties.MessageType::concurrency).isEmpty() && annotation.concurrency() == UNSET;
        int concurrency = own.map(SupervisorProperties.MessageType::concurrency)
                .orElse(isDefault ? ON_EACH_NODE : annotation.concurrency());
        if (concurrency < 1 || concurrency > MOST_AT_ONCE) {
            throw refusal("has the concurrency " + concurrency, "Choose one from 1 to " + MOST_AT_ONCE + ".");
        }
        return new ListenerType(
                this,
                concurrency,
                isDefault,
                intervalOf(own.map(SupervisorProperties.MessageType::rate)
                        .orElse(annotation.rate())
                        .strip()),
                timeoutOf(own.map(SupervisorProperties.MessageType::timeout).orElse(annotation.timeout())),
                new LongAdder());
    }

    private @Nullable Duration timeoutOf(String text) {
        if (text.isBlank()) {
            return null;
        }
        try {
            Duration timeout = DurationStyle.detectAndParse(text.strip());
            boolean hasUnit = !text.strip().matches(".*\\d");
            if (hasUnit && !timeout.isNegative() && !timeout.isZero() && timeout.compareTo(MAX_TIMEOUT) <= 0) {
                return timeout;
            }
        } catch (IllegalArgumentException e) {
            // refused like a time that is out of range
        }
        throw refusal(
                "has the invalid timeout '" + text + "'",
                "Write a time from 1ms to 7d with its unit, such as 30s. Instead of a placeholder, use"
                        + " distributed-supervisor.messages.types." + annotation.value() + ".timeout.");
    }

    private Duration intervalOf(String rate) {
        if (rate.isEmpty()) {
            return Duration.ZERO;
        }
        Matcher parts = RATE.matcher(rate);
        if (!parts.matches()) {
            throw refusal(
                    "has the invalid rate '" + rate + "'",
                    "Write it like 50/s, 100/m or 5/10s, in the annotation or in distributed-supervisor.messages.types."
                            + annotation.value() + ".rate.");
        }
        Duration interval = DurationStyle.SIMPLE
                .parse(Objects.requireNonNullElse(parts.group(2), "1") + parts.group(3))
                .dividedBy(Long.parseLong(parts.group(1)));
        if (interval.compareTo(Duration.ofHours(1)) > 0) {
            throw refusal(
                    "has the rate '" + rate + "', but each deployment begins its pause anew",
                    "Allow at least 1/h, or use a scheduled job.");
        }
        return interval;
    }

    InvalidSupervisorSetupException refusal(String why, String action) {
        return new InvalidSupervisorSetupException("The durable listener " + this + " " + why + ".", action);
    }

    @Override
    public String toString() {
        return beanClass.getName() + "." + method.getName();
    }
}
