package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.LimitedWarnings;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Counts and logs the casts that have not reached their child. */
public final class DroppedCasts {

    private final LimitedWarnings warnings;
    private final LongAdder count = new LongAdder();

    DroppedCasts(Time time) {
        this.warnings = new LimitedWarnings(LogText.logger(Messenger.class), time, 20, Duration.ofSeconds(10));
    }

    void add(String name, @Nullable Reply reply, @Nullable RuntimeException failure) {
        count.increment();
        RuntimeException cause = failure != null ? failure : Messenger.failureOf(name, reply);
        String what = cause instanceof InvalidMessageException
                ? "dropped an invalid message"
                : cause instanceof OutcomeUnknownException ? "may have dropped a cast" : "dropped a cast";
        warnings.warn(what + " to child '" + name + "': " + cause.getMessage());
    }

    public long count() {
        return count.sum();
    }

    public void summarize() {
        warnings.summarize();
    }

    public void summarizeNow() {
        warnings.summarizeNow();
    }
}
