package io.github.distributedsupervisor.benchmarks;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.StartResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Starts children on three processes, calls each once, lets them idle, then kills one process. Prints the starts per
 * second, the CPU time of one start in all processes, the heap that a child takes in each process, the calls per second,
 * the CPU load of an idle process, and the time until all children run again.
 */
public final class StartBenchmark {

    private static final int PROCESSES = 3;
    private static final int BATCH = 10_000;
    private static final Duration IDLE = Duration.ofSeconds(Integer.getInteger("idle", 15));

    private StartBenchmark() {}

    /** Argument: the number of children. The program itself starts the other processes, with {@code host}. */
    public static void main(String[] arguments) throws Exception {
        HazelcastInstance hazelcast = Hazelcast.newHazelcastInstance(Loopback.config(6111));
        DistributedSupervisor supervisor = DistributedSupervisor.builder(hazelcast)
                .childType(EchoChild.class)
                .build();
        if (HostProcess.is(arguments)) {
            HostProcess.serve();
        }
        List<Process> others = new ArrayList<>();
        for (int i = 1; i < PROCESSES; i++) {
            others.add(HostProcess.start(StartBenchmark.class));
        }
        try {
            while (supervisor.nodes().size() < PROCESSES) {
                Thread.sleep(50);
            }
            Thread.sleep(2_000); // until partitions have moved
            double idleBefore = idlePercent(others.get(0));
            start(supervisor, "warm", BATCH);
            long heapBefore = Rounds.heap();
            List<Double> rates = new ArrayList<>();
            Duration cpuBefore = cpu(others);
            int children = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 50_000;
            for (int done = 0; done < children; done += BATCH) {
                rates.add(start(supervisor, "child-" + done, BATCH));
            }
            long cpuMicros = cpu(others).minus(cpuBefore).toMillis() * 1_000 / (rates.size() * (long) BATCH);
            long heapPerChild = (Rounds.heap() - heapBefore) / (rates.size() * (long) BATCH);
            double callsPerSecond = callAll(supervisor, children);
            double idleAfter = idlePercent(others.get(0));
            double seconds = failover(supervisor, others.get(1), children + BATCH);
            System.out.printf(
                    Locale.ROOT,
                    "BENCHMARK start children=%d starts_per_s=%.0f cpu_us_per_start=%d heap_bytes_per_child=%d calls_per_s=%.0f idle_core_percent_without=%.1f with=%.1f failover_s=%.1f%n",
                    children + BATCH,
                    Rounds.median(rates),
                    cpuMicros,
                    heapPerChild,
                    callsPerSecond,
                    idleBefore,
                    idleAfter,
                    seconds);
        } finally {
            others.forEach(Process::destroyForcibly);
            hazelcast.getLifecycleService().terminate();
        }
    }

    private static double start(DistributedSupervisor supervisor, String prefix, int count) {
        List<ChildSpec> specs = IntStream.range(0, count)
                .mapToObj(i -> ChildSpec.of(EchoChild.class).name(prefix + "-" + i))
                .toList();
        long begin = System.nanoTime();
        List<StartResult> results = supervisor.startChildren(specs);
        double seconds = (System.nanoTime() - begin) / 1e9;
        Stream<StartResult> failed = results.stream().filter(result -> result.failure() != null);
        failed.findFirst().ifPresent(result -> {
            throw new IllegalStateException(result.name() + " did not start", result.failure());
        });
        return count / seconds;
    }

    /** Calls each child once. Returns the calls per second. */
    private static double callAll(DistributedSupervisor supervisor, int children) throws InterruptedException {
        long begin = System.nanoTime();
        Rounds.all(children, i -> supervisor.callAsync("child-" + i / BATCH * BATCH + "-" + i % BATCH, i));
        return children * 1e9 / (System.nanoTime() - begin);
    }

    /** The processor time that this process and the others have used so far. */
    private static Duration cpu(List<Process> others) {
        return Stream.concat(Stream.of(ProcessHandle.current()), others.stream().map(Process::toHandle))
                .map(process -> process.info().totalCpuDuration().orElse(Duration.ZERO))
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** The CPU load of a process, in percent of one core. */
    private static double idlePercent(Process process) throws InterruptedException {
        Thread.sleep(5_000);
        Duration before = process.info().totalCpuDuration().orElse(Duration.ZERO);
        Thread.sleep(IDLE.toMillis());
        Duration after = process.info().totalCpuDuration().orElse(Duration.ZERO);
        return 100.0 * after.minus(before).toMillis() / IDLE.toMillis();
    }

    private static double failover(DistributedSupervisor supervisor, Process victim, int children)
            throws InterruptedException {
        long begin = System.nanoTime();
        victim.destroyForcibly();
        while (supervisor.nodes().size() == PROCESSES || running(supervisor) < children) {
            Thread.sleep(50);
        }
        return (System.nanoTime() - begin) / 1e9;
    }

    /** Does not use the total, which lacks the children of the killed process until their records are read. */
    private static long running(DistributedSupervisor supervisor) {
        return supervisor.operations().overview().children().of(ChildStatus.RUNNING);
    }
}
