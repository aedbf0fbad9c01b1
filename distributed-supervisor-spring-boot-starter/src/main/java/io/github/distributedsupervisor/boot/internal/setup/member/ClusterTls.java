package io.github.distributedsupervisor.boot.internal.setup.member;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.MemberTls;
import io.github.distributedsupervisor.boot.internal.DaemonThread;
import io.github.distributedsupervisor.boot.internal.setup.ClusterType;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties.Cluster;
import io.github.distributedsupervisor.exception.MemberTlsException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** Starts members with the SSL bundle that {@code cluster.ssl.bundle} names, and follows its reloads. */
public final class ClusterTls {

    static final String SEE = "See docs/operations/security.md.";

    private static final String PROPERTY = "distributed-supervisor.cluster.ssl.bundle";
    static final String OPT_OUT =
            "If something else protects the port, set distributed-supervisor.cluster.ssl.enabled=false.";

    /** Spring Boot's setting for its own check of certificates. */
    private static final String THRESHOLD = "management.health.ssl.certificate-validity-warning-threshold";

    private static final Duration USUAL_THRESHOLD = Duration.ofDays(14);

    private final String name;
    private final boolean standbyIfRefused;
    private final Renewals renewals;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(task -> DaemonThread.create("supervisor-certificates", task));

    @SuppressWarnings("FutureReturnValueIgnored") // close ends the task
    private ClusterTls(String name, boolean standbyIfRefused, Renewals renewals) {
        this.name = name;
        this.standbyIfRefused = standbyIfRefused;
        this.renewals = renewals;
        renewals.tick();
        timer.scheduleWithFixedDelay(renewals::tick, 1, 1, TimeUnit.SECONDS);
    }

    /** Returns null without a bundle. */
    static @Nullable ClusterTls of(
            ClusterType type, Cluster cluster, ObjectProvider<SslBundles> provider, Environment environment) {
        String name = cluster.ssl().bundle();
        if (name == null) {
            return null;
        }
        try {
            SslBundles bundles = provider.getIfAvailable(DefaultSslBundleRegistry::new);
            AllowedNames allowed = new AllowedNames(cluster.ssl().allowedNames());
            Duration threshold =
                    Binder.get(environment).bind(THRESHOLD, Duration.class).orElseGet(() -> USUAL_THRESHOLD);
            Renewals renewals =
                    new Renewals(Credentials.of(name, bundles.getBundle(name), allowed), threshold, Instant::now);
            bundles.addBundleUpdateHandler(
                    name, bundle -> renewals.reload(() -> Credentials.of(name, bundle, allowed)));
            return new ClusterTls(name, type == ClusterType.DATABASE, renewals);
        } catch (NoSuchSslBundleException e) {
            throw new InvalidSupervisorSetupException(
                    PROPERTY + " is '" + name + "', but there is no such SSL bundle.",
                    "Define it below spring.ssl.bundle.pem." + name + " or spring.ssl.bundle.jks." + name + ". " + SEE,
                    e);
        }
    }

    /** Fails before any bean exists, so that the member of the application opens no plain port. */
    public static void requireOwnConfig(ConfigurableListableBeanFactory beans, Environment environment) {
        Binder binder = Binder.get(environment);
        boolean hasBundle =
                StringUtils.hasText(binder.bind(PROPERTY, String.class).orElse(""))
                        && binder.bind("distributed-supervisor.cluster.ssl.enabled", Boolean.class)
                                .orElseGet(() -> true);
        if (hasBundle && !beans.containsBeanDefinition(HazelcastConfigs.OWN_CONFIG)) {
            throw notInstalled();
        }
    }

    /** Applies the settings to a member that may come from elsewhere, although the configuration is the starter's. */
    public static void requireInstalled(Cluster cluster, HazelcastInstance member) {
        if (cluster.ssl().bundle() != null && !MemberTls.protects(member)) {
            throw notInstalled();
        }
        if (!cluster.ssl().enabled()) {
            MemberTls.waive(member);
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
        MemberTls tls = MemberTls.of(renewals::context);
        try {
            return (standbyIfRefused ? tls.aloneIfRefused() : tls).newMember(config);
        } catch (MemberTlsException e) {
            throw new InvalidSupervisorSetupException(
                    String.valueOf(e.getMessage()), "This node uses the SSL bundle '" + name + "'. " + SEE, e);
        }
    }

    Optional<CertificateExpiry> expiry() {
        return renewals.expiry();
    }

    void close() {
        timer.shutdownNow();
    }
}
