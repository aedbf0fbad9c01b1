package io.github.distributedsupervisor.benchmarks;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.exception.MailboxFullException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/**
 * Calls 999 children while another child of the same node is fast, or slow with a full mailbox. Also measures how long
 * it takes until a message to the full mailbox is refused.
 *
 * <p>The 99th percentile depends mostly on the pauses of the machine. The rounds are therefore short and alternate, so
 * that a busy second affects both sides. A second series with a fast child shows how much noise remains.
 */
public final class SlowNeighbourBenchmark {

    private static final int OTHERS = 999;
    private static final int CLIENTS = 2;
    private static final int WARM_UP_ROUNDS = 60;
    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(60);
    private static final String NEIGHBOUR = "neighbour";
    private static final long SLOW_MILLIS = 50;
    private static final int CAPACITY = 20;
    private static final int REFUSALS = 100_000;

    private static volatile boolean slow;

    private enum Series {
        FAST,
        SLOW,
        FAST_AGAIN
    }

    private final ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
    private final DistributedSupervisor supervisor;

    private SlowNeighbourBenchmark(DistributedSupervisor supervisor) {
        this.supervisor = supervisor;
    }

    private static final class Neighbour implements Child {
        @Override
        public Object onCall(Object message) throws InterruptedException {
            if (slow) {
                Thread.sleep(SLOW_MILLIS);
            }
            return message;
        }

        @Override
        public void onCast(Object message) throws InterruptedException {
            onCall(message);
        }
    }

    /** Argument: the number of rounds. */
    public static void main(String[] arguments) throws Exception {
        HazelcastInstance hazelcast = Hazelcast.newHazelcastInstance(Loopback.config(6141));
        DistributedSupervisor supervisor = DistributedSupervisor.builder(hazelcast)
                .childType(EchoChild.class)
                .childType(Neighbour.class)
                .capacity(CAPACITY, DistributedSupervisorBuilder.DEFAULT_MAX_IN_FLIGHT)
                .build();
        SlowNeighbourBenchmark benchmark = new SlowNeighbourBenchmark(supervisor);
        try {
            benchmark.run(arguments.length > 0 ? Integer.parseInt(arguments[0]) : 500);
        } finally {
            benchmark.clients.shutdownNow();
            supervisor.close();
            hazelcast.getLifecycleService().terminate();
        }
    }

    private void run(int rounds) throws Exception {
        supervisor.startChild(ChildSpec.of(Neighbour.class).name(NEIGHBOUR));
        Rounds.all(
                OTHERS,
                i -> supervisor.startChildAsync(ChildSpec.of(EchoChild.class).name("echo-" + i)));
        Map<Series, List<Double>> times = new EnumMap<>(Series.class);
        List<Series> order = new ArrayList<>(List.of(Series.values()));
        Random random = new Random(1); // a fixed order could meet a periodic task always in the same series
        for (int i = -WARM_UP_ROUNDS; i < rounds; i++) {
            Collections.shuffle(order, random);
            for (Series series : order) {
                setSlow(series == Series.SLOW);
                List<Double> micros = callOthers(random.nextInt(OTHERS));
                if (i >= 0) {
                    times.computeIfAbsent(series, each -> new ArrayList<>()).addAll(micros);
                }
            }
        }
        for (int percent : new int[] {50, 99}) {
            ToDoubleFunction<Series> micros = series -> percentile(times.getOrDefault(series, List.of()), percent);
            double fast = micros.applyAsDouble(Series.FAST);
            print("slow-neighbour p" + percent + "_us_all_fast", fast);
            print("slow-neighbour p" + percent + "_ratio", micros.applyAsDouble(Series.SLOW) / fast);
            print("slow-neighbour p" + percent + "_noise_ratio", micros.applyAsDouble(Series.FAST_AGAIN) / fast);
        }
        setSlow(true);
        printRefusals("cast", () -> supervisor.cast(NEIGHBOUR, 0));
        // not call, which would wait for the answer when the mailbox has room again
        printRefusals("call", () -> supervisor.callAsync(NEIGHBOUR, 0));
    }

    /** Makes the neighbour slow and fills its mailbox, or makes it fast and waits until its mailbox is empty. */
    private void setSlow(boolean wanted) throws InterruptedException {
        slow = wanted;
        if (wanted) {
            while (accepts(() -> supervisor.callAsync(NEIGHBOUR, 0))) {
                // until it is full
            }
        } else {
            while (!accepts(() -> supervisor.call(NEIGHBOUR, 0))) {
                Thread.sleep(1);
            }
        }
    }

    private static boolean accepts(Runnable send) {
        try {
            send.run();
            return true;
        } catch (MailboxFullException e) {
            return false;
        }
    }

    /** Calls the others while the neighbour gets almost 200 messages per second. Returns the times in microseconds. */
    private List<Double> callOthers(int offset) throws Exception {
        long end = System.nanoTime() + ROUND_NANOS;
        List<Future<List<Double>>> results = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            int first = offset + i * OTHERS / CLIENTS;
            results.add(clients.submit(() -> callInTurn(first, end)));
        }
        for (int sent = 0; System.nanoTime() < end; sent++) {
            accepts(sent % 2 == 0 ? () -> supervisor.cast(NEIGHBOUR, 0) : () -> supervisor.callAsync(NEIGHBOUR, 0));
            Thread.sleep(5);
        }
        List<Double> micros = new ArrayList<>();
        for (Future<List<Double>> result : results) {
            micros.addAll(result.get());
        }
        return micros;
    }

    private List<Double> callInTurn(int first, long end) throws InterruptedException {
        List<Double> micros = new ArrayList<>();
        for (int i = first; System.nanoTime() < end; i++) {
            long begin = System.nanoTime();
            supervisor.call("echo-" + i % OTHERS, i);
            micros.add((System.nanoTime() - begin) / 1e3);
            Thread.sleep(1); // a moderate load
        }
        return micros;
    }

    /** Sends messages to the full mailbox until enough of them have been refused. */
    private static void printRefusals(String kind, Runnable send) {
        List<Double> micros = new ArrayList<>();
        while (micros.size() < REFUSALS) {
            long begin = System.nanoTime();
            if (!accepts(send)) {
                micros.add((System.nanoTime() - begin) / 1e3);
            }
        }
        print("mailbox-full " + kind + "_p50_us", percentile(micros, 50));
        print("mailbox-full " + kind + "_p99_us", percentile(micros, 99));
    }

    private static void print(String name, double value) {
        System.out.printf(Locale.ROOT, "BENCHMARK %s=%.2f%n", name, value);
    }

    private static double percentile(List<Double> values, int percent) {
        return values.stream()
                .sorted()
                .skip(values.size() * percent / 100)
                .findFirst()
                .orElseThrow();
    }
}
