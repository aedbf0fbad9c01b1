package io.github.distributedsupervisor.benchmarks;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;

/** What runs in a process that {@link CompareBenchmark} measures. */
interface Contestant {

    /** How many objects of each process get the calls of a round. */
    int OBJECTS = 16;

    /** Waits until the cluster has this many nodes that take work. */
    void awaitNodes(int nodes) throws Exception;

    /**
     * Prepares the calls of a round. Each sends a {@link Quote} to one of the {@link #OBJECTS}, which sends it back.
     *
     * @param remote whether the objects are in another process
     */
    LongFunction<CompletionStage<?>> calls(boolean remote) throws Exception;

    /** The same calls for a thread that waits for each answer. */
    default LongConsumer blocking(LongFunction<CompletionStage<?>> calls, boolean remote) {
        return number -> calls.apply(number).toCompletableFuture().join();
    }

    /** Starts new objects, and returns when other nodes know of each. */
    void start(List<String> names) throws Exception;
}
