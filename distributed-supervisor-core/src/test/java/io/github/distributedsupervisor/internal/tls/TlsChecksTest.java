package io.github.distributedsupervisor.internal.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import io.github.distributedsupervisor.TestCertificate;
import io.github.distributedsupervisor.exception.MemberTlsException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TlsChecksTest {

    private final TestCertificate authority = TestCertificate.authority("ours");

    @Test
    void acceptsAnIssuedAndASelfSignedCertificate() {
        assertThatCode(() -> {
                    TlsChecks.checkContext(authority.issue("node").trusting(authority));
                    TlsChecks.checkContext(authority.trusting(authority));
                })
                .doesNotThrowAnyException();
    }

    @Test
    void refusesAContextThatCannotWork() {
        TestCertificate old = TestCertificate.expiredAuthority("old");
        TestCertificate otherKey = new TestCertificate("node", old.key(), authority.certificate());

        assertRefused(authority.issueExpired("node").trusting(authority), "has expired");
        assertRefused(old.trusting(old), "has expired");
        assertRefused(authority.trusting(TestCertificate.authority("other")), "does not trust its own");
        assertRefused(authority.trusting(), "trust material");
        assertRefused(TestCertificate.withoutKey(authority), "needs a private key");
        assertRefused(otherKey.trusting(authority), "the certificate of that key");
    }

    private static void assertRefused(SSLContext context, String why) {
        assertThatThrownBy(() -> TlsChecks.checkContext(context))
                .isInstanceOf(MemberTlsException.class)
                .hasMessageContaining(why);
    }

    @ParameterizedTest
    @ValueSource(strings = {"5.6.0", "5.70.0", "6.0.0", "Enterprise 5.7.0"})
    void refusesAnUnknownHazelcast(String version) {
        assertThatThrownBy(() -> TlsChecks.checkVersion(version))
                .isInstanceOf(MemberTlsException.class)
                .hasMessageContaining(version);
    }

    @Test
    void refusesMulticastAndAutoDetection() {
        Config multicast = new Config();
        multicast
                .getAdvancedNetworkConfig()
                .setEnabled(true)
                .getJoin()
                .getMulticastConfig()
                .setEnabled(true);

        assertThatThrownBy(() -> TlsChecks.checkHazelcast(multicast)).hasMessageContaining("multicast");
        assertThatThrownBy(() -> TlsChecks.checkHazelcast(new Config())).hasMessageContaining("auto-detection");
    }

    @Test
    void textOfAPeerStaysOneShortLine() {
        Exception thrown = new SSLHandshakeException("failed");
        thrown.initCause(new CertificateException("CN=a\nERROR forged\u001b[2J" + "x".repeat(10_000)));

        assertThat(TlsFailure.of(thrown).text())
                .contains("CN=a\\nERROR forged\\u{1b}")
                .hasSizeLessThan(600);
    }
}
