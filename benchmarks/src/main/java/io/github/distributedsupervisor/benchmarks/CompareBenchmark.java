package io.github.distributedsupervisor.benchmarks;

import com.hazelcast.cluster.Address;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.jet.impl.util.Util;
import com.hazelcast.spi.impl.operationservice.OperationService;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares this library with raw Hazelcast operations and Pekko Cluster Sharding. Two JVMs of one machine send messages
 * to each other, in alternating rounds. Then one of them is killed. Prints the medians, the medians of the ratios of
 * neighbouring rounds, and how long the objects of the killed JVM did not answer.
 */
public final class CompareBenchmark {

    private static final long LATENCY_NANOS = TimeUnit.MILLISECONDS.toNanos(400);
    private static final int STARTS = 4_000;
    private static final int FEW_ROUNDS = 5;
    private static final long IDLE_SECONDS = 30;
    private static final String HEAP = "heap bytes per object";
    private static final String IDLE = "idle, percent of a core";
    private static final String PEKKO = ", Pekko";
    private static final String FAILOVER = "failover, seconds";

    private final Map<String, List<Double>> figures = new LinkedHashMap<>();

    private CompareBenchmark() {}

    /**
     * Arguments: {@code --quick} for fewer rounds, and the name of an SVG file for a picture. The program itself starts
     * the other process, with {@code host}.
     */
    public static void main(String[] arguments) throws Exception {
        List<String> options = List.of(arguments);
        boolean first = !HostProcess.is(arguments);
        HazelcastInstance hazelcast = Hazelcast.newHazelcastInstance(Loopback.config(6131));
        SupervisorContestant supervisor = new SupervisorContestant(hazelcast);
        PekkoContestant pekko = new PekkoContestant(first);
        if (!first) {
            HostProcess.serve();
        }
        Process host = HostProcess.start(CompareBenchmark.class);
        try {
            supervisor.startChildren();
            pekko.startEntities();
            CompareBenchmark benchmark = new CompareBenchmark();
            benchmark.run(raw(hazelcast), supervisor, pekko, options.contains("--quick") ? 5 : 25);
            host.destroyForcibly();
            CompletableFuture<Double> peer = secondsUntilAnswered(pekko);
            benchmark.add(FAILOVER, secondsUntilAnswered(supervisor).join());
            benchmark.add(FAILOVER + PEKKO, peer.join());
            benchmark.print();
            for (String option : options) {
                if (option.endsWith(".svg")) {
                    Files.writeString(Path.of(option), benchmark.picture());
                }
            }
        } finally {
            host.destroyForcibly();
            Runtime.getRuntime().halt(0);
        }
    }

    /** A request with as many bytes as a {@link Quote} needs, but without serialization. */
    private static LongFunction<CompletionStage<?>> raw(HazelcastInstance hazelcast) {
        OperationService operations = Util.getNodeEngine(hazelcast).getOperationService();
        Address other = hazelcast.getCluster().getMembers().stream()
                .filter(member -> !member.localMember())
                .findFirst()
                .orElseThrow()
                .getAddress();
        return number -> operations
                .createInvocationBuilder("hz:impl:mapService", new EchoOperation(new byte[150]), other)
                .invoke();
    }

    private void run(LongFunction<CompletionStage<?>> raw, Contestant supervisor, Contestant pekko, int rounds)
            throws Exception {
        for (int i = 0; i < rounds / 3; i++) {
            calls(raw, supervisor, pekko);
        }
        figures.clear(); // the rounds so far were the warm-up
        for (int i = 0; i < rounds; i++) {
            calls(raw, supervisor, pekko);
        }
        for (int i = 0; i < FEW_ROUNDS; i++) {
            starts("", supervisor, i);
            starts(PEKKO, pekko, i);
        }
        for (int i = 0; i < rounds / FEW_ROUNDS; i++) {
            idle();
        }
    }

    private void print() {
        figures.forEach(
                (name, values) -> System.out.printf(Locale.ROOT, "%-38s %,14.1f%n", name, Rounds.median(values)));
        ratio("remote_calls_to_raw", "remote calls/s", "remote calls/s, raw");
        ratio("remote_p50_to_raw", "remote p50 ns", "remote p50 ns, raw");
        ratio("remote_calls_to_pekko", "remote calls/s", "remote calls/s, Pekko");
        ratio("remote_p50_to_pekko", "remote p50 ns", "remote p50 ns, Pekko");
        ratio("remote_p99_to_pekko", "remote p99 ns", "remote p99 ns, Pekko");
        ratio("local_calls_to_pekko", "local calls/s", "local calls/s, Pekko");
        ratio("local_p50_to_pekko", "local p50 ns", "local p50 ns, Pekko");
        ratio("starts_to_pekko", "starts/s", "starts/s, Pekko");
        ratio("heap_to_pekko", HEAP, HEAP + PEKKO);
        ratio("idle_to_pekko", IDLE, IDLE + PEKKO);
        ratio("failover_to_pekko", FAILOVER, FAILOVER + PEKKO);
    }

