package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.setup.ProcessRole;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.internal.bridge.SupervisorOfTest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;

/** The supervisors of the application by name, as {@linkplain OperatorProxy an operator} sees them. The first one is the one that is injected without a qualifier. */
final class Supervisors {

    private final Map<String, DistributedSupervisor> byName = new LinkedHashMap<>();

    Supervisors(Collection<DistributedSupervisor> all) {
        all.forEach(supervisor -> byName.putIfAbsent(supervisor.name(), supervisor));
    }

    static Supervisors of(ListableBeanFactory beanFactory) {
        boolean client = beanFactory.getBeanProvider(SupervisorProperties.class).stream()
                .anyMatch(each -> each.role() == ProcessRole.CLIENT);
        if (client || beanFactory.getBeanNamesForType(SupervisorOfTest.class).length > 0) {
            return new Supervisors(List.of()); // there is no node to report on
        }
        List<DistributedSupervisor> all = new ArrayList<>();
        beanFactory.getBeanProvider(DistributedSupervisor.class).ifUnique(all::add);
        all.addAll(beanFactory.getBeansOfType(DistributedSupervisor.class).values());
        all.removeIf(each -> each.name() == null); // a mock in the tests of an application
        return new Supervisors(all.stream().map(OperatorProxy::of).toList());
    }

    /**
     * Returns the supervisor with this name, or the first one when the name is null. Returns null when there is none.
     */
    @Nullable
    DistributedSupervisor find(@Nullable String name) {
        return name != null
                ? byName.get(name)
                : byName.values().stream().findFirst().orElse(null);
    }

    Collection<DistributedSupervisor> all() {
        return byName.values();
    }
}
