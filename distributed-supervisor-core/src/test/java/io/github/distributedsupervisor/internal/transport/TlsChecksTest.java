package io.github.distributedsupervisor.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.TestCertificate;
import io.github.distributedsupervisor.TestCluster;
import io.github.distributedsupervisor.exception.MemberTlsException;
import java.net.InetSocketAddress;
import java.security.cert.CertificateException;
import java.util.UUID;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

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

    @Test
    void refusesAHazelcastWhosePortAnswersWithoutTls() {
        HazelcastInstance plain = Hazelcast.newHazelcastInstance(
                TestCluster.config(UUID.randomUUID().toString()));
        try {
            InetSocketAddress port = plain.getCluster().getLocalMember().getSocketAddress();

            assertThatThrownBy(() -> TlsChecks.checkPort(port, "9.9.0"))
                    .isInstanceOf(MemberTlsException.class)
                    .hasMessageContaining("cannot install TLS in Hazelcast 9.9.0");
        } finally {
            plain.getLifecycleService().terminate();
        }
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

        assertThatThrownBy(() -> TlsChecks.checkJoin(multicast)).hasMessageContaining("multicast");
        assertThatThrownBy(() -> TlsChecks.checkJoin(new Config())).hasMessageContaining("auto-detection");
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
