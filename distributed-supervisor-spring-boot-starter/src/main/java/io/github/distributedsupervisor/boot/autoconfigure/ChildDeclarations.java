package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.boot.internal.OncePerClusterChildren;
import io.github.distributedsupervisor.boot.internal.children.ChildTypes;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.NearestName;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties.DeclaredChild;
import io.github.distributedsupervisor.boot.internal.setup.diagnostics.InvalidArgumentFailureAnalyzer;
import io.github.distributedsupervisor.exception.InvalidArgumentException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** The children that beans, properties and jobs declare. All are checked before the first one starts. */
final class ChildDeclarations {

    private final ChildTypes types;
    private final Map<String, ChildSpec> specs = new LinkedHashMap<>();
    private final Map<String, String> origins = new LinkedHashMap<>();
    private @Nullable OncePerClusterChildren jobs;

    ChildDeclarations(ChildTypes types) {
        this.types = types;
    }

    /** Collects the children of the supervisor with this bean name. */
    static ChildDeclarations of(String supervisor, ApplicationFacts application, SupervisorBeans beans) {
        ChildDeclarations declarations = new ChildDeclarations(ChildTypes.find(application.beanFactory()));
        if (application.isClient()) {
            return declarations;
        }
        Map<String, Collection<ChildSpec>> specs = beans.specs(supervisor);
        SpecPlaceholders.check(specs, application.environment());
        declarations.beans(specs);
        if (application.first().supervisors().containsKey(supervisor)) {
            declarations.addProperties(FurtherSupervisors.childrenOf(supervisor, application.environment()));
        } else {
            declarations.addProperties(application.first().children());
            application.oncePerCluster().ifAvailable(once -> {
                once.specs().forEach(declarations::addKnown);
                declarations.jobs = once;
            });
        }
        return declarations;
    }

    /**
     * Adds the children that beans declare. A spec without a name gets the name of its bean. Otherwise each node would
     * start another child.
     */
    ChildDeclarations beans(Map<String, Collection<ChildSpec>> beans) {
        beans.forEach((bean, specs) -> {
            String origin = "the ChildSpec bean '" + bean + "'";
            specs.forEach(spec -> add(origin, spec.name().isPresent() ? spec : nameAfterBean(spec, bean)));
        });
        return this;
    }

    private static ChildSpec nameAfterBean(ChildSpec spec, String bean) {
        try {
            return spec.name(bean);
        } catch (IllegalArgumentException e) {
            throw new InvalidSupervisorSetupException(
                    "The ChildSpec bean '" + bean
                            + "' has no name, and the name of the bean is not a valid name for a child: "
                            + e.getMessage() + ".",
                    "Name the child: ChildSpec.of(...).name(\"...\").",
                    e);
        }
    }

    private void addProperties(List<DeclaredChild> children) {
        for (int i = 0; i < children.size(); i++) {
            String origin = "distributed-supervisor.children[" + i + "]";
            try {
                add(origin, spec(children.get(i)));
            } catch (IllegalArgumentException e) {
                throw new InvalidSupervisorSetupException(
                        origin + " is not valid: " + e.getMessage() + ".", "Correct the property.", e);
            }
        }
    }

    private ChildSpec spec(DeclaredChild child) {
        if (!StringUtils.hasText(child.name()) || !StringUtils.hasText(child.type())) {
            throw new IllegalArgumentException("a child needs a name and a type");
        }
        refuseUnknownType(
                child.type(), "distributed-supervisor.children names the child '" + child.name() + "', which");
        ChildSpec spec = ChildSpec.of(child.type())
                .name(child.name())
                .args(types.convert(child.type(), child.args()).toArray())
                .restart(child.restart());
        if (child.shutdownTimeout() != null) {
            spec = spec.shutdown(Shutdown.timeout(child.shutdownTimeout()));
        }
        if (child.passivateAfter() != null) {
            spec = spec.passivateAfter(child.passivateAfter());
        }
        if (StringUtils.hasText(child.preferredNode())) {
            spec = spec.preferredNode(child.preferredNode());
        }
        return StringUtils.hasText(child.requiredNode()) ? spec.requiredNode(child.requiredNode()) : spec;
    }

    private void add(String origin, ChildSpec spec) {
        refuseUnknownType(spec.type(), StringUtils.capitalize(origin));
        addKnown(origin, spec);
    }

    private void addKnown(String origin, ChildSpec spec) {
        String name = spec.name().orElseThrow();
        String earlier = origins.putIfAbsent(name, origin);
        if (earlier != null) {
            throw new InvalidSupervisorSetupException(
                    "The child '" + name + "' is declared twice, by " + earlier + " and by " + origin + ".",
                    "Give each declared child a name of its own.");
        }
        specs.put(name, spec);
    }

    private void refuseUnknownType(String type, String what) {
        Set<String> known = new TreeSet<>(types.byType().keySet());
        if (known.contains(type)) {
            return;
        }
        throw new InvalidSupervisorSetupException(
                what + " is of the type '" + type + "', which this application does not have. It has " + known + ".",
                types.typeOfClass(type)
                        .map(meant -> "Write '" + meant + "': a type is the value of @SupervisedChild, not a class.")
                        .orElseGet(() -> NearestName.actionForUnknownType(type, known)));
    }

    /** Includes the jobs that are switched off, but that a refresh can switch on. */
    Collection<ChildSpec> specs() {
        return specs.values();
    }

    Set<String> switchedOffTypes() {
        return jobs == null ? Set.of() : jobs.switchedOffTypes();
    }

    void onSwitch(Runnable listener) {
        if (jobs != null) {
            jobs.onSwitch(listener);
        }
    }

    /** Creates the exception for a child whose arguments cannot be sent to other nodes. */
    InvalidSupervisorSetupException refused(ChildSpec spec, InvalidMessageException failure) {
        String origin = StringUtils.capitalize(origins.getOrDefault(spec.name().orElseThrow(), "a ChildSpec"));
        String what = failure instanceof InvalidArgumentException argument
                ? "argument " + argument.index() + " (" + types.parameterOf(spec, argument.index()) + ")"
                : "its arguments";
        return new InvalidSupervisorSetupException(
                origin + " has arguments that cannot be sent to other nodes: " + what + ": " + failure.getMessage(),
                InvalidArgumentFailureAnalyzer.ACTION,
                failure);
    }
}
