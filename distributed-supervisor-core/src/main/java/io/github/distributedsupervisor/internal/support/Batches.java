package io.github.distributedsupervisor.internal.support;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Lets the requests that arrive during a call share the next one. Any thread. */
@SuppressWarnings("FutureReturnValueIgnored") // each request has a future of its own
public final class Batches<Q, A> {

    /** The weight of a full batch. */
    public static final int FULL = 768 * 1024;

    /** After this time, requests do not gather behind a call any longer. */
    private static final long SLOW_MILLIS = 50;

    private static final int AT_ONCE = 4;
    private static final long LONGEST_MILLIS = 12_000;

    private final Timer timer;
    private final int atOnce;
    private final ToIntFunction<Q> weight;
    private final Function<List<Q>, CompletableFuture<List<A>>> call;
    private final Deque<Request<Q, A>> waiting = new ArrayDeque<>();
    private int underWay;
    private int recent;

    private record Request<Q, A>(Q question, int weight, CompletableFuture<A> answer) {}

    /** The call must not block, and must end in time. */
    public Batches(Timer timer, ToIntFunction<Q> weight, Function<List<Q>, CompletableFuture<List<A>>> call) {
        this(timer, AT_ONCE, weight, call);
    }

    /** @param atOnce how many slow calls may be under way */
    public Batches(
            Timer timer, int atOnce, ToIntFunction<Q> weight, Function<List<Q>, CompletableFuture<List<A>>> call) {
        this.timer = timer;
        this.atOnce = atOnce;
        this.weight = weight;
        this.call = call;
    }

    public CompletableFuture<A> add(Q question) {
        CompletableFuture<A> answer = timer.limit(new CompletableFuture<>(), LONGEST_MILLIS);
        synchronized (this) {
            waiting.add(new Request<>(question, Math.min(FULL, weight.applyAsInt(question)), answer));
        }
        beginNext();
        return answer;
    }

    private synchronized List<Request<Q, A>> takeNext() {
        List<Request<Q, A>> batch = new ArrayList<>();
        int room = recent == 0 && underWay < atOnce ? FULL : 0;
        while (!waiting.isEmpty() && waiting.element().weight() <= room) {
            Request<Q, A> next = waiting.remove();
            if (!next.answer().isDone()) {
                batch.add(next);
                room -= next.weight();
            }
        }
        if (!batch.isEmpty()) {
            underWay++;
            recent++;
        }
        return batch;
    }

    private void beginNext() {
        List<Request<Q, A>> batch = takeNext();
        if (batch.isEmpty()) {
            return;
        }
        CompletableFuture<List<A>> answers =
                call.apply(batch.stream().map(Request::question).toList());
        // calls that fail at once must not nest
        Executor next = answers.isDone() ? task -> timer.after(0, task) : Runnable::run;
        timer.within(SLOW_MILLIS, answers.whenCompleteAsync((results, failure) -> ended(batch, results, failure), next))
                .thenRunAsync(this::letOthersPass, Runnable::run);
    }

    private void letOthersPass() {
        synchronized (this) {
            recent--;
        }
        beginNext();
    }

    /** One request may have failed all, so each is then tried alone. */
    private void ended(List<Request<Q, A>> batch, @Nullable List<A> results, @Nullable Throwable failure) {
        synchronized (this) {
            underWay--;
            if (results == null && batch.size() > 1) {
                batch.forEach(each -> waiting.addFirst(new Request<>(each.question(), FULL, each.answer())));
            }
        }
        for (int i = 0; results != null && i < batch.size(); i++) {
            batch.get(i).answer().complete(results.get(i));
        }
        if (results == null && batch.size() == 1) {
            batch.get(0).answer().completeExceptionally(Objects.requireNonNull(failure));
        }
        beginNext();
    }
}
