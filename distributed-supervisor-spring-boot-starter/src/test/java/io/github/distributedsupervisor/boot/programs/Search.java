package io.github.distributedsupervisor.boot.programs;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Checks the programs of the seeds 1 to {@code -Dprograms}, or only that of {@code -Dprograms.seed}. */
final class Search {

    /** A program mostly waits: for a commit, a restart or a sweep. */
    private static final int AT_ONCE = 48;

    /** Ends the search early, because each failure may have cost a timeout. */
    private static final int MOST_FAILURES = 200;

    private record Failure(long seed, Mismatch mismatch) {}

    private final Runner runner;
    private final AtomicInteger checked = new AtomicInteger();
    private final AtomicInteger failed = new AtomicInteger();

    Search(Runner runner) {
        this.runner = runner;
    }

    /** Fails with one shrunk program for each kind of mismatch. */
    void assertProgramsHold(int usualCount) {
        Long only = Long.getLong("programs.seed");
        List<Long> seeds = only != null
                ? List.of(only)
                : LongStream.rangeClosed(1, Integer.getInteger("programs", usualCount))
                        .boxed()
                        .toList();
        long began = System.nanoTime();
        List<Failure> failures = concurrently(seeds, this::check).stream()
                .flatMap(Optional::stream)
                .toList();
        System.out.printf("%d programs took %d ms%n", checked.get(), (System.nanoTime() - began) / 1_000_000);
        if (!failures.isEmpty()) {
            throw new AssertionError(failed + " of " + checked + " programs have failed:"
                    + oneOfEachKind(concurrently(oneOfEachKind(failures), this::shrink)).stream()
                            .map(each -> "\n-Dprograms.seed=" + each.seed() + " " + each.mismatch())
                            .collect(Collectors.joining()));
        }
    }

    private Optional<Failure> check(long seed) {
        if (failed.get() >= MOST_FAILURES) {
            return Optional.empty();
        }
        Program program = Generator.program(seed);
        Optional<Mismatch> mismatch = Check.of(seed, program).apply(program, runner);
        checked.incrementAndGet();
        mismatch.ifPresent(found -> failed.incrementAndGet());
        return mismatch.map(found -> new Failure(seed, found));
    }

    private Failure shrink(Failure failure) {
        Mismatch mismatch = failure.mismatch();
        Program program = mismatch.check() == Check.MODEL ? mismatch.program() : Generator.program(failure.seed());
        return new Failure(failure.seed(), Shrinker.shrink(program, mismatch, runner));
    }

    private static List<Failure> oneOfEachKind(List<Failure> failures) {
        Map<String, Failure> byKind = new TreeMap<>();
        failures.forEach(each -> byKind.putIfAbsent(each.mismatch().kind().toString(), each));
        return List.copyOf(byKind.values());
    }

    private static <T, R> List<R> concurrently(List<T> inputs, Function<T, R> task) {
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
        try {
            List<CompletableFuture<R>> results = inputs.stream()
                    .map(each -> CompletableFuture.supplyAsync(() -> task.apply(each), threads))
                    .toList();
            return results.stream().map(CompletableFuture::join).toList();
        } finally {
            threads.shutdownNow();
        }
    }
}
