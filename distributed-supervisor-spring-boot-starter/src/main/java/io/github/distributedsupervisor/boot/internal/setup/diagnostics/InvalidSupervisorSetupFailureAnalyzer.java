package io.github.distributedsupervisor.boot.internal.setup.diagnostics;

import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/** Prints the message and the action instead of a stack trace. */
@Order(Ordered.HIGHEST_PRECEDENCE) // before the analyzers of its causes, which say less
public final class InvalidSupervisorSetupFailureAnalyzer
        extends AbstractFailureAnalyzer<InvalidSupervisorSetupException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, InvalidSupervisorSetupException cause) {
        return new FailureAnalysis(String.valueOf(cause.getMessage()), cause.action(), cause);
    }
}
