package io.github.distributedsupervisor.benchmarks;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Starts children on three processes, then kills one process. Prints the starts per second, the processor time of one
 * start in all processes, and the time until all children run again.
 *
 * <p>With a time to idle, it also prints the heap that a child takes in each process, the load of an idle process, and
 * how fast one call to each child is.
 */
public final class StartBenchmark {

    private static final int PROCESSES = 3;
    private static final int WARM_UP = 3_000;
    private static final int BATCH = 10_000;

    /** The time between two complete sweeps without children. With children it is longer. */
    private static final int SWEEP_PERIOD_SECONDS = 30;

    /** A child that has just started is suspected of having killed its node, so its failover takes longer. */
    private static final long BEFORE_KILL_MILLIS = 3_000;

    private final DistributedSupervisor supervisor;
    private final List<HostProcess> others;
    private final int children;

    private StartBenchmark(DistributedSupervisor supervisor, List<HostProcess> others, int children) {
        this.supervisor = supervisor;
        this.others = others;
        this.children = children;
    }

    /**
     * Optional arguments: the number of children, a multiple of 10,000, and the seconds to idle. The program itself
     * starts the other processes, with {@code host}.
     */
    public static void main(String[] arguments) throws Exception {
        HostProcess.endOnFailure();
        HazelcastInstance hazelcast = Hazelcast.newHazelcastInstance(Loopback.config(6111));
        if (HostProcess.is(arguments)) {
            System.in.read(); // until the first process has measured Hazelcast alone
            supervisorOn(hazelcast);
            HostProcess.serve();
        }
        List<HostProcess> others =
                List.of(HostProcess.start(StartBenchmark.class), HostProcess.start(StartBenchmark.class));
        while (hazelcast.getCluster().getMembers().size() < PROCESSES) {
            Thread.sleep(50);
        }
        hazelcast.getMap("any").get("key"); // assigns the partitions
        int idleSeconds = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 0;
        double hazelcastIdle = idleSeconds > 0 ? idlePercent(Math.min(idleSeconds, SWEEP_PERIOD_SECONDS)) : 0;
        for (HostProcess other : others) {
            other.signal();
        }
        DistributedSupervisor supervisor = supervisorOn(hazelcast);
        while (supervisor.nodes().size() < PROCESSES) {
            Thread.sleep(50);
        }
        StartBenchmark benchmark =
                new StartBenchmark(supervisor, others, arguments.length > 0 ? Integer.parseInt(arguments[0]) : BATCH);
        benchmark.run(idleSeconds, hazelcastIdle);
        HostProcess.end();
    }

    private static DistributedSupervisor supervisorOn(HazelcastInstance hazelcast) {
        return DistributedSupervisor.builder(hazelcast)
                .childType(EchoChild.class)
                .build();
    }

    private void run(int idleSeconds, double hazelcastIdle) throws IOException, InterruptedException {
        if (idleSeconds == 0) {
            start("warm", WARM_UP);
            startAll();
        } else {
            Figures.print("Hazelcast alone: idle, percent of a core", hazelcastIdle);
            Figures.print(
                    "no children: idle, percent of a core above Hazelcast",
                    idlePercent(Math.min(idleSeconds, SWEEP_PERIOD_SECONDS)) - hazelcastIdle);
            start("warm", WARM_UP);
            long heapBefore = Rounds.heap();
            startAll();
            print("heap bytes per child", (double) (Rounds.heap() - heapBefore) / children);
            print("idle, percent of a core above Hazelcast", idlePercent(idleSeconds) - hazelcastIdle);
            callAll();
        }
        failOver();
    }

    private void startAll() {
        Duration before = cpu();
        List<Double> rates = new ArrayList<>();
        for (int done = 0; done < children; done += BATCH) {
            rates.add(start("child-" + done, BATCH));
        }
        print("starts/s", Rounds.median(rates));
        print("processor microseconds per start", cpu().minus(before).toMillis() * 1e3 / children);
    }

    /** Returns the starts per second. */
    private double start(String prefix, int count) {
        List<ChildSpec> specs = IntStream.range(0, count)
                .mapToObj(i -> ChildSpec.of(EchoChild.class).name(prefix + "-" + i))
                .toList();
        long begin = System.nanoTime();
        Rounds.startAll(supervisor, specs);
        return count * 1e9 / (System.nanoTime() - begin);
    }

    private void callAll() throws InterruptedException {
        long begin = System.nanoTime();
        Rounds.all(children, i -> supervisor.callAsync("child-" + i / BATCH * BATCH + "-" + i % BATCH, i));
        print("one call to each, calls/s", children * 1e9 / (System.nanoTime() - begin));
    }

    /** The processor time that all processes have used so far. */
    private Duration cpu() {
        Duration own = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
        return others.stream().map(HostProcess::cpu).reduce(own, Duration::plus);
    }

    private static double idlePercent(int seconds) throws InterruptedException {
        TimeUnit.SECONDS.sleep(2);
        return Rounds.load(seconds).applyAsDouble("(supervisor|hz).*");
    }

    private void failOver() throws IOException, InterruptedException {
        Thread.sleep(BEFORE_KILL_MILLIS);
        long begin = System.nanoTime();
        others.get(1).kill();
        while (EchoChild.RUNNING.get() + others.get(0).running() < WARM_UP + children) {
            Thread.sleep(20);
        }
        print("failover, seconds", (System.nanoTime() - begin) / 1e9);
    }

    private void print(String name, double value) {
        Figures.print(String.format(Locale.ROOT, "%,d children: %s", WARM_UP + children, name), value);
    }
}
