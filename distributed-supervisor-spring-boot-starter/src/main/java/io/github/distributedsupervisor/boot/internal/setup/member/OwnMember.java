package io.github.distributedsupervisor.boot.internal.setup.member;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.MemberTls;
import io.github.distributedsupervisor.boot.internal.setup.ClusterType;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties.Cluster;
import io.github.distributedsupervisor.exception.MemberTlsException;
import io.github.distributedsupervisor.internal.transport.TlsNode;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** Creates the Hazelcast member of an application that has no Hazelcast configuration of its own. */
public final class OwnMember implements AutoCloseable {

    private final ClusterType type;
    private final Cluster cluster;
    private final @Nullable ClusterTls tls;

    public OwnMember(ClusterType type, Cluster cluster, ObjectProvider<SslBundles> bundles, Environment environment) {
        this.type = type;
        this.cluster = cluster;
        this.tls = ClusterTls.of(type, cluster, bundles, environment);
    }

    /** Creates a member with the bundle, or a plain one. Returns when it has joined. */
    public HazelcastInstance create(Config config) {
        return create(config, null);
    }

    /**
     * Creates a member, and returns when it has joined. After a failure, it may be called again with the same configuration.
     *
     * @param peers those of a member that generates its key
     */
    public HazelcastInstance create(Config config, @Nullable KnownPeers peers) {
        String name = config.getInstanceName();
        HazelcastInstance existing = StringUtils.hasText(name) ? Hazelcast.getHazelcastInstanceByName(name) : null;
        if (existing != null) {
            return existing;
        }
        MemberAddress.complete(config, cluster, null);
        if (tls != null) {
            return tls.newMember(config);
        }
        if (peers != null) {
            return withKey(config, peers);
        }
        if (cluster.ssl().enabled() && !MemberAddress.isLoopbackOnly(config)) {
            throw new InvalidSupervisorSetupException(
                    "This node would listen beyond loopback without TLS, so whoever reaches its port could join, read"
                            + " every state and run code. Without a database, the nodes cannot exchange generated keys.",
                    "Give all nodes an SSL bundle, and name it in distributed-supervisor.cluster.ssl.bundle. "
                            + ClusterTls.OPT_OUT + " " + ClusterTls.SEE);
        }
        return plain(config);
    }

    private static HazelcastInstance withKey(Config config, KnownPeers peers) {
        if (config.getAdvancedNetworkConfig().getEndpointConfigs().size() > 1) {
            throw new InvalidSupervisorSetupException(
                    "A customizer has added an endpoint to the Hazelcast member. It would refuse all its clients, because"
                            + " the member accepts only the generated keys of the nodes.",
                    "Name an SSL bundle that the clients trust in distributed-supervisor.cluster.ssl.bundle. "
                            + ClusterTls.OPT_OUT);
        }
        SSLContext context = peers.context();
        try {
            return TlsNode.start(config, () -> context, true, peers);
        } catch (MemberTlsException e) {
            throw new InvalidSupervisorSetupException(
                    String.valueOf(e.getMessage()), "Correct that, and start this node again. " + ClusterTls.SEE, e);
        }
    }

    /** Empty without a bundle. */
    public Optional<CertificateExpiry> certificateExpiry() {
        return tls == null ? Optional.empty() : tls.expiry();
    }

    /** Stops watching the certificates. The member is a bean of its own. */
    @Override
    public void close() {
        if (tls != null) {
            tls.close();
        }
    }

    private HazelcastInstance plain(Config config) {
        HazelcastInstance member = type == ClusterType.DATABASE
                ? Hazelcast.newHazelcastInstance(config)
                : PlainBesideTls.watch(config, () -> Hazelcast.newHazelcastInstance(config));
        return cluster.ssl().enabled() ? member : MemberTls.waive(member);
    }
}
