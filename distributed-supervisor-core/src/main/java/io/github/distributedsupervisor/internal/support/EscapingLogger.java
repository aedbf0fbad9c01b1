package io.github.distributedsupervisor.internal.support;

import java.io.Serial;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.AbstractLogger;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.spi.LocationAwareLogger;

/** Passes each line through {@link LogText}, so that no caller can forget to. Any thread. */
final class EscapingLogger extends LegacyAbstractLogger {

    @Serial
    private static final long serialVersionUID = 1L;

    private final transient Logger target;

    EscapingLogger(Logger target) {
        this.target = target;
        this.name = target.getName();
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level,
            @Nullable Marker marker,
            String pattern,
            @Nullable Object @Nullable [] arguments,
            @Nullable Throwable thrown) {
        // an exception that is the only argument can arrive among the arguments
        Throwable given = thrown != null ? thrown : MessageFormatter.getThrowableCandidate(arguments);
        Throwable cause = given == null ? null : LogText.of(given);
        String line = LogText.of(MessageFormatter.basicArrayFormat(pattern, arguments));
        if (target instanceof LocationAwareLogger aware) {
            aware.log(marker, getFullyQualifiedCallerName(), level.toInt(), line, null, cause);
        } else {
            target.atLevel(level).setCause(cause).log(line);
        }
    }

    /** The log names the caller of this class as the origin of a line. */
    @Override
    protected String getFullyQualifiedCallerName() {
        return AbstractLogger.class.getName();
    }

    @Override
    public boolean isTraceEnabled() {
        return target.isTraceEnabled();
    }

    @Override
    public boolean isDebugEnabled() {
        return target.isDebugEnabled();
    }

    @Override
    public boolean isInfoEnabled() {
        return target.isInfoEnabled();
    }

    @Override
    public boolean isWarnEnabled() {
        return target.isWarnEnabled();
    }

    @Override
    public boolean isErrorEnabled() {
        return target.isErrorEnabled();
    }
}
