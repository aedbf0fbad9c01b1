package io.github.distributedsupervisor.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Provider;
import java.security.Security;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ProcessKeyTest {

    @Test
    void handshakeSucceedsOnlyIfTheHashOfTheKeyIsTrusted() {
        ProcessKey key = ProcessKey.generate();
        String other = ProcessKey.generate().id();

        assertThat(key.id()).matches("\\p{XDigit}{32}").isNotEqualTo(other);
        assertThatCode(() -> TlsChecks.checkContext(key.context(key.id()::equals)))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> TlsChecks.checkContext(key.context(other::equals)))
                .hasMessageContaining("no node of this database has the key " + key.id());
    }

    /** With {@code enable_jks}, Bouncy Castle FIPS puts a store before the JDK's that takes no private keys. */
    @Test
    void usesNoKeyStore() {
        Thread test = Thread.currentThread();
        List<String> stores = new ArrayList<>();
        Provider watching = new Provider("watching", "1", "notes the key stores that the test asks for") {
            @Override
            public @Nullable Service getService(String type, String algorithm) {
                if (type.equals("KeyStore") && Thread.currentThread().equals(test)) {
                    stores.add(algorithm);
                }
                return null;
            }
        };
        ProcessKey key = ProcessKey.generate();
        Security.insertProviderAt(watching, 1);
        try {
            TlsChecks.checkContext(key.context(key.id()::equals));
        } finally {
            Security.removeProvider(watching.getName());
        }

        assertThat(stores).isEmpty();
    }

    @Test
    void keyIsOfferedUnderTheNamesOfItsTypeInEachProvider() throws GeneralSecurityException {
        KeyPair pair = KeyPairGenerator.getInstance("EC").generateKeyPair();
        OnlyKey key = new OnlyKey(pair.getPrivate(), (X509Certificate) SelfSigned.certificate(pair));

        assertThat(key.chooseEngineServerAlias("EC", null, null)).isNotNull();
        assertThat(key.chooseEngineServerAlias("EC/secp256r1", null, null)).isNotNull();
        assertThat(key.chooseEngineClientAlias(new String[] {"RSA", "EC/secp384r1"}, null, null))
                .isNull();
    }

    /** The length of a signature varies, and with it the form of the lengths around it. */
    @Test
    void certificateIsValidForAnyKeyAndAnyClock() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        for (int i = 0; i < 20; i++) {
            generator.initialize(i % 2 == 0 ? 256 : 384);
            KeyPair pair = generator.generateKeyPair();

            X509Certificate certificate = (X509Certificate) SelfSigned.certificate(pair);

            certificate.verify(pair.getPublic());
            assertThat(certificate.getPublicKey()).isEqualTo(pair.getPublic());
            assertThat(certificate.getNotBefore().toInstant()).isEqualTo(Instant.EPOCH);
            assertThat(certificate.getNotAfter().toInstant()).isEqualTo("9999-12-31T23:59:59Z");
        }
    }
}
