package io.github.distributedsupervisor.internal.child;

import java.util.concurrent.Executor;

/** A child that reads its durable messages by itself, and not one for each turn. Called on its thread. */
public interface QueueOwner {

    /** Called before {@code onStart}. */
    void attach(ProcessServices services, ProcessOwner host, Executor threads);

    /** There may be new messages. Must not block. */
    void hinted();
}
