package io.github.distributedsupervisor.benchmarks;

import java.util.List;

/** Work after a commit, as one contestant of {@link WorkBenchmark} does it. */
interface Outbox {

    enum Task {
        BOOKING_BY_MESSAGE,
        BOOKING,
        BOOKING_IN_BATCH,
        MAIL,
        /** In order for each key. */
        ORDERED_MAIL,
        /** Raises the balance of the account with this key, in order. */
        CREDIT
    }

    /** Runs in the sender's transaction. */
    void send(Task task, String key);

    default void sendAll(Task task, List<String> keys) {
        keys.forEach(key -> send(task, key));
    }

    void setPaused(Task task, boolean paused);

    /** Returns the text after {@code FROM} of a query for the tasks that are not finished. */
    String unfinished();

    /** Runs between the rounds. */
    default void clean() {}
}
