package io.github.distributedsupervisor.benchmarks;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import java.util.function.ObjDoubleConsumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Compares this library with raw Hazelcast operations and Pekko Cluster Sharding. Two JVMs of one machine send messages
 * to each other, in alternating rounds. Then they start objects and idle. At the end one of them is killed.
 */
public final class PekkoBenchmark {

    private static final long LATENCY_NANOS = TimeUnit.MILLISECONDS.toNanos(400);
    /** About the size of an encoded {@link Quote}. */
    private static final int QUOTE_BYTES = 150;

    private static final int STARTS = 4_000;
    private static final int START_ROUNDS = 5;
    private static final int WARM_UP_ROUNDS = 5;
    private static final long IDLE_SECONDS = 6;

    static final String HEAP = "heap bytes per object";
    static final String IDLE = "idle between complete sweeps, percent of a core";
    static final String FAILOVER = "failover, seconds";
    static final String PEKKO = ", Pekko";
    static final String RAW = ", raw";

    private PekkoBenchmark() {}

    /** Argument: the number of rounds. The program itself starts the other process, with {@code host}. */
    public static void main(String[] arguments) throws Exception {
        HostProcess.endOnFailure();
        boolean first = !HostProcess.is(arguments);
        HazelcastInstance hazelcast = Hazelcast.newHazelcastInstance(Loopback.config(6131));
        SupervisorContestant supervisor = new SupervisorContestant(hazelcast);
        PekkoContestant pekko = new PekkoContestant(first);
        if (!first) {
            HostProcess.serve();
        }
        HostProcess host = HostProcess.start(PekkoBenchmark.class);
        supervisor.startChildren();
        pekko.startEntities();
        run(EchoOperation.toOtherMember(hazelcast, QUOTE_BYTES), supervisor, pekko, Integer.parseInt(arguments[0]));
        host.kill();
        CompletableFuture<Double> peer = secondsUntilAnswered(pekko);
        Figures.print(FAILOVER, secondsUntilAnswered(supervisor).join());
        Figures.print(FAILOVER + PEKKO, peer.join());
        HostProcess.end();
    }

    private static void run(LongFunction<CompletionStage<?>> raw, Contestant supervisor, Contestant pekko, int rounds)
            throws Exception {
        for (int i = -WARM_UP_ROUNDS; i < rounds; i++) {
            ObjDoubleConsumer<String> figures = i < 0 ? (name, value) -> {} : Figures::print;
            calls("remote", RAW, raw, figures);
            calls("remote", "", number -> supervisor.call(true, number), figures);
            calls("remote", PEKKO, number -> pekko.call(true, number), figures);
            calls("local", "", number -> supervisor.call(false, number), figures);
            calls("local", PEKKO, number -> pekko.call(false, number), figures);
        }
        long heap = Rounds.heap();
        for (int i = 0; i < START_ROUNDS; i++) {
            heap = starts("", supervisor, i, heap);
            heap = starts(PEKKO, pekko, i, heap);
        }
        for (int i = 0; i < Math.min(rounds, START_ROUNDS); i++) {
            // both libraries are in this process, so their threads are told apart by name; Hazelcast counts as ours
            ToDoubleFunction<String> load = Rounds.load(IDLE_SECONDS);
            Figures.print(IDLE, load.applyAsDouble("(supervisor|hz).*"));
            Figures.print(IDLE + PEKKO, load.applyAsDouble("benchmark-.*"));
        }
    }

    private static void calls(
            String where, String who, LongFunction<CompletionStage<?>> request, ObjDoubleConsumer<String> figures)
            throws InterruptedException {
        figures.accept(where + " calls/s" + who, Rounds.perSecond(request));
        List<Double> nanos = new ArrayList<>();
        long end = System.nanoTime() + LATENCY_NANOS;
        long count = 0;
        for (long sent = System.nanoTime(); sent < end; sent = System.nanoTime()) {
            request.apply(count++).toCompletableFuture().join();
            nanos.add((double) (System.nanoTime() - sent));
        }
        nanos.sort(null);
        figures.accept(where + " p50 ns" + who, nanos.get(nanos.size() / 2));
        figures.accept(where + " p99 ns" + who, nanos.get(nanos.size() * 99 / 100));
    }

    /** Returns the used heap after the starts. */
    private static long starts(String who, Contestant contestant, int round, long heapBefore) throws Exception {
        long begin = System.nanoTime();
        contestant.start(names(round * STARTS, STARTS));
        Figures.print("starts/s" + who, STARTS * 1e9 / (System.nanoTime() - begin));
        long heap = Rounds.heap();
        Figures.print(HEAP + who, (double) (heap - heapBefore) / STARTS);
        return heap;
    }

    private static List<String> names(int first, int count) {
        return IntStream.range(first, first + count)
                .mapToObj(i -> "object-" + i)
                .toList();
    }

    /** Calls all started objects until each has answered. Half of them were in the killed process. */
    private static CompletableFuture<Double> secondsUntilAnswered(Contestant contestant) {
        long begin = System.nanoTime();
        return CompletableFuture.supplyAsync(
                () -> {
                    for (int first = 0; first < START_ROUNDS * STARTS; first += Rounds.IN_FLIGHT) {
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
}
