package io.github.distributedsupervisor.boot.probes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.DefaultOutOfMemoryHandler;
import com.hazelcast.jet.impl.util.Util;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.probes.entities.OnlyEntities;
import io.github.distributedsupervisor.boot.probes.jobs.WithoutEntity;
import io.github.distributedsupervisor.boot.probes.workers.WithWorker;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.internal.cluster.ClientMember;
import io.github.distributedsupervisor.internal.cluster.database.GroupSetup;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.operations.NodeRole;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;

/** Spring's own probes, without a setting. */
class ProbesTest {

    private static final String WEB = "spring.main.web-application-type=servlet";
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final String id = UUID.randomUUID().toString();
    private final Deque<ConfigurableApplicationContext> started = new ArrayDeque<>();
    private final ScheduledExecutorService otherNode = Executors.newSingleThreadScheduledExecutor();

    interface Counter {
        void touch();
    }

    @SupervisedEntity("counter")
    static class CounterChild extends EntityChild<Integer> implements Counter {
        CounterChild() {
            super(0);
        }

        @Override
        public void touch() {}
    }

    @EnableAutoConfiguration
    static class WithEntity {
        final List<AvailabilityState> heard = new CopyOnWriteArrayList<>();

        @EventListener
        void on(AvailabilityChangeEvent<?> event) {
            heard.add(event.getState());
        }
    }

    @AfterEach
    void stop() {
        otherNode.shutdownNow();
        started.forEach(ConfigurableApplicationContext::close);
    }

    private ConfigurableApplicationContext start(Class<?> application, String... properties) {
        started.push(new SpringApplicationBuilder(application)
                .properties(
                        "spring.main.web-application-type=none",
                        "server.address=127.0.0.1",
                        "server.port=0",
                        "spring.datasource.url=jdbc:h2:mem:" + id + ";DB_CLOSE_DELAY=-1",
                        "distributed-supervisor.cluster.interface=127.0.0.1",
                        "distributed-supervisor.cluster.name=" + id)
                .properties(properties)
                .run());
        return started.element();
    }

    private static ApplicationAvailability availability(ApplicationContext node) {
        return node.getBean(ApplicationAvailability.class);
    }

    private static boolean isReady(ApplicationContext node) {
        return availability(node).getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC;
    }

    private static boolean isLive(ApplicationContext node) {
        return availability(node).getLivenessState() == LivenessState.CORRECT;
    }

