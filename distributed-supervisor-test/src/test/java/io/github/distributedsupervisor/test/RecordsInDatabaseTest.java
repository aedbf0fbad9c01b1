package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.exception.ChildAlreadyStartedException;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.operations.ChildPage;
import io.github.distributedsupervisor.operations.ChildQuery;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Children whose rows own them, on real members. */
@Tag("slow")
@SupervisorClusterTest(nodes = 2, childTypes = RecordsInDatabaseTest.Cart.class, database = true)
class RecordsInDatabaseTest {

    private static final Duration PATIENCE = Duration.ofSeconds(45);
    private static final List<String> NAMES =
            IntStream.range(10, 40).mapToObj(i -> "cart:" + i).toList();
    private static final Set<String> REMINDED = ConcurrentHashMap.newKeySet();

    @Durable
    @SupervisedChild("cart")
    public static final class Cart implements Child, Stateful<Integer> {

        private ChildContext context;
        private int articles;

        @Override
        public void onStart(ChildContext started) {
            context = started;
        }

        @Override
        public Object onCall(Object message) {
            if (message instanceof Duration delay) {
                context.remind("later", context.now().plus(delay));
            }
            return message.equals("add") ? ++articles : articles;
        }

        @Override
        public void onSchedule(Due due) {
            REMINDED.add(context.name());
        }

        @Override
        public Integer captureState() {
            return articles;
        }

        @Override
        public void restoreState(Integer state) {
            articles = state;
        }
    }

    private static void fill(SupervisorCluster cluster, Object message) {
        for (String name : NAMES) {
            cluster.supervisor()
                    .startChild(ChildSpec.of(Cart.class).name(name).passivateAfter(Duration.ofMillis(200)))
                    .call(message);
        }
        awaitNoneInMemory(cluster);
    }

    private static void awaitNoneInMemory(SupervisorCluster cluster) {
        await().atMost(PATIENCE)
                .until(() -> cluster.nodes()
                        .get(0)
                        .hazelcast()
                        .getMap(cluster.supervisor().name() + ".children")
                        .isEmpty());
    }

    @Test
    void sleepingChildrenLeaveTheMemoryAndStayVisible(SupervisorCluster cluster) {
        DistributedSupervisor supervisor = cluster.supervisor();
        fill(cluster, "add");
        supervisor.startChild(ChildSpec.of(Cart.class).name("cart:15a"));

        assertThat(supervisor.whereis("cart:10").orElseThrow().status()).isEqualTo(ChildStatus.PASSIVE);
        assertThat(supervisor.children()).hasSize(31);
        await().untilAsserted(() -> assertThat(
                        supervisor.operations().children(ChildQuery.ALL).total())
                .isEqualTo(31));
        ChildQuery query = ChildQuery.ALL.prefix("cart:1").limit(5);
        ChildPage second = supervisor
                .operations()
                .children(query.after(supervisor.operations().children(query).after()));
        assertThat(second.items())
                .extracting(ChildInfo::name)
                .containsExactly("cart:15", "cart:15a", "cart:16", "cart:17", "cart:18");
        assertThat(second.total()).isEqualTo(11);
        assertThatThrownBy(() -> supervisor.startChild(ChildSpec.of(Cart.class).name("cart:11")))
                .isInstanceOf(ChildAlreadyStartedException.class);

        assertThat(supervisor.terminateChild("cart:12")).isTrue();
        assertThat(supervisor.terminateChild("cart:15a")).isTrue();
        awaitNoneInMemory(cluster);
        assertThatThrownBy(() -> supervisor.call("cart:12", "add")).isInstanceOf(ChildNotFoundException.class);
        assertThat(supervisor
                        .startChild(ChildSpec.of(Cart.class).name("cart:12"))
                        .<Integer>call("add"))
                .isOne();
        assertThat(supervisor.<Integer>call("cart:13", "add")).isEqualTo(2);
    }

    @Test
    void remindersWakeChildrenThatNoNodeHasSeen(SupervisorCluster cluster) {
        fill(cluster, Duration.ofSeconds(20));
        assertThat(REMINDED).isEmpty();

        cluster.kill(0);
        cluster.stop(1);
        cluster.start();

        await().atMost(PATIENCE).until(() -> REMINDED.containsAll(NAMES));
    }

    @Test
    void outageStopsWakingsAndMovesAndSaysSo(SupervisorCluster cluster) {
        DistributedSupervisor supervisor = cluster.supervisor();
        fill(cluster, "add");
        supervisor.startChild(ChildSpec.of(Cart.class).name("awake")).call("add");

        cluster.database().makeUnavailable();
        await().until(() -> cluster.nodes().stream()
                .allMatch(node -> node.supervisor().operations().local().store().problem() != null));

        assertThatThrownBy(() -> supervisor.call("cart:10", "add", Duration.ofSeconds(2)))
                .hasMessageContainingAll("cart:10", "database unavailable");
        assertThatThrownBy(() -> supervisor.whereis("cart:10"))
                .isInstanceOf(ChildUnavailableException.class)
                .hasMessageContaining("database");
        assertThatThrownBy(() -> supervisor.operations().restart("awake"))
                .hasMessageContaining("no child can wake or move");
        assertThat(supervisor.operations().children(ChildQuery.ALL).unreachable())
                .containsExactly("the database");
        assertThat(cluster.supervisor(1).<Integer>call("awake", "read")).isOne();
        cluster.awaitSettled();
        CompletableFuture<Integer> waiting = supervisor.callAsync("cart:10", "add", PATIENCE);
        cluster.database().makeAvailable();
        assertThat(waiting.join()).isEqualTo(2);
    }

    @Test
    void statesSurviveAPartitionAndAKill(SupervisorCluster cluster) {
        fill(cluster, "add");
        ChildSpec elsewhere = ChildSpec.of(Cart.class).preferredNode("node-1");
        NAMES.forEach(name ->
                cluster.supervisor().startChild(elsewhere.name("awake-" + name)).call("add"));

        cluster.partition(0);
        cluster.awaitSettled();
        cluster.heal();
        cluster.awaitSettled();
        cluster.kill(1);

        for (String name : NAMES) {
            assertThat(cluster.supervisor(0).<Integer>call(name, "read", PATIENCE))
                    .isOne();
            assertThat(cluster.supervisor(0).<Integer>call("awake-" + name, "read", PATIENCE))
                    .isOne();
        }
    }
}
