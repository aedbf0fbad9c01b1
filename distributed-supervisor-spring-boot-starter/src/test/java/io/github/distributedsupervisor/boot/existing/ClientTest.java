package io.github.distributedsupervisor.boot.existing;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.MemberTls;
import io.github.distributedsupervisor.PresenceChange;
import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.UnknownChildTypeException;
import io.github.distributedsupervisor.operations.MessageBacklog;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

@Tag("slow")
class ClientTest {

    private static final String CLIENT = "distributed-supervisor.role=client";
    private static final String NO_SWEEPS = "distributed-supervisor.sweep-interval=1h";

    private final List<String> cluster =
            Office.newCluster(System.getProperty("postgresql.url") == null ? Clusters.h2() : Clusters.postgresql());
    private final Deque<ConfigurableApplicationContext> started = new ArrayDeque<>();

    @AfterEach
    void stop() {
        started.forEach(ConfigurableApplicationContext::close);
    }

    private ConfigurableApplicationContext start(String... properties) {
        started.push(Office.start(cluster, properties));
        return started.peek();
    }

    private static DistributedSupervisor of(ApplicationContext context) {
        return context.getBean(DistributedSupervisor.class);
    }

    private static List<String> mailsOf(ApplicationContext context) {
        return context.getBean(Shop.Sender.class).sent;
    }

    private static int membersOf(ApplicationContext node) {
        assertThat(MemberTls.protects(node.getBean(HazelcastInstance.class))).isTrue();
        return node.getBean(HazelcastInstance.class).getCluster().getMembers().size();
    }

