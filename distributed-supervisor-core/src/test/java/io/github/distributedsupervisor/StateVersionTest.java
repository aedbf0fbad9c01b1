package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Children move between nodes that use different versions of their state. */
class StateVersionTest {

    private static final List<String> NAMES =
            IntStream.range(0, 12).mapToObj(i -> "tally:" + i).toList();

    /** A call that waited for it would fail with another exception. */
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private int version = 1;
    private Class<? extends Tally> type = Tally.class;
    private @Nullable TestDatabase database;

    private final TestCluster cluster = new TestCluster(builder -> {
        builder.childType("tally", new Version(type, version));
        return database == null ? builder : database.serve(builder);
    });

    private record Version(Class<? extends Tally> type, int version) implements ChildFactory {
        @Override
        public Child create(List<@Nullable Object> arguments) {
            return type == Tally.class ? new Tally(version) : new TallyEntity(version);
        }

        @Override
        public Optional<Class<?>> childClass() {
            return Optional.of(type);
        }
    }

    /** A counter. Version 2 can read the state of version 1, but version 1 cannot read the state of version 2. */
    private static class Tally implements Child, Stateful<Long> {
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

    @SupervisedEntity(value = "tally", transactional = false)
    private static final class TallyEntity extends Tally {
        TallyEntity(int version) {
            super(version);
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void startAndAdd(ChildSpec spec) {
        NAMES.forEach(name -> cluster.first().startChild(spec.name(name)).call("add", TIMEOUT));
    }

    private List<Object> counts() {
        return NAMES.stream()
                .map(name -> cluster.first().call(name, "count", TIMEOUT))
                .toList();
    }

    private void addNode(int itsVersion) {
        version = itsVersion;
        cluster.add();
        await().until(cluster::partitionsSpread);
    }

    private void oldestLeaves() {
        cluster.nodes.remove(0).leave();
    }

    private void assertCallsFail() {
        for (TestCluster.Node node : cluster.nodes) {
            NAMES.forEach(name -> assertThatThrownBy(() -> node.supervisor().call(name, "add", TIMEOUT))
                    .isInstanceOf(ChildUnavailableException.class)
                    .hasMessageContainingAll("can start on no node", "version 2", "upgradeState"));
        }
    }

    @Test
    void afterARollbackCallsFailAtOnceUntilTheNextDeploymentHealsTheWorkers() {
        addNode(2);
        startAndAdd(ChildSpec.of("tally"));
        addNode(1);
        oldestLeaves();

        assertCallsFail();

        addNode(2);
        oldestLeaves();
        assertThat(counts()).containsOnly(1L);
    }

    @Test
    @Tag("slow")
    void entitiesTryAllNodesAndSleepUntilTheyAreRepairedOrHealed() {
        database = new TestDatabase();
        type = TallyEntity.class;
        addNode(2);
        startAndAdd(ChildSpec.of("tally").passivateAfter(Duration.ofMillis(100)));
        addNode(1);
        addNode(1);
        for (int round = 0; round < 3; round++) { // a call must not miss the short time in which its entity is awake
            awaitSleep();
            assertThat(counts()).as("the oldest node still reads them").containsOnly(1L);
        }
        oldestLeaves();

        assertCallsFail();
        awaitSleep();
        assertCallsFail();
        awaitSleep();

        String repaired = NAMES.get(0);
        String read = cluster.first().operations().state(repaired).orElseThrow().version();
        cluster.first().operations().replaceState(repaired, read, 1L);
        assertThat(cluster.first().<Long>call(repaired, "count", TIMEOUT)).isOne();

        addNode(2);
        assertThat(counts()).containsOnly(1L);
    }

    private void awaitSleep() {
        await().until(() -> NAMES.stream()
                .allMatch(name -> cluster.first().whereis(name).orElseThrow().status() == ChildStatus.PASSIVE));
    }
}
