package io.github.distributedsupervisor.internal.presence;

import io.github.distributedsupervisor.PresenceChange;
import io.github.distributedsupervisor.Watch;
import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The watch of a bean. It calls its listener for one change at a time, in the context of the thread that has begun it. */
final class ListenerWatch implements Watch, Flow.Subscriber<Supplier<List<PresenceChange>>> {

    private static final Logger LOG = LogText.logger(ListenerWatch.class);

    private final String text;
    private final Consumer<? super PresenceChange> listener;
    private final Executor threads;
    private final CallerContexts contexts;
    private final Map<String, String> context;
    private final BooleanSupplier supervisorIsClosed;
    private volatile Flow.@Nullable Subscription subscription;
    private volatile boolean closed;

    ListenerWatch(
            String text,
            Consumer<? super PresenceChange> listener,
            Executor threads,
            CallerContexts contexts,
            BooleanSupplier supervisorIsClosed) {
        this.text = text;
        this.listener = Objects.requireNonNull(listener, "listener");
        this.threads = threads;
        this.contexts = contexts;
        this.context = contexts.capture(text);
        this.supervisorIsClosed = supervisorIsClosed;
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        subscription = given;
        given.request(1);
    }

    @Override
    public void onNext(Supplier<List<PresenceChange>> changes) {
        threads.execute(() -> {
            try {
                changes.get().forEach(this::tell);
            } catch (Throwable e) {
                FatalError.survived(LOG, "choosing the changes for the watch of '" + text + "'", e);
            }
            Objects.requireNonNull(subscription).request(1);
        });
    }

    private void tell(PresenceChange change) {
        if (closed || supervisorIsClosed.getAsBoolean()) {
            return;
        }
        Runnable leave = () -> {};
        try {
            leave = contexts.restore(context);
            listener.accept(change);
        } catch (Throwable e) {
            LOG.warn(
                    "the listener of the watch of '{}' has failed for '{}', and gets the next change",
                    text,
                    change.name(),
                    e);
        } finally {
            leave.run();
        }
    }

    @Override
    public void onError(Throwable failure) {} // the changes never end

    @Override
    public void onComplete() {}

    @Override
    public void close() {
        closed = true;
        Objects.requireNonNull(subscription).cancel();
    }

    @Override
    public String toString() {
        return "Watch[" + text + "]";
    }
}
