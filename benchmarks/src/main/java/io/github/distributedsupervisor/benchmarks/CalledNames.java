package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisorNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Children that are called at the same moment, just after a node has died. */
final class CalledNames {

    private static final long PAUSE_MILLIS = 50;

    private final DistributedSupervisor supervisor;
    private final Map<String, String> hostsBefore = new LinkedHashMap<>();

    /** Notes where the children run. That opens no channel, so the calls find no known route. */
    CalledNames(DistributedSupervisor supervisor, List<String> names) throws InterruptedException {
        this.supervisor = supervisor;
        for (String name : names) {
            hostsBefore.put(name, hostOf(name));
        }
    }

    private String hostOf(String name) throws InterruptedException {
        while (true) {
            SupervisorNode host = supervisor.whereis(name).orElseThrow().node();
            if (host != null) {
                return host.id();
            }
            Thread.sleep(PAUSE_MILLIS); // it is moving
        }
    }

    /**
     * Calls each child with the default timeout, and again until it answers.
     *
     * @return how many of the first calls failed, how many children were on the dead node, and the median and the
     *     longest wait for the answer of those, in seconds
     */
    double[] callAll() {
        Map<String, Throwable> failed = new ConcurrentHashMap<>();
        Map<String, CompletableFuture<Long>> answered = new LinkedHashMap<>();
        long begin = System.nanoTime();
        hostsBefore.keySet().forEach(name -> answered.put(name, callUntilAnswered(name, failed)));
        answered.values().forEach(CompletableFuture::join);
        Set<String> alive = supervisor.nodes().stream().map(node -> node.id()).collect(Collectors.toSet());
        List<Double> waits = new ArrayList<>();
        answered.forEach((name, at) -> {
            if (!alive.contains(hostsBefore.get(name))) {
                waits.add((at.join() - begin) / 1e9);
            }
        });
        failed.values().stream()
                .collect(Collectors.groupingBy(failure -> failure.getClass().getSimpleName(), Collectors.counting()))
                .forEach((kind, count) -> System.err.println(count + " calls failed with " + kind));
        return new double[] {failed.size(), waits.size(), Rounds.median(waits), Collections.max(waits)};
    }

    /** Completes with the time of the answer. */
    private CompletableFuture<Long> callUntilAnswered(String name, Map<String, Throwable> failed) {
        return supervisor
                .callAsync(name, Quote.any(0))
                .thenApplyAsync(answer -> System.nanoTime(), Runnable::run)
                .exceptionallyComposeAsync(
                        failure -> {
                            failed.putIfAbsent(name, Objects.requireNonNullElse(failure.getCause(), failure));
                            return callUntilAnswered(name, failed);
                        },
                        CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, Runnable::run));
    }
}
