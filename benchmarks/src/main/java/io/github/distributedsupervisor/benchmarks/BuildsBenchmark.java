package io.github.distributedsupervisor.benchmarks;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Compares this build with another one. Runs {@link StartBenchmark} of both in turns. Prints the medians of each figure,
 * and the median of the ratios of neighbouring runs.
 */
public final class BuildsBenchmark {

    private BuildsBenchmark() {}

    /** Arguments: the benchmarks.jar of the other build, the number of children, the number of rounds. */
    public static void main(String[] arguments) throws IOException {
        Map<String, List<Double>> before = new LinkedHashMap<>();
        Map<String, List<Double>> now = new LinkedHashMap<>();
        for (int round = 0; round < Integer.parseInt(arguments[2]); round++) {
            run(arguments[0], arguments[1], before);
            run(System.getProperty("java.class.path"), arguments[1], now);
        }
        before.forEach((name, old) -> {
            List<Double> fresh = now.getOrDefault(name, List.of());
            List<Double> ratios = IntStream.range(0, fresh.size())
                    .mapToObj(i -> fresh.get(i) / old.get(i))
                    .toList();
            System.out.printf(
                    Locale.ROOT,
                    "RATIO %s %.2f (before %.1f, now %.1f)%n",
                    name,
                    Rounds.median(ratios),
                    Rounds.median(old),
                    Rounds.median(fresh));
        });
    }

    private static void run(String jar, String children, Map<String, List<Double>> figures) throws IOException {
        Process process = HostProcess.java(jar, StartBenchmark.class, children)
                .redirectErrorStream(true)
                .start();
        List<String> output;
        try (BufferedReader reader = process.inputReader()) {
            output = reader.lines().toList();
        }
        String result = output.stream()
                .filter(line -> line.startsWith("BENCHMARK "))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(jar + " has no result:\n" + String.join("\n", output)));
        System.out.println(result);
        for (String figure : result.split(" ")) {
            String[] parts = figure.split("=");
            if (parts.length == 2) {
                figures.computeIfAbsent(parts[0], name -> new ArrayList<>()).add(Double.parseDouble(parts[1]));
            }
        }
    }
}
