package io.github.distributedsupervisor.internal.streams;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.turn.work.BackgroundWork;
import io.github.distributedsupervisor.internal.turn.work.Invoker;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A call of a {@link Cancellable} method, on the node of its child. */
final class ServedCall implements Served {

    private volatile @Nullable Running running;
    private volatile boolean cancelled;
    /** A call that may be repeated can be here more than once. Guarded by its entry in {@link Hosting}. */
    private int messages;

    private record Running(BackgroundWork work, CompletableFuture<?> source, CompletableFuture<@Nullable Object> answer)
            implements BackgroundWork.Activity {

        void ended(@Nullable Object value, @Nullable Throwable failure) {
            work.remove(this);
            if (failure == null) {
                answer.complete(value);
            } else {
                // callers may share a future, and the cancellation by one of them is no crash
                answer.completeExceptionally(source.isCancelled() ? Served.cancelled() : failure);
            }
        }

        @Override
        public void instanceStopped(StopReason reason) {
            // the caller is told as for any open answer
        }

        @Override
        public void cancelSource() {
            answer.completeExceptionally(Served.cancelled());
            source.cancel(true);
        }
    }

    ServedCall arrived() {
        messages++;
        return this;
    }

    /** Returns null after the last reply. */
    @Nullable
    ServedCall replied() {
        return --messages == 0 ? null : this;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the child awaits it
    public @Nullable Object invoke(Envelope envelope, Object call, Child child, BackgroundWork work) throws Throwable {
        Object result = Invoker.PLAIN.invoke(envelope, call, child, work);
        if (!(result instanceof CompletionStage<?> stage)) {
            return result;
        }
        Running begun = new Running(work, stage.toCompletableFuture(), new CompletableFuture<>());
        running = begun;
        work.add(begun);
        var unused = begun.source().whenCompleteAsync(begun::ended, Runnable::run);
        if (cancelled) {
            begun.cancelSource();
        }
        return begun.answer();
    }

    @Override
    public void cancel() {
        cancelled = true;
        Running known = running;
        if (known != null) {
            known.work().cancel(known);
        }
    }
}
