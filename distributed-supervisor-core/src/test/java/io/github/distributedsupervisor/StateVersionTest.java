package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Children move between nodes that use different versions of their state. */
class StateVersionTest {

    private static final List<String> NAMES =
            IntStream.range(0, 12).mapToObj(i -> "tally-" + i).toList();

    private final Queue<String> unreadable = new ConcurrentLinkedQueue<>();
    private int version = 1;
    private final TestCluster cluster = new TestCluster(builder -> {
        int versionHere = version;
        return builder.childType("tally", arguments -> new Tally(versionHere))
                .restartBackOff(new RestartBackOff(
                        Duration.ofMillis(10), 1, Duration.ofMillis(10), 0, RestartBackOff.DEFAULT.resetAfter()))
                .listener(new SupervisorListener() {
                    @Override
                    public void childStateUnreadable(ChildId id, String type, String why) {
                        unreadable.add(why);
                    }
                });
    });

    /** A counter. Version 2 can read the state of version 1, but version 1 cannot read the state of version 2. */
    private static final class Tally implements Child, Stateful<Long> {
        private final int version;
        private long count;

        Tally(int version) {
            this.version = version;
        }

        @Override
        public Object onCall(Object message) {
            return message.equals("add") ? ++count : count;
        }

        @Override
        public Long captureState() {
            return count;
        }

        @Override
        public void restoreState(Long state) {
            count = state;
        }

        @Override
        public int stateVersion() {
            return version;
        }

        @Override
        public Long upgradeState(Object state, int other) {
            return version > other ? (Long) state : Stateful.super.upgradeState(state, other);
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void startAndAdd() {
        for (String name : NAMES) {
            cluster.first().startChild(ChildSpec.of("tally").name(name));
        }
        addToAll();
    }

    private void addToAll() {
        NAMES.forEach(name -> cluster.first().call(name, "add", Duration.ofSeconds(20)));
    }

    private List<Object> counts() {
        return NAMES.stream()
                .map(name -> cluster.first().call(name, "count", Duration.ofSeconds(20)))
                .toList();
    }

    private TestCluster.Node addNode(int itsVersion) {
        version = itsVersion;
        TestCluster.Node node = cluster.add();
        await().until(cluster::partitionsSpread);
        return node;
    }

    private void leave(TestCluster.Node node) {
        cluster.nodes.remove(node);
        node.leave();
    }

    @Test
    void unreadableStateQuarantinesChild() {
        addNode(2);
        startAndAdd();
        addNode(1);
        leave(cluster.nodes.get(0));
        await().until(() ->
                cluster.children().values().stream().allMatch(child -> child.status() == ChildStatus.QUARANTINED));
        ChildFailure failure =
                cluster.first().whereis(NAMES.get(0)).orElseThrow().failures().get(0);
        assertThat(failure.type()).contains("StateUnreadable");
        assertThat(failure.message()).contains("version 2", "upgradeState");

        addNode(2);
        leave(cluster.nodes.get(0));
        NAMES.forEach(name -> cluster.first().releaseFromQuarantine(name));
        await().until(cluster::allRunning);
        assertThat(counts()).hasSize(NAMES.size()).allMatch(count -> (Long) count == 1);
    }
}
