package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.cluster.Member;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.RestartBackOff;
import io.github.distributedsupervisor.RestartIntensity;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * The guarantees hold during several random faults at the same time. Nodes are killed, stopped, paused or cut off,
 * clocks are wrong, and the store is slow, fails or hangs. At most two of five nodes have a fault at a time, so the
 * others are a majority.
 *
 * <p>Runs only with {@code -Pslow -Dnemesis.rounds=500}, because 100 rounds take about six minutes. With
 * {@code -Dnemesis.seed}, it repeats the random choices of an earlier run.
 */
@Tag("slow")
@EnabledIfSystemProperty(named = "nemesis.rounds", matches = "\\d+")
class NemesisTest {

    private static final int NODES = 5;
    private static final int MOST_IN_TROUBLE = 2;
    private static final int ROUNDS = Integer.getInteger("nemesis.rounds", 20);
    private static final int ROUNDS_UNTIL_PEACE = 20;
    private static final Duration LEASE = Duration.ofSeconds(2);
    /** Leases that a killed node has confirmed can last this long. Only then may a new node replace it. */
    private static final long HOLD_MILLIS = LEASE.toMillis() * 4 / 3 + 500;

    private final long seed = Long.getLong("nemesis.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final List<String> diary = new ArrayList<>();
    /** The clients let their children crash often, and wait for an answer afterwards. */
    private static final RestartBackOff SHORT_BACK_OFF =
            new RestartBackOff(Duration.ofMillis(100), 2, Duration.ofSeconds(1), 0, Duration.ofSeconds(5));

    private final List<Trouble> troubles = new ArrayList<>();
    /** Nodes whose fault has ended, but which the others do not see yet. */
    private final Set<Integer> returning = new TreeSet<>();

    /** How many faults have begun since all records last had all their copies. */
    private int losses;

    /** A fault of a node, and the action that ends it. */
    private record Trouble(int node, long endsNotBefore, boolean isCut, Runnable end) {}

    private final class Setup implements ClusterConfigurer {
        @Override
        public void supervisor(DistributedSupervisorBuilder builder, int node) {
            builder.quorum(Quorum.majority())
                    .lease(LEASE)
                    .restartIntensity(new RestartIntensity(1_000, Duration.ofSeconds(1)))
                    .restartBackOff(SHORT_BACK_OFF);
        }
    }

    @Test
    void promisesHoldWhileFaultsCombine() throws InterruptedException {
        try (SupervisorCluster cluster = SupervisorCluster.builder()
                        .nodes(NODES)
                        .childTypes(List.of(LedgerChild.class))
                        .configurer(new Setup())
                        .start();
                NemesisClients clients = new NemesisClients(cluster, seed)) {
            try {
                for (int round = 1; round <= ROUNDS; round++) {
                    beginOrEndTrouble(cluster, clients);
                    clients.seeNodes();
                    TimeUnit.MILLISECONDS.sleep(100 + random.nextInt(900));
                    if (round % ROUNDS_UNTIL_PEACE == 0 || round == ROUNDS) {
                        makePeace(cluster, clients);
                    }
                }
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ", after " + diary, e);
            }
            System.out.println("NEMESIS seed=" + seed + " rounds=" + ROUNDS + " " + clients.summary());
        }
    }

    private void beginOrEndTrouble(SupervisorCluster cluster, NemesisClients clients) throws InterruptedException {
        returning.removeIf(node -> isTogether(cluster, node));
        if (troubles.isEmpty() && returning.isEmpty()) {
            cluster.log().reunited(); // earlier faults do not excuse later overlaps
        }
        if (troubles.size() + returning.size() < MOST_IN_TROUBLE && random.nextInt(3) > 0 && copiesAreLeft(cluster)) {
            begin(cluster, clients);
        } else if (!troubles.isEmpty()) {
            end(troubles.get(random.nextInt(troubles.size())), cluster);
        }
    }

    private List<Integer> inTrouble() {
        return Stream.concat(troubles.stream().map(Trouble::node), returning.stream())
                .toList();
    }