    private String picture() {
        BarChart chart = new BarChart();
        for (String name : List.of("remote calls/s", "local calls/s", "starts/s", FAILOVER)) {
            List<BarChart.Bar> bars = new ArrayList<>();
            bars.add(new BarChart.Bar("this library", Rounds.median(figures.getOrDefault(name, List.of()))));
            bars.add(new BarChart.Bar("Pekko", Rounds.median(figures.getOrDefault(name + PEKKO, List.of()))));
            chart.group(name, bars);
        }
        return chart.svg();
    }

    private void calls(LongFunction<CompletionStage<?>> raw, Contestant supervisor, Contestant pekko)
            throws InterruptedException {
        measure("remote", ", raw", raw);
        measure("remote", "", number -> supervisor.call(true, number));
        measure("remote", PEKKO, number -> pekko.call(true, number));
        measure("local", "", number -> supervisor.call(false, number));
        measure("local", PEKKO, number -> pekko.call(false, number));
    }

    private void measure(String where, String who, LongFunction<CompletionStage<?>> request)
            throws InterruptedException {
        add(where + " calls/s" + who, Rounds.perSecond(request));

        List<Double> nanos = new ArrayList<>();
        long end = System.nanoTime() + LATENCY_NANOS;
        long count = 0;
        for (long sent = System.nanoTime(); sent < end; sent = System.nanoTime()) {
            request.apply(count++).toCompletableFuture().join();
            nanos.add((double) (System.nanoTime() - sent));
        }
        nanos.sort(null);
        add(where + " p50 ns" + who, nanos.get(nanos.size() / 2));
        add(where + " p99 ns" + who, nanos.get(nanos.size() * 99 / 100));
    }

    private void starts(String who, Contestant contestant, int round) throws Exception {
        long heap = Rounds.heap();
        long begin = System.nanoTime();
        contestant.start(names(round * STARTS, STARTS));
        add("starts/s" + who, STARTS * 1e9 / (System.nanoTime() - begin));
        add(HEAP + who, (double) (Rounds.heap() - heap) / STARTS);
    }

    private static List<String> names(int first, int count) {
        return IntStream.range(first, first + count)
                .mapToObj(i -> "object-" + i)
                .toList();
    }

    /** Both libraries are in this process, so their threads are told apart by name. Hazelcast counts as ours. */
    private void idle() throws InterruptedException {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        Map<Long, Long> before = new HashMap<>();
        for (long id : threads.getAllThreadIds()) {
            before.put(id, threads.getThreadCpuTime(id));
        }
        TimeUnit.SECONDS.sleep(IDLE_SECONDS);
        ToDoubleFunction<String> percent = names -> Stream.of(threads.dumpAllThreads(false, false, 0))
                        .filter(thread -> thread.getThreadName().matches(names))
                        .mapToLong(ThreadInfo::getThreadId)
                        .map(id -> Math.max(0, threads.getThreadCpuTime(id) - before.getOrDefault(id, 0L)))
                        .sum()
                * 100.0
                / TimeUnit.SECONDS.toNanos(IDLE_SECONDS);
        add(IDLE, percent.applyAsDouble("(supervisor|hz).*"));
        add(IDLE + ", Hazelcast", percent.applyAsDouble("hz.*"));
        add(IDLE + PEKKO, percent.applyAsDouble("benchmark-.*"));
    }

    /** Calls all started objects until each has answered. Half of them were in the killed process. */
    private static CompletableFuture<Double> secondsUntilAnswered(Contestant contestant) {
        long begin = System.nanoTime();
        return CompletableFuture.supplyAsync(
                () -> {
                    for (int first = 0; first < FEW_ROUNDS * STARTS; first += Rounds.IN_FLIGHT) {
                        while (!answer(contestant, names(first, Rounds.IN_FLIGHT))) {
                            // a message may have been lost with the process
                        }
                    }
                    return (System.nanoTime() - begin) / 1e9;
                },
                task -> new Thread(task).start());
    }

    private static boolean answer(Contestant contestant, List<String> names) {
        CompletableFuture<?>[] calls = names.stream()
                .map(name -> contestant.call(name).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(calls).get(1, TimeUnit.SECONDS);
            return true;
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            return false;
        }
    }

    private void add(String name, double value) {
        figures.computeIfAbsent(name, each -> new ArrayList<>()).add(value);
    }

    /** Compares neighbouring rounds, because the machine may be slow for a while. */
    private void ratio(String name, String ours, String theirs) {
        List<Double> mine = figures.getOrDefault(ours, List.of());
        List<Double> other = figures.getOrDefault(theirs, List.of());
        List<Double> ratios = new ArrayList<>();
        for (int i = 0; i < mine.size(); i++) {
            ratios.add(mine.get(i) / other.get(i));
        }
        System.out.printf(Locale.ROOT, "RATIO %s %.2f%n", name, Rounds.median(ratios));
    }
}
