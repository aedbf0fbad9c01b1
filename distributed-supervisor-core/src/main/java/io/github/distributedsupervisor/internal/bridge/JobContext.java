package io.github.distributedsupervisor.internal.bridge;

/** What the {@code ChildContext} of a node also tells the child of a job. */
public interface JobContext {

    /** When the child has come here from a lost host, in epoch millis; 0 if it has not. */
    long failedOverAt();
}
