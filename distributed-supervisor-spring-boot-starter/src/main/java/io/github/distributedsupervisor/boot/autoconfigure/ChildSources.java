package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.children.ChildTypes;
import java.util.Collection;
import java.util.Map;
import java.util.function.IntPredicate;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** Collects the children that beans, properties and jobs declare for a supervisor. */
final class ChildSources {

    private final ApplicationFacts application;
    private final ConfigurableListableBeanFactory beanFactory;
    private final Environment environment;
    private final SupervisorBeans beans;

    ChildSources(ApplicationFacts application, SupervisorBeans beans) {
        this.application = application;
        this.beanFactory = application.beanFactory();
        this.environment = application.environment();
        this.beans = beans;
    }

    DeclaredChildren childrenOf(String bean, DistributedSupervisor supervisor) {
        return new DeclaredChildren(supervisor, declarations(bean)).holdingRenamedJobs(this::isJobOfOtherTier);
    }

    private ChildDeclarations declarations(String bean) {
        if (application.isClient()) {
            return new ChildDeclarations(ChildTypes.find(beanFactory));
        }
        Map<String, Collection<ChildSpec>> specs = beans.specs(bean);
        SpecPlaceholders.check(specs, environment);
        ChildDeclarations declarations = new ChildDeclarations(ChildTypes.find(beanFactory)).beans(specs);
        if (application.first().supervisors().containsKey(bean)) {
            return declarations.properties(
                    FurtherSupervisors.childrenOf(bean, environment),
                    setsShutdown("distributed-supervisor.supervisors." + bean));
        }
        declarations.properties(application.first().children(), setsShutdown("distributed-supervisor"));
        application.oncePerCluster().ifAvailable(once -> declarations.oncePerCluster(once.specs()));
        return declarations;
    }

    /** Tells for the index of a declared child whether its shutdown-timeout is set, which its bound value does not show. */
    private IntPredicate setsShutdown(String prefix) {
        return index -> Binder.get(environment)
                .bind(prefix + ".children[" + index + "].shutdown-timeout", String.class)
                .map(StringUtils::hasText)
                .orElseGet(() -> false);
    }

    private boolean isJobOfOtherTier(String job) {
        return application.oncePerCluster().stream().anyMatch(once -> once.isInactive(job));
    }
}
