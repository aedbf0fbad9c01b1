package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.config.Config;
import com.jayway.jsonpath.DocumentContext;
import com.jayway.jsonpath.JsonPath;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.RoleChangedEvent;
import io.github.distributedsupervisor.boot.applications.Applications;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.operations.NodeRole.Kind;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Whole applications in the database set-up. */
@ExtendWith(OutputCaptureExtension.class)
abstract class DatabaseModeContract {

    private static final String ELSEWHERE = "0123456789abcdef@<b>elsewhere</b>:5701";

    /** A standby replaces a silent list after three leases, so these must outlast the questions to it. */
    private static final long OTHER_LEASE_MILLIS = 19_000;

    private static final long TAKEOVER_MILLIS = 3 * OTHER_LEASE_MILLIS;
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private final TestDatabase database = database();
    private final String cluster = UUID.randomUUID().toString();
    private final int port = 23_000 + 10 * ThreadLocalRandom.current().nextInt(900);
    private final List<ConfigurableApplicationContext> started = new ArrayList<>();

    abstract TestDatabase database();

    @AfterEach
    void stop() {
        started.forEach(ConfigurableApplicationContext::close);
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(45));
    }

    private ConfigurableApplicationContext start(WebApplicationType web, Class<?> beans, String... properties) {
        ConfigurableApplicationContext context = new SpringApplicationBuilder(Shop.class, beans)
                .web(web)
                .bannerMode(Banner.Mode.OFF)
                .registerShutdownHook(false)
                .properties(database.mode(cluster))
                .properties("distributed-supervisor.cluster.port=" + port)
                .properties(properties)
                .run();
        started.add(context);
        return context;
    }

    private ConfigurableApplicationContext start(String... properties) {
        return start(WebApplicationType.NONE, Shop.class, properties);
    }

    private ConfigurableApplicationContext startWithConsole() {
        return start(
                WebApplicationType.SERVLET,
                Shop.class,
                "server.port=0",
                "server.address=127.0.0.1",
                "distributed-supervisor.console.enabled=true",
                "management.endpoint.supervisor.access=unrestricted",
                "management.endpoints.web.exposure.include=health,supervisor",
                "management.endpoint.health.show-details=always");
    }

    private static DistributedSupervisor supervisor(ConfigurableApplicationContext node) {
        return node.getBean(DistributedSupervisor.class);
    }

    private static Kind kind(ConfigurableApplicationContext node) {
        return supervisor(node).operations().role().orElseThrow().kind();
    }

    private static HttpRequest.Builder request(ConfigurableApplicationContext node, String path) {
        return HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + node.getEnvironment().getProperty("local.server.port") + path));
    }

    private static DocumentContext answer(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonPath.parse(response.body());
    }

    private static String text(ConfigurableApplicationContext node, String path, String field)
            throws IOException, InterruptedException {
        return String.valueOf(answer(request(node, path)).<Object>read(field));
    }

    /** Changes the list as nodes of another cluster would. */
    private void list(String nodes) {
        list(nodes, 3_000);
    }

    private void list(String nodes, long leaseMillis) {
        String sql = "UPDATE supervisor_group SET nodes = ?, term = term + 1, lease_millis = ?,"
                + " tolerance_millis = 120000 WHERE cluster_name = ?";
        assertThat(database.sql().update(sql, Group.MARK + nodes, leaseMillis, cluster))
                .isOne();
    }

    private void awaitWork(ConfigurableApplicationContext node) {
        Work work = node.getBean(Work.class);
        int runs = work.runs.get();
        soon().until(() -> work.runs.get() > runs && node.getBean(Session.class).isRunning());
        soon().until(() -> supervisor(node).localChildren().containsKey("declared"));
    }

    @Test
    void twoNodesFindEachOtherAndChildrenOutliveBoth() {
        String further = "distributed-supervisor.supervisors.rooms.lease=2s";
        ConfigurableApplicationContext first = start(further);
        ConfigurableApplicationContext second = start(further);
        DistributedSupervisor rooms = second.getBean("rooms", DistributedSupervisor.class);
        soon().until(() -> rooms.operations().role().orElseThrow().activeNodes().size() == 2);
        rooms.startChild(ChildSpec.of(Keeper.class).name("ann"));
        rooms.call("ann", new byte[7]);

        first.close();
        awaitWork(second);
        second.close();

        assertThat(database.sql()
                        .queryForList(
                                "SELECT nodes FROM supervisor_group WHERE cluster_name = ?", String.class, cluster))
                .containsExactly(Group.MARK, Group.MARK);
        DistributedSupervisor again = start(further).getBean("rooms", DistributedSupervisor.class);
        assertThat(again.<Integer>call("ann", "size")).isEqualTo(7);
    }

    @Test
    void standbyIsReadySaysWhyAndWorksEachTimeItIsActive(CapturedOutput output) throws Exception {
        StoreContexts.runner()
                .withPropertyValues(database.mode(cluster))
                .run(tables -> assertThat(tables).hasNotFailed()); // which writes an empty list
        list(ELSEWHERE, OTHER_LEASE_MILLIS);
        ConfigurableApplicationContext node = startWithConsole();

        String role = "$.components.distributedSupervisor.details.default.role.";
        assertThat(text(node, "/actuator/health", "$.status")).isEqualTo("STANDBY");
        assertThat(text(node, "/actuator/health/readiness", "$.status")).isEqualTo("UP");
        assertThat(text(node, "/actuator/health", role + "reason")).contains("elsewhere");
        assertThat(text(node, "/actuator/health", role + "remaining")).startsWith("PT");
        for (String path : List.of("/actuator/supervisor", "/supervisor/data/children?events=5")) {
            assertThat(text(node, path, "$.role.kind")).isEqualTo("STANDBY");
            assertThat(text(node, path, "$.role.activeNodes[0]")).isEqualTo("<b>elsewhere</b>:5701");
            assertThat(Long.parseLong(text(node, path, "$.role.remainingMillis")))
                    .isBetween(TAKEOVER_MILLIS / 2, TAKEOVER_MILLIS);
            assertThat(text(node, path, "$.nodes[0].local")).isEqualTo("true");
        }
        MeterRegistry meters = node.getBean(MeterRegistry.class);
        assertThat(meters.get("distributed.supervisor.role")
                        .tag("role", "standby")
                        .gauge()
                        .value())
                .isOne();
        Work work = node.getBean(Work.class);
        await().during(Duration.ofSeconds(2))
                .until(() ->
                        work.runs.get() == 0 && !node.getBean(Session.class).isRunning());

        list("");
        awaitWork(node);
        assertThat(text(node, "/actuator/health", "$.status")).isEqualTo("UP");
        assertThat(text(node, "/actuator/supervisor?prefix=decl", "$.items[*].name"))
                .isEqualTo("[\"declared\"]");

        list(ELSEWHERE);
        soon().until(() ->
                kind(node) == Kind.STANDBY && !node.getBean(Session.class).isRunning());
        list("");
        awaitWork(node);

        soon().untilAsserted(() ->
                assertThat(work.roles).containsSubsequence(Kind.STANDBY, Kind.ACTIVE, Kind.STANDBY, Kind.ACTIVE));
        assertThat(output).doesNotContain("did not start");
    }

    @Test
    void operatorAcceptsTheLossOfListedNodesInTheConsole() throws Exception {
        ConfigurableApplicationContext before = start();
        awaitWork(before);
        supervisor(before).call("declared", new byte[5]);
        before.close();
        list(ELSEWHERE, 3_000);
        database.sql()
                .update(
                        "UPDATE supervisor_group SET tolerance_millis = ? WHERE cluster_name = ?",
                        Group.FOREVER,
                        cluster);

        ConfigurableApplicationContext node = startWithConsole();
        assertThat(kind(node)).isEqualTo(Kind.STANDBY);
        String id = text(node, "/supervisor/data/children", "$.node.id");
        answer(request(node, "/supervisor/data/node?action=accept-losses&name=" + id)
                .header("X-Supervisor-Console", "1")
                .POST(HttpRequest.BodyPublishers.noBody()));

        awaitWork(node);
        assertThat(supervisor(node).<Integer>call("declared", "size")).isEqualTo(5);
    }

    @Test
    void oneOfTwoClustersWithTheirOwnHazelcastIsActive(CapturedOutput output) {
        ConfigurableApplicationContext first = start(WebApplicationType.NONE, OwnHazelcast.class);
        ConfigurableApplicationContext second = start(WebApplicationType.NONE, OwnHazelcast.class);
        awaitWork(first);
        assertThat(kind(second)).isEqualTo(Kind.STANDBY);
        assertThat(second.getBean(Work.class).runs).hasValue(0);

        first.close();

        awaitWork(second);
        assertThat(output.getAll())
                .contains("cluster.port' has no effect")
                .doesNotContainPattern("cluster.(type|name|records|outage-tolerance|lock-directory)' has no effect");
    }

    static class OwnHazelcast {
        @Bean
        Config alone() {
            Config config = new Config().setClusterName(UUID.randomUUID().toString());
            config.setProperty("hazelcast.socket.bind.any", "false");
            config.setProperty("hazelcast.phone.home.enabled", "false");
            config.getNetworkConfig()
                    .setPort(0)
                    .getInterfaces()
                    .setEnabled(true)
                    .addInterface("127.0.0.1");
            config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
            return config;
        }
    }

    @EnableAutoConfiguration
    @AutoConfigurationPackage(basePackageClasses = Applications.class) // this package has faulty children
    @EnableScheduling
    static class Shop {
        @Bean
        @Scope("prototype")
        Keeper keeper() {
            return new Keeper();
        }

        @Bean
        ChildSpec declared() {
            return ChildSpec.of(Keeper.class);
        }

        @Bean
        Work work() {
            return new Work();
        }

        @Bean
        @OncePerCluster
        Session session() {
            return new Session();
        }
    }

    static class Work {
        final AtomicInteger runs = new AtomicInteger();
        final List<Kind> roles = new CopyOnWriteArrayList<>();

        @OncePerCluster
        @Scheduled(fixedDelay = 1_000)
        void run() {
            runs.incrementAndGet();
        }

        @EventListener
        void on(RoleChangedEvent event) {
            roles.add(event.role().kind());
        }
    }

    static class Session implements SmartLifecycle {
        private volatile boolean running;

        @Override
        public void start() {
            running = true;
        }

        @Override
        public void stop() {
            running = false;
        }

        @Override
        public boolean isRunning() {
            return running;
        }
    }
}
