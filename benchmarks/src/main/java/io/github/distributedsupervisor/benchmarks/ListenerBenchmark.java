package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.benchmarks.MailNode.Command;
import io.github.distributedsupervisor.benchmarks.MailNode.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Compares a durable listener with db-scheduler and Spring Modulith, directly and with a {@link DistantDatabase}. Each has a process of 256 MB. */
public final class ListenerBenchmark {

    private static final int WARM_UP = Integer.getInteger("warm-up", 6);
    private static final int ROUNDS = Integer.getInteger("rounds", 5);
    private static final int BACKLOG = Integer.getInteger("messages", 100_000);
    private static final int ORDERS = 3_200;
    private static final int SAMPLES = 1_000;

    private ListenerBenchmark() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        HostProcess.endOnFailure();
        HostProcess.takeProperties(arguments);
        for (boolean distant : List.of(false, true)) {
            System.out.println(distant ? "through the proxy" : "directly");
            throughput(distant);
            latency(distant);
        }
        HostProcess.end();
    }

    private static MeasuredCluster start(Kind kind, int nodes, DistantDatabase database, boolean distant)
            throws IOException {
        return new MeasuredCluster(
                kind == Kind.MODULITH ? HostProcess.classPathWith("modulith") : System.getProperty("java.class.path"),
                kind,
                nodes,
                database.option(distant),
                "-XX:MaxHeapSize=256m");
    }

    private static void throughput(boolean distant) throws IOException, InterruptedException {
        try (DistantDatabase ofListener = new DistantDatabase();
                DistantDatabase ofPeers = new DistantDatabase();
                MeasuredCluster listener = start(Kind.LISTENER, 1, ofListener, distant);
                MeasuredCluster scheduler = start(Kind.DB_SCHEDULER, 1, ofPeers, distant);
                MeasuredCluster modulith = start(Kind.MODULITH, 1, ofPeers, distant)) {
            List<MeasuredCluster> all = List.of(listener, scheduler, modulith);
            List<Kind> kinds = List.of(Kind.LISTENER, Kind.DB_SCHEDULER, Kind.MODULITH);
            Figures figures = new Figures();
            for (int round = -WARM_UP; round < ROUNDS; round++) {
                for (int i = 0; i < all.size(); i++) {
                    int next = Math.floorMod(round + i, all.size());
                    (round < 0 ? new Figures() : figures)
                            .add(kinds.get(next).name(), all.get(next).ask(Command.ORDERS, ORDERS)[0]);
                }
            }
            for (Kind peer : List.of(Kind.DB_SCHEDULER, Kind.MODULITH)) {
                Figures.print(
                        "orders with their mails, ratio to " + peer,
                        Figures.ratio(figures.of(Kind.LISTENER.name()), figures.of(peer.name())));
            }
            if (distant) {
                Figures.print(
                        "round trips of each (target 3.5)",
                        ofListener.roundTripsOf(() -> listener.ask(Command.ORDERS, ORDERS)) / ORDERS);
            }
            double backlog = listener.ask(Command.BACKLOG, BACKLOG)[0];
            Figures.print("a backlog, events/s", backlog);
            Figures.print(
                    "a backlog, ratio to db-scheduler (target 2)",
                    backlog / scheduler.ask(Command.BACKLOG, BACKLOG)[0]);
        }
    }

    private static void latency(boolean distant) throws IOException {
        try (DistantDatabase database = new DistantDatabase();
                MeasuredCluster nodes = start(Kind.LISTENER, 2, database, distant)) {
            nodes.ask(Command.SEPARATE, 0);
            List<Double> events = new ArrayList<>();
            List<Double> calls = new ArrayList<>();
            for (int i = 0; i < SAMPLES; i++) {
                events.add(nodes.sum(Command.ONE_ORDER));
                calls.add(nodes.ask(Command.DURABLE_CALL, 0)[0]);
            }
            Figures.print(
                    "from the commit to the method on another node, in durable calls (target 3)",
                    Rounds.median(events.subList(SAMPLES / 2, SAMPLES))
                            / Rounds.median(calls.subList(SAMPLES / 2, SAMPLES)));
        }
    }
}
