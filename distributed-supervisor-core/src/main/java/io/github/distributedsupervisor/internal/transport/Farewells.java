package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.cluster.Member;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.internal.cluster.impl.MembershipManager;
import com.hazelcast.internal.nio.ConnectionListener;
import com.hazelcast.internal.partition.impl.InternalPartitionServiceImpl;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.internal.server.ServerConnectionManager;
import com.hazelcast.internal.server.tcp.TcpServerConnection;
import com.hazelcast.spi.impl.NodeEngine;
import com.hazelcast.spi.impl.executionservice.ExecutionService;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transport.NodeRequest.MembershipRequest;
import java.lang.reflect.Field;
import java.net.SocketException;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;

/**
 * Lets the others remove a member that shuts down in order, without taking it for dead.
 *
 * <p>A Hazelcast member only closes its connections when it has given up its partitions. The others then fail to connect five
 * times, and warn as they do after a crash. So the member tells them first, and they remove it as soon as it has neither partitions
 * nor a connection. A member that is lost in any other way is left to Hazelcast, with all warnings.
 */
final class Farewells implements ConnectionListener<ServerConnection> {

    /** A farewell is a ping to this supervisor, which cannot exist. A member that knows no farewells answers it quietly. */
    static final String RECEIVER = "(farewell)";

    private static final Logger LOG = LogText.logger(Farewells.class);
    private static final long ANSWER_MILLIS = 500;

    private final NodeEngine engine;
    private final Set<UUID> leaving = ConcurrentHashMap.newKeySet();

    private Farewells(NodeEngine engine) {
        this.engine = engine;
    }

    /** Watches the connections of the member until it ends. */
    static Farewells watch(NodeEngine engine) {
        Farewells farewells = new Farewells(engine);
        farewells.connections().addConnectionListener(farewells);
        return farewells;
    }

    private ServerConnectionManager connections() {
        return engine.getNode().getServer().getConnectionManager(EndpointQualifier.MEMBER);
    }

    /** Tells the other members that this one shuts down. Blocks the thread that Hazelcast has for such steps. */
    void say() {
        connections().getConnections().forEach(Farewells::closeWithoutReset);
        CompletableFuture<?>[] answers = engine.getClusterService().getMembers().stream()
                .filter(member -> !member.localMember())
                .map(member -> engine.getOperationService()
                        .invokeOnTarget(
                                MessagingService.NAME,
                                new NodeRequestOperation(RECEIVER, new MembershipRequest.Ping()),
                                member.getAddress()))
                .toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(answers).get(ANSWER_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("not all members have confirmed that this one shuts down", e);
        }
    }

    /** An endpoint of Hazelcast's advanced network resets each connection that it closes, and the other side warns of that. */
    private static void closeWithoutReset(ServerConnection connection) {
        try {
            if (connection instanceof TcpServerConnection tcp) {
                tcp.getChannel().socket().setSoLinger(false, 0);
            }
        } catch (SocketException e) {
            LOG.debug("{} is closed already", connection, e);
        }
    }

    void heardFrom(UUID member) {
        leaving.removeIf(earlier -> engine.getClusterService().getMember(earlier) == null);
        leaving.add(member);
    }

    @Override
    public void connectionAdded(ServerConnection connection) {}

    @Override
    public void connectionRemoved(ServerConnection connection) {
        UUID member = connection.getRemoteUuid();
        if (member != null && leaving.contains(member)) {
            engine.getExecutionService().execute(ExecutionService.IO_EXECUTOR, () -> removeIfGone(member));
        }
    }

    private void removeIfGone(UUID id) {
        ClusterServiceImpl cluster = (ClusterServiceImpl) engine.getClusterService();
        Member member = cluster.getMember(id);
        if (member == null || !cluster.isJoined() || isConnected(id) || hasPartitions(member)) {
            return;
        }
        if (!cluster.isMaster()) {
            noteAsGone(cluster.getMembershipManager(), member);
        }
        cluster.suspectMember(member, "it has shut down", false);
    }

    private boolean isConnected(UUID member) {
        return connections().getConnections().stream()
                .anyMatch(each -> each.isAlive() && member.equals(each.getRemoteUuid()));
    }

    /** A connection that breaks while they migrate must be opened again. */
    private boolean hasPartitions(Member member) {
        return !((InternalPartitionServiceImpl) engine.getPartitionService())
                .getPartitionStateManager()
                .isAbsentInPartitionTable(member);
    }

    /** The master removes a member at once. Any other member first adds it to this set, and warns if it is new there. */
    @SuppressWarnings("unchecked")
    private static void noteAsGone(MembershipManager members, Member member) {
        try {
            Field suspected = MembershipManager.class.getDeclaredField("suspectedMembers");
            suspected.setAccessible(true);
            ((Set<Member>) suspected.get(members)).add(member);
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.debug("this version of Hazelcast is going to warn of a member that has shut down", e);
        }
    }
}
