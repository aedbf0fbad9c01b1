package io.github.distributedsupervisor.benchmarks;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** A library that {@link PekkoBenchmark} measures, on two processes. */
interface Contestant {

    /** How many objects of each process are called. */
    int OBJECTS = 16;

    /**
     * Sends a {@link Quote} to one of the {@link #OBJECTS}, which sends it back.
     *
     * @param remote whether the object is in the other process
     * @param number selects the object, and is part of the quote
     */
    CompletionStage<?> call(boolean remote, long number);

    /** Sends a {@link Quote} to the object with this name. */
    CompletionStage<?> call(String name);

    /** Starts new objects. */
    void start(List<String> names) throws Exception;
}
