package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.benchmarks.DeliveryNode.Command;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures durable messages with a {@link DistantDatabase}: their round trips and throughput beside those of a release, and the latency of
 * calls during a newsletter. The argument is the folder in which {@code .ci/release} has left the jars of that release.
 */
public final class DeliveryBenchmark {

    private static final int WARM_UP = Integer.getInteger("warm-up", 8);
    private static final int ROUNDS = Integer.getInteger("rounds", 9);
    private static final int ORDERS = 300;
    private static final int MESSAGES = 1_600;
    private static final int CALLS = 1_500;

    private DeliveryBenchmark() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        HostProcess.endOnFailure();
        HostProcess.takeProperties(arguments);
        if (arguments.length == 0 || !Files.isDirectory(Path.of(arguments[0]))) {
            throw new IllegalArgumentException("give the folder of a release, such as .releases/129bf865");
        }
        String own = System.getProperty("java.class.path");
        try (DistantDatabase database = new DistantDatabase();
                MeasuredCluster now = start(own, database, "v0.6")) {
            try (DistantDatabase other = new DistantDatabase();
                    MeasuredCluster before = start(arguments[0] + "/*" + File.pathSeparator + own, other, "v0.4")) {
                throughput(now, before);
                roundTrips(before, other, ", before");
            }
            roundTrips(now, database, "");
            double alone = latency(now);
            now.ask(Command.NEWSLETTER, 20_000);
            Figures.print("p99 of calls, ms", alone);
            Figures.print("p99 of calls beside 20,000 slow mails, ratio (target 3)", latency(now) / alone);
        }
        HostProcess.end();
    }

    private static MeasuredCluster start(String classPath, DistantDatabase database, String defaults)
            throws IOException {
        return new MeasuredCluster(
                classPath,
                DeliveryNode.Kind.SUPERVISOR,
                1,
                database.option(true),
                // a release would find it in this jar
                "-Dspring.autoconfigure.exclude=io.github.distributedsupervisor.boot.autoconfigure.DurableListenerAutoConfiguration",
                "-Ddistributed-supervisor.defaults=" + defaults,
                "-Ddistributed-supervisor.cluster.name=delivery-" + defaults);
    }

    private static void throughput(MeasuredCluster now, MeasuredCluster before) throws IOException {
        Figures figures = new Figures();
        for (int round = -WARM_UP; round < ROUNDS; round++) {
            for (MeasuredCluster each : round % 2 == 0 ? List.of(now, before) : List.of(before, now)) {
                (round < 0 ? new Figures() : figures)
                        .add(each.equals(now) ? "now" : "before", each.ask(Command.SEND_TO_RUNNING, MESSAGES)[0]);
            }
        }
        Figures.print("messages/s to 100 running children", Rounds.median(figures.of("now")));
        Figures.print("messages/s, ratio (target 1)", Figures.ratio(figures.of("now"), figures.of("before")));
    }

    private static void roundTrips(MeasuredCluster node, DistantDatabase database, String build)
            throws IOException, InterruptedException {
        Figures.print(
                "round trips of 1,000 sends" + build,
                database.roundTripsOf(() -> node.ask(Command.SEND_TOGETHER, 1_000)));
        for (Command order : List.of(Command.ORDER, Command.ORDER_WITH_TRANSACTIONAL_RECEIVER)) {
            Figures.print(
                    "round trips of " + order + " (target 9)" + build,
                    database.roundTripsOf(() -> node.ask(order, ORDERS)) / ORDERS);
        }
    }

    private static double latency(MeasuredCluster node) throws IOException {
        List<Double> rounds = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            rounds.add(node.ask(Command.CALL, CALLS)[0]);
        }
        return Rounds.median(rounds);
    }
}
