package io.github.distributedsupervisor;

/** A publisher or future whose results a child receives through {@link ChildContext}. */
public interface Consumption {

    /** Cancels the source. When the child itself calls this, none of its handlers runs again. Idempotent. */
    void cancel();
}
