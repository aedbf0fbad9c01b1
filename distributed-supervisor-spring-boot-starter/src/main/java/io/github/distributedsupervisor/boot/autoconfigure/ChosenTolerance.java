package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.boot.internal.OncePerClusterChildren;
import io.github.distributedsupervisor.boot.internal.children.ChildTypes;
import io.github.distributedsupervisor.boot.internal.settings.GivenProperties;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties;
import io.github.distributedsupervisor.internal.group.FailoverTime;
import io.github.distributedsupervisor.internal.transactions.ChildClass;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;

/**
 * The value of {@code cluster.outage-tolerance} that applies. Entities and listeners can do nothing without the
 * database, so a long tolerance would only delay the successor of a lost node.
 *
 * @param value in the form of the property
 * @param reason completes the word "because"
 */
record ChosenTolerance(String value, String reason) {

    private static final String STARTER = "io.github.distributedsupervisor.boot.";

    static ChosenTolerance of(
            SupervisorProperties properties, Environment environment, ConfigurableListableBeanFactory beans) {

        String bound = properties.cluster().outageTolerance();
        if (new GivenProperties(environment).has("cluster.outage-tolerance")) {
            return new ChosenTolerance(bound, "the application sets it");
        }
        long millis = FailoverTime.shortestTolerance(longestLease(properties, environment))
                .toMillis();
        return worker(beans)
                .map(name -> "'" + name + "' may be able to work without the database")
                .or(() -> customizer(properties, beans)
                        .map(name -> "the customizer '" + name + "' may add other children"))
                .map(reason -> new ChosenTolerance(bound, reason))
                .orElseGet(() -> new ChosenTolerance(
                        millis % 1_000 == 0 ? millis / 1_000 + "s" : millis + "ms",
                        "the application has only entities, listeners and jobs"));
    }

    private static Duration longestLease(SupervisorProperties first, Environment environment) {
        return first.supervisors().keySet().stream()
                .map(name -> FurtherSupervisors.propertiesOf(name, environment).lease())
                .reduce(first.lease(), (one, other) -> one.compareTo(other) >= 0 ? one : other);
    }

    private static Optional<String> worker(ConfigurableListableBeanFactory beans) {
        Stream<String> classes = ChildTypes.find(beans).byType().values().stream()
                .filter(entry -> !ChildClass.of(entry.childClass()).entity())
                .map(entry -> entry.childClass().getName());
        Stream<String> lifecycles = beans.getBeanProvider(OncePerClusterChildren.class).stream()
                .flatMap(once -> once.unscheduled().stream());
        return Stream.concat(classes, lifecycles).findFirst();
    }

    /** Finds one of the application. Those of further supervisors must not be created yet: they may need the first. */
    private static Optional<String> customizer(SupervisorProperties properties, ConfigurableListableBeanFactory beans) {
        List<String> ofFirst = new SupervisorBeans(
                        beans, properties.supervisors().keySet())
                .shared(DistributedSupervisorCustomizer.class, properties.name());
        return Stream.of(beans.getBeanNamesForType(DistributedSupervisorCustomizer.class))
                .filter(name -> !ofFirst.contains(name)
                        || !beans.getBean(name).getClass().getName().startsWith(STARTER))
                .findFirst();
    }
}
