package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.benchmarks.MeasuredNode.Command;
import io.github.distributedsupervisor.benchmarks.MeasuredNode.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Compares the calls of this build with those of another one. The two take turns, so a machine that is slow for a
 * while slows down both.
 */
public final class BuildsBenchmark {

    private static final int WARM_UP = Integer.getInteger("warm-up", 10);
    private static final int ROUNDS = Integer.getInteger("rounds", 15);
    private static final String BEFORE = ", before";

    private BuildsBenchmark() {}

    /** Arguments: {@code local}, {@code remote} or {@code durable}, and the benchmarks.jar of the other build. */
    public static void main(String[] arguments) throws IOException {
        HostProcess.endOnFailure();
        HostProcess.takeProperties(arguments);
        if (arguments.length < 2 || !List.of("local", "remote", "durable").contains(arguments[0])) {
            throw new IllegalArgumentException(
                    "give 'local', 'remote' or 'durable', and the benchmarks.jar of another build");
        }
        String name = arguments[0] + " calls/s";
        boolean durable = arguments[0].equals("durable");
        int remote = arguments[0].equals("remote") ? 1 : 0;
        Path own = Path.of(System.getProperty("java.class.path"));
        Path other = CompareBenchmark.withLibraryOf(Path.of(arguments[1]), own);
        Figures figures = new Figures();
        try (MeasuredCluster now = start(own, durable, "now");
                MeasuredCluster before = start(other, durable, "before")) {
            for (int round = -WARM_UP; round < ROUNDS; round++) {
                Figures kept = round < 0 ? new Figures() : figures;
                for (MeasuredCluster each : round % 2 == 0 ? List.of(now, before) : List.of(before, now)) {
                    double[] rate = durable
                            ? each.ask(CartNode.Command.LOCAL, CartNode.CALLERS)
                            : each.ask(Command.CALL, remote);
                    kept.add(each.equals(now) ? name : name + BEFORE, rate[0]);
                }
            }
        }
        figures.names().forEach(each -> Figures.print(each, Rounds.median(figures.of(each))));
        Figures.print(name + ", ratio", Figures.ratio(figures.of(name), figures.of(name + BEFORE)));
    }

    private static MeasuredCluster start(Path build, boolean durable, String cluster) throws IOException {
        return new MeasuredCluster(
                build.toString(),
                durable ? CartNode.Kind.SUPERVISOR : Kind.SUPERVISOR,
                2,
                "-Dcarts.cluster=" + cluster);
    }
}
