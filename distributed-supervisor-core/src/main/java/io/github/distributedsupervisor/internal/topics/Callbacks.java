package io.github.distributedsupervisor.internal.topics;

import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Calls the callbacks of one subscription, which goes on after a gap and after an exception. */
final class Callbacks implements Flow.Subscriber<Object> {

    private static final Logger LOG = LogText.logger(Callbacks.class);
    private static final long QUIET_MILLIS = 60_000;

    private final String topic;
    private final Consumer<Object> handlers;
    private final Time time;
    private @Nullable Long warnedAt;

    Callbacks(String topic, Consumer<Object> handlers, Time time) {
        this.topic = topic;
        this.handlers = handlers;
        this.time = time;
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(Object element) {
        try {
            handlers.accept(element);
        } catch (Throwable e) {
            report(e);
        }
    }

    @Override
    public void onError(Throwable failure) {
        LOG.error("a subscriber of the topic '{}' gets no more messages", topic, failure);
    }

    private void report(Throwable failure) {
        long now = time.millis();
        if (warnedAt == null || now - warnedAt >= QUIET_MILLIS) {
            warnedAt = now;
            LOG.warn(
                    "a subscriber of the topic '{}' has failed, and gets the next message. For a minute, its failures are"
                            + " shown only at the level DEBUG",
                    topic,
                    failure);
        } else {
            LOG.debug("a subscriber of the topic '{}' has failed", topic, failure);
        }
    }

    @Override
    public void onComplete() {}
}
