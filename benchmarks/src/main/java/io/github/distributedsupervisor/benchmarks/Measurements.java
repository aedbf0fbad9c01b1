package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.benchmarks.MeasuredNode.Command;
import io.github.distributedsupervisor.benchmarks.MeasuredNode.Kind;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The measurements of {@link CompareBenchmark} for one build. Contestants warm up, and then take turns. */
final class Measurements {

    static final String REMOTE = "remote calls/s";
    static final String REMOTE_MEDIAN = "remote call, median us";
    static final String LOCAL = "local calls/s";
    static final String STARTS = "starts/s";
    static final String IDLE_FEW = "idle with few children, % of a core";
    static final String IDLE_MANY = "idle with many children, % of a core";
    static final String HEAP = "heap bytes for a child in each process";
    static final String FAILED = "failed calls of 600";
    static final String WAIT = "wait of a called child, median s";

    static final String PEKKO = ", Pekko";
    static final String PLAIN = ", Hazelcast alone";
    static final String FEW = ", few children";

    private static final int NODES = 3;
    private static final int FEW_CHILDREN = 1_000;
    private static final int CALLED = 600;
    private static final int BATCH = 10_000;

    /** A child that has just started is suspected of having killed its node, so its failover takes longer. */
    private static final long BEFORE_KILL_SECONDS = 4;

    /** After this time a node has forgotten the routes to the children that it has called. */
    private static final long ROUTES_SECONDS = 16;

    /** The wait before an idle cluster is measured. The JIT compilers stay busy for minutes. */
    private static final long SETTLE_SECONDS = Long.getLong("settle", 20);

    private final String classPath;
    private final boolean quick;
    private final int manyChildren;
    private final Figures figures;

    Measurements(String classPath, boolean quick, int manyChildren, Figures figures) {
        this.classPath = classPath;
        this.quick = quick;
        this.manyChildren = manyChildren;
        this.figures = figures;
    }

    private MeasuredCluster cluster(Kind kind, int size) throws IOException {
        return new MeasuredCluster(classPath, kind, size);
    }

    /** Calls to the other of two processes, against a plain operation and Pekko. */
    void remote() throws IOException {
        try (MeasuredCluster own = cluster(Kind.SUPERVISOR, 2);
                MeasuredCluster plain = cluster(Kind.HAZELCAST, 2);
                MeasuredCluster pekko = cluster(Kind.PEKKO, 2)) {
            for (int round = quick ? -1 : -15; round < (quick ? 1 : 11); round++) {
                calls(round, own, "remote", "");
                calls(round, plain, "remote", PLAIN);
                calls(round, pekko, "remote", PEKKO);
            }
        }
    }

    /** Calls within one of two processes, against Pekko. */
    void local() throws IOException {
        try (MeasuredCluster own = cluster(Kind.SUPERVISOR, 2);
                MeasuredCluster pekko = cluster(Kind.PEKKO, 2)) {
            for (int round = quick ? -1 : -7; round < (quick ? 1 : 11); round++) {
                calls(round, own, "local", "");
                calls(round, pekko, "local", PEKKO);
            }
        }
    }

    private void calls(int round, MeasuredCluster cluster, String where, String who) throws IOException {
        double[] answer = cluster.ask(Command.CALL, where.equals("remote") ? 1 : 0);
        if (round >= 0) {
            figures.add(where + " calls/s" + who, answer[0]);
            figures.add(where + " call, median us" + who, answer[1]);
            figures.add(where + " call, p99 us" + who, answer[2]);
        }
    }

    /** Starts on three processes, against Pekko with remembered entities. */
    void starts() throws IOException {
        int count = quick ? 500 : 5_000;
        try (MeasuredCluster one = cluster(Kind.SUPERVISOR, NODES);
                MeasuredCluster other = cluster(Kind.PEKKO_REMEMBERING, NODES)) {
            for (int round = quick ? -1 : -9; round < (quick ? 1 : 5); round++) {
                double ofOne = startAndRest(one, count);
                double ofOther = startAndRest(other, count);
                if (round >= 0) {
                    figures.add(STARTS, ofOne);
                    figures.add(STARTS + PEKKO, ofOther);
                }
            }
        }
    }

    /** The pause keeps what a cluster does after its answers out of the round of the other. */
    private static double startAndRest(MeasuredCluster cluster, int count) throws IOException {
        double perSecond = cluster.ask(Command.START, count)[0];
        sleep(TimeUnit.MILLISECONDS, 500);
        return perSecond;
    }

