package io.github.distributedsupervisor.benchmarks;

import java.io.IOException;
import java.util.List;

/** Compares a stream between two processes with Pekko's {@code SourceRef}, and measures calls beside it. */
public final class StreamBenchmark {

    private static final List<String> NAMES =
            List.of("elements/s", "call alone, median us", "call beside the stream, median us");
    private static final String PEKKO = ", Pekko";

    private StreamBenchmark() {}

    public static void main(String[] arguments) throws IOException {
        HostProcess.endOnFailure();
        String classPath = System.getProperty("java.class.path");
        Figures figures = new Figures();
        try (MeasuredCluster own = new MeasuredCluster(classPath, MeasuredNode.Kind.SUPERVISOR, 2);
                MeasuredCluster pekko = new MeasuredCluster(classPath, MeasuredNode.Kind.PEKKO, 2)) {
            for (int round = -20; round < 11; round++) {
                double[] ofOwn = own.ask(MeasuredNode.Command.STREAM, 0);
                double[] ofPekko = pekko.ask(MeasuredNode.Command.STREAM, 0);
                for (int i = 0; round >= 0 && i < NAMES.size(); i++) {
                    figures.add(NAMES.get(i), ofOwn[i]);
                    figures.add(NAMES.get(i) + PEKKO, ofPekko[i]);
                }
            }
        }
        figures.names().forEach(name -> Figures.print(name, Rounds.median(figures.of(name))));
        Figures.print(
                "elements/s to Pekko (target: at least 2)",
                Figures.ratio(figures.of(NAMES.get(0)), figures.of(NAMES.get(0) + PEKKO)));
        Figures.print(
                "call beside the stream to alone (target: at most 2)",
                Figures.ratio(figures.of(NAMES.get(2)), figures.of(NAMES.get(1))));
    }
}
