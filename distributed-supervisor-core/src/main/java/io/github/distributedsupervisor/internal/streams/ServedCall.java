package io.github.distributedsupervisor.internal.streams;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.child.BackgroundWork;
import io.github.distributedsupervisor.internal.child.Envelope;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A call of a {@link Cancellable} method, on the node of its child. */
final class ServedCall implements Served, BackgroundWork.Activity {

    private final CompletableFuture<@Nullable Object> answer = new CompletableFuture<>();
    private volatile @Nullable Running running;
    private volatile boolean cancelled;

    private record Running(BackgroundWork work, CompletableFuture<?> source) {}

    @Override
    public @Nullable Object invoke(Envelope envelope, Object call, Child child, BackgroundWork work) throws Throwable {
        Object result = PLAIN.invoke(envelope, call, child, work);
        if (!(result instanceof CompletionStage<?> stage)) {
            return result;
        }
        CompletableFuture<?> source = stage.toCompletableFuture();
        running = new Running(work, source);
        work.add(this);
        var unused = source.whenCompleteAsync(
                (value, failure) -> {
                    work.remove(this);
                    if (failure == null) {
                        answer.complete(value);
                    } else {
                        // callers may share a future, and the cancellation by one of them is no crash
                        answer.completeExceptionally(source.isCancelled() ? Served.cancelled() : failure);
                    }
                },
                Runnable::run);
        if (cancelled) {
            cancelSource();
        }
        return answer;
    }

    @Override
    public void cancel() {
        cancelled = true;
        Running known = running;
        if (known != null && !known.source().isDone()) {
            known.work().cancel(this);
        }
    }

    @Override
    public void instanceStopped(StopReason reason) {
        cancelled = true; // the caller is told as for any open answer
    }

    @Override
    public void cancelSource() {
        answer.completeExceptionally(Served.cancelled());
        Objects.requireNonNull(running).source().cancel(true);
    }
}
