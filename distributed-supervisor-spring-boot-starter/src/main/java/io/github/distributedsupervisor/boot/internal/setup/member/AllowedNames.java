package io.github.distributedsupervisor.boot.internal.setup.member;

import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;

/**
 * The subjects and alternative names, one of which the certificate of a member must have. An entry with an equals sign is a
 * whole subject. Any other is an alternative name or a common name, in which a leading {@code *.} stands for one label.
 */
final class AllowedNames {

    static final String PROPERTY = "distributed-supervisor.cluster.ssl.allowed-names";

    private final List<X500Principal> subjects = new ArrayList<>();
    private final List<String> names = new ArrayList<>();

    AllowedNames(List<String> entries) {
        for (String entry : entries) {
            if (entry.contains("=") && !entry.contains("://")) {
                subjects.add(subjectOf(entry));
            } else {
                names.add(entry);
            }
        }
    }

    private static X500Principal subjectOf(String entry) {
        try {
            return new X500Principal(entry);
        } catch (IllegalArgumentException e) {
            throw new InvalidSupervisorSetupException(
                    PROPERTY + " has '" + entry + "', which is no subject.",
                    "Write it as keytool shows it, for example 'CN=rooms, O=Acme'.",
                    e);
        }
    }

    private boolean allowsAll() {
        return subjects.isEmpty() && names.isEmpty();
    }

    void check(X509Certificate certificate) throws CertificateException {
        if (allowsAll() || subjects.contains(certificate.getSubjectX500Principal())) {
            return;
        }
        Set<String> own = namesOf(certificate);
        if (names.stream().noneMatch(allowed -> own.stream().anyMatch(name -> matches(allowed, name)))) {
            throw new CertificateException(PROPERTY + " has neither the subject '"
                    + certificate.getSubjectX500Principal() + "' nor one of the names " + own);
        }
    }

    private static boolean matches(String allowed, String name) {
        if (!name.matches("[\\w*.-]+")) {
            return allowed.equals(name); // no host name, but a URI for example
        }
        int dot = name.indexOf('.');
        return allowed.equalsIgnoreCase(name) || (dot > 0 && allowed.equalsIgnoreCase("*" + name.substring(dot)));
    }

    private static Set<String> namesOf(X509Certificate certificate) throws CertificateException {
        Set<String> own = new LinkedHashSet<>();
        Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
        for (List<?> alternative : alternatives == null ? List.<List<?>>of() : alternatives) {
            if (alternative.get(1) instanceof String name) {
                own.add(name);
            }
        }
        try {
            new LdapName(certificate.getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .forEach(part -> own.add(part.getValue().toString()));
        } catch (InvalidNameException e) {
            throw new CertificateException("the subject is malformed", e);
        }
        return own;
    }

    /** Returns managers that accept a certificate only if the given ones do and it has an allowed name. */
    TrustManager[] restrict(TrustManager[] managers) {
        return allowsAll()
                ? managers
                : Stream.of(managers)
                        .map(manager -> new Restricted((X509ExtendedTrustManager) manager, this))
                        .toArray(TrustManager[]::new);
    }

    private static final class Restricted extends X509ExtendedTrustManager {

        private final X509ExtendedTrustManager trusted;
        private final AllowedNames names;

        Restricted(X509ExtendedTrustManager trusted, AllowedNames names) {
            this.trusted = trusted;
            this.names = names;
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            trusted.checkClientTrusted(chain, authType);
            names.check(chain[0]);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, Socket connection)
                throws CertificateException {
            trusted.checkClientTrusted(chain, authType, connection);
            names.check(chain[0]);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine connection)
                throws CertificateException {
            trusted.checkClientTrusted(chain, authType, connection);
            names.check(chain[0]);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            trusted.checkServerTrusted(chain, authType);
            names.check(chain[0]);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, Socket connection)
                throws CertificateException {
            trusted.checkServerTrusted(chain, authType, connection);
            names.check(chain[0]);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine connection)
                throws CertificateException {
            trusted.checkServerTrusted(chain, authType, connection);
            names.check(chain[0]);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return trusted.getAcceptedIssuers();
        }
    }
}
