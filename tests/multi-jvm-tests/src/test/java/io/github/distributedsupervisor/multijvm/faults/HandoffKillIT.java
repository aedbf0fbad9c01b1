package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A child keeps its state and runs once when a node dies while it moves. 24 rounds test all steps and nodes. */
class HandoffKillIT {

    private static final int ROUNDS = Integer.getInteger("faults.handoffs", Scenario.rounds(4));
    private static final int COMMITS = 3;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private enum Victim {
        SOURCE,
        TARGET,
        COORDINATOR
    }

    private record Blow(FaultPoint point, Victim victim) {}

    private record Move(String child, int coordinator, int size) {
        int source() {
            return (coordinator + 1) % size;
        }

        int target() {
            return (coordinator + 2) % size;
        }

        int observer() {
            return (coordinator + 3) % size;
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
        for (FaultPoint point : EnumSet.complementOf(EnumSet.of(FaultPoint.RESTORING))) {
            for (Victim victim : Victim.values()) {
                blows.add(new Blow(point, victim));
            }
        }
        Collections.shuffle(blows, new Random(Scenario.SEED));
        int rounds = Math.min(ROUNDS, blows.size());
        try (FaultCluster cluster =
                Scenario.named("handoff-kill").stored().notLoaded(blows.size()).start()) {
            cluster.startChildren();
            cluster.loadAll(Scenario.SEED);
            List<String> wrong = new ArrayList<>();
            for (int round = 0; round < rounds; round++) {
                String child = cluster.names().get(cluster.names().size() - 1 - round);
                strike(cluster, blows.get(round), child, wrong);
            }
            cluster.unloadAll();
            Verdict verdict = Verdict.of(cluster, rounds, gap -> !gap.graceful(), " wrong_states=" + wrong.size());
            assertThat(wrong).isEmpty();
            verdict.assertOneInstanceOfEach();
        }
    }

    private static void strike(FaultCluster cluster, Blow blow, String child, List<String> wrong) throws Exception {
        for (int i = 0; i < cluster.size(); i++) {
            cluster.node(i).ask("watch");
        }
        Move move = new Move(
                child, cluster.node(0).ask("where " + child).get("coordinator").intValue(), cluster.size());
        bring(cluster, move);
        long committed = cluster.node(move.observer())
                .ask("commit " + child + " " + COMMITS)
                .get("count");

        killWhenReached(cluster, blow, move);
        long count = cluster.node(move.observer()).ask("count " + child).get("count");
        System.out.println(blow + " of " + child + ": committed " + committed + ", counts " + count);
        if (count != committed) {
            wrong.add(blow + ": committed " + committed + ", counts " + count);
        }
        int victim = move.numberOf(blow.victim());
        cluster.restart(victim);
        cluster.load(victim, Scenario.SEED);
        cluster.awaitAllRunning(move.observer(), cluster.size());
        cluster.awaitSpread();
    }

    /** Starts the move, kills the victim while a process waits at the point, and waits until all children run. */
    private static void killWhenReached(FaultCluster cluster, Blow blow, Move move) throws Exception {
        Path armed = cluster.directory().resolve(FaultPoints.ARMED);
        Path reached = cluster.directory().resolve(FaultPoints.REACHED);
        Path draft = cluster.directory().resolve("draft");
        Files.writeString(draft, blow.point() + " " + move.child());
        Files.move(draft, armed);
        cluster.node(move.observer()).ask("move " + move.child() + " node-" + move.target());
        await(blow + " of " + move.child())
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> Files.exists(reached));
        cluster.node(move.numberOf(blow.victim())).kill();
        Files.delete(armed);
        cluster.awaitAllRunning(move.observer(), cluster.size() - 1);
        Files.delete(reached);
    }

    /** Moves the child to the node where the tested move begins. */
    private static void bring(FaultCluster cluster, Move move) throws Exception {
        cluster.node(move.observer()).ask("move " + move.child() + " node-" + move.source());
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(100)).until(() -> {
            var there = cluster.node(move.observer()).ask("where " + move.child());
            return there.get("host") == move.source() && there.get("running") == 1;
        });
    }
}
