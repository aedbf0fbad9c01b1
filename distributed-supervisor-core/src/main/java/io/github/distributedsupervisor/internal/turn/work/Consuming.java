package io.github.distributedsupervisor.internal.turn.work;

import io.github.distributedsupervisor.Consumption;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.support.FailureText;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Hands the signals of a publisher to a child, on the child's thread. Asks for more only as the child takes them. */
public final class Consuming<T> implements Flow.Subscriber<T>, Consumption, BackgroundWork.Activity {

    private static final int AHEAD = 32;

    private final BackgroundWork work;
    private final Handlers<T> handlers;
    private final int origin;
    private final Map<String, String> context;
    private final Queue<Runnable> signals = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicBoolean submitted = new AtomicBoolean();
    private final AtomicReference<Flow.@Nullable Subscription> source = new AtomicReference<>();
    private volatile boolean ended;

    public record Handlers<T>(Consumer<? super T> onNext, Consumer<Throwable> onError, Runnable onComplete) {
        public Handlers {
            Objects.requireNonNull(onNext, "onNext");
            Objects.requireNonNull(onError, "onError");
            Objects.requireNonNull(onComplete, "onComplete");
        }
    }

    private Consuming(BackgroundWork work, Handlers<T> handlers) {
        this.work = work;
        this.handlers = handlers;
        this.origin = work.step();
        this.context = work.contexts().capture(work.name());
    }

    /** On the child's thread. */
    public static <T> Consumption begin(BackgroundWork work, Flow.Publisher<T> publisher, Handlers<T> handlers) {
        Objects.requireNonNull(publisher, "source");
        Consuming<T> consuming = new Consuming<>(work, handlers);
        work.add(consuming);
        try {
            publisher.subscribe(consuming);
        } catch (RuntimeException e) {
            consuming.onError(e);
        }
        return consuming;
    }

    /** The result of a future as one element. Only for this class, which has demand from the start and accepts null. */
    public static <T> Flow.Publisher<T> publisherOf(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        return subscriber -> {
            subscriber.onSubscribe(new Flow.Subscription() {
                @Override
                public void request(long count) {}

                @Override
                public void cancel() {
                    future.cancel(true);
                }
            });
            var unused = future.whenCompleteAsync(
                    (value, failure) -> {
                        if (failure == null) {
                            subscriber.onNext(value);
                            subscriber.onComplete();
                        } else {
                            subscriber.onError(FailureText.unwrapped(failure));
                        }
                    },
                    Runnable::run);
        };
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        if (!source.compareAndSet(null, subscription)) {
            subscription.cancel();
        } else if (ended) {
            cancelSource();
        } else {
            subscription.request(AHEAD);
        }
    }

    @Override
    public void onNext(T element) {
        if (source.get() == null) {
            return;
        }
        if (waiting.incrementAndGet() > AHEAD) {
            cancelSource();
            onError(new IllegalStateException(
                    "a publisher has sent more elements than child '" + work.name() + "' has requested"));
            return;
        }
        signal(() -> {
            handlers.onNext().accept(element);
            waiting.decrementAndGet();
            Flow.Subscription subscription = source.get();
            if (subscription != null) {
                subscription.request(1);
            }
        });
    }

    @Override
    public void onError(Throwable failure) {
        last(() -> handlers.onError().accept(failure));
    }

    @Override
    public void onComplete() {
        last(handlers.onComplete());
    }

    private void last(Runnable handler) {
        source.set(null);
        signal(() -> {
            ended = true;
            work.remove(this);
            handler.run();
        });
    }

    private void signal(Runnable signal) {
        if (!ended) {
            signals.add(signal);
            submit();
        }
    }

    private void submit() {
        if (!ended && !signals.isEmpty() && submitted.compareAndSet(false, true)) {
            work.submit(origin, this::handleNext);
        }
    }

    private void handleNext() {
        Runnable signal = signals.poll();
        if (signal != null && !ended) {
            Runnable leaveContext = work.contexts().restore(context);
            try {
                signal.run();
            } finally {
                leaveContext.run();
            }
            work.stateMayHaveChanged();
        }
        submitted.set(false);
        submit();
    }

    @Override
    public void cancel() {
        if (ended) {
            return;
        }
        ended = true;
        signals.clear();
        if (work.isOwnThread()) {
            work.remove(this);
            cancelSource();
        } else {
            work.cancel(this);
        }
    }

    @Override
    public void instanceStopped(StopReason reason) {
        ended = true;
        signals.clear();
    }

    @Override
    public void cancelSource() {
        Flow.Subscription subscription = source.getAndSet(null);
        if (subscription != null) {
            subscription.cancel();
        }
    }
}
