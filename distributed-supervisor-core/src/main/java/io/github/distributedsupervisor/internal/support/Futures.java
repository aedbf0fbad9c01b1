package io.github.distributedsupervisor.internal.support;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Connects the futures of other libraries with those of this one. */
public final class Futures {

    private Futures() {}

    /** Starts a request and copies its answer to a plain future, which can time out without an effect on Hazelcast. */
    public static <T> CompletableFuture<T> answerOf(Supplier<? extends CompletionStage<? extends T>> request) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        CompletionStage<? extends T> stage;
        try {
            stage = request.get();
        } catch (RuntimeException e) {
            stage = CompletableFuture.failedStage(e);
        }
        passOn(stage, answer);
        return answer;
    }

    /** Ends a future like a stage, on the thread that ends the stage. */
    public static <T> void passOn(CompletionStage<? extends T> stage, CompletableFuture<T> answer) {
        stage.whenCompleteAsync(
                (value, failure) -> {
                    if (failure == null) {
                        answer.complete(value);
                    } else {
                        answer.completeExceptionally(failure);
                    }
                },
                Runnable::run);
    }
}
