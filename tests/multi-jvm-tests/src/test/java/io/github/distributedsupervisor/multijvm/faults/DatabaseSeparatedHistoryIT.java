package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Replicas that cannot reach each other read and change the same three carts, with and without transactions, while they
 * are frozen and killed. At first they have never met. Then they form a cluster, which is split and healed. All answers
 * must be linearizable, and each replica must answer while it is separated.
 */
@Timeout(value = 2, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DatabaseSeparatedHistoryIT {

    private static final int REPLICAS = Integer.getInteger("faults.replicas", 3);
    private static final int ROUNDS = Scenario.rounds(1);
    private static final int FREEZES = 3;
    private static final Duration PAUSE = Duration.ofMillis(50);

    /** Leaves processor time to a replica that starts. */
    private static final Duration PAUSE_DURING_START = Duration.ofMillis(800);

    private static final List<String> CARTS = List.of("1", "2", "3");

    private final Random random = new Random(Scenario.SEED);
    private final List<String> silentPhases = new ArrayList<>();

    @Test
    void readsAndWritesAreLinearizable() throws Exception {
        System.out.println("separated-history: seed=" + Scenario.SEED);
        try (CalledShop shop = new CalledShop(CARTS, PAUSE)) {
            shop.replicas.separateNewOnes();
            shop.begin(REPLICAS);
            freezeAndKill(shop, "never joined");
            shop.replicas.heal();
            shop.awaitWhole();

            split(shop);
            freezeAndKill(shop, "split");
            shop.replicas.heal();
            freezeOne(shop.replicas);
            shop.awaitWhole();
            shop.endCalls();

            System.out.println("SCENARIO separated-history "
                    + TallyLog.read(shop.shop.directory).stream()
                            .collect(Collectors.groupingBy(TallyLog.Line::kind, TreeMap::new, Collectors.counting())));
            shop.audit();
            System.out.println("SCENARIO separated-history violations=0");
        }
        assertThat(silentPhases)
                .as("phases in which a replica has not answered for each cart")
                .isEmpty();
    }

    private static void split(CalledShop shop) throws Exception {
        List<Integer> all = shop.replicas.indexes();
        for (int i = 1; i < all.size(); i++) {
            shop.shop.network.cutBetween(all.get(i), all.subList(0, i));
        }
    }

    /** A killed replica gets a successor that reaches no other. */
    private void freezeAndKill(CalledShop shop, String phase) throws Exception {
        ShopReplicas replicas = shop.replicas;
        replicas.separateNewOnes();
        for (int round = 0; round < ROUNDS; round++) {
            long began = System.nanoTime();
            for (int i = 0; i < FREEZES; i++) {
                freezeOne(replicas);
            }
            int victim = nextVictim(replicas);
            long killed = random.nextBoolean() ? replicas.killProcess(victim) : replicas.kill(List.of(victim));
            Thread.sleep(5_000);
            shop.pauseCallersFor(PAUSE_DURING_START);
            replicas.scaleTo(REPLICAS);
            shop.pauseCallersFor(PAUSE);

            CallPeriod period = shop.between(began, System.nanoTime());
            Map<Integer, Long> statuses =
                    period.calls().collect(Collectors.groupingBy(Outcome::status, TreeMap::new, Collectors.counting()));
            System.out.println("SCENARIO separated-history, " + phase + ": calls by status " + statuses);
            if (shop.between(began, killed).servedCallers() < (long) REPLICAS * CARTS.size()) {
                silentPhases.add(phase);
            }
        }
    }

    /** Some freezes are shorter than a lease, and most are longer. The replica gets requests all the time. */
    private void freezeOne(ShopReplicas replicas) throws Exception {
        int victim = nextVictim(replicas);
        replicas.freeze(victim);
        Thread.sleep(500 + random.nextInt(4_500));
        replicas.thaw(victim);
    }

    /** Returns at a random moment. */
    private int nextVictim(ShopReplicas replicas) throws InterruptedException {
        Thread.sleep(2_000 + random.nextInt(2_000));
        return replicas.indexes().get(random.nextInt(REPLICAS));
    }
}
