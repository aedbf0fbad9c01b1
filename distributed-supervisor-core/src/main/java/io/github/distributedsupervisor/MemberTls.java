package io.github.distributedsupervisor;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.exception.MemberTlsException;
import io.github.distributedsupervisor.internal.tls.TlsChecks;
import io.github.distributedsupervisor.internal.tls.TlsNode;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Starts a Hazelcast member whose connections all use TLS 1.3, with a certificate on both sides. With Spring Boot, set
 * {@code distributed-supervisor.cluster.ssl.bundle} instead.
 *
 * <pre>{@code
 * HazelcastInstance hazelcast = MemberTls.of(sslContext).newMember(config);
 * }</pre>
 *
 * <p><b>Every certificate that the context trusts makes a member</b>, whatever names it has. So give the context a trust
 * manager with an authority that signs for this application only. Without one, the JDK trusts all public authorities.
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
        TlsChecks.checkHazelcast(config);
        check(contexts.get());
        return TlsNode.start(config, contexts, aloneIfRefused);
    }
}
