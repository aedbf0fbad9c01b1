package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.benchmarks.TopicNode.Command;
import io.github.distributedsupervisor.benchmarks.TopicNode.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares topics with those of Pekko's typed API, on two processes each. It measures how many messages the subscribers of one
 * topic get each second, and the heap of 10,000 topics that have a subscriber in each process.
 *
 * <p>{@code --quick} runs one round with 1,000 topics, which only shows that everything runs. {@code --heap} measures only the heap.
 */
public final class TopicsBenchmark {

    private static final int NODES = 2;
    private static final List<Integer> SUBSCRIBERS_OF_A_NODE = List.of(1, 50, 500);

    private TopicsBenchmark() {}

    /** Prints a line for each figure. */
    public static void main(String[] arguments) throws IOException {
        HostProcess.endOnFailure();
        boolean quick = List.of(arguments).contains("--quick");
        String classPath = System.getProperty("java.class.path");
        try (MeasuredCluster own = new MeasuredCluster(classPath, Kind.SUPERVISOR, NODES);
                MeasuredCluster pekko = new MeasuredCluster(classPath, Kind.PEKKO, NODES)) {
            int present = 0;
            for (int subscribers : List.of(arguments).contains("--heap") ? List.<Integer>of() : SUBSCRIBERS_OF_A_NODE) {
                for (MeasuredCluster cluster : List.of(own, pekko)) {
                    cluster.askAll(Command.SUBSCRIBE, subscribers - present);
                    cluster.ask(Command.PROBE, 0);
                }
                fanOut(own, pekko, NODES * subscribers, present == 0 ? 15 : 3, quick);
                present = subscribers;
            }
            int topics = quick ? 1_000 : 10_000;
            Figures.print("heap bytes for a topic in each process", heapOfATopic(own, topics));
            Figures.print("heap bytes for a topic in each process, Pekko", heapOfATopic(pekko, topics));
        }
        HostProcess.end();
    }

    private static void fanOut(MeasuredCluster own, MeasuredCluster pekko, int subscribers, int warmUps, boolean quick)
            throws IOException {
        List<Double> ofOwn = new ArrayList<>();
        List<Double> ofPekko = new ArrayList<>();
        for (int round = quick ? -2 : -warmUps; round < (quick ? 1 : 11); round++) {
            double one = own.ask(Command.PUBLISH, 0)[0] * subscribers;
            double other = pekko.ask(Command.PUBLISH, 0)[0] * subscribers;
            if (round >= 0) {
                ofOwn.add(one);
                ofPekko.add(other);
            }
        }
        String name = "deliveries/s to " + subscribers + " subscribers";
        Figures.print(name, Rounds.median(ofOwn));
        Figures.print(name + ", Pekko", Rounds.median(ofPekko));
        Figures.print(name + ", times Pekko (the goal is 2)", Figures.ratio(ofOwn, ofPekko));
    }

    private static double heapOfATopic(MeasuredCluster cluster, int topics) throws IOException {
        double before = cluster.sum(Command.HEAP);
        cluster.askAll(Command.OPEN_TOPICS, topics);
        cluster.sum(Command.HEAP); // Pekko subscribes in the background
        return (cluster.sum(Command.HEAP) - before) / NODES / topics;
    }
}
