package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.internal.jdbc.messages.JdbcMessageTable;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.DefaultTransactionAttribute;
import org.springframework.transaction.interceptor.DelegatingTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/** Finds the methods that run in the transaction of their turn, and refuses those that could not be atomic. Any thread. */
public final class TransactionalMethods {

    private static final Set<String> CHECKS_RESULT = Set.of(
            "org.springframework.security.access.prepost.PostAuthorize",
            "org.springframework.security.access.prepost.PostFilter");
    private static final Set<Integer> BEGINNING = Set.of(
            TransactionDefinition.PROPAGATION_REQUIRED,
            TransactionDefinition.PROPAGATION_REQUIRES_NEW,
            TransactionDefinition.PROPAGATION_NESTED);
    private static final String ASYNC = "org.springframework.scheduling.annotation.Async";

    final TransactionManagers managers;
    private final SingletonSupplier<TransactionAttributeSource> attributes;
    private final SingletonSupplier<OutsideSql> outside;
    private final SingletonSupplier<Definition> afterMethod;
    private final Map<Key, Optional<Found>> found = new ConcurrentHashMap<>();
    private final Set<Class<?>> checked = ConcurrentHashMap.newKeySet();

    private record Key(Class<?> type, Method method) {}

    /** @param name for the transaction, as Spring would name it */
    record Definition(String name, TransactionAttribute attribute, TransactionManagers.Manager manager) {}

    /**
     * A method with a transaction that may write.
     *
     * @param joiner replaces Spring's interceptor where that would begin a second transaction; otherwise null
     */
    record Found(
            Class<?> type,
            Method method,
            Definition definition,
            AtomicBoolean changesResultLater,
            @Nullable MethodInterceptor joiner) {}

    public TransactionalMethods(ConfigurableListableBeanFactory beanFactory, TransactionManagers managers) {
        this.managers = managers;
        String name = "The turn that sends or receives a durable message";
        this.afterMethod =
                SingletonSupplier.of(() -> new Definition(name, new DefaultTransactionAttribute(), managers.ofStore()));
        this.outside = SingletonSupplier.of(() -> OutsideSql.of(beanFactory));
        this.attributes = SingletonSupplier.of(() -> beanFactory
                .getBeanProvider(TransactionAttributeSource.class)
                .getIfUnique(() -> new AnnotationTransactionAttributeSource(false)));
    }

    /** The short transaction that follows a method without one. */
    Definition afterMethod() {
        return afterMethod.obtain();
    }

    public JdbcMessageTable.Sender sender() {
        return new SendingTransaction(managers);
    }

    OutsideSql outside() {
        return outside.obtain();
    }

