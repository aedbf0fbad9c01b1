package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.benchmarks.BuildNode.Command;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Compares the calls and messages of this build with those of others. Each build has a process and a database of its
 * own. They take turns, so a machine that is slow for a while slows down all of them.
 */
public final class BuildsBenchmark {

    private static final int WARM_UP = Integer.getInteger("warm-up", 8);
    private static final int ROUNDS = Integer.getInteger("rounds", 15);
    private static final List<Load> LOADS = List.of(
            new Load("plain calls/s, one caller", Command.PLAIN, 1),
            new Load("plain calls/s, 16 callers", Command.PLAIN, 16),
            new Load("durable calls/s, one caller", Command.DURABLE, 1),
            new Load("durable calls/s, 16 callers", Command.DURABLE, 16),
            new Load("transactional calls/s, one caller", Command.TRANSACTIONAL, 1),
            new Load("transactional calls/s, 16 callers", Command.TRANSACTIONAL, 16),
            new Load("messages/s", Command.MESSAGES, Integer.getInteger("messages", 1_600)));

    private record Load(String name, Command command, int number) {}

    private record Build(String name, MeasuredCluster node, Figures figures) {}

    private BuildsBenchmark() {}

    /** Takes the folders in which {@code .ci/release} has left the jars of the other builds. */
    public static void main(String[] arguments) throws IOException {
        HostProcess.endOnFailure();
        HostProcess.takeProperties(arguments);
        List<String> folders =
                Stream.of(arguments).filter(each -> !each.startsWith("-D")).toList();
        if (folders.isEmpty() || !folders.stream().map(Path::of).allMatch(Files::isDirectory)) {
            throw new IllegalArgumentException("give the folders of other builds, such as .releases/04773529");
        }
        Path jar = Path.of(System.getProperty("java.class.path"));
        List<Build> builds = new ArrayList<>();
        builds.add(start("this build", jar.toString(), 0));
        for (String folder : folders) {
            builds.add(start(folder, classPathOf(folder, jar), builds.size()));
        }
        measure(builds);
        for (Load load : LOADS) {
            List<Double> own = builds.get(0).figures().of(load.name());
            Figures.print(load.name(), Rounds.median(own));
            for (Build other : builds.subList(1, builds.size())) {
                Figures.print(
                        load.name() + ", ratio to " + other.name() + " (target 0.97)",
                        Figures.ratio(own, other.figures().of(load.name())));
            }
        }
        HostProcess.end();
    }

    /** Leaves out the jar of the benchmarks, in which Spring would find the auto-configurations of this build. */
    private static String classPathOf(String folder, Path jar) throws IOException {
        return String.join(
                File.pathSeparator,
                folder + "/*",
                jar.resolveSibling("classes").toString(),
                Files.readString(jar.resolveSibling("libraries.classpath")).strip());
    }

    private static Build start(String name, String classPath, int number) throws IOException {
        try (DistantDatabase database = new DistantDatabase()) {
            String cluster = "-Ddistributed-supervisor.cluster.name=build-" + number;
            MeasuredCluster node =
                    new MeasuredCluster(classPath, BuildNode.Kind.SUPERVISOR, 1, database.option(false), cluster);
            return new Build(name, node, new Figures());
        }
    }

    private static void measure(List<Build> builds) throws IOException {
        for (int round = -WARM_UP; round < ROUNDS; round++) {
            for (Load load : LOADS) {
                for (int i = 0; i < builds.size(); i++) {
                    Build build = builds.get(Math.floorMod(round + i, builds.size()));
                    double rate = build.node().ask(load.command(), load.number())[0];
                    if (round >= 0) {
                        build.figures().add(load.name(), rate);
                    }
                }
            }
        }
    }
}
