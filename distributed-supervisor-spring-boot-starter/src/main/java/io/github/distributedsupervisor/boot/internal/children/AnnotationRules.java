package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.boot.NodeDownEvent;
import io.github.distributedsupervisor.boot.NodeTerminatingEvent;
import io.github.distributedsupervisor.boot.NodeUpEvent;
import io.github.distributedsupervisor.boot.RoleChangedEvent;
import io.github.distributedsupervisor.boot.internal.ScheduledAnnotations;
import io.github.distributedsupervisor.boot.internal.jdbc.transactions.MethodAnnotations;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.classes.ChildRule;
import io.github.distributedsupervisor.operations.HistoryEvent;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.EventListener;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ReflectionUtils;

/** Refuses the features of Spring that give a wrong result on a child, although they are right on a singleton bean. */
public final class AnnotationRules implements ChildRule {

    private static final String TRANSACTIONAL_LISTENER =
            "org.springframework.transaction.event.TransactionalEventListener";

    private static final Set<Class<?>> EVENTS_OF_EACH_NODE = Set.of(
            NodeUpEvent.class,
            NodeDownEvent.class,
            NodeTerminatingEvent.class,
            RoleChangedEvent.class,
            HistoryEvent.class);

    /** The events about a node's own context, availability and configuration. */
    private static final Pattern EVENTS_OF_SPRING =
            Pattern.compile("org\\.springframework\\.(context\\.event|boot(?!\\.actuate)|cloud\\.context)\\..*");

    @Override
    public List<Slip> slipsOf(Class<?> type, boolean sleeps) {
        List<Slip> slips = new ArrayList<>();
        if (ChildClass.of(type).entity()) {
            checkCacheKeys(type, slips);
            checkTriggers(type, sleeps, slips);
        } else {
            checkListenersOfWorker(type, slips);
        }
        checkBrokers(type, slips);
        checkRetries(type, slips);
        return slips;
    }

    private static void checkCacheKeys(Class<?> type, List<Slip> slips) {
        CacheKeys keys = new CacheKeys(type, false);
        Set<String> methods = namesOf(type, keys::lacksId);
        if (!methods.isEmpty()) {
            slips.add(
                    new Slip(
                            "The cache keys of the methods " + methods + " of the entity " + type.getName()
                                    + " do not call a public method that returns its id, so one entity could get, replace or"
                                    + " miss another's entry.",
                            "A key cannot call id(), which is protected. Add a public method cacheKey() that returns context().nameWithTenant(), and"
                                    + " for an argument sku write key = \"{target.cacheKey(), #sku}\", also in place of the default key"
                                    + " generator or of JCache. If all entities share the entry, move the cache annotation to a bean."));
        }
        Set<String> partial = namesOf(type, keys::lacksArgument);
        if (!partial.isEmpty()) {
            slips.add(new Slip(
                    "The cache keys of the methods " + partial + " of the entity " + type.getName()
                            + " lack an argument, so a call would get the result for another value of it.",
                    "Put each argument into the key, as in key = \"{target.cacheKey(), #sku}\". If the result does not"
                            + " depend on an argument, remove it, or move the cache annotation to a bean."));
        }
    }

    /** Refuses a tenant's entity that would share its cache entries with another tenant's entity of the same id. */
    public static void requireTenantInCacheKeys(Class<?> type) {
        Set<String> methods = namesOf(type, new CacheKeys(type, true)::lacksId);
        if (!methods.isEmpty()) {
            throw new InvalidSupervisorSetupException(
                    "The cache keys of the methods " + methods + " of the entity " + type.getName()
                            + " lack its tenant, so one tenant could get the result of another's entity with the same id.",
                    "Let a public method cacheKey() return context().nameWithTenant(), and for an argument sku write"
                            + " key = \"{target.cacheKey(), #sku}\". A bean that evicts such an entry gets that name from"
                            + " EntityName.ofTenant(tenant, EntityName.of(type, id)).");
        }
    }

