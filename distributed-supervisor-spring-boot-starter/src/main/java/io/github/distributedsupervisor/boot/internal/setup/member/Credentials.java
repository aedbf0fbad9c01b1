package io.github.distributedsupervisor.boot.internal.setup.member;

import io.github.distributedsupervisor.MemberTls;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.internal.support.LogText;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.core.NestedExceptionUtils;

/**
 * One version of the SSL bundle of the members.
 *
 * @param certificates this node's certificate and those of its authorities
 */
@SuppressWarnings("JavaUtilDate") // certificates have no other times
record Credentials(String name, SSLContext context, List<X509Certificate> certificates) {

    private static final Logger LOGGER = LogText.logger(Credentials.class);

    /** Throws an {@link InvalidSupervisorSetupException} when the bundle is incomplete. */
    static Credentials of(String name, SslBundle bundle, AllowedNames allowed) {
        try {
            KeyStore trusted = bundle.getStores().getTrustStore();
            if (trusted != null && trusted.size() > 0) {
                return load(name, bundle, trusted, allowed);
            }
        } catch (GeneralSecurityException | RuntimeException e) {
            throw unusable(name, NestedExceptionUtils.getMostSpecificCause(e).getMessage(), e);
        }
        throw new InvalidSupervisorSetupException(
                "The SSL bundle '" + name + "' has no trust material of its own. The JDK would then trust all public"
                        + " authorities, and whoever has a certificate of one of them could join the cluster.",
                "Set the 'truststore' of the bundle to an authority that signs for this application only. "
                        + ClusterTls.SEE);
    }

    private static Credentials load(String name, SslBundle bundle, KeyStore trusted, AllowedNames allowed)
            throws GeneralSecurityException {
        Map<String, List<X509Certificate>> chains = chainsOf(bundle);
        if (chains.size() > 1) {
            LOGGER.warn(
                    "The SSL bundle '{}' has the keys {}, and the members may use any of them. Choose one with its 'key.alias'.",
                    name,
                    chains.keySet());
        }
        List<X509Certificate> certificates = new ArrayList<>();
        for (List<X509Certificate> chain : chains.values()) {
            certificates.addAll(chain);
            authorityOf(chain.get(chain.size() - 1), trusted).ifPresent(certificates::add);
        }
        if (chains.size() == 1) {
            requireAllowed(certificates.get(0), allowed);
        }
        SSLContext context = SSLContext.getInstance(bundle.getProtocol());
        context.init(
                keyManagersOf(bundle, chains),
                allowed.restrict(bundle.getManagers().getTrustManagers()),
                null);
        return new Credentials(name, context, List.copyOf(certificates));
    }

    /** The chain of each key that may be used, by its alias. */
    private static Map<String, List<X509Certificate>> chainsOf(SslBundle bundle) throws KeyStoreException {
        Map<String, List<X509Certificate>> chains = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        KeyStore keys = bundle.getStores().getKeyStore();
        if (keys == null) {
            return chains;
        }
        for (String alias : Collections.list(keys.aliases())) {
            Certificate[] chain = keys.getCertificateChain(alias);
            if (chain != null) {
                chains.put(
                        alias, Stream.of(chain).map(X509Certificate.class::cast).toList());
            }
        }
        String chosen = bundle.getKey().getAlias();
        if (chosen == null || chosen.isEmpty()) {
            return chains;
        }
        List<X509Certificate> chain = chains.get(chosen);
        if (chain == null) {
            throw new KeyStoreException(
                    "its 'key.alias' is '" + chosen + "', but it has the keys " + chains.keySet() + ".");
        }
        return Map.of(chosen, chain);
    }

    private static KeyManager[] keyManagersOf(SslBundle bundle, Map<String, List<X509Certificate>> chains)
            throws GeneralSecurityException {
        String alias = bundle.getKey().getAlias();
        List<X509Certificate> chain = alias == null ? null : chains.get(alias);
        KeyStore keys = bundle.getStores().getKeyStore();
        if (alias == null || chain == null || keys == null) {
            return bundle.getManagers().getKeyManagers();
        }
        String password = bundle.getKey().getPassword() != null
                ? bundle.getKey().getPassword()
                : bundle.getStores().getKeyStorePassword();
        PrivateKey key = (PrivateKey) keys.getKey(alias, password == null ? null : password.toCharArray());
        return new KeyManager[] {new SingleKey(alias, key, chain)};
    }

    /** During a renewal, the trust store has two certificates of the authority. The one that lasts longer counts. */
    private static Optional<X509Certificate> authorityOf(X509Certificate issued, KeyStore trusted)
            throws KeyStoreException {
        List<X509Certificate> found = new ArrayList<>();
        for (String alias : Collections.list(trusted.aliases())) {
            if (trusted.getCertificate(alias) instanceof X509Certificate each
                    && each.getSubjectX500Principal().equals(issued.getIssuerX500Principal())) {
                found.add(each);
            }
        }
        return found.stream().max(Comparator.comparing(X509Certificate::getNotAfter));
    }

    private static void requireAllowed(X509Certificate own, AllowedNames allowed) throws CertificateException {
        try {
            allowed.check(own);
        } catch (CertificateException e) {
            throw new CertificateException(
                    e.getMessage()
                            + " of this node's own certificate. A subject with commas needs a list entry of its own, such as allowed-names[0].");
        }
    }

    /** Throws an {@link InvalidSupervisorSetupException} unless two nodes with these credentials accept each other now. */
    void check() {
        try {
            MemberTls.check(context);
        } catch (RuntimeException e) {
            throw unusable(name, e.getMessage(), e);
        }
    }

    private static InvalidSupervisorSetupException unusable(String name, @Nullable String why, Exception cause) {
        return new InvalidSupervisorSetupException(
                "The SSL bundle '" + name + "' cannot be used between members: " + why,
                "Correct the bundle. " + ClusterTls.SEE,
                cause);
    }

    /** The next time at which one of the certificates becomes valid. */
    Optional<Instant> nextBeginAfter(Instant now) {
        return certificates.stream()
                .map(each -> each.getNotBefore().toInstant())
                .filter(now::isBefore)
                .min(Comparator.naturalOrder());
    }

    /** The certificate that expires first; none if the bundle has key managers of its own instead of a key store. */
    Optional<CertificateExpiry> expiry(Instant now, Duration threshold) {
        return certificates.stream()
                .min(Comparator.comparing(X509Certificate::getNotAfter))
                .map(first -> CertificateExpiry.of(
                        first.getSubjectX500Principal().getName(),
                        first.getNotAfter().toInstant(),
                        now,
                        threshold));
    }
}
