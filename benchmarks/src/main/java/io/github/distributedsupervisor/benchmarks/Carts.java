package io.github.distributedsupervisor.benchmarks;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;

/** Durable entities that fall asleep after a second. */
interface Carts {

    /** The size of each state. Its bytes are random, so that the database cannot compress them. */
    int BYTES = Integer.getInteger("carts.bytes", 200);

    static byte[] content() {
        byte[] content = new byte[BYTES];
        ThreadLocalRandom.current().nextBytes(content);
        return content;
    }

    void awaitNodes(int nodes) throws InterruptedException;

    /** Changes a state. Completes with the id of the cart's process when that is stored. */
    CompletionStage<Long> add(int cart);

    default long addAndWait(int cart) {
        return add(cart).toCompletableFuture().join();
    }
}
