package io.github.distributedsupervisor.benchmarks;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.exception.MailboxFullException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Calls 999 children while another child of the same node is fast, or slow with a full mailbox, in alternating rounds.
 * Also measures how long it takes until a message to the full mailbox is refused. Prints the medians of the rounds.
 */
public final class SlowNeighbourBenchmark {

    private static final int OTHERS = 999;
    private static final int CLIENTS = 2;
    private static final int WARM_UP_ROUNDS = 2;
    private static final long ROUND_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final String NEIGHBOUR = "neighbour";
    private static final long SLOW_MILLIS = 50;
    private static final int CAPACITY = 20; // the neighbour needs a second for a full mailbox
    private static final int REFUSALS = 10_000;

    private final Map<String, List<Double>> figures = new LinkedHashMap<>();
    private final ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
    private final DistributedSupervisor supervisor;

    private SlowNeighbourBenchmark(DistributedSupervisor supervisor) {
        this.supervisor = supervisor;
    }

    /** Each message says how many milliseconds this child needs for it. */
    private static final class Neighbour implements Child {
        @Override
        public Object onCall(Object message) throws InterruptedException {
            Thread.sleep((Long) message);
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
            benchmark.run(arguments.length > 0 ? Integer.parseInt(arguments[0]) : 10);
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
        for (int i = 0; i < WARM_UP_ROUNDS + rounds; i++) {
            if (i == WARM_UP_ROUNDS) {
                figures.clear();
            }
            List<Double> fast = callOthers(0);
            List<Double> slow = callOthers(SLOW_MILLIS);
            for (int percent : new int[] {50, 99}) {
                String name = "slow-neighbour p" + percent;
                add(name + "_us_all_fast", percentile(fast, percent));
                add(name + "_us_one_slow", percentile(slow, percent));
                add(name + "_ratio", percentile(slow, percent) / percentile(fast, percent));
            }
            addRefusals("cast", () -> supervisor.cast(NEIGHBOUR, SLOW_MILLIS));
            // not call, which would wait for the answer when the mailbox has room again
            addRefusals("call", () -> supervisor.callAsync(NEIGHBOUR, SLOW_MILLIS));
            Thread.sleep(CAPACITY * SLOW_MILLIS);
            supervisor.call(NEIGHBOUR, 0L); // answered after all earlier messages
        }
        figures.forEach(
                (name, values) -> System.out.printf(Locale.ROOT, "BENCHMARK %s=%.2f%n", name, Rounds.median(values)));
    }

    /** Calls the others while the neighbour gets almost 200 messages per second. Returns the times in microseconds. */
    private List<Double> callOthers(long neighbourMillis) throws Exception {
        long end = System.nanoTime() + ROUND_NANOS;
        List<Future<List<Double>>> results = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            int first = i * OTHERS / CLIENTS;
            results.add(clients.submit(() -> callInTurn(first, end)));
        }
        int sent = 0;
        int refused = 0;
        for (; System.nanoTime() < end; sent++) {
            try {
                if (sent % 2 == 0) {
                    supervisor.cast(NEIGHBOUR, neighbourMillis);
                } else {
                    supervisor.callAsync(NEIGHBOUR, neighbourMillis);
                }
            } catch (MailboxFullException e) {
                refused++;
            }
            Thread.sleep(5);
        }
        add("slow-neighbour refused_percent_" + (neighbourMillis == 0 ? "fast" : "slow"), 100.0 * refused / sent);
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
    private void addRefusals(String kind, Runnable send) {
        List<Double> micros = new ArrayList<>();
        while (micros.size() < REFUSALS) {
            long begin = System.nanoTime();
            try {
                send.run();
            } catch (MailboxFullException e) {
                micros.add((System.nanoTime() - begin) / 1e3);
            }
        }
        add("mailbox-full " + kind + "_p50_us", percentile(micros, 50));
        add("mailbox-full " + kind + "_p99_us", percentile(micros, 99));
    }

    private void add(String name, double value) {
        figures.computeIfAbsent(name, each -> new ArrayList<>()).add(value);
    }

    private static double percentile(List<Double> values, int percent) {
        return values.stream()
                .sorted()
                .skip(values.size() * percent / 100)
                .findFirst()
                .orElseThrow();
    }
}
