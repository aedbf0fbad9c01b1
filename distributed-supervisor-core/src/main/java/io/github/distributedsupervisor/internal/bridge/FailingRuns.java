package io.github.distributedsupervisor.internal.bridge;

import java.time.Duration;
import java.util.Map;

/** Lets the meters treat a reminder that keeps failing like a message that does. */
public interface FailingRuns {

    /** For how long the oldest run on this node has been due that waits for its retry, by the type of its child. */
    Map<String, Duration> agesOfFailingRuns();
}
