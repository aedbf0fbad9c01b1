package io.github.distributedsupervisor.boot.promised;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.jayway.jsonpath.JsonPath;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.JavaExamples;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.TestCertificate;
import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.micrometer.context.ThreadLocalAccessor;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Profile;
import org.springframework.transaction.annotation.Transactional;

/** A program that follows the user docs of 0.7.0 keeps working. */
class ReleasedExamplesTest {

    private static final Path EXAMPLES = Path.of("src/test/resources/fixtures/04773529/examples.md");
    private static final Pattern SETTINGS = Pattern.compile("(?ms)^```(yaml|properties)$(.*?)^```$");
    private static final Pattern NAME =
            Pattern.compile("(?m)^`(distributed[-.][\\w.-]+|management[\\w.-]+|\\w+Event)`$");

    @TempDir
    Path folder;

    /** The tests, the sample and the tutorial run these sources. */
    @Test
    void theJavaExamplesAreStillCompiled() throws IOException {
        List<String> examples = JavaExamples.of(Files.readString(EXAMPLES));

        assertThat(examples).hasSizeGreaterThan(60);
        assertThat(JavaExamples.notCompiled(examples)).isEmpty();
    }

    @Test
    void thePropertiesEventsAndMetersExistOrAreListedAsRemoved() throws IOException {
        String reference = Files.readString(Path.of("../docs/reference/properties.md"));
        List<String> removed = JsonPath.read(
                Files.readString(Path.of("target/classes/META-INF/spring-configuration-metadata.json")),
                "$.properties[?(@.deprecation.level == 'error')].name");

        assertThat(NAME.matcher(Files.readString(EXAMPLES)).results().map(name -> name.group(1)))
                .hasSizeGreaterThan(100)
                .allMatch(name -> reference.contains("| `" + name + "` |") || removed.contains(name));
    }

    record Settings(String format, String text) {}

    static Stream<Settings> settings() throws IOException {
        return SETTINGS.matcher(Files.readString(EXAMPLES))
                .results()
                .map(block -> new Settings(block.group(1), block.group(2)))
                .filter(block -> block.text().contains("distributed-supervisor"));
    }

    @ParameterizedTest
    @MethodSource("settings")
    void anApplicationWorksWithTheSettings(Settings settings) throws Exception {
        if (settings.text().contains("members: 10.")) {
            callAWorkerOnTwoOfThreeMembers(settings);
            return;
        }
        List<String> addresses = new ArrayList<>(Clusters.h2());
        addresses.add("distributed-supervisor.cluster.port=" + freePort());
        if (settings.text().contains("allowed-names")) { // continues the guide's example
            addresses.add("distributed-supervisor.cluster.ssl.bundle=members");
        }

        try (ConfigurableApplicationContext node = start(settings, addresses)) {
            Tenant.CURRENT.set("acme");
            try {
                node.getBean(DistributedSupervisor.class)
                        .entity(Cart.class, "ann")
                        .order("tea");
            } finally {
                Tenant.CURRENT.remove();
            }

            await().until(() -> node.getBean(Mails.class).sent.equals(List.of("tea")));
        }
    }

    private void callAWorkerOnTwoOfThreeMembers(Settings settings) throws Exception {
        List<Integer> ports = List.of(freePort(), freePort(), freePort());
        String members = "distributed-supervisor.cluster.members=127.0.0.1:%d,127.0.0.1:%d,127.0.0.1:%d"
                .formatted(ports.get(0), ports.get(1), ports.get(2));
        String rooms = "spring.profiles.active=rooms";
        String port = "distributed-supervisor.cluster.port=";
        try (ConfigurableApplicationContext first = start(settings, List.of(rooms, members, port + ports.get(0)));
                ConfigurableApplicationContext second = start(settings, List.of(rooms, members, port + ports.get(1)))) {
            assertThat(Stream.of(first, second)
                            .map(node -> node.getBean(DistributedSupervisor.class)
                                    .entity("room", "lobby", Room.class)
                                    .join()))
                    .containsExactly(1, 2);
        }
    }

    /** Only the addresses, the secrets and the place of the key store differ from the page. */
    private ConfigurableApplicationContext start(Settings settings, List<String> addresses) throws Exception {
        Path file = Files.writeString(
                folder.resolve("application." + settings.format()),
                settings.text().replace("/etc/members/members.p12", keyStore().toString()));
        Stream<String> local = Stream.of(
                "spring.config.location=file:" + file,
                "spring.main.banner-mode=off",
                "spring.sql.init.mode=never",
                "distributed-supervisor.cluster.interface=127.0.0.1",
                "DATABASE_PASSWORD=secret",
                "MEMBERS_PASSWORD=secret");
        return new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .properties(settings.text().contains("keystore") ? new String[0] : bundle())
                .run(Stream.concat(local, addresses.stream())
                        .map(setting -> "--" + setting)
                        .toArray(String[]::new));
    }

    /** For the examples that only name it. */
    private String[] bundle() throws Exception {
        return new String[] {
            "spring.ssl.bundle.jks.members.keystore.location=file:" + keyStore(),
            "spring.ssl.bundle.jks.members.keystore.password=secret",
            "spring.ssl.bundle.jks.members.truststore.location=file:" + keyStore(),
            "spring.ssl.bundle.jks.members.truststore.password=secret"
        };
    }

    private Path keyStore() throws Exception {
        Path file = folder.resolve("members.p12");
        if (Files.notExists(file)) {
            TestCertificate authority = TestCertificate.authority("ca");
            TestCertificate shop = authority.issue(
                    "shop",
                    authority.certificate().getNotBefore().toInstant(),
                    authority.certificate().getNotAfter().toInstant(),
                    "spiffe://acme.org/shop");
            KeyStore keys = KeyStore.getInstance("PKCS12");
            keys.load(null, null);
            keys.setKeyEntry("members", shop.key(), "secret".toCharArray(), new Certificate[] {shop.certificate()});
            keys.setCertificateEntry("authority", authority.certificate());
            try (OutputStream out = Files.newOutputStream(file)) {
                keys.store(out, "secret".toCharArray());
            }
        }
        return file;
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    interface Cart {
        void order(String article);
    }

    record Ordered(String article) {}

    @Profile("!rooms")
    @SupervisedEntity("cart")
    static class CartChild extends EntityChild<String> implements Cart {
        private final ApplicationEventPublisher events;

        CartChild(ApplicationEventPublisher events) {
            super("");
            this.events = events;
        }

        @Override
        @Transactional
        public void order(String article) {
            setState(article);
            events.publishEvent(new Ordered(article));
        }
    }

    @Profile("!rooms")
    static class Mails {
        final List<String> sent = new CopyOnWriteArrayList<>();

        @DurableEventListener("confirmation-mail")
        void send(Ordered event) {
            sent.add(event.article());
        }
    }

    static class Tenant implements ThreadLocalAccessor<String> {
        private static final ThreadLocal<String> CURRENT = new ThreadLocal<>();

        @Override
        public Object key() {
            return "tenant";
        }

        @Override
        public String getValue() {
            return CURRENT.get();
        }

        @Override
        public void setValue(String tenant) {
            CURRENT.set(tenant);
        }

        @Override
        public void setValue() {
            CURRENT.remove();
        }
    }

    @EnableAutoConfiguration
    @Import({Mails.class, Tenant.class})
    static class Shop {}

    interface Room {
        int join();
    }

    @SupervisedChild(value = "room", onDemand = true)
    static class RoomChild implements Room, Child {
        private int users;

        @Override
        public int join() {
            return ++users;
        }
    }
}
