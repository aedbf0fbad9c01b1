package io.github.distributedsupervisor;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.exception.MemberTlsException;
import io.github.distributedsupervisor.internal.transport.OpenPort;
import io.github.distributedsupervisor.internal.transport.TlsChecks;
import io.github.distributedsupervisor.internal.transport.TlsNode;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Starts a Hazelcast member whose connections all use TLS 1.3, with a certificate on both sides. With Spring Boot and a
 * database, the nodes use TLS without any setting, and {@code distributed-supervisor.cluster.ssl.bundle} gives them your
 * own certificates.
 *
 * <pre>{@code
 * HazelcastInstance hazelcast = MemberTls.of(sslContext).newMember(config);
 * }</pre>
 *
 * <p><b>Every certificate that the context trusts makes a member</b>, whatever names it has. So give the context a trust
 * manager with an authority that signs for this application only. Without one, the JDK trusts all public authorities.
 *
 * <h2>The bundle in Spring Boot</h2>
 *
 * <p>Key stores and PEM bundles work. If a key store has several keys, choose one with the bundle's {@code key.alias}.
 * Host names are not checked, and the bundle's {@code options} are ignored. A certificate must allow server and client
 * authentication. Endpoints that you add for clients require TLS too.
 *
 * <p>The start fails if the bundle has no trust store or does not accept its own certificate. It also fails with
 * multicast, with the commercial edition of Hazelcast, and with your own Hazelcast instance or configuration;
 * a {@code HazelcastConfigCustomizer} is fine. Without Spring, call {@code MemberTls.of(sslContext).newMember(config)}.
 *
 * <p>With {@code cluster.ssl.allowed-names}, a certificate must be trusted and match one entry. An entry with {@code =}
 * is a whole subject, in the order in which {@code keytool} shows it. Any other entry is an alternative name or a
 * common name, and {@code *.} stands for one label. In a properties file, write a subject with commas as
 * {@code allowed-names[0]}. A node does not start if its own certificate is not listed. Without Spring, check the names
 * in the trust manager of your {@code SSLContext}.
 *
 * <p>To a starting node, another application on one of its ports looks like a member that refuses its certificate, so
 * give applications on one machine different ports. A proxy that accepts connections for absent members counts as a
 * refusal.
 *
 * <p>A reloaded bundle applies to new connections. If its certificate is not valid yet, the node applies it when it
 * becomes valid. A failed handshake is logged at most once in five minutes for each peer and cause.
 *
 * <p>A node with a generated key never accepts a plain connection, but opens one to each node that its database lists
 * without a key. This lets a rolling update switch TLS on or off.
 *
 * <p>A handshake has 10 s. With more than 128 incoming handshakes, the oldest is closed.
 *
 * <h2>Expiry</h2>
 *
 * <p>When a certificate expires, open connections keep working, but no node can join with it. Each node watches its own
 * certificate and those of its authorities:
 *
 * <table>
 *   <caption>What</caption>
 *   <tr><th>Where <th>What
 *   <tr><td>log <td>a daily warning in the last 14 days, and an error afterwards
 *   <tr><td>health details <td>{@code member-certificate} with {@code subject}, {@code expires} and {@code validity}:
 *       {@code VALID}, {@code EXPIRES_SOON} or {@code EXPIRED}. The status does not change
 *   <tr><td>meter <td>{@code distributed.supervisor.certificate.remaining}, in seconds
 * </table>
 *
 * <p>For short-lived certificates, shorten the 14 days with Spring Boot's
 * {@code management.health.ssl.certificate-validity-warning-threshold}.
 */
public final class MemberTls {

    private final Supplier<SSLContext> contexts;
    private final boolean aloneIfRefused;

    private MemberTls(Supplier<SSLContext> contexts, boolean aloneIfRefused) {
        this.contexts = contexts;
        this.aloneIfRefused = aloneIfRefused;
    }

    /**
     * Uses one context for all connections.
     *
     * @param context has the key and the certificate of this node, and trusts those of all nodes
     * @return the settings
     */
    public static MemberTls of(SSLContext context) {
        Objects.requireNonNull(context, "context");
        return of(() -> context);
    }

    /**
     * Asks for the context at each new connection, so that certificates can change while the member runs. Open
     * connections stay as they are.
     *
     * @param contexts returns the current context; use {@link #check} before you replace it
     * @return the settings
     */
    public static MemberTls of(Supplier<SSLContext> contexts) {
        return new MemberTls(Objects.requireNonNull(contexts, "contexts"), false);
    }

    /**
     * Checks that two nodes with this context would accept each other now. Opens no connection.
     *
     * @param context the context
     * @throws MemberTlsException if it has no key, or its certificate has expired or is not trusted by itself
     */
    public static void check(SSLContext context) {
        TlsChecks.checkContext(context);
    }

    /**
     * Tells whether a member was started by {@link #newMember}.
     *
     * @param member a member that runs
     * @return whether its connections use TLS
     */
    public static boolean protects(HazelcastInstance member) {
        return TlsNode.protects(member);
    }

    /**
     * Lets supervisors run on a member that listens beyond loopback without TLS. Call this only if something else keeps
     * strangers from its port, such as a service mesh. With Spring Boot, set {@code
     * distributed-supervisor.cluster.ssl.enabled=false} instead.
     *
     * @param member a member that runs
     * @return the same member
     * @since 0.7.0
     */
    public static HazelcastInstance waive(HazelcastInstance member) {
        OpenPort.accept(member);
        return member;
    }

    /**
     * Lets a member start as a cluster of its own although other nodes have refused it. Use this only if something else
     * keeps such a member from running the children of the others.
     *
     * @return the changed settings
     */
    public MemberTls aloneIfRefused() {
        return new MemberTls(contexts, true);
    }

    /**
     * Starts a member, like {@code Hazelcast.newHazelcastInstance}. All its endpoints require TLS, also those for
     * clients. Once it runs, no failed handshake ends it.
     *
     * @param config the configuration, without multicast and auto-detection, which TLS cannot protect
     * @return the member
     * @throws MemberTlsException if TLS cannot be installed, if the context fails the {@link #check}, or if the
     *     handshake fails with an address at which the member looks for others and it finds no cluster that accepts it
     */
    public HazelcastInstance newMember(Config config) {
        check(contexts.get());
        return TlsNode.start(config, contexts, aloneIfRefused, null);
    }
}
