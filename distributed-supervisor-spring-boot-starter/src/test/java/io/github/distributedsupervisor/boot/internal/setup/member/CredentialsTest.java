package io.github.distributedsupervisor.boot.internal.setup.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.TestCertificate;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Keys, names, times and settings of TLS, with handshakes in memory. */
@ExtendWith(OutputCaptureExtension.class)
class CredentialsTest {

    private static final AllowedNames ANY = new AllowedNames(List.of());

    private final TestCertificate company = TestCertificate.authority("company");
    private final Instant now = Instant.now();

    private SslBundle bundle(@Nullable String alias, TestCertificate... own) throws Exception {
        KeyStore keys = KeyStore.getInstance("JKS");
        keys.load(null, null);
        for (TestCertificate each : own) {
            keys.setKeyEntry(each.name(), each.key(), "secret".toCharArray(), new Certificate[] {each.certificate()});
        }
        KeyStore trusted = KeyStore.getInstance("JKS");
        trusted.load(null, null);
        trusted.setCertificateEntry("company", company.certificate());
        return SslBundle.of(SslStoreBundle.of(keys, "secret", trusted), SslBundleKey.of(null, alias));
    }

    private Credentials valid(String subject, long fromSeconds, long untilSeconds) throws Exception {
        return Credentials.of(
                "members",
                bundle(null, company.issue(subject, now.plusSeconds(fromSeconds), now.plusSeconds(untilSeconds))),
                ANY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"web", "members"})
    void aliasChoosesTheKeyOnBothSides(String alias) throws Exception {
        Credentials credentials = Credentials.of(
                "members",
                bundle(alias, company.issue("web"), company.issue("members")),
                new AllowedNames(List.of(alias)));

        credentials.check(); // each side refuses the other key

        assertThat(credentials.certificates())
                .extracting(each -> each.getSubjectX500Principal().getName())
                .containsExactly("CN=" + alias, "CN=company");
    }

    @Test
    void missingOrWrongAliasIsNamed(CapturedOutput output) throws Exception {
        Credentials.of("members", bundle(null, company.issue("web"), company.issue("members")), ANY);

        assertThat(output).contains("[members, web]", "key.alias");
        assertThatThrownBy(() -> Credentials.of("members", bundle("wbe", company.issue("web")), ANY))
                .hasMessageContainingAll("'wbe'", "[web]");
    }

    private Credentials allowing(String name) throws Exception {
        TestCertificate own = company.issue(
                "rooms",
                now.minusSeconds(60),
                now.plusSeconds(600),
                "a.rooms.svc",
                "*.shop.svc",
                "spiffe://acme.org/rooms");
        return Credentials.of("members", bundle(null, own), new AllowedNames(List.of("other", name)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"CN=rooms", "cn = Rooms", "rooms", "A.rooms.svc", "*.rooms.svc", "spiffe://acme.org/rooms"})
    void listedNameIsAccepted(String name) {
        assertThatCode(() -> allowing(name).check()).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CN=rooms,O=Acme",
                "CN=company",
                "room",
                "rooms.svc",
                "*.svc",
                "*",
                "b.shop.svc",
                "spiffe://acme.org/Rooms",
                "*.org/rooms",
                "no such=part"
            })
    void otherNameIsRefused(String name) {
        assertThatThrownBy(() -> allowing(name)).hasMessageContaining("allowed-names");
    }

    @Test
    void listedNameNeedsTrustToo() throws Exception {
        Credentials foreign = Credentials.of(
                "members", bundle(null, TestCertificate.authority("rooms")), new AllowedNames(List.of("rooms")));

        assertThatThrownBy(foreign::check).hasMessageContaining("does not trust");
    }

    @Test
    void earlyCertificateWaitsUnlessALaterOneReplacesIt() throws Exception {
        Credentials early = valid("early", 2, 600);
        Credentials later = valid("later", -60, 600);
        Renewals waiting = new Renewals(valid("old", -60, 600), Duration.ZERO, Instant::now);
        Renewals overtaken = new Renewals(valid("old", -60, 600), Duration.ZERO, Instant::now);
        waiting.reload(() -> early);
        overtaken.reload(() -> early);
        overtaken.reload(() -> later);

        await().until(() -> {
            waiting.tick();
            return waiting.context().equals(early.context());
        });
        overtaken.tick();

        assertThat(early.nextBeginAfter(Instant.now())).isEmpty();
        assertThat(overtaken.context()).isSameAs(later.context());
    }

    @Test
    void warnsAheadAtTheExpiryAndThenDaily(CapturedOutput output) throws Exception {
        AtomicReference<Instant> clock = new AtomicReference<>(now);
        Renewals renewals = new Renewals(valid("rooms", -60, 10 * 3_600 - 1), Duration.ofHours(2), clock::get);
        List<Integer> hours = new ArrayList<>();

        for (int hour = 0; hour < 40; hour++) {
            clock.set(now.plus(Duration.ofHours(hour)));
            renewals.tick();
            if (output.getAll()
                            .lines()
                            .filter(line -> line.contains("'CN=rooms'"))
                            .count()
                    > hours.size()) {
                hours.add(hour);
            }
        }

        assertThat(hours).containsExactly(8, 10, 34);
        assertThat(output).contains("expires at", "has expired at");
    }

    @Test
    void authorityThatExpiresFirstCounts() throws Exception {
        assertThat(valid("rooms", -60, 1_000_000)
                        .expiry(now, Duration.ZERO)
                        .orElseThrow()
                        .subject())
                .isEqualTo("CN=company");
    }
}
