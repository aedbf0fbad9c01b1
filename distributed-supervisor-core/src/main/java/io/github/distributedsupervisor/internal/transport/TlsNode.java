package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.cluster.Address;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.AddressPicker;
import com.hazelcast.instance.BuildInfoProvider;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.DefaultNodeContext;
import com.hazelcast.instance.impl.DefaultNodeExtension;
import com.hazelcast.instance.impl.HazelcastInstanceFactory;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.internal.cluster.ClusterService;
import com.hazelcast.internal.cluster.Joiner;
import com.hazelcast.internal.cluster.impl.JoinMessage;
import com.hazelcast.internal.networking.ChannelInitializer;
import com.hazelcast.internal.server.ServerContext;
import com.hazelcast.spi.impl.executionservice.ExecutionService;
import io.github.distributedsupervisor.exception.MemberTlsException;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transport.TlsFailure.Kind;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Installs TLS in a new member, and decides whether a failed handshake ends its start.
 *
 * <p>Two nodes that refuse each other cannot know which is wrong, so the one that runs wins. Only a member that is
 * starting gives up, and only for connections that it has opened itself: if it would found a second cluster, or if it
 * cannot reach a member of the cluster that it joins, because Hazelcast might then remove that member.
 *
 * <p>TLS needs a node extension, which only the creator of a member can install. It uses Hazelcast's internal classes,
 * so each start proves with {@code TlsChecks} that its own port is protected.
 *
 * <p>Hazelcast takes an address that closes the connection without an answer for unused. So a member without TLS is
 * sent the three bytes "TLS", which keep it from founding a second cluster. The starter ends that start after 10 s,
 * where Hazelcast alone would take five minutes. A member with a generated key sends these bytes only while its
 * database lists a node without TLS. Otherwise it ends the connection, so that other applications on its machine can
 * start.
 */
public final class TlsNode extends DefaultNodeExtension implements TlsChannels.Member {

    private static final String MARK = TlsNode.class.getName();

    /** A node without TLS removes a member to which it has no connection for a few seconds. */
    private static final int CONNECT_MILLIS = 250;

    private static final long NANOS_TO_READ = TimeUnit.SECONDS.toNanos(2);

    private static final Logger LOG = LogText.logger(TlsNode.class);

    private final Supplier<SSLContext> contexts;
    private final @Nullable Peers peers;
    private final Supplier<AddressPicker> ports;
    private final boolean aloneIfRefused;
    private final Map<Address, TlsFailure> refusals = new ConcurrentHashMap<>();
    private final Map<Address, Long> refusedSince = new ConcurrentHashMap<>();

    private volatile boolean installed;
    private volatile boolean testing;
    private volatile boolean starting = true;
    private @Nullable MemberTlsException unreachableMember;

    private TlsNode(
            Node node,
            Supplier<SSLContext> contexts,
            boolean aloneIfRefused,
            @Nullable Peers peers,
            Supplier<AddressPicker> ports) {
        super(node);
        this.contexts = contexts;
        this.aloneIfRefused = aloneIfRefused;
        this.peers = peers;
        this.ports = ports;
    }

    /**
     * Starts a member.
     *
     * @param peers null unless the contexts come from a {@link ProcessKey}
     */
    public static HazelcastInstance start(
            Config config, Supplier<SSLContext> contexts, boolean aloneIfRefused, @Nullable Peers peers) {
        TlsChecks.checkJoin(config);
        if (BuildInfoProvider.getBuildInfo().isEnterprise()) { // it has an extension of its own, which must stay
            throw TlsChecks.cannotInstall("Enterprise " + hazelcastVersion(), null);
        }
        DefaultNodeContext context = new DefaultNodeContext() {
            private @Nullable AddressPicker ports;

            @Override
            public AddressPicker createAddressPicker(Node node) {
                ports = super.createAddressPicker(node);
                return ports;
            }

            @Override
            public NodeExtension createNodeExtension(Node node) {
                return new TlsNode(node, contexts, aloneIfRefused, peers, () -> Objects.requireNonNull(ports));
            }

            /** Hazelcast calls this after it has created its server, and before it starts that. */
            @Override
            public Joiner createJoiner(Node node) {
                if (!(node.getNodeExtension() instanceof TlsNode tls && tls.installed)) {
                    throw TlsChecks.cannotInstall(hazelcastVersion(), null);
                }
                return super.createJoiner(node);
            }
        };
        try {
            return HazelcastInstanceFactory.newHazelcastInstance(config, config.getInstanceName(), context);
        } catch (LinkageError e) {
            throw TlsChecks.cannotInstall(hazelcastVersion(), e);
        }
    }

    /** Whether the member was started here. */
    public static boolean protects(HazelcastInstance hazelcast) {
        return hazelcast.getUserContext().containsKey(MARK);
    }

    private static String hazelcastVersion() {
        return BuildInfoProvider.getBuildInfo().getVersion();
    }

