package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.StopReason;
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

/** Without a quorum, each side of a split runs all children, and afterwards one instance of each remains. */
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
        startOnTheLargerSide();
        call(0, "before");
        call(0, "checkpoint");

        cluster.partition(0);
        cluster.awaitSettled();
        call(0, "alone");
        call(1, "together");
        long alone = (Long) call(0, "incarnation");
        long together = (Long) call(1, "incarnation");
        assertThat(alone).isGreaterThan(together);
        cluster.heal();
        cluster.awaitSettled();

        assertThat(STOPS).contains(diary + " FENCED");
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(MERGES).containsExactly("[before, alone] after [before]"));
        assertThat((List<?>) call(0, "entries")).asString().isEqualTo("[before, together]");
        // the running instance learns its new number from the merged record, independently of mergeState
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat((Long) call(2, "incarnation")).isGreaterThan(alone));
        assertThat(cluster.supervisor(2).whereis(diary).orElseThrow().id().incarnation())
                .isEqualTo(call(1, "incarnation"));
    }

    @Tag("slow")
    @Test
    void removalsAndStartsOfBothSidesSurvive() {
        for (String name : List.of("removed-alone", "removed-together")) {
            cluster.supervisor(0).startChild(ChildSpec.of(Diary.class).name(name));
        }

        cluster.partition(0);
        cluster.awaitSettled();
        cluster.supervisor(0).terminateChild("removed-alone");
        cluster.supervisor(1).terminateChild("removed-together");
        cluster.supervisor(0).startChild(ChildSpec.of(Diary.class).name("made-alone"));
        cluster.supervisor(1).startChild(ChildSpec.of(Diary.class).name("made-together"));
        cluster.supervisor(0).startChild(ChildSpec.of(Diary.class).name("made-twice"));
        cluster.supervisor(1).startChild(ChildSpec.of(Diary.class).name("made-twice"));
        // entries of somebody else, in each partition
        IntStream.range(0, 1_000)
                .forEach(key ->
                        cluster.node(0).hazelcast().getMap("default.children").set(key, "foreign"));
        cluster.heal();
        cluster.awaitSettled();

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(cluster.supervisor(0).children().keySet())
                        .containsExactlyInAnyOrder("made-alone", "made-together", "made-twice"));
        for (String name : List.of("made-alone", "made-together", "made-twice")) {
            cluster.awaitRunning(name);
        }
    }

    /** During the split, the smaller side then starts a second instance, which is the newer one. */
    private void startOnTheLargerSide() {
        int i = 0;
        do {
            diary = "diary-" + i++;
            cluster.supervisor(0).startChild(ChildSpec.of(Diary.class).name(diary));
        } while (cluster.awaitRunning(diary).node() == 0);
    }

    private Object call(int node, String message) {
        return cluster.supervisor(node).call(diary, message, Duration.ofSeconds(10));
    }
}
