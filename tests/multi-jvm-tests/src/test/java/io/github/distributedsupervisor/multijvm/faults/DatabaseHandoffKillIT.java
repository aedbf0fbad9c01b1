package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A child keeps its state and runs once when a node dies while it moves. 24 rounds test all steps and nodes. */
class DatabaseHandoffKillIT {

    private static final int ROUNDS = Integer.getInteger("faults.handoffs", Scenario.rounds(4));
    private static final int NODES = 4;
    private static final int COMMITS = 3;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private enum Victim {
        SOURCE,
        TARGET,
        COORDINATOR
    }

    private record Blow(MoveStep step, Victim victim) {}

    private record Move(String child, int coordinator) {
        int source() {
            return (coordinator + 1) % NODES;
        }

        int target() {
            return (coordinator + 2) % NODES;
        }

        int observer() {
            return (coordinator + 3) % NODES;
        }

        int numberOf(Victim victim) {
            return switch (victim) {
                case SOURCE -> source();
                case TARGET -> target();
                case COORDINATOR -> coordinator;
            };
        }
    }

    @Test
    void killDuringMoveKeepsOneInstanceAndState() throws Exception {
        List<Blow> blows = new ArrayList<>();
        for (MoveStep step : MoveStep.all()) {
            for (Victim victim : Victim.values()) {
                blows.add(new Blow(step, victim));
            }
        }
        Collections.shuffle(blows, new Random(Scenario.SEED));
        int rounds = Math.min(ROUNDS, blows.size());
        int[] all = IntStream.range(0, NODES).toArray();
        try (DatabaseCluster cluster = DatabaseCluster.create("handoff-kill", NODES, 200)) {
            cluster.spare(blows.size());
            cluster.start(all);
            cluster.awaitActive(all);
            cluster.startChildren(0);
            cluster.load(all);
            List<String> names = cluster.processes.names();
            for (int round = 0; round < rounds; round++) {
                cluster.awaitSpreadOver(all);
                strike(cluster, blows.get(round), names.get(names.size() - 1 - round));
            }
            cluster.awaitSpreadOver(all);
            cluster.judge(rounds).assertOneInstanceOfEach();
        }
    }

    private static void strike(DatabaseCluster cluster, Blow blow, String child) throws Exception {
        for (int i = 0; i < NODES; i++) {
            cluster.node(i).ask("watch");
        }
        Move move = new Move(
                child, cluster.node(0).ask("where " + child).get("coordinator").intValue());
        NodeProcess observer = cluster.node(move.observer());
        bring(observer, move);
        long committed = observer.ask("commit " + child + " " + COMMITS).get("count");

        int victim = move.numberOf(blow.victim());
        blow.step().hold(cluster, child);
        observer.ask("move " + child + " node-" + move.target());
        await(blow + " of " + child)
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> blow.step().isReached(cluster));
        cluster.node(victim).kill();
        blow.step().release(cluster);
        cluster.awaitAllRunningOn(
                IntStream.range(0, NODES).filter(i -> i != victim).toArray());

        long count = observer.ask("count " + child).get("count");
        System.out.println(blow + " of " + child + ": committed " + committed + ", counts " + count);
        assertThat(count).as("the count after %s", blow).isEqualTo(committed);
        cluster.start(victim);
        cluster.load(victim);
    }

    /** Moves the child to the node where the tested move begins. The move is repeated, because a rebalancing may undo it. */
    private static void bring(NodeProcess observer, Move move) {
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(200)).until(() -> {
            var there = observer.ask("where " + move.child());
            if (there.get("host") != move.source()) {
                observer.ask("move " + move.child() + " node-" + move.source());
            }
            return there.get("host") == move.source() && there.get("running") == 1;
        });
    }
}
