package io.github.distributedsupervisor.boot.internal.member;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.boot.internal.settings.ClusterType;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties.Cluster;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** Creates the Hazelcast member of an application that has no Hazelcast configuration of its own. */
public final class OwnMember implements AutoCloseable {

    private final ClusterType type;
    private final @Nullable ClusterTls tls;

    public OwnMember(ClusterType type, Cluster cluster, ObjectProvider<SslBundles> bundles, Environment environment) {
        this.type = type;
        this.tls = ClusterTls.of(type, cluster, bundles, environment);
    }

    /** Returns when the member has joined. After a failure, it may be called again with the same configuration. */
    public HazelcastInstance create(Config config) {
        if (tls != null) {
            String name = config.getInstanceName();
            HazelcastInstance existing = StringUtils.hasText(name) ? Hazelcast.getHazelcastInstanceByName(name) : null;
            return existing != null ? existing : tls.newMember(config);
        }
        return type == ClusterType.DATABASE ? plain(config) : PlainBesideTls.watch(config, () -> plain(config));
    }

    /** Empty without TLS. */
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

    private static HazelcastInstance plain(Config config) {
        return StringUtils.hasText(config.getInstanceName())
                ? Hazelcast.getOrCreateHazelcastInstance(config)
                : Hazelcast.newHazelcastInstance(config);
    }
}
