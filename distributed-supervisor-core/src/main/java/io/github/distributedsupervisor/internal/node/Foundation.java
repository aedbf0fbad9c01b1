package io.github.distributedsupervisor.internal.node;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.internal.bridge.TypeKind;
import io.github.distributedsupervisor.internal.calls.Channels;
import io.github.distributedsupervisor.internal.cluster.NodeIdentity;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.ThreadPools;
import io.github.distributedsupervisor.internal.time.ClusterTime;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.hosting.ChildWatch;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What exists before the parts of a node, and what they all build on.
 *
 * @param closed set when the node is closed
 */
record Foundation(
        NodePlan plan,
        ChildTypes types,
        NodeIdentity identity,
        ChildWatch watch,
        ClusterTime time,
        ThreadPools threads,
        BackLinks links,
        HostLinks hostLinks,
        Late<NodeRuntime> runtime,
        Late<LocalNode> node,
        Late<DefaultSupervisor> supervisor,
        Late<Channels> channels,
        AtomicBoolean closed) {

    static Foundation of(NodePlan plan) {
        HazelcastInstance hazelcast = plan.hazelcast();
        String name = plan.name();
        Settings settings = plan.settings();
        HazelcastChecks.check(hazelcast);
        // created before the threads, because it can throw an exception
        ChildTypes types = plan.types();
        NodeIdentity identity = new NodeIdentity(plan.nodeName(), settings.build(), CommonSettings.of(plan));
        String node = identity.nameOf(hazelcast.getCluster().getLocalMember());
        ChildWatch watch =
                hazelcast.getUserContext().get(ChildWatch.KEY) instanceof ChildWatch set ? set : ChildWatch.NONE;
        ClusterTime time = plan.time(watch.clock(), node);
        ThreadPools threads =
                new ThreadPools(name, settings.childThreads(), settings.virtualThreads(), plan.classLoader());

        BackLinks links = new BackLinks();
        HostLinks hostLinks = new HostLinks(links, typesWhere(plan, ChildFactory::actsOnlyInRuns), leasedTypes(plan));
        return new Foundation(
                plan,
                types,
                identity,
                watch,
                time,
                threads,
                links,
                hostLinks,
                new Late<>(),
                new Late<>(),
                new Late<>(),
                new Late<>(),
                new AtomicBoolean());
    }

    private static Map<String, LeasePromise.Kind> leasedTypes(NodePlan plan) {
        Map<String, LeasePromise.Kind> kinds = new HashMap<>();
        plan.factories().forEach((type, factory) -> {
            if (TypeKind.of(factory) == TypeKind.LISTENER) {
                kinds.put(type, LeasePromise.Kind.LISTENER);
            } else if (hasClass(factory, ChildClass::entity)) {
                kinds.put(type, LeasePromise.Kind.ENTITY);
            } else if (hasClass(factory, ChildClass::fastFailover) && !factory.actsOnlyInRuns()) {
                kinds.put(type, LeasePromise.Kind.WORKER);
            }
        });
        return kinds;
    }

    private static boolean hasClass(ChildFactory factory, Predicate<ChildClass> wanted) {
        return factory.childClass().map(ChildClass::of).filter(wanted).isPresent();
    }

    private static Set<String> typesWhere(NodePlan plan, Predicate<ChildFactory> wanted) {
        return plan.factories().entrySet().stream()
                .filter(each -> wanted.test(each.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
