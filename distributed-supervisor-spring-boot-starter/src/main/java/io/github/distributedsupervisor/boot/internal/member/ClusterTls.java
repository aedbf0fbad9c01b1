package io.github.distributedsupervisor.boot.internal.member;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.MemberTls;
import io.github.distributedsupervisor.boot.internal.settings.ClusterType;
import io.github.distributedsupervisor.boot.internal.settings.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties.Cluster;
import io.github.distributedsupervisor.exception.MemberTlsException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** Starts members with the SSL bundle that {@code cluster.ssl.bundle} names, and follows its reloads. */
public final class ClusterTls {

    private static final Logger LOGGER = LoggerFactory.getLogger(ClusterTls.class);
    private static final String PROPERTY = "distributed-supervisor.cluster.ssl.bundle";
    private static final String SEE = "See docs/security.md.";

    private final String name;
    private final boolean standbyIfRefused;
    private volatile SSLContext context;

    private ClusterTls(String name, boolean standbyIfRefused, SslBundle bundle) {
        this.name = name;
        this.standbyIfRefused = standbyIfRefused;
        this.context = contextOf(name, bundle);
    }

    /** Returns null if TLS is off. */
    static @Nullable ClusterTls of(Cluster cluster, ObjectProvider<SslBundles> provider) {
        String name = cluster.ssl().bundle();
        if (name == null) {
            return null;
        }
        try {
            SslBundles bundles = provider.getIfAvailable(DefaultSslBundleRegistry::new);
            ClusterTls tls = new ClusterTls(name, cluster.type() == ClusterType.DATABASE, bundles.getBundle(name));
            bundles.addBundleUpdateHandler(name, tls::reload);
            return tls;
        } catch (NoSuchSslBundleException e) {
            throw new InvalidSupervisorSetupException(
                    PROPERTY + " is '" + name + "', but there is no such SSL bundle.",
                    "Define it below spring.ssl.bundle.pem." + name + " or spring.ssl.bundle.jks." + name + ". " + SEE,
                    e);
        }
    }

    /** Fails before any bean exists, so that the member of the application opens no plain port. */
    public static void requireOwnConfig(ConfigurableListableBeanFactory beans, Environment environment) {
        if (StringUtils.hasText(
                        Binder.get(environment).bind(PROPERTY, String.class).orElse(""))
                && !beans.containsBeanDefinition(HazelcastConfigs.OWN_CONFIG)) {
            throw notInstalled();
        }
    }

    /** Covers a member that comes from elsewhere although the configuration is the starter's. */
    public static void requireInstalled(Cluster cluster, HazelcastInstance member) {
        if (cluster.ssl().bundle() != null && !MemberTls.protects(member)) {
            throw notInstalled();
        }
    }

    private static InvalidSupervisorSetupException notInstalled() {
        return new InvalidSupervisorSetupException(
                PROPERTY + " is set, but the application has its own Hazelcast instance or configuration, in which the"
                        + " starter cannot install TLS.",
                "Remove that bean or file, and change the starter's configuration with a HazelcastConfigCustomizer. Or"
                        + " remove the property, and create the instance with MemberTls.of(sslContext).newMember(config).");
    }

    HazelcastInstance newMember(Config config) {
        MemberTls tls = MemberTls.of(() -> context);
        try {
            return (standbyIfRefused ? tls.aloneIfRefused() : tls).newMember(config);
        } catch (MemberTlsException e) {
            throw new InvalidSupervisorSetupException(
                    String.valueOf(e.getMessage()), "This node uses the SSL bundle '" + name + "'. " + SEE, e);
        }
    }

    /** A bundle that cannot work must not cut a running node off. Its files may also be only half written. */
    private void reload(SslBundle bundle) {
        try {
            context = contextOf(name, bundle);
            LOGGER.info("New connections between members use the reloaded SSL bundle '{}'.", name);
        } catch (InvalidSupervisorSetupException e) {
            LOGGER.error("This node keeps its earlier certificates after a reload. {} {}", e.getMessage(), e.action());
        }
    }

    private static SSLContext contextOf(String name, SslBundle bundle) {
        try {
            KeyStore trusted = bundle.getStores().getTrustStore();
            if (trusted != null && trusted.size() > 0) {
                SSLContext created = bundle.createSslContext();
                MemberTls.check(created);
                return created;
            }
        } catch (KeyStoreException | RuntimeException e) {
            Throwable why = e instanceof MemberTlsException ? e : NestedExceptionUtils.getMostSpecificCause(e);
            throw new InvalidSupervisorSetupException(
                    "The SSL bundle '" + name + "' cannot be used between members: " + why.getMessage(),
                    "Correct the bundle. " + SEE,
                    e);
        }
        throw new InvalidSupervisorSetupException(
                "The SSL bundle '" + name + "' has no trust material of its own. The JDK would then trust all public"
                        + " authorities, and whoever has a certificate of one of them could join the cluster.",
                "Set the 'truststore' of the bundle to an authority that signs for this application only. " + SEE);
    }
}