    /** Refuses a class of transactional children whose turns could not be atomic. */
    public void checkChild(Class<?> type) {
        if (checked.contains(type)) {
            return;
        }
        managers.requireDatabase(type.getName());
        String why = ChildClass.whyNotAtomic(type);
        if (why != null) {
            throw new InvalidSupervisorSetupException(why + ".", "Remove reentrant = true, or transactional = true.");
        }
        Stream.of(ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS))
                .filter(method ->
                        !Modifier.isStatic(method.getModifiers()) && !Modifier.isPrivate(method.getModifiers()))
                .filter(method -> !isOutsideTurns(type, method))
                .forEach(method -> find(type, method));
        outside();
        afterMethod();
        checked.add(type);
    }

    /** With {@code @Transactional} on the class, Spring would apply it to these too. */
    private static boolean isOutsideTurns(Class<?> type, Method method) {
        String name = method.getName();
        return name.equals("onStart") || name.equals("onStop") || isOfState(type, method);
    }

    /** Whether it only captures, restores or converts the state. */
    static boolean isOfState(Class<?> type, Method method) {
        return Stateful.class.isAssignableFrom(type)
                && Stream.of(Stateful.class.getMethods())
                        .anyMatch(each -> each.getName().equals(method.getName())
                                && each.getParameterCount() == method.getParameterCount());
    }

    /** Refuses a scheduled method whose SQL could not commit with the end of its run. */
    public void checkJob(Class<?> type, Method method) {
        String who = nameOf(type, method);
        managers.requireDatabase(who);
        if (find(type, method) == null) {
            throw new InvalidSupervisorSetupException(
                    who + " has @Transactional, but the application's TransactionAttributeSource ignores that.",
                    "Remove @Transactional.");
        }
        if (MethodAnnotations.hasAny(type, method, Set.of(ASYNC))) {
            throw refusal(who, "has @Async", "Remove @Async. The run has a thread of its own anyway.");
        }
        outside();
    }

    /** Refuses a durable listener whose SQL could not commit with the deletion of its event. */
    public void checkListener(Class<?> type, Method method) {
        managers.requireDatabase(nameOf(type, method));
        if (find(type, method) != null) {
            outside();
        }
    }

    boolean isReadOnly(Class<?> type, Method method) {
        TransactionAttribute attribute = attributes.obtain().getTransactionAttribute(method, type);
        return attribute != null && attribute.isReadOnly();
    }

    /** Null unless the method has a transaction that may write. */
    @Nullable
    Found find(Class<?> type, Method method) {
        return found.computeIfAbsent(new Key(type, method), key -> Optional.ofNullable(read(type, method)))
                .orElse(null);
    }

    private @Nullable Found read(Class<?> type, Method called) {
        Method method = AopUtils.getMostSpecificMethod(called, type);
        TransactionAttribute attribute = attributes.obtain().getTransactionAttribute(called, type);
        if (attribute == null || attribute.isReadOnly()) {
            return null;
        }
        String who = nameOf(type, method);
        if (AnnotatedElementUtils.hasAnnotation(method, DurableEventListener.class)) {
            return ofListener(type, method, attribute);
        }
        boolean joins = attribute.getPropagationBehavior() == TransactionDefinition.PROPAGATION_REQUIRED;
        // a job is called outside any transaction, like a listener
        if (!joins && (Child.class.isAssignableFrom(type) || !BEGINNING.contains(attribute.getPropagationBehavior()))) {
            throw refusal(
                    who,
                    "has another propagation than REQUIRED",
                    "Remove the propagation. For a method that writes nothing, set readOnly = true.");
        }
        if (endsLater(method)) {
            throw refusal(
                    who,
                    "returns a " + method.getReturnType().getSimpleName() + " or suspends, so its work is asynchronous",
                    "Let it return its result itself. If it writes nothing, remove @Transactional from it or set readOnly = true.");
        }
        if (MethodAnnotations.isRetried(type, method)) {
            throw refusal(
                    who,
                    "is retried (@Retryable), and its next attempt would find the changes of the last one",
                    "Remove that annotation. Runs, and calls with @Once or @RequestKey, are repeated after a conflict anyway.");
        }
        Definition definition = new Definition(who, attribute, managers.find(who, attribute.getQualifier(), type));
        return new Found(
                type,
                method,
                definition,
                new AtomicBoolean(MethodAnnotations.hasAny(type, method, CHECKS_RESULT)),
                joins ? null : joinerOf(definition));
    }

    /** A listener is called outside any transaction, so each propagation either begins one or does not. */
    private @Nullable Found ofListener(Class<?> type, Method method, TransactionAttribute attribute) {
        String who = "The durable listener " + nameOf(type, method);
        int propagation = attribute.getPropagationBehavior();
        if (propagation == TransactionDefinition.PROPAGATION_MANDATORY) {
            throw new InvalidSupervisorSetupException(
                    who + " has the propagation MANDATORY, but runs after the transaction of its publisher.",
                    "Remove the propagation.");
        }
        if (!BEGINNING.contains(propagation)) {
            return null;
        }
        if (MethodAnnotations.isRetried(type, method)) {
            throw new InvalidSupervisorSetupException(
                    who + " has @Transactional and is retried by an annotation such as @Retryable.",
                    "Remove that annotation. The event is retried anyway, as distributed-supervisor.messages.* says.");
        }
        Definition definition =
                new Definition(nameOf(type, method), attribute, managers.find(who, attribute.getQualifier(), type));
        boolean joins = propagation == TransactionDefinition.PROPAGATION_REQUIRED;
        return new Found(type, method, definition, new AtomicBoolean(), joins ? null : joinerOf(definition));
    }

    /** It keeps the method's rollback rules. */
    private static MethodInterceptor joinerOf(Definition definition) {
        @SuppressWarnings("serial") // it is never serialized
        TransactionAttribute required = new DelegatingTransactionAttribute(definition.attribute()) {
            @Override
            public int getPropagationBehavior() {
                return PROPAGATION_REQUIRED;
            }
        };
        TransactionManager manager = definition.manager().spring();
        return new TransactionInterceptor(manager, (method, type) -> required);
    }

    private static boolean endsLater(Method method) {
        Class<?> result = method.getReturnType();
        return KotlinDetector.isSuspendingFunction(method)
                || Stream.of(CompletionStage.class, Future.class, Flow.Publisher.class)
                        .anyMatch(each -> each.isAssignableFrom(result))
                || ReactiveAdapterRegistry.getSharedInstance().getAdapter(result) != null;
    }

    private static String nameOf(Class<?> type, Method method) {
        return type.getName() + "." + method.getName();
    }

    private static InvalidSupervisorSetupException refusal(String who, String why, String action) {
        return new InvalidSupervisorSetupException(
                who + " must commit together with its child, but " + why + ".", action);
    }
}