    private static void checkTriggers(Class<?> type, boolean sleeps, List<Slip> slips) {
        Set<String> scheduled = namesOf(type, sleeps ? ScheduledAnnotations.in(type)::containsKey : method -> false);
        if (!scheduled.isEmpty()) {
            slips.add(new Slip(
                    "The scheduled methods " + scheduled + " of the entity " + type.getName()
                            + " would run only while it is in memory. They neither wake it nor keep it awake.",
                    "Replace an entity's @Scheduled method with a reminder, or with a job that sends it a message."));
        }
        Set<String> listeners =
                namesOf(type, method -> AnnotatedElementUtils.hasAnnotation(method, EventListener.class));
        if (ApplicationListener.class.isAssignableFrom(type)) {
            listeners.add("onApplicationEvent");
        }
        if (!listeners.isEmpty()) {
            slips.add(new Slip(
                    "The listeners " + listeners + " of the entity " + type.getName()
                            + " would get only the events of its own node, and only while it is in memory.",
                    "Move an entity's listener to a bean that sends it a durable message."));
        }
    }

    private static void checkListenersOfWorker(Class<?> type, List<Slip> slips) {
        Set<String> methods = namesOf(type, AnnotationRules::listensToOneNode);
        Class<?> event = ResolvableType.forClass(ApplicationListener.class, type)
                .getGeneric()
                .toClass();
        if (ApplicationListener.class.isAssignableFrom(type) && !isOfEachNode(event)) {
            methods.add("onApplicationEvent");
        }
        if (!methods.isEmpty()) {
            slips.add(new Slip(
                    "The listeners " + methods + " of the worker " + type.getName()
                            + " would get only the events that are published on its own node, and would run outside the"
                            + " publisher's transaction.",
                    "Move a worker's listener to a bean that calls the worker."));
        }
    }

    private static boolean listensToOneNode(Method method) {
        EventListener listener = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
        if (listener == null) {
            return false;
        }
        int parameters = method.getParameterCount() - (KotlinDetector.isSuspendingFunction(method) ? 1 : 0);
        Stream<Class<?>> events = listener.classes().length > 0
                ? Stream.of(listener.classes())
                : Stream.of(method.getParameterTypes()).limit(parameters);
        return annotationsOf(method).isPresent(TRANSACTIONAL_LISTENER)
                || !events.allMatch(AnnotationRules::isOfEachNode);
    }

    private static boolean isOfEachNode(Class<?> event) {
        return EVENTS_OF_EACH_NODE.stream().anyMatch(each -> each.isAssignableFrom(event))
                || EVENTS_OF_SPRING.matcher(event.getName()).matches();
    }

    private static void checkBrokers(Class<?> type, List<Slip> slips) {
        Set<String> places = namesOf(type, AnnotationRules::registersInstance);
        if (registersInstance(type)) {
            places.add(type.getSimpleName());
        }
        if (!places.isEmpty()) {
            slips.add(new Slip(
                    "The message listeners " + places + " of " + type.getName() + " would bypass the child's mailbox:"
                            + " they would run at the same time as its methods, and go on after it has stopped or moved.",
                    "Move a broker's listener to a bean that calls the child. Add @OncePerCluster there if only one node"
                            + " is to listen."));
        }
    }

    /** Whether a library keeps the object to call it on threads of its own, as for {@code @JmsListener}. */
    private static boolean registersInstance(AnnotatedElement element) {
        MergedAnnotations annotations = annotationsOf(element);
        return !annotations.isPresent(EventListener.class)
                && annotations.stream()
                        .map(MergedAnnotation::getType)
                        .anyMatch(annotation -> annotation.getSimpleName().matches(".*(?<!Entity)Listeners?")
                                || annotation.getPackageName().equals("org.springframework.integration.annotation"));
    }

    private static void checkRetries(Class<?> type, List<Slip> slips) {
        Set<String> methods = namesOf(
                type,
                method -> Stateful.class.isAssignableFrom(type)
                        && MethodAnnotations.isRetried(type, method)
                        && MethodAnnotations.mayWrite(type, method));
        if (!methods.isEmpty()) {
            slips.add(new Slip(
                    "The methods " + methods + " of " + type.getName() + " have @Transactional and @Retryable. A retry"
                            + " would find the state as the failed attempt has left it, and change it twice.",
                    "Remove @Retryable from a child's transactional method. A worker can instead call a bean that has"
                            + " both annotations, and change its state after that has returned."));
        }
    }

    private static MergedAnnotations annotationsOf(AnnotatedElement element) {
        return MergedAnnotations.from(element, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
    }

    private static Set<String> namesOf(Class<?> type, Predicate<Method> filter) {
        return MethodIntrospector.selectMethods(type, (ReflectionUtils.MethodFilter) filter::test).stream()
                .map(Method::getName)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