    /** Calls just after one of three processes is killed: with few children, and then with many. */
    void failover() throws IOException {
        try (MeasuredCluster cluster = cluster(Kind.SUPERVISOR, NODES)) {
            start(cluster, FEW_CHILDREN);
            if (!quick) {
                killAndCall(cluster, FEW_CHILDREN, new Figures(), ""); // warms up the two that survive
                long called = System.nanoTime();
                cluster.fill();
                sleep(TimeUnit.NANOSECONDS, called + TimeUnit.SECONDS.toNanos(ROUTES_SECONDS) - System.nanoTime());
            }
            killAndCall(cluster, FEW_CHILDREN, figures, FEW);
            cluster.fill();
            start(cluster, manyChildren - FEW_CHILDREN);
            killAndCall(cluster, manyChildren, figures, "");
        }
    }

    private static void killAndCall(MeasuredCluster cluster, int children, Figures into, String suffix)
            throws IOException {
        awaitSpread(cluster, children);
        cluster.ask(Command.CHOOSE, CALLED);
        cluster.killOne();
        long begin = System.nanoTime();
        double[] answer = cluster.ask(Command.CALL_CHOSEN, 0);
        while (cluster.sum(Command.RUNNING) < children) {
            sleep(TimeUnit.MILLISECONDS, 50);
        }
        into.add(FAILED + suffix, answer[0]);
        into.add("called children on the dead node" + suffix, answer[1]);
        into.add(WAIT + suffix, answer[2]);
        into.add("wait of a called child, longest s" + suffix, answer[3]);
        into.add("all run again, s" + suffix, (System.nanoTime() - begin) / 1e9);
    }

    /** Waits until each process has its share of the children, and none has moved for a while. */
    private static void awaitSpread(MeasuredCluster cluster, int children) throws IOException {
        List<Double> before;
        List<Double> now = runningIn(cluster);
        do {
            before = now;
            sleep(TimeUnit.SECONDS, BEFORE_KILL_SECONDS);
            now = runningIn(cluster);
        } while (!now.equals(before) || Collections.min(now) < children / 4.0);
    }

    private static List<Double> runningIn(MeasuredCluster cluster) throws IOException {
        return cluster.askAll(Command.RUNNING, 0).stream()
                .map(answer -> answer[0])
                .toList();
    }

    /** The load of three idle processes, against Hazelcast alone with as many entries. Also the heap for a child. */
    void idle() throws IOException {
        try (MeasuredCluster own = cluster(Kind.SUPERVISOR, NODES);
                MeasuredCluster plain = cluster(Kind.HAZELCAST, NODES)) {
            start(own, FEW_CHILDREN);
            start(plain, FEW_CHILDREN);
            idle(own, plain, IDLE_FEW, 30);
            startMany(own);
            start(plain, manyChildren - FEW_CHILDREN);
            plain.sum(Command.HEAP); // it collects its garbage too
            idle(own, plain, IDLE_MANY, 60);
        }
    }

    /** Only the heap for a child. */
    void heap() throws IOException {
        try (MeasuredCluster own = cluster(Kind.SUPERVISOR, NODES)) {
            start(own, FEW_CHILDREN);
            startMany(own);
        }
    }

    private void startMany(MeasuredCluster own) throws IOException {
        double before = own.sum(Command.HEAP);
        start(own, manyChildren - FEW_CHILDREN);
        figures.add(HEAP, (own.sum(Command.HEAP) - before) / NODES / (manyChildren - FEW_CHILDREN));
    }

    private void idle(MeasuredCluster own, MeasuredCluster plain, String name, int fullSeconds) throws IOException {
        int seconds = quick ? 2 : fullSeconds;
        sleep(TimeUnit.SECONDS, quick ? 0 : SETTLE_SECONDS);
        double ownBefore = own.cpuSeconds();
        double plainBefore = plain.cpuSeconds();
        sleep(TimeUnit.SECONDS, seconds);
        figures.add(name, (own.cpuSeconds() - ownBefore) * 100 / NODES / seconds);
        figures.add(name + PLAIN, (plain.cpuSeconds() - plainBefore) * 100 / NODES / seconds);
    }

    private static void start(MeasuredCluster cluster, int count) throws IOException {
        for (int left = count; left > 0; left -= BATCH) {
            cluster.ask(Command.START, Math.min(left, BATCH));
        }
    }

    private static void sleep(TimeUnit unit, long time) throws IOException {
        try {
            unit.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the benchmark was interrupted", e);
        }
    }
}
