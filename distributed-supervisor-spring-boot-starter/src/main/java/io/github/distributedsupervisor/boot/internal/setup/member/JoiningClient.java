package io.github.distributedsupervisor.boot.internal.setup.member;

import com.hazelcast.config.Config;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.instance.EndpointQualifier;
import io.github.distributedsupervisor.boot.internal.jdbc.members.MemberTable;
import io.github.distributedsupervisor.boot.internal.setup.ProcessRole;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.internal.cluster.ClientMember;
import io.github.distributedsupervisor.internal.records.rows.StoreBusyException;
import io.github.distributedsupervisor.internal.support.LogText;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.util.ReflectionUtils;

/** Starts the lite member of a client when it is first needed. When all nodes were gone, that member merges with the next ones. */
public final class JoiningClient implements ClientMember {

    /** Enough for a merge. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(15);

    private static final Duration PAUSE = Duration.ofMillis(200);

    private final Config config;
    private final Supplier<MemberTable> table;
    private final Supplier<HazelcastInstance> start;
    private final IdleExit exit;

    private volatile @Nullable HazelcastInstance member;
    private boolean closed;

    private final Object joining = new Object();
    private volatile @Nullable NodeUnavailableException lastFailure;

    /** False after a wait in vain, so that calls fail at once until Hazelcast has found the nodes. */
    private volatile boolean waitsForNodes = true;

    /**
     * Connects to nothing yet.
     *
     * @param start creates a member with this configuration
     * @param closeApplication runs when only the member keeps the JVM alive
     */
    public JoiningClient(
            Config config, Supplier<MemberTable> table, Supplier<HazelcastInstance> start, Runnable closeApplication) {
        this.config = config;
        this.table = table;
        this.start = start;
        this.exit = new IdleExit(closeApplication);
        config.setLiteMember(true).getMemberAttributeConfig().setAttribute(ATTRIBUTE, FORMAT);
    }

    /** The bean of the application. It is also a {@link ClientMember}, and joins when a method needs the cluster. */
    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    public HazelcastInstance asHazelcast() {
        return (HazelcastInstance) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {HazelcastInstance.class, ClientMember.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "getConfig" -> member == null ? config : started().getConfig();
                    case "equals" -> proxy == arguments[0];
                    case "shutdown" -> {
                        shutDown();
                        yield null;
                    }
                    default ->
                        ReflectionUtils.invokeMethod(
                                method, method.getDeclaringClass().isInstance(this) ? this : joined(), arguments);
                });
    }

    @Override
    public HazelcastInstance joined() {
        HazelcastInstance current = member;
        if (current != null && hasNode(current)) {
            waitsForNodes = true;
            return current;
        }
        NodeUnavailableException earlier = lastFailure;
        synchronized (joining) {
            NodeUnavailableException meanwhile = lastFailure;
            if (meanwhile != null && !meanwhile.equals(earlier)) { // callers that have queued share one attempt
                throw new NodeUnavailableException(String.valueOf(meanwhile.getMessage()));
            }
            try {
                return join();
            } catch (NodeUnavailableException e) {
                lastFailure = e;
                throw e;
            }
        }
    }

    @Override
    public boolean hasEnded() {
        HazelcastInstance current = member;
        return current != null && !current.getLifecycleService().isRunning();
    }

    private HazelcastInstance join() {
        if (member == null) {
            requireNodes();
        }
        HazelcastInstance current = started();
        long deadline = System.nanoTime() + LONGEST_WAIT.toNanos();
        while (!hasNode(current)) {
            List<String> addresses = requireNodes();
            if (!waitsForNodes
                    || System.nanoTime() - deadline > 0
                    || Thread.currentThread().isInterrupted()) {
                waitsForNodes = false;
                throw new NodeUnavailableException(
                        "this client cannot join the nodes at " + addresses + " from "
                                + current.getCluster().getLocalMember().getAddress()
                                + ". Both sides must reach each other's port; check distributed-supervisor.cluster.interface and the firewall");
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return current;
    }

    private static boolean hasNode(HazelcastInstance hazelcast) {
        if (!hazelcast.getLifecycleService().isRunning()) {
            throw new NodeUnavailableException(
                    "the Hazelcast member of this client has stopped. Its log has the cause; restart the process");
        }
        return !hazelcast.getCluster().getMembers().stream().allMatch(ClientMember::is);
    }

    /** Returns the addresses of the nodes that this client could join. */
    private List<String> requireNodes() {
        List<MemberTable.Node> nodes = running();
        List<String> addresses = nodes.stream()
                .filter(node -> node.hazelcastName().equals(config.getClusterName()))
                .map(node -> LogText.of(node.address()))
                .toList();
        if (nodes.isEmpty()) {
            throw new NodeUnavailableException(
                    "no node of the cluster '" + config.getClusterName()
                            + "' runs, and this process hosts no children, because " + ProcessRole.IS_CLIENT
                            + ". Start a node with the same database and cluster.name, or send a durable message, which waits for one");
        }
        if (addresses.isEmpty()) {
            throw new NodeUnavailableException("this client of '" + config.getClusterName()
                    + "' cannot join the nodes of '" + LogText.of(nodes.get(0).hazelcastName())
                    + "'. Give it their version of Hazelcast and their SSL bundle, if they have one");
        }
        return addresses;
    }

    private List<MemberTable.Node> running() {
        try {
            return table.get().nodesSeenWithin(LiveMembers.RENEWED_WITHIN);
        } catch (DataAccessException | StoreBusyException e) {
            throw new NodeUnavailableException(
                    "this client cannot look for nodes in the database: " + LogText.explain(e));
        }
    }

    private synchronized HazelcastInstance started() {
        if (closed) {
            throw new HazelcastInstanceNotActiveException();
        }
        HazelcastInstance current = member;
        if (current == null) {
            leavePortsToNodes();
            current = start.get();
            member = current;
            exit.watch(current.getName());
        }
        return current;
    }

    /** A machine has ten ports for nodes. Where the first is taken, a client lets the system choose one. */
    private void leavePortsToNodes() {
        ServerSocketEndpointConfig endpoint = (ServerSocketEndpointConfig) Objects.requireNonNull(
                config.getAdvancedNetworkConfig().getEndpointConfigs().get(EndpointQualifier.MEMBER));
        try (Socket probe = new Socket()) {
            probe.bind(new InetSocketAddress(endpoint.getPort()));
        } catch (IOException taken) {
            endpoint.setPort(0);
        }
    }

    private synchronized void shutDown() {
        closed = true;
        exit.cancel();
        HazelcastInstance current = member;
        if (current != null) {
            current.shutdown();
        }
    }
}
