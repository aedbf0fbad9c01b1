package io.github.distributedsupervisor.internal.turn.hosting;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.internal.bridge.Transaction;
import java.util.concurrent.CompletableFuture;

/**
 * The record of a transactional child while nobody else may change it. Another change would get the same revision, and
 * overwrite the commit. The hold ends with one of the last three methods. Any thread.
 */
public interface HeldRecord {

    /** Writes the record with this change in the transaction. Returns false when the row is no longer this instance's. Blocks. */
    boolean write(ChildChange change, Transaction transaction);

    /** The written record counts from now on. Completes when answers may leave. */
    CompletableFuture<Checkpoint> committed();

    /** The record is as before. */
    void release();

    /** Nothing more is written for this instance, which is stopped. The next one is taken from the row. */
    void giveUp();
}
