package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.MemberTls;
import io.github.distributedsupervisor.RecommendedHazelcastSettings;
import io.github.distributedsupervisor.TestCertificate;
import io.github.distributedsupervisor.boot.internal.setup.ClusterType;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties.Cluster;
import io.github.distributedsupervisor.boot.internal.setup.member.HazelcastConfigs;
import io.github.distributedsupervisor.boot.internal.setup.member.TlsProbe;
import io.github.distributedsupervisor.exception.UnfitHazelcastException;
import io.github.distributedsupervisor.operations.NodeRole.Kind;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

@ExtendWith(OutputCaptureExtension.class)
class ClusterTlsTest {

    private static final String BUNDLE = "distributed-supervisor.cluster.ssl.bundle=members";
    private static final String PEM = "spring.ssl.bundle.pem.members.";

    private final String cluster = UUID.randomUUID().toString();
    private final TestCertificate ours = TestCertificate.authority("ours");
    private final TestCertificate theirs = TestCertificate.authority("theirs");

    @TempDir
    Path folder;

    @Test
    @Tag("slow")
    void nodesWithPemFilesAndWithAKeyStoreAreOneCluster() throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("members", ours.key(), "secret".toCharArray(), new Certificate[] {ours.certificate()});
        Path file = folder.resolve("members.p12");
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, "secret".toCharArray());
        }
        String[] keyStore = Stream.of("keystore", "truststore")
                .map(part -> "spring.ssl.bundle.jks.members." + part)
                .flatMap(part -> Stream.of(part + ".location=" + file.toUri(), part + ".password=secret"))
                .toArray(String[]::new);

        pem(node(), ours.issue("first"), ours)
                .run(first -> node(first)
                        .withPropertyValues(BUNDLE)
                        .withPropertyValues(keyStore)
                        .run(second -> {
                            assertThat(MemberTls.protects(second.getBean(HazelcastInstance.class)))
                                    .isTrue();
                            awaitNodes(first, 2);
                        }));
    }

    @Test
    void bundleWithoutTrustMaterialFailsTheStart() throws Exception {
        node().withPropertyValues(
                        BUNDLE,
                        PEM + "keystore.certificate=" + ours.certificatePem(),
                        PEM + "keystore.private-key=" + ours.keyPem())
                .run(context -> assertFailed(context, "has no trust material of its own"));
    }

    @Test
    void unknownBundleFailsTheStart() {
        node().withPropertyValues(BUNDLE).run(context -> assertFailed(context, "no such SSL bundle"));
    }

    @Test
    void expiredCertificateFailsTheStart() throws Exception {
        pem(node(), ours.issueExpired("old"), ours).run(context -> assertFailed(context, "'members' cannot be used"));
    }

    @Test
    void ownInstanceOrConfigurationFailsTheStartBeforeAPortIsOpened() throws Exception {
        for (Class<?> type : List.of(HazelcastInstance.class, Config.class)) {
            pem(node(), ours, ours)
                    .withBean(type, () -> {
                        throw new AssertionError("the bean was created");
                    })
                    .run(context -> assertFailed(context, "cannot install TLS"));
        }
    }

    @Test
    void memberFromElsewhereFailsTheStart() throws Exception {
        BeanFactoryPostProcessor replacement = beans -> {
            BeanDefinitionRegistry registry = (BeanDefinitionRegistry) beans;
            RootBeanDefinition plain = new RootBeanDefinition(
                    HazelcastInstance.class, () -> Hazelcast.newHazelcastInstance(beans.getBean(Config.class)));
            plain.setDestroyMethodName("shutdown");
            registry.removeBeanDefinition("hazelcastInstance");
            registry.registerBeanDefinition("hazelcastInstance", plain);
        };

        pem(node(), ours, ours)
                .withBean(BeanFactoryPostProcessor.class, () -> replacement)
                .run(context -> assertFailed(context, "cannot install TLS"));
    }

    @Test
    @Tag("slow")
    void refusedNodeDoesNotStart() throws Exception {
        pem(node(), ours, ours).run(running -> {
            pem(node(running), theirs, theirs)
                    .run(stranger -> assertFailed(stranger, "does not trust the certificate of the peer"));
            node(running).run(plain -> assertFailed(plain, "uses TLS and this one does not"));

            awaitNodes(running, 1);
        });
    }

    @Test
    @Tag("slow")
    void reloadedBundleAppliesToNewConnectionsUnlessItIsBroken(CapturedOutput output) throws Exception {
        Path trusted = Files.writeString(folder.resolve("ca.crt"), ours.certificatePem());

        node().withPropertyValues(
                        BUNDLE,
                        "spring.ssl.bundle.watch.file.quiet-period=100ms",
                        PEM + "reload-on-update=true",
                        PEM + "keystore.certificate="
                                + Files.writeString(folder.resolve("tls.crt"), ours.certificatePem()),
                        PEM + "keystore.private-key=" + Files.writeString(folder.resolve("tls.key"), ours.keyPem()),
                        PEM + "truststore.certificate=" + trusted)
                .run(running -> {
                    ApplicationContextRunner newcomer = pem(node(running), theirs, ours, theirs);
                    newcomer.run(early -> assertFailed(early, "has refused this node"));

                    Files.writeString(trusted, ours.certificatePem() + theirs.certificatePem());
                    await().until(() -> output.getAll().contains("use the reloaded SSL bundle"));
                    Files.writeString(trusted, theirs.certificatePem());
                    await().until(() -> output.getAll().contains("keeps its earlier certificates"));

                    newcomer.run(late -> awaitNodes(running, 2));
                });
    }

    @Test
    @Tag("slow")
    void inTheDatabaseModeARefusedNodeAndOneWithoutTheBundleAreStandbys() throws Exception {
        ApplicationContextRunner node = node().withConfiguration(AutoConfigurations.of(
                        DataSourceAutoConfiguration.class, SupervisorStoreAutoConfiguration.class))
                .withPropertyValues(TestDatabase.inMemory().mode(cluster));

        pem(node, ours, ours).run(active -> {
            awaitRole(active, Kind.ACTIVE);
            pem(node, theirs, theirs).run(refused -> awaitRole(refused, Kind.STANDBY));
            node.run(plain -> awaitRole(plain, Kind.STANDBY));
            pem(node, ours, ours).run(trusted -> awaitRole(trusted, Kind.ACTIVE));
            awaitRole(active, Kind.ACTIVE);
        });
    }

    @Test
    @Tag("slow")
    void certificateThatArrivesEarlyIsAppliedWhenItBecomesValid(CapturedOutput output) throws Exception {
        Instant end = Instant.now().plusSeconds(20);
        TestCertificate old = ours.issue("old", end.minusSeconds(100), end);
        Path file = Files.writeString(folder.resolve("tls.pem"), old.certificatePem() + old.keyPem());
        node().withPropertyValues(
                        BUNDLE,
                        "spring.ssl.bundle.watch.file.quiet-period=100ms",
                        PEM + "reload-on-update=true",
                        PEM + "keystore.certificate=" + file,
                        PEM + "keystore.private-key=" + file,
                        PEM + "truststore.certificate="
                                + Files.writeString(folder.resolve("ca.crt"), ours.certificatePem()))
                .run(running -> {
                    TestCertificate renewed =
                            ours.issue("renewed", Instant.now().plusSeconds(6), end.plusSeconds(1_000));
                    Files.writeString(file, renewed.certificatePem() + renewed.keyPem());

                    await().until(() -> output.getAll().contains("use the reloaded SSL bundle")
                            && Instant.now().isAfter(end));

                    assertThat(output).contains("is not valid before");
                    pem(node(running), renewed, ours).run(late -> awaitNodes(running, 2));
                });
    }

    @Test
    void expiryIsInTheLogTheHealthAndAMeter(CapturedOutput output) throws Exception {
        String actuate = "io.github.distributedsupervisor.boot.actuate.Supervisor";
        pem(
                        node(),
                        ours.issue(
                                "rooms",
                                Instant.now().minusSeconds(60),
                                Instant.now().plusSeconds(3_600)),
                        ours)
                .withConfiguration(AutoConfigurations.of(
                        Class.forName(actuate + "HealthAutoConfiguration"),
                        Class.forName(actuate + "MetricsAutoConfiguration")))
                .withBean(SimpleMeterRegistry.class)
                .run(context -> {
                    MeterRegistry registry = context.getBean(MeterRegistry.class);
                    context.getBean(MeterBinder.class).bindTo(registry);
                    Health health = context.getBean(HealthIndicator.class).health();

                    assertThat(output).contains("'CN=rooms' of the SSL bundle 'members' expires at");
                    assertThat(health.getStatus().getCode()).isEqualTo("UP");
                    assertThat(health.getDetails())
                            .containsKey("default")
                            .extractingByKey("member-certificate")
                            .asString()
                            .contains("CN=rooms", "EXPIRES_SOON");
                    assertThat(registry.get("distributed.supervisor.certificate.remaining")
                                    .gauge()
                                    .value())
                            .isBetween(3_000.0, 3_600.0);
                });
    }

    @Test
    void nodeWithoutADatabaseOpensNoPlainPortBeyondLoopback() {
        for (String open : List.of("interface=10.0.0.7", "kubernetes.service-dns=localhost")) {
            node().withPropertyValues("distributed-supervisor.cluster." + open, "distributed-supervisor.min-nodes=2")
                    .withPropertyValues("distributed-supervisor.cluster.ssl.bundle=${NO_SUCH_BUNDLE:}")
                    .run(context -> assertFailed(context, "would listen beyond loopback without TLS"));
        }
    }

    @Test
    void ownMemberBeyondLoopbackNeedsTheOptOut() {
        ApplicationContextRunner own = node().withBean(
                        "hazelcastInstance",
                        HazelcastInstance.class,
                        () -> {
                            HazelcastInstance member = Hazelcast.newHazelcastInstance(config(Map.of("name", cluster)));
                            // set after the start, so that the port stays on loopback
                            member.getConfig().getProperties().setProperty("hazelcast.socket.server.bind.any", "true");
                            return member;
                        },
                        definition -> definition.setDestroyMethodName("shutdown"));

        own.run(context -> assertThat(context.getStartupFailure())
                .hasRootCauseInstanceOf(UnfitHazelcastException.class)
                .hasStackTraceContaining("beyond loopback without TLS"));
        own.withPropertyValues("distributed-supervisor.cluster.ssl.enabled=false", BUNDLE)
                .run(context -> awaitNodes(context, 1));
    }

    @Test
    @Tag("slow")
    void otherServiceOfTheSameAuthorityIsNoMember(CapturedOutput output) throws Exception {
        String names = "distributed-supervisor.cluster.ssl.allowed-names=CN=rooms";
        pem(node(), ours.issue("rooms"), ours).withPropertyValues(names).run(rooms -> {
            pem(node(rooms), ours.issue("billing"), ours)
                    .run(billing -> assertFailed(billing, "has refused this node"));
            assertThat(output).contains("allowed-names has neither the subject 'CN=billing'");
            pem(node(rooms), ours.issue("rooms"), ours)
                    .withPropertyValues(names)
                    .run(second -> awaitNodes(rooms, 2));
        });
        pem(node(), ours.issue("billing"), ours)
                .run(billing -> pem(node(billing), ours.issue("rooms"), ours)
                        .withPropertyValues(names)
                        .run(rooms -> assertFailed(rooms, "CN=billing")));
    }

    /** Waits until the node has read the list. */
    private static void awaitRole(ApplicationContext context, Kind kind) {
        await().until(() -> context.getBean(DistributedSupervisor.class)
                .operations()
                .role()
                .filter(role -> role.kind() == kind && !role.activeNodes().isEmpty())
                .isPresent());
    }

    @Test
    void nodeWithoutTlsAsksTheAddressesAtWhichItLooksForOthers() {
        assertThat(asked(Map.of("port", "6000", "members", "10.0.0.1,10.0.0.2:7000,10.0.1.*", "interface", "10.0.0.9")))
                .containsExactly("10.0.0.1:6000", "10.0.0.2:7000");
        assertThat(asked(Map.of("port", "65534"))).containsExactly("127.0.0.1:65534", "127.0.0.1:65535");
        assertThat(asked(Map.of("kubernetes.service-dns", "localhost"))).contains("localhost:5701");
    }

    /** Opens no connection. */
    private static List<String> asked(Map<String, String> properties) {
        return TlsProbe.addresses(RecommendedHazelcastSettings.membersOnly(config(properties)))
                .map(address -> address.getHostString() + ":" + address.getPort())
                .toList();
    }

    @Test
    void onlyTheDatabaseModeTellsTlsInTheNameOfHazelcastsCluster() {
        assertThat(hazelcastName(Map.of("name", "rooms", "type", "database", "ssl.bundle", "members")))
                .isEqualTo(hazelcastName(Map.of("name", "rooms", "type", "database")) + "-tls");
        // it is the key of the stored children
        assertThat(hazelcastName(Map.of("name", "rooms", "ssl.bundle", "members")))
                .isEqualTo("rooms");
    }

    private static String hazelcastName(Map<String, String> properties) {
        return config(properties).getClusterName();
    }

    private static Config config(Map<String, String> properties) {
        Cluster bound = new Binder(new MapConfigurationPropertySource(properties)).bindOrCreate("", Cluster.class);
        return HazelcastConfigs.ownConfig(
                Objects.requireNonNullElse(bound.type(), ClusterType.NETWORK), bound, null, null);
    }

    /** A node that looks for these others only. */
    private ApplicationContextRunner node(ApplicationContext... others) {
        List<String> members = Stream.of(others)
                .map(other -> other.getBean(HazelcastInstance.class).getCluster())
                .map(other -> "127.0.0.1:" + other.getLocalMember().getAddress().getPort())
                .toList();
        HazelcastConfigCustomizer search =
                config -> config.getNetworkConfig().getJoin().getTcpIpConfig().setMembers(members);
        return SupervisorRunner.create(SslAutoConfiguration.class)
                .withPropertyValues("distributed-supervisor.cluster.name=" + cluster)
                .withBean(HazelcastConfigCustomizer.class, () -> search);
    }

    private static ApplicationContextRunner pem(
            ApplicationContextRunner node, TestCertificate own, TestCertificate... authorities)
            throws GeneralSecurityException {
        StringBuilder trusted = new StringBuilder();
        for (TestCertificate authority : authorities) {
            trusted.append(authority.certificatePem());
        }
        return node.withPropertyValues(
                BUNDLE,
                PEM + "keystore.certificate=" + own.certificatePem(),
                PEM + "keystore.private-key=" + own.keyPem(),
                PEM + "truststore.certificate=" + trusted);
    }

    private static void awaitNodes(ApplicationContext context, int count) {
        await().until(() -> context.getBean(DistributedSupervisor.class).nodes().size() == count);
    }

    /** The failure analyzer shows the first exception of this type. */
    private static void assertFailed(AssertableApplicationContext context, String why) {
        assertThat(Stream.iterate(context.getStartupFailure(), each -> each != null, Throwable::getCause))
                .filteredOn(InvalidSupervisorSetupException.class::isInstance)
                .first()
                .asString()
                .contains(why);
    }
}
