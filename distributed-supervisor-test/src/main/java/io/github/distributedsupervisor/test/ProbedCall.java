package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.streams.MethodCall;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** A call of a child that runs without a cluster. The child reacts to a request or a cancellation before that returns. */
record ProbedCall(ProbedTarget target, Object message, List<Class<?>> declared) implements MethodCall {

    @Override
    public String child() {
        return target.name();
    }

    @Override
    public CompletableFuture<@Nullable Object> send(
            Envelope.Kind kind, Map<String, String> headers, @Nullable CompletableFuture<?> end) {
        return target.ask(kind, message, declared, headers);
    }

    @Override
    public Exception failureOf(Reply reply) {
        return target.failureOf(reply, declared);
    }

    @Override
    public CompletableFuture<@Nullable Object> sendCancellable() {
        ProbedTarget.Serving serving = target.serving();
        CompletableFuture<@Nullable Object> sent = serving.streams().cancellable(this);
        CompletableFuture<@Nullable Object> answer = sent.copy();
        var unused = answer.whenCompleteAsync(
                (value, failure) -> {
                    sent.cancel(true);
                    serving.runAll().run();
                },
                Runnable::run);
        return answer;
    }

    @Override
    public Flow.Publisher<Object> publisher() {
        return subscriber -> {
            ProbedTarget.Serving serving = target.serving();
            serving.streams().publisher(this).subscribe(new Prompt(subscriber, serving.runAll()));
            serving.runAll().run();
        };
    }

    private record Prompt(Flow.Subscriber<? super Object> subscriber, Runnable runAll)
            implements Flow.Subscriber<Object> {

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscriber.onSubscribe(new Flow.Subscription() {
                @Override
                public void request(long count) {
                    subscription.request(count);
                    runAll.run();
                }

                @Override
                public void cancel() {
                    subscription.cancel();
                    runAll.run();
                }
            });
        }

        @Override
        public void onNext(Object element) {
            subscriber.onNext(element);
        }

        @Override
        public void onError(Throwable failure) {
            subscriber.onError(failure);
        }

        @Override
        public void onComplete() {
            subscriber.onComplete();
        }
    }
}
