package io.github.distributedsupervisor.boot.internal.setup.diagnostics;

import io.github.distributedsupervisor.exception.DifferentSettingsException;
import java.util.stream.Collectors;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains which settings of this node differ from those of the other nodes. */
final class DifferentSettingsFailureAnalyzer extends AbstractFailureAnalyzer<DifferentSettingsException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, DifferentSettingsException cause) {
        String differences = cause.differences().stream()
                .map(each -> "\n\t" + each.setting() + ": " + each.here() + " here, " + each.there() + " there")
                .collect(Collectors.joining());
        return new FailureAnalysis(
                "This node cannot join the others, because the node '" + cause.node() + "' has other settings:"
                        + differences,
                "Give all nodes the same properties 'distributed-supervisor.*', and MessageCodec and PlacementStrategy"
                        + " beans of the same classes. A rolling restart cannot change these settings: stop all nodes,"
                        + " then start them with the new values. Without a store, children lose their state then"
                        + " (docs/operations/deployments.md, 'Settings that all nodes share').",
                cause);
    }
}