    @Override
    public Function<EndpointQualifier, ChannelInitializer> createChannelInitializerFn(ServerContext server) {
        Function<EndpointQualifier, ChannelInitializer> plain = super.createChannelInitializerFn(server);
        TlsChannels channels = new TlsChannels(
                node.getThisAddress().toString(), contexts, node.getNodeEngine().getExecutionService(), this);
        if (peers != null) {
            ExecutionService timers = node.getNodeEngine().getExecutionService();
            Future<?> unused = timers.scheduleWithRepetition(
                    () -> peers.toConnect().forEach(this::connect), 0, CONNECT_MILLIS, TimeUnit.MILLISECONDS);
        }
        installed = true;
        return endpoint -> channels.around(plain.apply(endpoint));
    }

    /** Does nothing if the connection exists or is being opened. */
    private void connect(Address peer) {
        try {
            node.getServer().getConnectionManager(EndpointQualifier.MEMBER).getOrConnect(peer, true, 0);
        } catch (RuntimeException e) {
            LOG.debug("cannot connect to {}, which may also be an address of this node", peer, e);
        }
    }

    @Override
    public boolean isPlain(Address peer) {
        return peers != null && peers.plain().contains(peer);
    }

    @Override
    public boolean expectsPlain() {
        return testing || (peers != null && !peers.plain().isEmpty());
    }

    @Override
    public boolean hasProcessKey() {
        return peers != null;
    }

    @Override
    public void accepted(Address peer) {
        refusals.remove(peer);
        refusedSince.remove(peer);
    }

    @Override
    public void refused(Address peer, TlsFailure failure) {
        if (starting) {
            refusals.put(peer, failure);
        }
        ClusterService cluster = node.getClusterService();
        boolean joined = cluster.isJoined();
        Joiner joiner = node.getJoiner();
        if (!joined && joiner != null) {
            // otherwise Hazelcast waits for this address for minutes and then ends the member, also in a merge
            joiner.blacklist(peer, false);
        }
        boolean needed =
                joined ? cluster.getMember(peer) != null : !aloneIfRefused && peer.equals(cluster.getMasterAddress());
        if (needed && lasts(peer, failure)) {
            giveWayTo(peer, peers == null ? failure : failure.ofProcessKeys());
        }
    }

    /** The next read of the database tells a node a key that it lacks, also just after a pause. */
    private boolean lasts(Address peer, TlsFailure failure) {
        if (peers == null) {
            return failure.kind() != Kind.CLOSED;
        }
        long now = System.nanoTime();
        return starting
                && failure.kind() == Kind.REFUSED
                && now - refusedSince.computeIfAbsent(peer, first -> now) > NANOS_TO_READ;
    }

    /** A peer that is paused or still starts is waited for, as without TLS. Hazelcast has taken it for absent. */
    @Override
    public void unanswered(Address peer) {
        Joiner joiner = node.getJoiner();
        if (starting && joiner != null) {
            joiner.unblacklist(peer);
        }
    }

    /** The start would wait for minutes for a connection to that member. */
    private synchronized void giveWayTo(Address member, TlsFailure failure) {
        if (starting && unreachableMember == null) {
            unreachableMember = refusal(member, failure, "");
            new Thread(node.hazelcastInstance.getLifecycleService()::terminate, "supervisor-tls-refused").start();
        }
    }

    /** A member that is about to give up lets nobody join it, because that node would be left as the second cluster. */
    @Override
    public void validateJoinRequest(JoinMessage request) {
        if (starting) {
            requireNoRefusal();
        }
        super.validateJoinRequest(request);
    }

    /** Hazelcast calls this when the join has ended, with or without success. An exception ends the member. */
    @Override
    public void afterStart() {
        synchronized (this) {
            if (unreachableMember != null) {
                throw unreachableMember;
            }
            if (node.isMaster() || !node.getClusterService().isJoined()) {
                requireNoRefusal();
            }
            starting = false;
        }
        if (node.isRunning()) {
            testPorts();
        }
        node.hazelcastInstance.getUserContext().put(MARK, true);
        super.afterStart();
    }

    private void testPorts() {
        testing = true;
        try {
            for (Address port : ports.get().getBindAddressMap().values()) {
                TlsChecks.checkPort(new InetSocketAddress(port.getHost(), port.getPort()), hazelcastVersion());
            }
        } finally {
            testing = false;
        }
    }

    private void requireNoRefusal() {
        if (!aloneIfRefused) {
            refusals.forEach((peer, failure) -> {
                throw refusal(
                        peer, failure, " If that address belongs to another application, give this one other ports.");
            });
        }
    }

    private MemberTlsException refusal(Address peer, TlsFailure failure, String more) {
        return new MemberTlsException(
                "Node " + node.getThisAddress() + " does not start, because it has no TLS connection with " + peer
                        + ": " + failure.text() + more,
                null);
    }
}
