package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.benchmarks.WorkNode.Command;
import io.github.distributedsupervisor.benchmarks.WorkNode.Kind;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Compares each {@link Work} with its peer, in each {@link Mode}, directly and with a {@link DistantDatabase}. The library does the work once
 * on the caller's node, and once on another node. Each contestant has its own processes and its own database.
 */
public final class WorkBenchmark {

    private static final int ROUNDS = Integer.getInteger("rounds", 5);

    private enum Mode {
        WARM(Integer.getInteger("warm-up", 5), "-XX:+TieredCompilation"),
        /** Like the first minutes of a small pod, whose second compiler has not had its turn yet. */
        COLD(1, "-XX:TieredStopAtLevel=1");

        final int warmUp;
        final String option;

        Mode(int warmUp, String option) {
            this.warmUp = warmUp;
            this.option = option;
        }
    }

    private final List<Work> rows;
    private final Mode mode;
    private final boolean distant;
    private final Map<Kind, MeasuredCluster> peers = new EnumMap<>(Kind.class);

    private WorkBenchmark(List<Work> rows, Mode mode, boolean distant) {
        this.rows = rows;
        this.mode = mode;
        this.distant = distant;
    }

    /** Takes names of {@link Work}, or measures all. {@code -Dmode=COLD}, {@code -Dnodes=1} and {@code -Ddistant=false} leave out the others. */
    public static void main(String[] arguments) throws IOException {
        HostProcess.endOnFailure();
        HostProcess.takeProperties(arguments);
        List<Work> named = Stream.of(arguments)
                .filter(each -> !each.startsWith("-D"))
                .map(Work::valueOf)
                .toList();
        for (String mode : System.getProperty("mode", "WARM,COLD").split(",", -1)) {
            for (String distant : System.getProperty("distant", "false,true").split(",", -1)) {
                new WorkBenchmark(named.isEmpty() ? Work.ALL : named, Mode.valueOf(mode), Boolean.parseBoolean(distant))
                        .run();
            }
        }
        HostProcess.end();
    }

    private void run() throws IOException {
        for (Work work : rows) {
            if (!peers.containsKey(work.peer)) {
                peers.put(work.peer, start(work.peer, 1));
            }
        }
        for (String nodes : System.getProperty("nodes", "1,2").split(",", -1)) {
            System.out.println(mode + ", " + (distant ? "through the proxy" : "directly")
                    + (nodes.equals("1") ? ", on the caller's node" : ", on the other node"));
            try (MeasuredCluster library = start(Kind.SUPERVISOR, Integer.parseInt(nodes))) {
                library.ask(Command.LEAVE_WORK_TO_OTHERS, 0);
                compare(library);
            }
        }
        peers.values().forEach(MeasuredCluster::close);
    }

    /** The proxy stays open until the benchmark ends. */
    private MeasuredCluster start(Kind kind, int nodes) throws IOException {
        String classPath =
                kind == Kind.NAMASTACK ? HostProcess.classPathWith("namastack") : System.getProperty("java.class.path");
        return new MeasuredCluster(
                classPath, kind, nodes, new DistantDatabase().option(distant), "-XX:MaxHeapSize=512m", mode.option);
    }

    /** Each round has all rows, so that the warm-up of one row serves the others. */
    private void compare(MeasuredCluster library) throws IOException {
        Figures own = new Figures();
        Figures others = new Figures();
        for (int round = -mode.warmUp; round < ROUNDS; round++) {
            for (Work work : rows) {
                MeasuredCluster peer = Objects.requireNonNull(peers.get(work.peer));
                for (MeasuredCluster next : round % 2 == 0 ? List.of(library, peer) : List.of(peer, library)) {
                    double rate = measure(next, work);
                    if (round >= 0) {
                        (next.equals(library) ? own : others).add(work.name(), rate);
                    }
                }
            }
        }
        for (Work work : rows) {
            Figures.print(
                    work.title + ", ratio to " + work.peer + " (target " + work.target(distant, mode == Mode.COLD)
                            + ")",
                    Figures.ratio(own.of(work.name()), others.of(work.name())));
        }
    }

    private static double measure(MeasuredCluster contestant, Work work) throws IOException {
        double rate = contestant.ask(Command.MEASURE, Work.ALL.indexOf(work))[0];
        double done = contestant.sum(Command.DONE);
        if (done != work.tasks) {
            throw new IllegalStateException(done + " tasks of " + work + " ran instead of " + work.tasks);
        }
        return rate;
    }
}