    /** Asks both sides, because a node that was paused still lists the members that have removed it. */
    private boolean isTogether(SupervisorCluster cluster, int node) {
        return cluster.nodes().stream()
                .filter(other -> !inTrouble().contains(other.index()))
                .allMatch(other -> sees(cluster.node(node), other) && sees(other, cluster.node(node)));
    }

    private static boolean sees(ClusterNode node, ClusterNode other) {
        UUID id = other.hazelcast().getCluster().getLocalMember().getUuid();
        return node.hazelcast().getCluster().getMembers().stream()
                .map(Member::getUuid)
                .anyMatch(id::equals);
    }

    /** Whether one more node may have a fault. Each record has three copies, and one must remain. */
    private boolean copiesAreLeft(SupervisorCluster cluster) {
        List<Integer> inTrouble = inTrouble();
        boolean safe = cluster.nodes().stream()
                .filter(node -> !inTrouble.contains(node.index()))
                .allMatch(node -> node.hazelcast().getPartitionService().isLocalMemberSafe());
        if (safe) {
            losses = 0;
        }
        return losses++ < MOST_IN_TROUBLE;
    }

    private void begin(SupervisorCluster cluster, NemesisClients clients) {
        TreeSet<Integer> well = new TreeSet<>();
        cluster.nodes().forEach(node -> well.add(node.index()));
        inTrouble().forEach(well::remove);
        int node = List.copyOf(well).get(random.nextInt(well.size()));
        boolean anyCut = troubles.stream().anyMatch(Trouble::isCut);
        int kind = random.nextInt(anyCut ? 3 : 5);
        long now = System.nanoTime() / 1_000_000;
        if (random.nextInt(4) == 0) {
            Duration wrong = Duration.ofMinutes(random.nextInt(240) - 120L);
            note("clock of " + node + " wrong by " + wrong);
            cluster.setClock(node, wrong);
        }
        switch (kind) {
            case 0 -> {
                note("pause " + node);
                cluster.pause(node);
                troubles.add(new Trouble(node, 0, false, () -> cluster.resume(node)));
            }
            case 1, 2 -> {
                note("kill " + node);
                DistributedSupervisor killed = cluster.supervisor(node);
                cluster.kill(node);
                clients.killed(killed);
                troubles.add(new Trouble(node, now + HOLD_MILLIS, false, () -> cluster.start(node)));
            }
            case 3 -> {
                note("stop " + node);
                cluster.stop(node);
                troubles.add(new Trouble(node, 0, false, () -> cluster.start(node)));
            }
            default -> {
                note("cut off " + node);
                cluster.partition(node);
                troubles.add(new Trouble(node, 0, true, cluster::heal));
            }
        }
    }

    /** Ends a network cut first if there is one, because a node can join only after that. */
    private void end(Trouble trouble, SupervisorCluster cluster) throws InterruptedException {
        Trouble cut = troubles.stream().filter(Trouble::isCut).findFirst().orElse(trouble);
        note("end trouble of " + cut.node());
        long wait = cut.endsNotBefore() - System.nanoTime() / 1_000_000;
        if (wait > 0) {
            TimeUnit.MILLISECONDS.sleep(wait);
        }
        if (!cut.isCut()) { // a node that joins while there are two clusters may fail to start
            await().atMost(Duration.ofSeconds(60)).until(() -> {
                returning.removeIf(node -> isTogether(cluster, node));
                return returning.isEmpty();
            });
        }
        cut.end().run();
        troubles.remove(cut);
        returning.add(cut.node());
    }

    private void note(String what) {
        diary.add(what);
        System.out.println("NEMESIS " + LocalTime.now() + " " + what);
    }

    private void makePeace(SupervisorCluster cluster, NemesisClients clients) throws InterruptedException {
        note("peace");
        while (!troubles.isEmpty()) {
            end(troubles.get(0), cluster);
        }
        clients.pause();
        cluster.verify();
        returning.clear();
        assertThat(clients.violations()).isEmpty();
        diary.clear();
        clients.resume();
    }
}
