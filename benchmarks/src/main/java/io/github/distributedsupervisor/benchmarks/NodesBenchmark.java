package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.benchmarks.SharingNode.Command;
import io.github.distributedsupervisor.benchmarks.SharingNode.Kind;
import java.io.IOException;

/** Compares how fast one node and two nodes drain the events of a listener with the default concurrency. */
public final class NodesBenchmark {

    private static final int ROUNDS = Integer.getInteger("rounds", 3);
    private static final int WARM_UP_EVENTS = Integer.getInteger("warm-up", 2_000);

    /** One node needs three seconds for either backlog. */
    private static final int SLOW_EVENTS = 240;

    private static final int BUSY_EVENTS = 150;

    private NodesBenchmark() {}

    public static void main(String[] arguments) throws IOException {
        HostProcess.endOnFailure();
        HostProcess.takeProperties(arguments);
        try (DistantDatabase ofOne = new DistantDatabase();
                DistantDatabase ofTwo = new DistantDatabase();
                MeasuredCluster one = start(1, ofOne);
                MeasuredCluster two = start(2, ofTwo)) {
            one.ask(Command.WARM_UP, WARM_UP_EVENTS);
            two.ask(Command.WARM_UP, WARM_UP_EVENTS);
            compare("events that wait for 50 ms", one, two, Command.SLOW, SLOW_EVENTS);
            if (one.sum(Command.PIN) + two.sum(Command.PIN) == 3) {
                compare("events that compute for 20 ms, a core for each node", one, two, Command.BUSY, BUSY_EVENTS);
            } else {
                System.out.println("events that compute are left out, because they need taskset and the cores 0 and 1");
            }
        }
        HostProcess.end();
    }

    private static MeasuredCluster start(int nodes, DistantDatabase database) throws IOException {
        return new MeasuredCluster(
                System.getProperty("java.class.path"),
                Kind.LISTENER,
                nodes,
                database.option(false),
                "-XX:MaxHeapSize=256m");
    }

    private static void compare(String events, MeasuredCluster one, MeasuredCluster two, Command command, int count)
            throws IOException {
        Figures figures = new Figures();
        for (int round = -1; round < ROUNDS; round++) {
            Figures counted = round < 0 ? new Figures() : figures;
            counted.add("one node", one.ask(command, count)[0]);
            counted.add("two nodes", two.ask(command, count)[0]);
        }
        for (String nodes : figures.names()) {
            Figures.print(events + ", " + nodes + ", events/s", Rounds.median(figures.of(nodes)));
        }
        Figures.print(
                events + ", ratio of two nodes to one (target 1.7)",
                Figures.ratio(figures.of("two nodes"), figures.of("one node")));
    }
}
