package io.github.distributedsupervisor.internal.transport;

import io.github.distributedsupervisor.internal.support.LogText;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.ArrayList;
import java.util.List;

/**
 * Why a handshake failed.
 *
 * @param detail the words of the JDK, which may quote the certificate of the peer; escaped and shortened
 */
record TlsFailure(Kind kind, String detail) {

    private static final int LONGEST_DETAIL = 300;
    private static final int MOST_CAUSES = 10;
    private static final String SAME_AUTHORITY =
            "Give all nodes a valid certificate of an authority that all of them trust";
    private static final String EVERYWHERE =
            "Turn TLS on for all nodes or for none (distributed-supervisor.cluster.ssl.bundle)";

    enum Kind {
        PLAIN("the peer does not use TLS", EVERYWHERE),
        NO_CERTIFICATE("the peer has shown no certificate that this node asks for", SAME_AUTHORITY),
        UNTRUSTED("this node does not trust the certificate of the peer", SAME_AUTHORITY),
        EXPIRED("the certificate of the peer has expired or is not valid yet", "Renew it, and compare the clocks"),
        OWN_EXPIRED("the certificate of this node has expired or is not valid yet", "Renew it, and compare the clocks"),
        REFUSED("the peer has refused this node, and its log says why", SAME_AUTHORITY),
        CLOSED("the peer has closed the connection; it may not use TLS, or it has just ended", EVERYWHERE),
        ENDED("the peer has closed the connection", "Unless it has just ended, check whether it is a node"),
        TOO_SLOW(
                "the peer has not completed the handshake in time", "Check whether it is a node, and whether it hangs"),
        CROWDED("too many handshakes were open, and this was the oldest", "Let only nodes reach the port"),
        UNKNOWN_KEY(
                "this node has not read the key of the peer in its database",
                "That is right for a stranger. If the peer is a node, check that this one reaches its database, and that both have the same one"),
        OWN_KEY_UNKNOWN(
                "the peer has not read the key of this node in its database",
                "Check that it reaches its database, and that both have the same one"),
        OTHER("the handshake has failed", "All nodes need a key, its certificate, and TLS 1.3");

        private final String what;
        private final String action;

        Kind(String what, String action) {
            this.what = what;
            this.action = action;
        }
    }

    TlsFailure {
        detail = LogText.of(detail.substring(0, Math.min(detail.length(), LONGEST_DETAIL)));
    }

    static TlsFailure of(Kind kind) {
        return new TlsFailure(kind, "");
    }

    static TlsFailure of(Exception thrown) {
        List<Throwable> causes = new ArrayList<>();
        for (Throwable each = thrown; each != null && causes.size() < MOST_CAUSES; each = each.getCause()) {
            causes.add(each);
        }
        Throwable root = causes.get(causes.size() - 1);
        String detail = root.getMessage() == null ? root.toString() : root.getMessage();
        if (root instanceof CertificateExpiredException || root instanceof CertificateNotYetValidException) {
            return new TlsFailure(Kind.EXPIRED, detail);
        }
        if (causes.stream().anyMatch(CertificateException.class::isInstance)) {
            return new TlsFailure(Kind.UNTRUSTED, detail);
        }
        // the JDK has no types for these two
        if (detail.contains("Received fatal alert")) {
            return new TlsFailure(Kind.REFUSED, detail);
        }
        return new TlsFailure(detail.contains("Empty client certificate") ? Kind.NO_CERTIFICATE : Kind.OTHER, detail);
    }

    /** The same failure between members with generated keys, to whom advice about certificates is useless. */
    TlsFailure ofProcessKeys() {
        return switch (kind) {
            case PLAIN, NO_CERTIFICATE, UNTRUSTED ->
                new TlsFailure(Kind.UNKNOWN_KEY, kind == Kind.PLAIN ? kind.what : detail);
            case REFUSED -> of(Kind.OWN_KEY_UNKNOWN);
            case CLOSED -> new TlsFailure(Kind.ENDED, detail);
            default -> this;
        };
    }

    /** What happened, and what to do. */
    String text() {
        return kind.what + (detail.isEmpty() ? "" : " (" + detail + ")") + ". " + kind.action + ".";
    }
}
