package io.github.distributedsupervisor.benchmarks;

import static io.github.distributedsupervisor.benchmarks.PekkoBenchmark.FAILOVER;
import static io.github.distributedsupervisor.benchmarks.PekkoBenchmark.HEAP;
import static io.github.distributedsupervisor.benchmarks.PekkoBenchmark.IDLE;
import static io.github.distributedsupervisor.benchmarks.PekkoBenchmark.PEKKO;
import static io.github.distributedsupervisor.benchmarks.PekkoBenchmark.RAW;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Compares this library with Pekko, with raw Hazelcast operations and with another build of itself. Runs each benchmark
 * in new processes. Prints a table of medians, and a {@code RATIO} line for each comparison with Pekko or raw operations.
 */
public final class CompareBenchmark {

    private final List<Build> builds = new ArrayList<>();

    private record Build(String name, Path jar, Figures figures) {}

    private CompareBenchmark() {}

    /**
     * Arguments: {@code --quick} for one short round, {@code --before} and the benchmarks.jar of another build, and the
     * name of an SVG file for a picture.
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<String> options = List.of(arguments);
        Path own = Path.of(System.getProperty("java.class.path"));
        Build now = new Build("now", own, new Figures());
        CompareBenchmark benchmark = new CompareBenchmark();
        if (options.contains("--before")) {
            Path other = Path.of(options.get(options.indexOf("--before") + 1));
            benchmark.builds.add(new Build("before", withLibraryOf(other, own), new Figures()));
        }
        benchmark.builds.add(now);
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
        benchmark.measure(options.contains("--quick"));
        benchmark.printTable();
        benchmark.builds.forEach(CompareBenchmark::printRatios);
        for (String option : options) {
            if (option.endsWith(".svg")) {
                Files.writeString(Path.of(option), picture(now.figures()));
            }
        }
    }

    /** Copies this jar and puts the library of another build into it, so that the same code measures both builds. */
    private static Path withLibraryOf(Path other, Path own) throws IOException {
        Path mixed = Files.createTempFile("benchmarks", ".jar");
        mixed.toFile().deleteOnExit();
        Files.copy(own, mixed, StandardCopyOption.REPLACE_EXISTING);
        try (FileSystem from = FileSystems.newFileSystem(other);
                FileSystem to = FileSystems.newFileSystem(mixed);
                Stream<Path> files = Files.walk(from.getPath("/"))) {
            List<Path> library = files.filter(CompareBenchmark::isOfLibrary).toList();
            if (library.isEmpty()) {
                throw new IllegalArgumentException(other + " does not contain this library");
            }
            for (Path file : library) {
                Path copy = to.getPath(file.toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
            }
        }
        return mixed;
    }

    private static boolean isOfLibrary(Path file) {
        return Files.isRegularFile(file)
                && file.toString()
                        .matches(
                                "/io/github/distributedsupervisor/(?!benchmarks).*|/META-INF/services/com.hazelcast.*");
    }

    private void measure(boolean quick) throws IOException, InterruptedException {
        run(0, PekkoBenchmark.class, quick ? "3" : "15");
        for (int round = 0; round < (quick ? 1 : 5); round++) {
            run(round, StartBenchmark.class, "10000");
            if (!quick) {
                run(round, StartBenchmark.class, "60000");
                run(round, StartBenchmark.class, "100000", "6");
            }
            run(round, RebalanceBenchmark.class);
        }
    }

    /** Runs a benchmark once with each build. The builds take turns at being first. */
    private void run(int round, Class<?> benchmark, String... arguments) throws IOException, InterruptedException {
        List<Build> inTurn = new ArrayList<>(builds);
        Collections.rotate(inTurn, round);
        for (Build build : inTurn) {
            Process process = HostProcess.java(build.jar().toString(), benchmark, arguments)
                    .redirectErrorStream(true)
                    .start();
            try (BufferedReader output = process.inputReader()) {
                output.lines().forEach(line -> {
                    System.err.println(build.name() + ": " + line);
                    build.figures().read(line);
                });
            }
            if (process.waitFor() != 0) {
                throw new IllegalStateException(benchmark.getSimpleName() + " failed with the build " + build.name());
            }
        }
    }

    private void printTable() {
        System.out.printf("%-60s", "median (least to most)");
        builds.forEach(build -> System.out.printf("%12s %-28s", build.name(), ""));
        System.out.println(builds.size() > 1 ? "now / before" : "");
        for (String name : builds.get(0).figures().names()) {
            System.out.printf("%-60s", name);
            for (Build build : builds) {
                List<Double> values = build.figures().of(name).stream().sorted().toList();
                String range = "(" + text(values.get(0)) + " to " + text(values.get(values.size() - 1)) + ")";
                System.out.printf("%12s %-28s", text(Rounds.median(values)), range);
            }
            if (builds.size() > 1) {
                System.out.printf(
                        Locale.ROOT,
                        "%.2f",
                        Figures.ratio(
                                builds.get(1).figures().of(name),
                                builds.get(0).figures().of(name)));
            }
            System.out.println();
        }
    }

    private static String text(double value) {
        return String.format(Locale.ROOT, value < 100 ? "%.1f" : "%,.0f", value);
    }

    private static void printRatios(Build build) {
        printRatio(build, "remote_calls_to_raw", "remote calls/s", RAW);
        printRatio(build, "remote_p50_to_raw", "remote p50 ns", RAW);
        printRatio(build, "remote_calls_to_pekko", "remote calls/s", PEKKO);
        printRatio(build, "remote_p50_to_pekko", "remote p50 ns", PEKKO);
        printRatio(build, "remote_p99_to_pekko", "remote p99 ns", PEKKO);
        printRatio(build, "local_calls_to_pekko", "local calls/s", PEKKO);
        printRatio(build, "local_p50_to_pekko", "local p50 ns", PEKKO);
        printRatio(build, "starts_to_pekko", "starts/s", PEKKO);
        printRatio(build, "heap_to_pekko", HEAP, PEKKO);
        printRatio(build, "idle_to_pekko", IDLE, PEKKO);
        printRatio(build, "failover_to_pekko", FAILOVER, PEKKO);
    }

    private static void printRatio(Build build, String name, String figure, String peer) {
        double ratio = Figures.ratio(build.figures().of(figure), build.figures().of(figure + peer));
        System.out.printf(Locale.ROOT, "RATIO %s%s %.2f%n", name, build.name().equals("now") ? "" : "_before", ratio);
    }

    private static String picture(Figures figures) {
        BarChart chart = new BarChart();
        for (String name : List.of("remote calls/s", "local calls/s", "starts/s", FAILOVER)) {
            chart.group(
                    name,
                    List.of(
                            new BarChart.Bar("this library", Rounds.median(figures.of(name))),
                            new BarChart.Bar("Pekko", Rounds.median(figures.of(name + PEKKO)))));
        }
        return chart.svg();
    }
}
