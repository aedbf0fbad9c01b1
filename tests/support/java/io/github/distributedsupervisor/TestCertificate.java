package io.github.distributedsupervisor;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** A new key with its certificate. The JDK has no API that makes one, and {@code keytool} takes a second for each. */
public record TestCertificate(String name, PrivateKey key, X509Certificate certificate) {

    private static final Duration DAY = Duration.ofDays(1);
    private static final AtomicLong SERIALS = new AtomicLong();
    private static final int SEQUENCE = 0x30;
    private static final byte[] ECDSA_WITH_SHA256 = hex("300a06082a8648ce3d040302");
    private static final byte[] COMMON_NAME = hex("0603550403");
    private static final byte[] ALTERNATIVE_NAMES = hex("0603551d11");
    private static final byte[] VERSION_3 = hex("a003020102");
    private static final byte[] IS_AUTHORITY = hex("a3133011300f0603551d130101ff040530030101ff");

    /** Signs itself, and can sign others. */
    public static TestCertificate authority(String name) {
        return create(name, null, DAY);
    }

    public static TestCertificate expiredAuthority(String name) {
        return create(name, null, DAY.negated());
    }

    public TestCertificate issue(String subject) {
        return create(subject, this, DAY);
    }

    public TestCertificate issueExpired(String subject) {
        return create(subject, this, DAY.negated());
    }

    /** An alternative name with a colon is a URI, and any other a host name. */
    public TestCertificate issue(String subject, Instant from, Instant until, String... alternativeNames) {
        return create(subject, this, from, until, alternativeNames);
    }

    /** A context that shows this certificate. */
    public SSLContext trusting(TestCertificate... authorities) {
        return context(this, authorities);
    }

    public static SSLContext withoutKey(TestCertificate... authorities) {
        return context(null, authorities);
    }

    public String keyPem() {
        return pem("PRIVATE KEY", key.getEncoded());
    }

    public String certificatePem() throws GeneralSecurityException {
        return pem("CERTIFICATE", certificate.getEncoded());
    }

    private static String pem(String label, byte[] bytes) {
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
                .formatted(label, Base64.getMimeEncoder().encodeToString(bytes), label);
    }

    private static SSLContext context(@Nullable TestCertificate own, TestCertificate... authorities) {
        try {
            KeyStore keys = KeyStore.getInstance("JKS");
            keys.load(null, null);
            if (own != null) {
                keys.setKeyEntry("own", own.key, new char[0], new Certificate[] {own.certificate});
            }
            KeyStore trusted = KeyStore.getInstance("JKS");
            trusted.load(null, null);
            for (TestCertificate authority : authorities) {
                trusted.setCertificateEntry("authority-" + trusted.size(), authority.certificate);
            }
            KeyManagerFactory keyManagers = KeyManagerFactory.getInstance("SunX509");
            keyManagers.init(keys, new char[0]);
            TrustManagerFactory trustManagers = TrustManagerFactory.getInstance("PKIX");
            trustManagers.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keyManagers.getKeyManagers(), trustManagers.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static TestCertificate create(String name, @Nullable TestCertificate issuer, Duration left) {
        Instant now = Instant.now();
        return create(name, issuer, now.minus(DAY.multipliedBy(2)), now.plus(left));
    }

    private static TestCertificate create(
            String name, @Nullable TestCertificate issuer, Instant from, Instant until, String... alternativeNames) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            KeyPair pair = generator.generateKeyPair();
            byte[] content = der(
                    SEQUENCE,
                    VERSION_3,
                    der(0x02, BigInteger.valueOf(SERIALS.incrementAndGet()).toByteArray()),
                    ECDSA_WITH_SHA256,
                    distinguished(issuer == null ? name : issuer.name),
                    der(SEQUENCE, time(from), time(until)),
                    distinguished(name),
                    pair.getPublic().getEncoded(),
                    issuer == null ? IS_AUTHORITY : extensionWith(alternativeNames));
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(issuer == null ? pair.getPrivate() : issuer.key);
            signature.update(content);
            byte[] signed = der(SEQUENCE, content, ECDSA_WITH_SHA256, der(0x03, new byte[1], signature.sign()));
            Certificate certificate =
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(signed));
            return new TestCertificate(name, pair.getPrivate(), (X509Certificate) certificate);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] extensionWith(String... alternativeNames) {
        byte[][] names = Stream.of(alternativeNames)
                .map(name -> der(name.contains(":") ? 0x86 : 0x82, name.getBytes(StandardCharsets.US_ASCII)))
                .toArray(byte[][]::new);
        return names.length == 0
                ? new byte[0]
                : der(0xa3, der(SEQUENCE, der(SEQUENCE, ALTERNATIVE_NAMES, der(0x04, der(SEQUENCE, names)))));
    }

    private static byte[] distinguished(String name) {
        return der(SEQUENCE, der(0x31, der(SEQUENCE, COMMON_NAME, der(0x0c, name.getBytes(StandardCharsets.UTF_8)))));
    }

    private static byte[] time(Instant instant) {
        String text =
                DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'", Locale.ROOT).format(instant.atZone(ZoneOffset.UTC));
        return der(0x18, text.getBytes(StandardCharsets.US_ASCII));
    }

    private static byte[] der(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        int size = content.size();
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        value.write(tag);
        if (size > 0xff) {
            value.write(0x82);
            value.write(size >> 8);
        } else if (size > 0x7f) {
            value.write(0x81);
        }
        value.write(size);
        value.writeBytes(content.toByteArray());
        return value.toByteArray();
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
