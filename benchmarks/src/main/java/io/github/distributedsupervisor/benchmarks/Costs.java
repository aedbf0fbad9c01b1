package io.github.distributedsupervisor.benchmarks;

import java.util.List;
import java.util.Objects;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;

/** The sizes and measurements of {@link BacklogBenchmark}. */
final class Costs {

    /** Shrinks all sizes and rounds, for a trial of the program. */
    private static final int PERCENT = Integer.getInteger("percent", 100);

    private Costs() {}

    static int scaled(int number) {
        return Math.max(1, number * PERCENT / 100);
    }

    /** Returns the usual size, and ten times that. */
    static List<Integer> sizes(int usual) {
        return List.of(scaled(usual), 10 * scaled(usual));
    }

    static double median(int rounds, DoubleSupplier round) {
        return Rounds.median(
                DoubleStream.generate(round).limit(scaled(rounds)).boxed().toList());
    }

    /** Repeats some work, and returns its mean duration. */
    static double millis(int times, Runnable work) {
        long began = System.nanoTime();
        for (int i = 0; i < times; i++) {
            work.run();
        }
        return (System.nanoTime() - began) / 1e6 / times;
    }

    static void resetStatements() {
        SupervisedCarts.database().execute("SELECT pg_stat_statements_reset()");
    }

    /** Sums up columns of {@code pg_stat_statements} over the statements that match a regular expression. */
    static double sum(String columns, String statements) {
        String sql = "SELECT coalesce(sum(" + columns + "), 0) FROM pg_stat_statements WHERE query ~ ?";
        return Objects.requireNonNull(SupervisedCarts.database().queryForObject(sql, Double.class, statements));
    }
}
