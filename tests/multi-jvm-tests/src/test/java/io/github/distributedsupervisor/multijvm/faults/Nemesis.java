package io.github.distributedsupervisor.multijvm.faults;

import java.time.LocalTime;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Causes random faults in a cluster, one after the other. The same seed causes the same faults. */
final class Nemesis {

    private static final int LONGEST_PAUSE_MILLIS = 20_000;
    private static final int LONGEST_CUT_MILLIS = 20_000;
    private static final int LONGEST_ABSENCE_MILLIS = 10_000;

    private final DatabaseCluster cluster;
    private final Random random;
    private final int spared;
    private final Map<Fault, Integer> struck = new TreeMap<>();

    private enum Fault {
        KILL,
        LEAVE,
        PAUSE,
        CUT
    }

    /** @param spared this node is paused and cut off, but its process is never ended */
    Nemesis(DatabaseCluster cluster, long seed, int spared) {
        this.cluster = cluster;
        this.random = new Random(seed);
        this.spared = spared;
    }

    /** Causes one fault and ends it. The node is back when this returns, but some children may not be. */
    void strike() throws Exception {
        Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
        int victim = random.nextInt(cluster.processes.size());
        if (victim == spared && fault.compareTo(Fault.PAUSE) < 0) {
            victim = (victim + 1) % cluster.processes.size();
        }
        struck.merge(fault, 1, Integer::sum);
        System.out.println(LocalTime.now() + " " + fault + " of node " + victim);
        switch (fault) {
            case KILL -> {
                cluster.node(victim).kill();
                rejoin(victim);
            }
            case LEAVE -> {
                cluster.processes.stop(victim);
                rejoin(victim);
            }
            case PAUSE -> {
                cluster.processes.pause(victim);
                Thread.sleep(1_000 + random.nextInt(LONGEST_PAUSE_MILLIS));
                cluster.processes.resume(victim);
            }
            case CUT -> cut(victim);
            default -> throw new IllegalStateException(fault.name());
        }
    }

    private void rejoin(int victim) throws Exception {
        Thread.sleep(random.nextInt(LONGEST_ABSENCE_MILLIS));
        cluster.start(victim);
        cluster.load(victim);
    }

    private void cut(int victim) throws Exception {
        cluster.network.split(victim);
        Thread.sleep(1_000 + random.nextInt(LONGEST_CUT_MILLIS));
        cluster.network.heal();
    }

    int strikes() {
        return struck.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** The number of faults of each kind, as {@code name=number} words with a space before each. */
    String summary() {
        StringBuilder words = new StringBuilder();
        struck.forEach((fault, times) -> words.append(' ')
                .append(fault.name().toLowerCase(Locale.ROOT))
                .append('=')
                .append(times));
        return words.toString();
    }
}
