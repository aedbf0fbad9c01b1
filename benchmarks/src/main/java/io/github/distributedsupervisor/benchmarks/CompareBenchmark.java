package io.github.distributedsupervisor.benchmarks;

import static io.github.distributedsupervisor.benchmarks.Measurements.FAILED;
import static io.github.distributedsupervisor.benchmarks.Measurements.FEW;
import static io.github.distributedsupervisor.benchmarks.Measurements.HEAP;
import static io.github.distributedsupervisor.benchmarks.Measurements.IDLE_FEW;
import static io.github.distributedsupervisor.benchmarks.Measurements.IDLE_MANY;
import static io.github.distributedsupervisor.benchmarks.Measurements.LOCAL;
import static io.github.distributedsupervisor.benchmarks.Measurements.PEKKO;
import static io.github.distributedsupervisor.benchmarks.Measurements.PLAIN;
import static io.github.distributedsupervisor.benchmarks.Measurements.REMOTE;
import static io.github.distributedsupervisor.benchmarks.Measurements.REMOTE_MEDIAN;
import static io.github.distributedsupervisor.benchmarks.Measurements.STARTS;
import static io.github.distributedsupervisor.benchmarks.Measurements.WAIT;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Compares this library with Pekko, with Hazelcast alone and with another build of itself. Prints a table of medians,
 * and then a {@code RATIO} or {@code COUNT} line for each target.
 *
 * <p>Run it with {@code java -Xmx2g -Djava.util.concurrent.ForkJoinPool.common.parallelism=2 -jar
 * benchmarks/target/benchmarks.jar compare}. Each library runs in processes of its own, which warm up and are then
 * measured in turns. This library runs without a database. Pekko has its split brain resolver, Jackson CBOR and, for starts,
 * remembered entities.
 */
public final class CompareBenchmark {

    private static final List<String> PARTS = List.of("failover", "remote", "local", "starts", "idle", "heap");

    private final List<Build> builds = new ArrayList<>();

    private record Build(String name, Path jar, Figures figures) {}

    private CompareBenchmark() {}

    /**
     * Arguments, all optional:
     *
     * <ul>
     *   <li>the parts to run, by default all: {@code failover}, {@code remote},
     *       {@code local}, {@code starts}, {@code idle}, {@code heap}
     *   <li>{@code --quick} for a short round with few children, which only shows that everything runs
     *   <li>{@code --children} and a number instead of 103,000, for the failover, idle and heap parts
     *   <li>{@code --before} and the benchmarks.jar of another build
     *   <li>the name of an SVG file for a picture
     * </ul>
     *
     * <p>The system property {@code settle} sets the seconds that {@code idle} waits before it measures.
     */
    public static void main(String[] arguments) throws IOException {
        HostProcess.endOnFailure();
        List<String> options = List.of(arguments);
        List<String> parts = partsOf(options);
        boolean quick = options.contains("--quick");
        int children = options.contains("--children")
                ? Integer.parseInt(options.get(options.indexOf("--children") + 1))
                : (quick ? 3_000 : 103_000);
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
        benchmark.measure(parts, quick, children);
        benchmark.printTable();
        benchmark.builds.forEach(CompareBenchmark::printRatios);
        for (String option : options) {
            if (option.endsWith(".svg")) {
                Files.writeString(Path.of(option), picture(now.figures()));
            }
        }
    }

    private static List<String> partsOf(List<String> options) {
        List<String> parts = new ArrayList<>();
        for (Iterator<String> each = options.iterator(); each.hasNext(); ) {
            String option = each.next();
            if (PARTS.contains(option)) {
                parts.add(option);
            } else if (List.of("--children", "--before").contains(option) && each.hasNext()) {
                each.next();
            } else if (!List.of("compare", "--quick").contains(option) && !option.endsWith(".svg")) {
                throw new IllegalArgumentException("unknown argument " + option + "; the parts are " + PARTS);
            }
        }
        if (parts.isEmpty()) {
            parts.addAll(PARTS);
        }
        if (parts.contains("idle")) {
            parts.remove("heap"); // it is measured on the way
        }
        return parts;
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

    private void measure(List<String> parts, boolean quick, int children) throws IOException {
        for (String part : parts) {
            for (Build build : builds) {
                long begin = System.nanoTime();
                Measurements measurements = new Measurements(build.jar().toString(), quick, children, build.figures());
                switch (part) {
                    case "failover" -> measurements.failover();
                    case "remote" -> measurements.remote();
                    case "local" -> measurements.local();
                    case "starts" -> measurements.starts();
                    case "idle" -> measurements.idle();
                    default -> measurements.heap();
                }
                System.err.printf("%s (%s) took %.0f s%n", part, build.name(), (System.nanoTime() - begin) / 1e9);
            }
        }
    }

    private void printTable() {
        System.out.printf("%-64s", "median (least to most)");
        builds.forEach(build -> System.out.printf("%12s %-28s", build.name(), ""));
        System.out.println(builds.size() > 1 ? "now / before" : "");
        for (String name : builds.get(0).figures().names()) {
            System.out.printf("%-64s", name);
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
        return String.format(Locale.ROOT, value < 100 ? "%.2f" : "%,.0f", value);
    }

    private static void printRatios(Build build) {
        printFigure(build, "failed_calls", FAILED, "0");
        printRatio(build, "wait_many_to_few", WAIT, WAIT + FEW, "at most 2");
        printRatio(build, "remote_calls_to_plain", REMOTE, REMOTE + PLAIN, "at least 1.0");
        printRatio(build, "remote_median_to_plain", REMOTE_MEDIAN, REMOTE_MEDIAN + PLAIN, "at most 1.3");
        printRatio(build, "remote_calls_to_pekko", REMOTE, REMOTE + PEKKO, "none");
        printRatio(build, "local_calls_to_pekko", LOCAL, LOCAL + PEKKO, "at least 1.5");
        printRatio(build, "starts_to_pekko", STARTS, STARTS + PEKKO, "at least 1.0");
        printRatio(build, "idle_few_to_hazelcast", IDLE_FEW, IDLE_FEW + PLAIN, "at most 1.5");
        printRatio(build, "idle_many_to_hazelcast", IDLE_MANY, IDLE_MANY + PLAIN, "at most 1.5");
        printFigure(build, "heap_bytes_for_a_child", HEAP, "about 800");
    }

    private static void printRatio(Build build, String name, String figure, String other, String target) {
        List<Double> values = build.figures().of(figure);
        if (!values.isEmpty()) {
            print("RATIO", build, name, Figures.ratio(values, build.figures().of(other)), target);
        }
    }

    private static void printFigure(Build build, String name, String figure, String target) {
        List<Double> values = build.figures().of(figure);
        if (!values.isEmpty()) {
            print("COUNT", build, name, Rounds.median(values), target);
        }
    }

    private static void print(String kind, Build build, String name, double value, String target) {
        String suffix = build.name().equals("now") ? "" : "_before";
        System.out.printf(Locale.ROOT, "%s %s%s %.2f (target: %s)%n", kind, name, suffix, value, target);
    }

    private static String picture(Figures figures) {
        BarChart chart = new BarChart();
        for (String name : List.of(REMOTE, LOCAL, STARTS)) {
            if (figures.of(name).isEmpty()) {
                continue;
            }
            chart.group(
                    name,
                    List.of(
                            new BarChart.Bar("this library", Rounds.median(figures.of(name))),
                            new BarChart.Bar("Pekko", Rounds.median(figures.of(name + PEKKO)))));
        }
        return chart.svg();
    }
}
