package io.github.distributedsupervisor.boot.once;

import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SetUp;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.KotlinDetector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.config.TaskManagementConfigUtils;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Decides which scheduled methods can be jobs, and which of them commit together with the end of their run. */
final class JobRules {

    private JobRules() {}

    /** @param origin describes the method in error messages */
    static void requireCallable(
            ConfigurableListableBeanFactory beanFactory, String bean, Method method, String origin) {
        if (KotlinDetector.isSuspendingFunction(method)
                && !ClassUtils.isPresent("kotlinx.coroutines.BuildersKt", JobRules.class.getClassLoader())) {
            throw new InvalidSupervisorSetupException(
                    StringUtils.capitalize(origin) + " is a suspending function, but Kotlin's coroutines are missing.",
                    "Add the dependency org.jetbrains.kotlinx:kotlinx-coroutines-core.");
        }
        if (beanFactory.containsBean(TaskManagementConfigUtils.ASYNC_EXECUTION_ASPECT_BEAN_NAME)
                && method.getReturnType() == void.class
                && (AnnotatedElementUtils.hasAnnotation(method, Async.class)
                        || AnnotatedElementUtils.hasAnnotation(method.getDeclaringClass(), Async.class))) {
            throw new InvalidSupervisorSetupException(
                    "The runs of " + origin
                            + " could overlap, because @Async is woven with AspectJ and the end of a run cannot be seen.",
                    "Remove @Async, because a job has a thread of its own anyway. Or let the method return a CompletableFuture.");
        }
        if (isPrototype(beanFactory, bean) || isPrototype(beanFactory, ScopedProxyUtils.getTargetBeanName(bean))) {
            throw new InvalidSupervisorSetupException(
                    StringUtils.capitalize(origin) + " has @OncePerCluster, but its bean is a prototype. The objects"
                            + " that the application creates would not run the method.",
                    "Move the job to a singleton bean, which can call these objects.");
        }
    }

    private static boolean isPrototype(ConfigurableListableBeanFactory beanFactory, String bean) {
        return beanFactory.containsBean(bean) && beanFactory.isPrototype(bean);
    }

    /** Spring runs a task without a period at each start, but the schedule of a job outlasts deployments. */
    static void requireOnceEver(OncePerCluster annotation, List<Schedule> schedules, String origin) {
        boolean runsOnce = schedules.stream().anyMatch(Schedule::runsOnce);
        if (runsOnce && !annotation.onceEver()) {
            throw new InvalidSupervisorSetupException(
                    StringUtils.capitalize(origin) + " has a schedule without a period. It would run once in the life"
                            + " of the cluster, and not at each start.",
                    "If that is intended, give @OncePerCluster a name and onceEver = true. To run it at the start of each"
                            + " node, remove @OncePerCluster. Otherwise give it a period or a cron expression.");
        }
        if (!runsOnce && annotation.onceEver() && !schedules.isEmpty()) {
            throw new InvalidSupervisorSetupException(
                    StringUtils.capitalize(origin) + " has onceEver, but its schedule repeats.",
                    "Leave only initialDelay in its @Scheduled, or remove onceEver.");
        }
    }

    /** The refusal of a {@code onceEver} job that would be named after its bean and method. */
    static InvalidSupervisorSetupException unnamedOnceEver(String defaultName, String origin) {
        return new InvalidSupervisorSetupException(
                StringUtils.capitalize(origin) + " has onceEver, but no name. It would run again when the method or its"
                        + " bean is renamed.",
                "Write @OncePerCluster(value = \"" + defaultName + "\", onceEver = true). That is the name it has"
                        + " had so far, so a job that has already run does not run again.");
    }

    /** Without a database, the end of a run is not in any transaction. */
    static boolean commitsWithRun(ConfigurableListableBeanFactory beanFactory, Class<?> type, Method method) {
        return beanFactory.getBeanProvider(SetUp.class).stream().anyMatch(SetUp::isDatabase)
                && ClassUtils.isPresent(
                        "org.springframework.transaction.annotation.Transactional", JobRules.class.getClassLoader())
                && WithSpringTransactions.beginsOneThatWrites(type, method);
    }

    private static final class WithSpringTransactions {

        private static final Set<Integer> BEGINNING = Set.of(
                TransactionDefinition.PROPAGATION_REQUIRED,
                TransactionDefinition.PROPAGATION_REQUIRES_NEW,
                TransactionDefinition.PROPAGATION_NESTED);

        static boolean beginsOneThatWrites(Class<?> type, Method method) {
            TransactionAttribute attribute =
                    new AnnotationTransactionAttributeSource(false).getTransactionAttribute(method, type);
            return attribute != null
                    && !attribute.isReadOnly()
                    && BEGINNING.contains(attribute.getPropagationBehavior());
        }
    }
}
