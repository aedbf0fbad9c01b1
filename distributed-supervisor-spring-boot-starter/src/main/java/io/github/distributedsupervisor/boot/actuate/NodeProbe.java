package io.github.distributedsupervisor.boot.actuate;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.setup.member.CompatibleMembers;
import io.github.distributedsupervisor.internal.cluster.ClientMember;
import io.github.distributedsupervisor.internal.cluster.NodeCondition;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Says why this process is not live or not ready. It has no objection before the context has started, or once it
 * closes. No method blocks.
 *
 * <p>A process whose Hazelcast member has ended is not live, because only a restart brings its children and jobs back.
 * A client, and a node with only jobs and listeners, is always ready.
 *
 * <table>
 *   <caption>A node with entities or workers</caption>
 *   <tr><th>The node is <th>Ready
 *   <tr><td>listed as active, also while the database is down <td>yes, so an outage leaves nodes in service
 *   <tr><td>a standby without workers <td>yes, because it runs the entities that it calls. Beside nodes of 0.7.0, the next
 *       rows apply
 *   <tr><td>a standby that should be able to join a running active node, for example behind a closed port <td>no
 *   <tr><td>a standby whose active nodes have died, or that cannot reach the database <td>yes, because it knows of no
 *       node that could answer
 *   <tr><td>a standby whose active nodes differ in their Hazelcast version or use of TLS <td>yes, so that the rolling
 *       update goes on
 *   <tr><td>a standby with the application's own Hazelcast configuration <td>yes, because it does not know their version
 *   <tr><td>without a database, and not part of a majority <td>no
 *   <tr><td>without its Hazelcast member <td>no
 * </table>
 */
final class NodeProbe implements ApplicationListener<ApplicationContextEvent> {

    private static final String ENDED =
            "the Hazelcast member of this process has ended, for example after an OutOfMemoryError; restart the process";

    private final ApplicationContext context;
    private volatile @Nullable Parts parts;

    private record Parts(List<NodeCondition.Source> supervisors, List<ClientMember> clients, CompatibleMembers others) {

        List<NodeCondition> conditions() {
            return supervisors.stream().map(NodeCondition.Source::condition).toList();
        }
    }

    NodeProbe(ApplicationContext context) {
        this.context = context;
    }

    @Override
    public void onApplicationEvent(ApplicationContextEvent event) {
        if (!context.equals(event.getApplicationContext())) {
            return;
        }
        if (event instanceof ContextRefreshedEvent) {
            parts = new Parts(
                    only(
                            NodeCondition.Source.class,
                            Supervisors.of(context).all().stream()
                                    .map(DistributedSupervisor::operations)
                                    .toList()),
                    only(
                            ClientMember.class,
                            List.copyOf(context.getBeansOfType(HazelcastInstance.class, false, false)
                                    .values())),
                    context.getBeanProvider(CompatibleMembers.class).getIfAvailable(() -> List::of));
        } else if (event instanceof ContextClosedEvent) {
            parts = null;
        }
    }

    private static <T> List<T> only(Class<T> type, List<?> objects) {
        return objects.stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    Optional<String> whyNotLive() {
        Parts now = parts;
        boolean ended = now != null
                && (now.conditions().stream().anyMatch(NodeCondition::memberEnded)
                        || now.clients().stream().anyMatch(ClientMember::hasEnded));
        return ended ? Optional.of(ENDED) : Optional.empty();
    }

    Optional<String> whyNotReady() {
        Parts now = parts;
        return now == null
                ? Optional.empty()
                : whyNotReady(now.conditions(), now.others().running().size());
    }

    /**
     * Decides for a node with these supervisors. One that any of them can use stays ready, because two supervisors can
     * have their active nodes on different sides of a closed port.
     *
     * @param compatible how many other processes run that this node should be able to join. If all of them are in its
     *     cluster, the active nodes that it misses have another version
     */
    static Optional<String> whyNotReady(List<NodeCondition> supervisors, int compatible) {
        if (supervisors.stream().noneMatch(NodeCondition::hasEntitiesOrWorkers)) {
            return Optional.empty();
        }
        if (supervisors.stream().anyMatch(NodeCondition::memberEnded)) {
            return Optional.of(ENDED);
        }
        if (supervisors.stream().allMatch(NodeCondition::lacksMajority)) {
            return Optional.of("this node is not part of a majority; start the other nodes, and check that their ports"
                    + " can be reached");
        }
        if (supervisors.stream().allMatch(each -> each.missesActiveNodes() && compatible > each.otherMembers())) {
            return Optional.of("this node has not joined the active nodes; check that their ports can be reached, and"
                    + " that distributed-supervisor.cluster.interface names the network that they share");
        }
        return Optional.empty();
    }
}
