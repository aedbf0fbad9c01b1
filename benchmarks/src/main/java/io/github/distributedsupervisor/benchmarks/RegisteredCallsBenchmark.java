package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.benchmarks.MeasuredNode.Command;
import io.github.distributedsupervisor.benchmarks.MeasuredNode.Kind;
import java.io.IOException;
import java.util.List;

/**
 * Compares calls to registered objects in another process with those to Pekko's actors, on two processes each.
 *
 * <p>{@code --quick} runs one round, which only shows that everything runs.
 */
public final class RegisteredCallsBenchmark {

    private static final List<String> FIGURES = List.of("calls/s", "median of a single call, us");
    private static final int REMOTE = 1;

    private RegisteredCallsBenchmark() {}

    /** Prints a line for each figure. */
    public static void main(String[] arguments) throws IOException {
        HostProcess.endOnFailure();
        boolean quick = List.of(arguments).contains("--quick");
        String classPath = System.getProperty("java.class.path");
        Figures ofOwn = new Figures();
        Figures ofPekko = new Figures();
        try (MeasuredCluster own = new MeasuredCluster(classPath, Kind.REGISTERED_OBJECTS, 2);
                MeasuredCluster pekko = new MeasuredCluster(classPath, Kind.PEKKO_REGISTERED_ACTORS, 2)) {
            for (int round = quick ? -1 : -25; round < (quick ? 1 : 11); round++) {
                double[] one = own.ask(Command.CALL, REMOTE);
                double[] other = pekko.ask(Command.CALL, REMOTE);
                for (int i = 0; round >= 0 && i < FIGURES.size(); i++) {
                    ofOwn.add(FIGURES.get(i), one[i]);
                    ofPekko.add(FIGURES.get(i), other[i]);
                }
            }
        }
        for (String name : FIGURES) {
            Figures.print(name, Rounds.median(ofOwn.of(name)));
            Figures.print(name + ", Pekko", Rounds.median(ofPekko.of(name)));
            Figures.print(name + ", times Pekko", Figures.ratio(ofOwn.of(name), ofPekko.of(name)));
        }
        HostProcess.end();
    }
}
