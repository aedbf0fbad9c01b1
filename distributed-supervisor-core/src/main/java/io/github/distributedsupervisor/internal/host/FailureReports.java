package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.RetryRules;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.EventDispatcher;
import io.github.distributedsupervisor.internal.support.GroupedWarnings;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.operations.FailedMessage;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Tells the log and the listeners of failed work whose child goes on. Any thread. */
public final class FailureReports {

    /** Ids, addresses and other quoted or numbered details, in which equal failures differ. */
    private static final Pattern DETAILS = Pattern.compile("'[^']*'|(?<=Exception|Error):.*", Pattern.DOTALL);

    /** The first frame alone would be the same for each use of a helper such as {@code Assert.isTrue}. */
    private static final int FRAMES_OF_PLACE = 2;

    private final Logger log;
    private final Set<Object> mistakes = ConcurrentHashMap.newKeySet();
    private final GroupedWarnings warnings;
    private final EventDispatcher events;

    public FailureReports(Logger log, Time time, EventDispatcher events) {
        this.warnings = new GroupedWarnings(log, time);
        this.log = log;
        this.events = events;
    }

    public void failed(FailedMessage message) {
        failed(message, null);
    }

    void failed(FailedMessage message, @Nullable Throwable unexpected) {
        failed(message, "message " + message.id() + " to child '" + message.receiver() + "'", unexpected);
    }

    void eventFailed(FailedMessage event, @Nullable Throwable unexpected) {
        failed(event, "event " + event.id() + " of the " + CurrentChild.describeListener(event.receiver()), unexpected);
    }

    private void failed(FailedMessage message, String subject, @Nullable Throwable unexpected) {
        String next = switch (message.status()) {
            case RETRYING -> "is going to be retried: ";
            case DEAD_LETTER -> "is a dead letter until an operator retries or discards it: ";
            case REFUSED -> "is refused and set aside: ";
        };
        String cause = DETAILS.matcher(RetryRules.withoutCount(message.cause())).replaceAll("");
        warnings.warn(
                List.of(
                        MessageTable.typeOf(message.receiver()),
                        message.method(),
                        message.status(),
                        cause,
                        placeOf(unexpected)),
                subject + ", for " + message.method() + ", " + next + message.cause(),
                unexpected);
        if (message.status() != FailedMessage.Status.RETRYING) {
            events.dispatch(listener -> listener.messageSetAside(message));
        }
    }

    /** Logs one stack trace for each place that throws. Runs user code. */
    public void crashed(String receiver, String text, Throwable thrown) {
        warnings.warn(List.of(MessageTable.typeOf(receiver), thrown.getClass(), placeOf(thrown)), text, thrown);
    }

    private static List<StackTraceElement> placeOf(@Nullable Throwable thrown) {
        return thrown == null
                ? List.of()
                : Stream.of(thrown.getStackTrace()).limit(FRAMES_OF_PLACE).toList();
    }

    void failedToStartAgain(String child, String type, ChildFailure failure) {
        warnings.warn(
                List.of(type, failure.type()),
                "child '" + child + "' failed to start again: " + failure.summary()
                        + ". The delay before its next start grows. To end the wait, restart the child in the console once the"
                        + " cause is gone, or stop this node if the other nodes work",
                null);
    }

    void warnOnce(Object kind, String text) {
        if (mistakes.add(kind)) {
            log.warn("{}. This is logged only once", text);
        }
    }

    void summarize() {
        warnings.summarize();
    }

    void summarizeNow() {
        warnings.summarizeNow();
    }
}
