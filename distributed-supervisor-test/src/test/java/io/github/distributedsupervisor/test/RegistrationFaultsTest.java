package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.PresenceChange.Reason;
import io.github.distributedsupervisor.Registration;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Registrations and watches on real members that are cut off, merge and die. */
@Tag("slow")
@Timeout(300)
class RegistrationFaultsTest {

    interface Socket {
        String id();
    }

    private SupervisorCluster cluster;
    private final List<Map<String, String>> known = new ArrayList<>();
    private final Map<String, Reason> lastEnds = new ConcurrentHashMap<>();

    @Test
    @SupervisorClusterTest(childTypes = CounterChild.class)
    void surviveAMergeWithoutADatabase(SupervisorCluster given) {
        surviveAMergeAndEndWithTheirNode(given);
    }

    @Test
    @SupervisorClusterTest(childTypes = CounterChild.class, database = true)
    void surviveAMergeWithADatabase(SupervisorCluster given) {
        surviveAMergeAndEndWithTheirNode(given);
    }

    private void surviveAMergeAndEndWithTheirNode(SupervisorCluster given) {
        cluster = given;
        IntStream.range(0, 3).forEach(this::watchOn);
        Registration stays = register(2, "socket:stays");
        Registration older = register(2, "socket:both");
        Registration ofChild = register(2, "socket:taken");
        Registration closes = register(0, "socket:closes");
        awaitAll(Map.of("socket:stays", 2, "socket:both", 2, "socket:taken", 2, "socket:closes", 0), 0, 1, 2);

        cluster.partition(2);
        awaitAll(Map.of("socket:closes", 0), 0, 1);
        await().until(() -> !known.get(2).containsKey("socket:closes"));
        cluster.awaitSettled();
        assertThat(lastEnds).containsEntry("socket:stays", Reason.NODE_LOST);
        assertThatThrownBy(() -> call(0, "socket:stays")).isInstanceOf(ChildNotFoundException.class);
        assertThat(call(2, "socket:stays")).isEqualTo("on 2");
        assertThatThrownBy(() -> call(2, "socket:closes"))
                .as("the side that is cut off cannot know")
                .isInstanceOfAny(ChildUnavailableException.class, NodeUnavailableException.class);
        closes.close();
        register(1, "socket:both");
        cluster.supervisor(0)
                .startChild(ChildSpec.of(CounterChild.class)
                        .name("socket:taken")
                        .requiredNode(cluster.node(0).name()));

        cluster.heal();
        cluster.awaitSettled();
        awaitAll(Map.of("socket:stays", 2, "socket:both", 1, "socket:taken", 0), 0, 1, 2);
        await().until(() -> !older.isActive() && !ofChild.isActive());
        assertThat(stays.isActive()).isTrue();
        for (int node = 0; node < 3; node++) {
            assertThat(call(node, "socket:stays")).isEqualTo("on 2");
            assertThat(call(node, "socket:both")).isEqualTo("on 1");
        }

        cluster.kill(1);
        awaitAll(Map.of("socket:stays", 2, "socket:taken", 0), 0, 2);
        assertThat(lastEnds).containsEntry("socket:both", Reason.NODE_LOST);
        register(0, "socket:both");
        assertThat(call(2, "socket:both")).isEqualTo("on 0");
    }

    private void watchOn(int node) {
        Map<String, String> present = new ConcurrentHashMap<>();
        known.add(present);
        cluster.supervisor(node).watchPrefix("socket:", change -> {
            if (change.isPresent()) {
                present.put(change.name(), change.node());
            } else {
                lastEnds.put(change.name(), change.reason());
                present.remove(change.name());
            }
        });
    }

    private void awaitAll(Map<String, Integer> nodes, int... watchers) {
        Map<String, String> expected = new HashMap<>();
        nodes.forEach((name, node) -> expected.put(name, cluster.node(node).name()));
        for (int watcher : watchers) {
            await().untilAsserted(() -> assertThat(known.get(watcher)).isEqualTo(expected));
        }
    }

    private Registration register(int node, String name) {
        return cluster.supervisor(node).register(name, Socket.class, () -> "on " + node);
    }

    private String call(int node, String name) {
        return cluster.supervisor(node).child(name, Socket.class).id();
    }
}