    @Test
    void sendsWithoutANodeAndJoinsAtItsFirstCall() {
        Set<HazelcastInstance> before = Hazelcast.getAllHazelcastInstances();
        var client = start(CLIENT, "desk=other");
        Shop.Order order = client.getBean(Office.class).heldFromTheStart;
        of(client).messages().to(Shop.Order.class, "message").mail();
        of(client).messages().toExisting(Shop.Order.class, "nobody").mail();
        client.publishEvent(new Shop.Paid("event"));
        client.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
            client.publishEvent(new Shop.Paid("rolled back"));
            status.setRollbackOnly();
        });

        assertThatThrownBy(order::mail)
                .isInstanceOf(NodeUnavailableException.class)
                .hasMessageContainingAll("no node", "role is 'client'");
        assertThatThrownBy(() -> of(client).messages().to("oder", "1", Shop.Order.class))
                .isInstanceOf(UnknownChildTypeException.class);
        assertThat(client.getBean("distributedSupervisorHealthIndicator", HealthIndicator.class)
                        .health()
                        .getStatus()
                        .getCode())
                .isEqualTo("UP");
        assertThat(before).containsAll(Hazelcast.getAllHazelcastInstances());

        var node = start();
        await().until(() -> of(node).operations().messages().backlog().equals(MessageBacklog.NONE));
        assertThat(mailsOf(node)).containsExactlyInAnyOrder("message", "event");
        assertThat(membersOf(node)).isOne();

        IntStream.range(0, 20)
                .parallel()
                .forEach(i -> of(client).entity(Shop.Order.class, "" + i).mail());
        assertThatThrownBy(() -> client.getBean(TransactionTemplate.class).executeWithoutResult(status -> order.mail()))
                .hasMessageContaining("nothing was sent to the entity");
        assertThat(mailsOf(node)).hasSize(22);
        assertThat(mailsOf(client)).isEmpty();
        assertThat(membersOf(node)).isEqualTo(2);
        assertThat(of(node).nodes()).hasSize(1);
        assertThat(of(node).operations().role().orElseThrow().activeNodes()).hasSize(1);
        assertThat(node.getBean(HazelcastInstance.class).getPartitionService().getPartitions())
                .allMatch(each -> each.getOwner().localMember());
        assertThat(of(client).children()).containsKey("desk").doesNotContainKey("other");
        assertThat(of(node).operations().differences()).isEmpty();
        assertThat(client.getBean(Office.class).runs).hasValue(0);
    }

    @Test
    void needsNoSweepOnceItHasJoined() {
        var node = start(NO_SWEEPS);
        var client = start(CLIENT, NO_SWEEPS);
        of(client).nodes();

        of(client).messages().toExisting(Shop.Order.class, "nobody").mail();
        of(client).messages().to(Shop.Order.class, "message").mail();
        client.getBean(TransactionTemplate.class)
                .executeWithoutResult(status -> client.publishEvent(new Shop.Paid("event")));

        await().untilAsserted(() -> assertThat(mailsOf(node)).containsExactlyInAnyOrder("message", "event"));
        assertThat(of(client).statistics().droppedMessages())
                .as("only a node decides that a receiver is missing")
                .isZero();
    }

    @Test
    void clientsRegisterAndWatchLikeNodes() {
        DistributedSupervisor node = of(start());
        var first = start(CLIENT);
        DistributedSupervisor second = of(start(CLIENT));
        List<PresenceChange> changes = new CopyOnWriteArrayList<>();

        of(first).register("socket:1", IntSupplier.class, () -> 1);
        assertThat(second.child("socket:1", IntSupplier.class).getAsInt()).isOne();
        assertThat(node.child("socket:1", IntSupplier.class).getAsInt()).isOne();
        second.watch("socket:1", changes::add);
        await().until(() -> changes.size() == 1);
        first.close();

        await().untilAsserted(() -> assertThat(changes)
                .extracting(PresenceChange::reason)
                .containsExactly(null, PresenceChange.Reason.NODE_STOPPED));
    }

    @Test
    void usesTheApiOfANode() {
        DistributedSupervisor node = of(start());
        var context = start(CLIENT);
        DistributedSupervisor client = of(context);
        ChildRef ref = client.startChild(ChildSpec.of(Office.DeskChild.class).name("new"));
        Office.Desk desk = ref.as(Office.Desk.class);
        Shop.Order order = client.entity(Shop.Order.class, "1");

        assertThat(ref).isEqualTo(client.ref("new"));
        assertThat(desk).isEqualTo(client.child("new", Office.Desk.class));
        assertThat(desk.ticks().take(40).blockLast(Duration.ofMinutes(1))).isEqualTo(39);
        assertThat(List.of(order.append("a"), order.append("b"), order.append("a")))
                .containsExactly("a", "ab", "a");
        assertThat(client.operations().state("order:1")).isPresent();
        assertThatThrownBy(() -> client.operations().purge("order:1")).hasMessageContaining("Do that on a node");
        assertThat(client.terminateChild("order:1")).isTrue();
        assertThatThrownBy(client.existingEntity(Shop.Order.class, "1")::mail)
                .isInstanceOf(ChildNotFoundException.class);

        IntStream.range(0, 500).forEach(i -> desk.visit());
        context.close();
        assertThat(node.child("new", Office.Desk.class).visits()).isEqualTo(500);
    }

    @Test
    void outlivesADeploymentAndAStopOfAllNodesWithoutTakingOver() {
        var first = start();
        var client = start(CLIENT);
        Shop.Order order = client.getBean(Office.class).heldFromTheStart;
        order.append("a");

        var second = start();
        first.close();
        assertThat(order.append("b")).isEqualTo("ab");

        second.close();
        assertThatThrownBy(order::mail)
                .isInstanceOf(NodeUnavailableException.class)
                .hasMessageContaining("no node");
        client.publishEvent(new Shop.Paid("meanwhile"));

        var third = start();
        assertThat(order.append("c")).isEqualTo("abc");
        await().until(() -> mailsOf(third).contains("meanwhile"));
        assertThat(mailsOf(client)).isEmpty();
    }

    @Test
    void namesANodeThatItCannotJoin() {
        var client = start(CLIENT);
        client.getBean(JdbcTemplate.class)
                .update(
                        "insert into supervisor_member values (?, 'id', 'shop-hz5.5', '127.0.0.1:24709', current_timestamp + interval '1' minute)",
                        client.getEnvironment().getProperty("distributed-supervisor.cluster.name"));

        assertThatThrownBy(of(client).entity(Shop.Order.class, "1")::mail)
                .hasMessageContainingAll("shop-hz5.5", "version of Hazelcast");

        client.getBean(JdbcTemplate.class)
                .update(
                        "update supervisor_member set hazelcast_name = ? where process_id = 'id'",
                        client.getBean(Config.class).getClusterName());
        assertThatThrownBy(of(client).entity(Shop.Order.class, "1")::mail)
                .hasMessageContainingAll("cannot join", "127.0.0.1:24709", "reach each other's port");
    }

    @Test
    void isRefusedInOtherSetUps() {

        assertThatThrownBy(() -> start(CLIENT, "distributed-supervisor.cluster.type=network"))
                .hasMessageContainingAll("role is 'client'", "the set-up is memory");
        assertThatThrownBy(() -> start(CLIENT, "spring.hazelcast.config=classpath:own.yaml"))
                .hasMessageContaining("configures Hazelcast itself");
    }
}
