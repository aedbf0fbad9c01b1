package io.github.distributedsupervisor.boot.internal.setup.diagnostics;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Explains that another process has opened the H2 database file. This exception is at the end of a long chain of
 * causes.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class DatabaseFileInUseFailureAnalyzer implements FailureAnalyzer {

    private static final int DATABASE_ALREADY_OPEN = 90_020;

    @Override
    public @Nullable FailureAnalysis analyze(Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof SQLException cause && cause.getErrorCode() == DATABASE_ALREADY_OPEN) {
                return new FailureAnalysis(
                        "Another process uses the database file of this application: " + cause.getMessage(),
                        "Add ;AUTO_SERVER=TRUE to spring.datasource.url on all nodes, so that they share the file. Or end"
                                + " the other process.",
                        cause);
            }
        }
        return null;
    }
}
