package io.github.distributedsupervisor.boot.programs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the programs of the seeds 1 to {@code -Dprograms}, or only that of {@code -Dprograms.seed}.
 *
 * <p>With {@code -Dprograms.budget}, the seeds begin at a random one, and no program begins after so many seconds. The
 * seeds in the list {@code -Dprograms.kept} come first.
 *
 * <p>With tenants, each seed makes a {@link Pair}, and the pairs get a part of the count and of the budget.
 */
final class Search {

    /** A program mostly waits: for a commit, a restart or a sweep. */
    private static final int AT_ONCE = 48;

    /** Ends the search early, because each failure may have cost a timeout. */
    private static final int MOST_FAILURES = 200;

    private static final int PROGRAMS_PER_JOIN = 6_000;

    private static final int PROGRAMS_PER_PAIR = 20;
    private static final int BUDGET_PER_THAT_OF_PAIRS = 5;

    private record Failure(long seed, Mismatch mismatch) {}

    private final Runner runner;
    private final AtomicInteger checked = new AtomicInteger();
    private final AtomicInteger failed = new AtomicInteger();

    private final List<Failure> duringJoins = new ArrayList<>();
    private final @Nullable Long only = Long.getLong("programs.seed");
    private final @Nullable Long budget = Long.getLong("programs.budget");
    private final long first = budget == null ? 1 : ThreadLocalRandom.current().nextLong(1, 1_000_000_000_000L);
    private final List<Long> kept = Stream.of(
                    System.getProperty("programs.kept", "").split(","))
            .filter(seed -> !seed.isEmpty())
            .map(Long::valueOf)
            .toList();
    private final int count;

    Search(Runner runner, int usualCount) {
        this.runner = runner;
        int each = runner.hasTenants() ? PROGRAMS_PER_PAIR : 1;
        this.count = Integer.getInteger("programs", usualCount * each) / each;
    }

    /** The seeds of the programs that hang during each join. They are negative. */
    List<List<Long>> seedsOfJoins() {
        if (only != null) {
            return only < 0 ? List.of(List.of(only)) : List.of();
        }
        Stream<List<Long>> ofKept = kept.stream().filter(seed -> seed < 0).map(List::of);
        Stream<List<Long>> fresh = LongStream.rangeClosed(0, count / PROGRAMS_PER_JOIN)
                .mapToObj(join -> LongStream.range(0, Bystanders.MAX_BLOCKED)
                        .mapToObj(i -> -(first + join * Bystanders.MAX_BLOCKED + i))
                        .toList());
        return Stream.concat(ofKept, fresh).toList();
    }

    void checkDuringJoin(List<Long> seeds) {
        duringJoins.addAll(checkAll(seeds, () -> true));
    }

    /** Fails with one shrunk program for each kind of mismatch. */
    void assertProgramsHold() {
        List<Long> seeds = (only != null
                        ? Stream.of(only)
                        : Stream.concat(
                                kept.stream(),
                                LongStream.range(first, first + count).boxed()))
                .filter(seed -> seed >= 0)
                .toList();
        System.out.println("programs: first seed=" + (only != null ? only : first) + " kept=" + kept);
        long began = System.nanoTime();
        List<Failure> failures = new ArrayList<>(duringJoins);
        int parts = runner.hasTenants() ? BUDGET_PER_THAT_OF_PAIRS : 1;
        failures.addAll(checkAll(
                seeds, () -> budget == null || System.nanoTime() - began < TimeUnit.SECONDS.toNanos(budget) / parts));
        System.out.printf(
                "%d %s took %d ms%n",
                checked.get(), runner.hasTenants() ? "pairs" : "programs", (System.nanoTime() - began) / 1_000_000);
        if (!failures.isEmpty()) {
            throw new AssertionError(failed + " of " + checked + " programs have failed:"
                    + oneOfEachKind(concurrently(oneOfEachKind(failures), this::shrink)).stream()
                            .map(each -> "\n-Dprograms.seed=" + each.seed() + " " + each.mismatch()
                                    + (runner.hasTenants() ? "\n  among" + Pair.of(each.seed()) : ""))
                            .collect(Collectors.joining()));
        }
    }

    private List<Failure> checkAll(List<Long> seeds, BooleanSupplier hasTime) {
        return concurrently(seeds, seed -> hasTime.getAsBoolean() ? check(seed) : Optional.<Failure>empty()).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Program programOf(long seed) {
        Program program = seed < 0 ? Generator.hanging(seed) : Generator.program(seed);
        return runner.hasBystanders() ? program : program.withoutLastingEndings();
    }

    private Optional<Failure> check(long seed) {
        if (failed.get() >= MOST_FAILURES) {
            return Optional.empty();
        }
        Program program = programOf(seed);
        Optional<Mismatch> mismatch = runner.hasTenants()
                ? Check.ofPair(Pair.of(seed), runner)
                : Check.of(seed, program).apply(program, runner);
        checked.incrementAndGet();
        mismatch.ifPresent(found -> failed.incrementAndGet());
        return mismatch.map(found -> new Failure(seed, found));
    }

    private Failure shrink(Failure failure) {
        Mismatch mismatch = failure.mismatch();
        if (runner.hasTenants() || mismatch.step().ending().lasts()) {
            return failure; // each try could cost a timeout
        }
        Program program = mismatch.check() == Check.MODEL ? mismatch.program() : programOf(failure.seed());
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
