package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.children.ChildTypes;
import java.util.Collection;
import java.util.Map;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;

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
            return declarations.properties(FurtherSupervisors.childrenOf(bean, environment));
        }
        declarations.properties(application.first().children());
        application.oncePerCluster().ifAvailable(once -> declarations.oncePerCluster(once.specs()));
        return declarations;
    }

    private boolean isJobOfOtherTier(String job) {
        return application.oncePerCluster().stream().anyMatch(once -> once.isInactive(job));
    }
}
