package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.streams.MethodCall;
import io.github.distributedsupervisor.test.internal.probe.TestThread;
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
        ProbedLife life = target.life();
        CompletableFuture<@Nullable Object> sent = life.streams.cancellable(this);
        CompletableFuture<@Nullable Object> answer = sent.copy();
        var unused = answer.whenCompleteAsync(
                (value, failure) -> {
                    sent.cancel(true);
                    life.thread.runAll();
                },
                Runnable::run);
        return answer;
    }

    @Override
    public Flow.Publisher<Object> publisher() {
        return subscriber -> {
            ProbedLife life = target.life();
            life.streams.publisher(this).subscribe(new Prompt(subscriber, life.thread));
            life.thread.runAll();
        };
    }

    private record Prompt(Flow.Subscriber<? super Object> subscriber, TestThread thread)
            implements Flow.Subscriber<Object> {

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscriber.onSubscribe(new Flow.Subscription() {
                @Override
                public void request(long count) {
                    subscription.request(count);
                    thread.runAll();
                }

                @Override
                public void cancel() {
                    subscription.cancel();
                    thread.runAll();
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
