package io.github.distributedsupervisor.benchmarks;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** The figures of one build, each with a value for every round. */
final class Figures {

    private static final String PREFIX = "FIGURE ";

    private final Map<String, List<Double>> values = new LinkedHashMap<>();

    static void print(String name, double value) {
        System.out.printf(Locale.ROOT, "%s%s: %.2f%n", PREFIX, name, value);
    }

    void add(String name, double value) {
        System.err.printf(Locale.ROOT, "%s: %.2f%n", name, value);
        values.computeIfAbsent(name, each -> new ArrayList<>()).add(value);
    }

    Set<String> names() {
        return values.keySet();
    }

    List<Double> of(String name) {
        return values.getOrDefault(name, List.of());
    }

    /** The median of the ratios of neighbouring rounds, because the machine may be slow for a while. */
    static double ratio(List<Double> values, List<Double> others) {
        return Rounds.median(IntStream.range(0, values.size())
                .mapToObj(i -> values.get(i) / others.get(i))
                .toList());
    }
}
