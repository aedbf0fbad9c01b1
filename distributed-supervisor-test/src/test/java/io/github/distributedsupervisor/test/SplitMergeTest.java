package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.exception.SupervisorException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Only the larger side of a split runs children, and afterwards the smaller one hands over what it could not save. */
@Timeout(180)
@SupervisorClusterTest(childTypes = SplitMergeTest.Diary.class, configurer = SplitMergeTest.NoMoves.class)
class SplitMergeTest {

    private static final Queue<String> STOPS = new ConcurrentLinkedQueue<>();
    static final Queue<String> MERGES = new ConcurrentLinkedQueue<>();

    private String diary = "";
    private SupervisorCluster cluster;

    /** Prevents moves, because after a move the common state from before the split is unknown. */
    static final class NoMoves implements ClusterConfigurer {
        @Override
        public void supervisor(DistributedSupervisorBuilder builder, int node) {
            builder.rebalance(Duration.ofMinutes(5), 1);
        }
    }

    @Durable(false)
    public static final class Diary implements Child, Stateful<ArrayList<String>> {
        private final ArrayList<String> entries = new ArrayList<>();
        private ChildContext context;

        @Override
        public void onStart(ChildContext newContext) {
            context = newContext;
        }

        @Override
        public @Nullable Object onCall(Object message) {
            return switch ((String) message) {
                case "entries" -> entries;
                case "incarnation" -> context.incarnation();
                case "checkpoint" -> {
                    context.checkpoint();
                    yield entries.size();
                }
                default -> entries.add((String) message);
            };
        }

        @Override
        public void onStop(StopReason reason) {
            STOPS.add(context.name() + " " + reason);
        }

        @Override
        public ArrayList<String> captureState() {
            return entries;
        }

        @Override
        public void restoreState(ArrayList<String> state) {
            entries.addAll(state);
        }

        @Override
        public void mergeState(ArrayList<String> other, @Nullable ArrayList<String> common) {
            MERGES.add(other + " after " + common);
        }
    }

    @BeforeEach
    void forget() {
        STOPS.clear();
        MERGES.clear();
    }

    @Tag("slow")
    @Test
    void largerSideContinuesAndMergesOtherState() {
        startOnTheSmallerSide();
        call(0, "before");
        call(0, "checkpoint");
        call(0, "unsaved");
        long before = (Long) call(0, "incarnation");

        cluster.partition(0);
        cluster.awaitRunning(diary).notOn(0);
        cluster.awaitSettled();
        assertThatThrownBy(() -> cluster.supervisor(0).call(diary, "alone", Duration.ofSeconds(1)))
                .isInstanceOf(SupervisorException.class);
        call(1, "together");
        cluster.heal();
        cluster.awaitSettled();

        assertThat(STOPS).contains(diary + " FENCED");
        await().untilAsserted(() -> assertThat(MERGES).containsExactly("[before, unsaved] after [before]"));
        assertThat((List<?>) call(0, "entries")).asString().isEqualTo("[before, together]");
        assertThat((Long) call(2, "incarnation")).isGreaterThan(before);
        assertThat(cluster.supervisor(2).whereis(diary).orElseThrow().id().incarnation())
                .isEqualTo(call(1, "incarnation"));
    }

    @Tag("slow")
    @Test
    void removalsAndStartsOfTheLargerSideSurvive() {
        for (String name : List.of("kept", "removed-together")) {
            cluster.supervisor(0).startChild(ChildSpec.of(Diary.class).name(name));
        }

        cluster.partition(0);
        cluster.awaitSettled();
        cluster.supervisor(1).terminateChild("removed-together");
        cluster.supervisor(1).startChild(ChildSpec.of(Diary.class).name("made-together"));
        // entries of somebody else, in each partition
        IntStream.range(0, 1_000)
                .forEach(key ->
                        cluster.node(0).hazelcast().getMap("default.children").set(key, "foreign"));
        cluster.heal();
        cluster.awaitSettled();

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(cluster.supervisor(0).children().keySet())
                        .containsExactlyInAnyOrder("kept", "made-together"));
        for (String name : List.of("kept", "made-together")) {
            cluster.awaitRunning(name);
        }
    }

    /** Starts the diary on the node that will be cut off. */
    private void startOnTheSmallerSide() {
        int i = 0;
        do {
            diary = "diary-" + i++;
            cluster.supervisor(0).startChild(ChildSpec.of(Diary.class).name(diary));
        } while (cluster.awaitRunning(diary).node() != 0);
    }

    private Object call(int node, String message) {
        return cluster.supervisor(node).call(diary, message, Duration.ofSeconds(10));
    }
}
