package io.github.distributedsupervisor.boot.internal.setup.diagnostics;

import io.github.distributedsupervisor.exception.InvalidArgumentException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains that the application starts a child with an argument that cannot be sent to other nodes. */
public final class InvalidArgumentFailureAnalyzer extends AbstractFailureAnalyzer<InvalidArgumentException> {

    public static final String ACTION =
            "Use values, collections and records of the application's packages as arguments. To use classes of another"
                    + " package of yours, add it to distributed-supervisor.message-packages.";

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, InvalidArgumentException cause) {
        return new FailureAnalysis("A child cannot be started: " + cause.getMessage(), ACTION, cause);
    }
}
