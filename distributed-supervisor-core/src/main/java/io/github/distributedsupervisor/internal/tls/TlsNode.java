package io.github.distributedsupervisor.internal.tls;

import com.hazelcast.cluster.Address;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.BuildInfo;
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
import io.github.distributedsupervisor.exception.MemberTlsException;
import io.github.distributedsupervisor.internal.tls.TlsFailure.Kind;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Installs TLS in a new member, and decides whether a failed handshake ends its start.
 *
 * <p>Two nodes that refuse each other cannot know which is wrong, so the one that runs wins. Only a member that is
 * starting gives up, and only for connections that it has opened itself: if it would found a second cluster, or if it
 * cannot reach a member of the cluster that it joins, because Hazelcast might then remove that member.
 */
public final class TlsNode extends DefaultNodeExtension implements TlsChannels.Outgoing {

    private static final String MARK = TlsNode.class.getName();

    private final Supplier<SSLContext> contexts;
    private final boolean aloneIfRefused;
    private final Map<Address, TlsFailure> refusals = new ConcurrentHashMap<>();

    private volatile boolean installed;
    private volatile boolean starting = true;
    private @Nullable MemberTlsException unreachableMember;

    private TlsNode(Node node, Supplier<SSLContext> contexts, boolean aloneIfRefused) {
        super(node);
        this.contexts = contexts;
        this.aloneIfRefused = aloneIfRefused;
    }

    public static HazelcastInstance start(Config config, Supplier<SSLContext> contexts, boolean aloneIfRefused) {
        return HazelcastInstanceFactory.newHazelcastInstance(
                config, config.getInstanceName(), new DefaultNodeContext() {
                    @Override
                    public NodeExtension createNodeExtension(Node node) {
                        return new TlsNode(node, contexts, aloneIfRefused);
                    }

                    /** Hazelcast calls this after it has created its server, and before it starts that. */
                    @Override
                    public Joiner createJoiner(Node node) {
                        if (!(node.getNodeExtension() instanceof TlsNode tls && tls.installed)) {
                            throw new MemberTlsException(
                                    "Hazelcast " + hazelcastVersion() + " has not let node " + node.getThisAddress()
                                            + " install TLS. Use an unchanged release of Hazelcast.",
                                    null);
                        }
                        return super.createJoiner(node);
                    }
                });
    }

    /** Whether the member was started here. */
    public static boolean protects(HazelcastInstance hazelcast) {
        return hazelcast.getUserContext().containsKey(MARK);
    }

    /** The commercial edition has an extension of its own, which this one must not replace. */
    static String hazelcastVersion() {
        BuildInfo build = BuildInfoProvider.getBuildInfo();
        return (build.isEnterprise() ? "Enterprise " : "") + build.getVersion();
    }

    @Override
    public Function<EndpointQualifier, ChannelInitializer> createChannelInitializerFn(ServerContext server) {
        Function<EndpointQualifier, ChannelInitializer> plain = super.createChannelInitializerFn(server);
        TlsChannels channels = new TlsChannels(
                node.getThisAddress().toString(), contexts, node.getNodeEngine().getExecutionService(), this);
        installed = true;
        return endpoint -> channels.around(plain.apply(endpoint));
    }

    @Override
    public void accepted(Address peer) {
        refusals.remove(peer);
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
        if (needed && failure.kind() != Kind.CLOSED) {
            giveWayTo(peer, failure);
        }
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
        node.hazelcastInstance.getUserContext().put(MARK, true);
        super.afterStart();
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
