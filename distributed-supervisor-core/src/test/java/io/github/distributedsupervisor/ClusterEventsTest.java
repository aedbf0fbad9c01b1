package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.operations.HistoryEvent;
import io.github.distributedsupervisor.operations.HistoryEvent.Kind;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A listener can receive the events of the children on all nodes. */
class ClusterEventsTest {

    @Tag("slow")
    @Test
    void listenerHearsOfChildrenOnOtherNodes() {
        try (TestCluster cluster = TestCluster.of(2)) {
            Queue<HistoryEvent> heard = new ConcurrentLinkedQueue<>();
            DistributedSupervisor supervisor = cluster.nodes.get(1).supervisor();
            SupervisorNode local = cluster.nodes.get(1).self();
            SupervisorNode other = cluster.nodes.get(0).self();
            await().until(() -> supervisor.nodes().size() == 2);
            supervisor.startChild(ChildSpec.of(LibraryChild.class).name("before"), other);
            await().until(() ->
                    supervisor.operations().history().stream().anyMatch(event -> "before".equals(event.child())));

            supervisor.operations().onHistoryEvent(event -> {
                heard.add(event);
                throw new IllegalStateException("of the listener");
            });
            AtomicInteger started = new AtomicInteger();
            await().until(
                            () -> { // until the listener is registered
                                String name = "first-" + started.incrementAndGet();
                                supervisor.startChild(
                                        ChildSpec.of(LibraryChild.class).name(name), other);
                                return !heard.isEmpty();
                            });
            supervisor.startChild(ChildSpec.of(LibraryChild.class).name("there"), other);
            assertThatThrownBy(() -> supervisor.child("there", Library.class).crash())
                    .isInstanceOf(ChildInvocationException.class);

            await().untilAsserted(() ->
                    assertThat(kinds(heard, "there")).containsExactly(Kind.STARTED, Kind.CRASHED, Kind.RESTARTED));
            assertThat(heard)
                    .noneMatch(event -> "before".equals(event.child()))
                    .filteredOn(event -> "there".equals(event.child()))
                    .allMatch(event ->
                            event.node().equals(other.name()) && !event.node().equals(local.name()));
        }
    }

    private static List<Kind> kinds(Queue<HistoryEvent> events, String child) {
        return events.stream()
                .filter(event -> child.equals(event.child()))
                .map(HistoryEvent::kind)
                .toList();
    }

    @Test
    void listeningWithoutHistoryIsRefused() {
        try (TestCluster cluster = TestCluster.of(1, node -> node.historySize(0))) {
            assertThatThrownBy(() -> cluster.first().operations().onHistoryEvent(event -> {}))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("distributed-supervisor.history-size");
        }
    }
}