    private static int status(ApplicationContext node, String group) throws IOException, InterruptedException {
        String port = node.getEnvironment().getProperty("local.server.port");
        URI probe = URI.create("http://127.0.0.1:" + port + "/actuator/health/" + group);
        return HTTP.send(HttpRequest.newBuilder(probe).build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private static NodeRole role(ApplicationContext node) {
        return node.getBean(DistributedSupervisor.class).operations().role().orElseThrow();
    }

    /** Lists a node of 0.7.0, beside which a standby runs no entities. */
    private void listAnotherNode(ApplicationContext node) {
        listAnotherNode(node, "0123456789abcdef@" + role(node).address());
    }

    /** Writes what an active node would write that has the same address on another machine, and that nobody can reach. */
    @SuppressWarnings("FutureReturnValueIgnored") // a failure shows in the probe
    private void listAnotherNode(ApplicationContext node, String other) {
        JdbcTemplate sql = node.getBean(JdbcTemplate.class);
        sql.update("INSERT INTO supervisor_member (cluster_name, process_id, hazelcast_name, address, seen_at)"
                + " SELECT cluster_name, 'other/11', hazelcast_name, address, seen_at FROM supervisor_member"
                + " WHERE hazelcast_name = '"
                + node.getBean(HazelcastInstance.class).getConfig().getClusterName() + "'");
        String ofList = " WHERE cluster_name = '" + id + "'"; // the other rows are short leases
        sql.update("UPDATE supervisor_group SET nodes = ?, term = term + 1" + ofList, Group.MARK + other);
        Runnable renew = () -> {
            sql.update("UPDATE supervisor_member SET seen_at = CURRENT_TIMESTAMP WHERE process_id = 'other/11'");
            sql.update("UPDATE supervisor_group SET beat = beat + 1" + ofList);
        };
        otherNode.scheduleWithFixedDelay(renew, 0, 200, TimeUnit.MILLISECONDS);
        await().until(() -> role(node).kind() == NodeRole.Kind.STANDBY);
    }

    private static void nameOtherNode(ApplicationContext node, String hazelcastName) {
        node.getBean(JdbcTemplate.class)
                .update("UPDATE supervisor_member SET hazelcast_name = ? WHERE process_id = 'other/11'", hazelcastName);
    }

    /** Does what Hazelcast does when one of its threads finds the heap full. */
    private static void runOutOfMemory(HazelcastInstance member) {
        new DefaultOutOfMemoryHandler().onOutOfMemory(new OutOfMemoryError("of the test"), new HazelcastInstance[] {
            Util.getHazelcastInstanceImpl(member)
        });
    }

    @Test
    void standbyThatRunsItsEntitiesIsReadyAndSaysSo() {
        ConfigurableApplicationContext node = start(OnlyEntities.class);

        listAnotherNode(node, GroupSetup.newId(role(node).address()));

        await().during(Duration.ofSeconds(3)).until(() -> isReady(node));
        node.getBean(DistributedSupervisor.class)
                .entity(OnlyEntities.Bell.class, "a")
                .ring();
        assertThat(role(node).reason()).contains("is a standby", "it can run entities");
        assertThat(node.getBean(MeterRegistry.class)
                        .get("distributed.supervisor.lease.longest.pause")
                        .gauge()
                        .value())
                .isBetween(0.2, 60.0);
    }

    @Tag("slow")
    @Test
    void standbyWithEntitiesIsNotReadyBesideAnOldNode() {
        ConfigurableApplicationContext node = start(OnlyEntities.class);

        listAnotherNode(node);

        await().until(() -> !isReady(node));
    }

    @Tag("slow")
    @Test
    void standbyWithWorkersIsNotReady() {
        ConfigurableApplicationContext node = start(WithWorker.class);

        listAnotherNode(node, GroupSetup.newId(role(node).address()));

        await().until(() -> role(node).reason().contains("it can run entities") && !isReady(node));
    }

    @Test
    void standbyIsNotReadyAndNodeWithoutItsMemberIsNotLive() throws Exception {
        ConfigurableApplicationContext node =
                start(WithEntity.class, WEB, "management.endpoint.health.group.named.include=supervisorReadiness");
        HazelcastInstance member = node.getBean(HazelcastInstance.class);
        assertThat(status(node, "readiness")).isEqualTo(200);
        assertThat(status(node, "named")).isEqualTo(200);

        listAnotherNode(node);
        await().until(() -> status(node, "readiness") == 503);
        assertThat(status(node, "named")).isEqualTo(503);
        assertThat(status(node, "liveness")).isEqualTo(200);
        List<AvailabilityState> heard = node.getBean(WithEntity.class).heard;
        await().untilAsserted(() -> assertThat(heard).endsWith(ReadinessState.REFUSING_TRAFFIC));

        AvailabilityChangeEvent.publish(node, ReadinessState.REFUSING_TRAFFIC);
        nameOtherNode(node, "of another version");
        await().until(() -> status(node, "named") == 200);
        assertThat(status(node, "readiness")).as("the application's refusal").isEqualTo(503);
        AvailabilityChangeEvent.publish(node, ReadinessState.ACCEPTING_TRAFFIC);
        assertThat(status(node, "readiness")).isEqualTo(200);

        runOutOfMemory(member);
        assertThat(status(node, "liveness")).isEqualTo(503);
        assertThat(status(node, "readiness")).isEqualTo(503);
        await().until(() -> heard.contains(LivenessState.BROKEN));
    }

    @Tag("slow")
    @Test
    void callOfANodeWithoutItsMemberSaysWhatToDo() {
        ConfigurableApplicationContext node = start(WithEntity.class);
        Counter counter = node.getBean(DistributedSupervisor.class).entity(Counter.class, "a");
        counter.touch();

        node.getBean(HazelcastInstance.class).getLifecycleService().terminate();

        assertThatThrownBy(counter::touch)
                .isInstanceOf(NodeUnavailableException.class)
                .hasMessageContaining("restart the process");
    }

    @Tag("slow")
    @Test
    void standbyWithOnlyJobsAndListenersIsReady() {
        ConfigurableApplicationContext node = start(WithoutEntity.class);

        listAnotherNode(node);
        await().during(Duration.ofSeconds(4)).until(() -> isReady(node));

        runOutOfMemory(node.getBean(HazelcastInstance.class));
        assertThat(isLive(node)).isFalse();
    }

    @Tag("slow")
    @Test
    void standbyIsReadyIfTheApplicationSaysSo() {
        ConfigurableApplicationContext node =
                start(WithEntity.class, "management.health.supervisor-readiness.enabled=false");

        listAnotherNode(node);

        await().during(Duration.ofSeconds(4)).until(() -> isReady(node));
    }

    @Tag("slow")
    @Test
    void nodeStaysReadyWithoutItsDatabaseAndLiveInItsShutdown() {
        ConfigurableApplicationContext node = start(
                WithEntity.class,
                "distributed-supervisor.lease=1s",
                "distributed-supervisor.cluster.outage-tolerance=3s");
        ApplicationAvailability availability = availability(node);
        JdbcTemplate sql = node.getBean(JdbcTemplate.class);

        sql.execute("ALTER TABLE supervisor_group RENAME TO away");
        await().until(() -> role(node).kind() == NodeRole.Kind.CUT_OFF);
        assertThat(isReady(node)).isTrue();
        assertThat(isLive(node)).isTrue();
        sql.execute("ALTER TABLE away RENAME TO supervisor_group");

        node.close();
        assertThat(availability.getLivenessState()).isEqualTo(LivenessState.CORRECT);
    }

    @Tag("slow")
    @Test
    void clientIsReadyWithoutANodeAndNotLiveWithoutItsMember() {
        start(WithEntity.class).close();
        ConfigurableApplicationContext client = start(WithEntity.class, "distributed-supervisor.role=client");
        assertThat(isReady(client)).isTrue();
        assertThat(isLive(client)).isTrue();

        start(WithEntity.class);
        client.getBean(DistributedSupervisor.class).entity(Counter.class, "1").touch();
        assertThat(isLive(client)).isTrue();

        runOutOfMemory(((ClientMember) client.getBean(HazelcastInstance.class)).joined());
        assertThat(isLive(client)).isFalse();
    }

    @Tag("slow")
    @Test
    void nodeWithoutADatabaseIsReadyOnlyInAMajority() {
        String[] memory = {"distributed-supervisor.cluster.type=network", "distributed-supervisor.min-nodes=2"};
        ConfigurableApplicationContext first = start(WithWorker.class, memory);
        assertThat(isReady(first)).isFalse();
        assertThat(isLive(first)).isTrue();

        ConfigurableApplicationContext second = start(WithWorker.class, memory);

        await().until(() -> isReady(first) && isReady(second));
    }
}
