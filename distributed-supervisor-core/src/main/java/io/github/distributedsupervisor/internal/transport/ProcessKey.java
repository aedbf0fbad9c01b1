package io.github.distributedsupervisor.internal.transport;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.HexFormat;
import java.util.function.Predicate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/** A key that exists only in the memory of one process. Others recognize it by its hash, and need no authority. */
public final class ProcessKey {

    private static final int ID_BYTES = 16;

    private final KeyPair pair;
    private final String id;

    private ProcessKey(KeyPair pair) {
        this.pair = pair;
        this.id = idOf(pair.getPublic());
    }

    public static ProcessKey generate() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return new ProcessKey(generator.generateKeyPair());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(
                    "this JVM cannot create a P-256 key for the TLS between nodes. Add the module jdk.crypto.ec to its"
                            + " image (jlink --add-modules), or a security provider for elliptic curves",
                    e);
        }
    }

    /** Returns the first 128 bits of the public key's SHA-256 hash, which are no secret. */
    public String id() {
        return id;
    }

    /** Returns a context that shows this key, and accepts the keys whose ids pass the test at the time of a handshake. */
    public SSLContext context(Predicate<String> trusted) {
        try {
            KeyManager own = new OnlyKey(pair.getPrivate(), (X509Certificate) SelfSigned.certificate(pair));
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(new KeyManager[] {own}, new TrustManager[] {new ByHash(trusted)}, null);
            context.getServerSessionContext().setSessionTimeout(1); // a resumed session would skip the test
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM cannot use TLS 1.3 with a P-256 key", e);
        }
    }

    private static String idOf(PublicKey key) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), 0, ID_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The handshake proves that the peer has the private key of the first certificate, so nothing else counts. */
    private static final class ByHash extends X509ExtendedTrustManager {

        private final Predicate<String> trusted;

        ByHash(Predicate<String> trusted) {
            this.trusted = trusted;
        }

        private void check(X509Certificate[] chain) throws CertificateException {
            String id = idOf(chain[0].getPublicKey());
            if (!trusted.test(id)) {
                throw new CertificateException("no node of this database has the key " + id);
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            check(chain);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
