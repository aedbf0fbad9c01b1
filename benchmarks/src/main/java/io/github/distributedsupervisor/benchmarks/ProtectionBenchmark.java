package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.benchmarks.ProtectionNode.Command;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Measures what TLS and the caller's context cost a remote call and a start. A cluster of two processes with the defaults
 * takes turns with one that lacks TLS, and with one that lacks the context.
 */
public final class ProtectionBenchmark {

    private static final int WARM_UP = Integer.getInteger("warm-up", 8);
    private static final int ROUNDS = Integer.getInteger("rounds", 9);
    private static final int STARTS = Integer.getInteger("starts", 5);
    private static final String FIRST = "seconds to start the first node";
    private static final String SECOND = "seconds to start the second node";
    private static final List<Load> LOADS = List.of(
            new Load("worker calls/s, one caller", Command.WORKER, 1),
            new Load("worker calls/s, 16 callers", Command.WORKER, 16),
            new Load("worker calls/s with 100 KB", Command.LARGE, 1),
            new Load("entity calls/s, one caller", Command.ENTITY, 1),
            new Load("entity calls/s, 16 callers", Command.ENTITY, 16));

    private record Load(String name, Command command, int callers) {}

    private record Variant(String name, String setting, Figures figures) {}

    private ProtectionBenchmark() {}

    public static void main(String[] arguments) throws IOException {
        HostProcess.endOnFailure();
        HostProcess.takeProperties(arguments);
        List<Variant> variants = List.of(
                new Variant("the defaults", "enabled=true", new Figures()),
                new Variant("no TLS", "cluster.ssl.enabled=false", new Figures()),
                new Variant("no context", "propagate-except=all", new Figures()));
        measureStarts(variants);
        measureCalls(variants);
        Figures own = variants.get(0).figures();
        for (String name : own.names()) {
            Figures.print(name, Rounds.median(own.of(name)));
            for (Variant other : variants.subList(1, variants.size())) {
                Figures.print(
                        name + ", ratio to " + other.name(),
                        Figures.ratio(own.of(name), other.figures().of(name)));
            }
        }
        HostProcess.end();
    }

    private static MeasuredCluster start(Variant variant) throws IOException {
        return new MeasuredCluster(
                System.getProperty("java.class.path"),
                ProtectionNode.Kind.SUPERVISOR,
                2,
                "-Ddistributed-supervisor." + variant.setting(),
                "-Ddistributed-supervisor.cluster.interface=127.0.0.1",
                "-Ddistributed-supervisor.cluster.name=" + UUID.randomUUID());
    }

    private static void measureStarts(List<Variant> variants) throws IOException {
        for (int round = 0; round < STARTS; round++) {
            for (int i = 0; i < variants.size(); i++) {
                Variant variant = variants.get((round + i) % variants.size());
                try (MeasuredCluster cluster = start(variant)) {
                    List<double[]> seconds = cluster.askAll(Command.START, 0);
                    variant.figures().add(FIRST, seconds.get(0)[0]);
                    variant.figures().add(SECOND, seconds.get(1)[0]);
                }
            }
        }
    }

    private static void measureCalls(List<Variant> variants) throws IOException {
        List<MeasuredCluster> clusters = new ArrayList<>();
        for (Variant variant : variants) {
            clusters.add(start(variant));
        }
        for (int round = -WARM_UP; round < ROUNDS; round++) {
            for (Load load : LOADS) {
                for (int i = 0; i < variants.size(); i++) {
                    int next = Math.floorMod(round + i, variants.size());
                    double rate = clusters.get(next).ask(load.command(), load.callers())[0];
                    if (round >= 0) {
                        variants.get(next).figures().add(load.name(), rate);
                    }
                }
            }
        }
    }
}
