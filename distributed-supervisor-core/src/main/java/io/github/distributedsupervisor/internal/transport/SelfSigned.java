package io.github.distributedsupervisor.internal.transport;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.HexFormat;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/** Writes the smallest certificate of RFC 5280 around a key. The JDK has no API for that, and a library adds 10 MB. */
final class SelfSigned {

    private static final int INTEGER = 0x02;
    private static final int BIT_STRING = 0x03;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int SEQUENCE = 0x30;
    private static final String ECDSA_WITH_SHA_256 = "300a06082a8648ce3d040302";

    private SelfSigned() {}

    /** The certificate is valid from 1970 to 9999, so no wrong clock keeps a node out. */
    static Certificate certificate(KeyPair pair) throws GeneralSecurityException {
        byte[] algorithm = HexFormat.of().parseHex(ECDSA_WITH_SHA_256);
        byte[] name = new X500Principal("CN=distributed-supervisor").getEncoded();
        byte[] serial = der(INTEGER, List.of(new byte[] {1}));
        byte[] from = der(UTC_TIME, List.of("700101000000Z".getBytes(US_ASCII)));
        byte[] until = der(GENERALIZED_TIME, List.of("99991231235959Z".getBytes(US_ASCII)));
        byte[] validity = der(SEQUENCE, List.of(from, until));
        byte[] key = pair.getPublic().getEncoded();
        byte[] content = der(SEQUENCE, List.of(serial, algorithm, name, validity, name, key));
        Signature signer = Signature.getInstance("SHA256withECDSA");
        signer.initSign(pair.getPrivate());
        signer.update(content);
        byte[] signature = der(BIT_STRING, List.of(new byte[] {0}, signer.sign()));
        byte[] whole = der(SEQUENCE, List.of(content, algorithm, signature));
        return CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(whole));
    }

    /** Writes the tag, the length in its shortest form, and the parts. */
    private static byte[] der(int tag, List<byte[]> parts) {
        int length = parts.stream().mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xff) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length > 0x7f) {
            out.write(0x81);
        }
        out.write(length);
        parts.forEach(out::writeBytes);
        return out.toByteArray();
    }
}
