package io.github.distributedsupervisor.internal.records;

import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import io.github.distributedsupervisor.internal.support.Portions;
import io.github.distributedsupervisor.internal.support.Timer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls a Hazelcast map with a time limit. Each call ends with an answer, a failure or a timeout. */
final class GridCalls<V> {

    // when a member dies, its answer may never arrive, and Hazelcast itself would wait for a minute
    private static final long READ_MILLIS = 500;
    private static final long CHANGE_MILLIS = 1_500;
    private static final long RETRY_MILLIS = 50;
    private static final long MEMBER_LEFT_MILLIS = 100;

    /** After this time, an answer that is overdue counts as lost. */
    private static final long OVERDUE_MILLIS = 5_000;

    private final IMap<String, V> map;
    private final MapAccess access;
    private final Executor executor;
    private final Timer timer;
    private final Set<CompletableFuture<?>> changes = ConcurrentHashMap.newKeySet();

    /**
     * The calls that have timed out and may still be answered, by name. The next call for that name waits for them. On a slow
     * network, repetitions would otherwise fill the queues of both nodes with copies of a large value.
     */
    private final Map<String, CompletableFuture<?>> overdue = new ConcurrentHashMap<>();

    /** Small values are asked for again at once. */
    private volatile boolean hasLargeValues;

    /**
     * @param executor handles answers
     * @param timer schedules timeouts and retries
     */
    GridCalls(IMap<String, V> map, MapAccess access, Executor executor, Timer timer) {
        this.access = access;
        this.map = map;
        this.executor = executor;
        this.timer = timer;
    }

    /** Reads a value. It may be of any type, because anyone who can reach the cluster can store any value. */
    void read(String name, BiConsumer<@Nullable Object, @Nullable Throwable> handler) {
        attempt(name, READ_MILLIS, () -> access.read(map, name), handler);
    }

    /**
     * Runs a processor on an entry.
     *
     * @param bytes the estimated size of the processor
     */
    <R> void change(
            String name,
            EntryProcessor<String, V, R> change,
            int bytes,
            BiConsumer<@Nullable R, @Nullable Throwable> handler) {
        saw(bytes);
        CompletableFuture<?> answer =
                attempt(name, CHANGE_MILLIS, () -> access.change(map, name, change, bytes), handler);
        changes.add(answer);
        answer.whenCompleteAsync((value, failure) -> changes.remove(answer), Runnable::run);
    }

    /** Notes the size of a value. */
    void saw(int bytes) {
        if (bytes > Portions.LARGE_BYTES) {
            hasLargeValues = true;
        }
    }

    private <T> CompletableFuture<?> attempt(
            String name,
            long timeoutMillis,
            Supplier<CompletionStage<MapAccess.Answer>> action,
            BiConsumer<@Nullable T, @Nullable Throwable> handler) {
        CompletableFuture<MapAccess.Answer> answer = new CompletableFuture<>();
        CompletableFuture<?> earlier = overdue.get(name);
        if (earlier == null) {
            start(name, action, answer);
        } else {
            earlier.whenCompleteAsync((value, failure) -> start(name, action, answer), executor);
        }
        Timer.Task timeout = afterMillis(timeoutMillis, () -> giveUp(answer));
        answer.whenCompleteAsync(
                (value, failure) -> {
                    timeout.cancel();
                    T result = null;
                    Throwable problem = failure;
                    if (failure == null) {
                        try {
                            result = deserialized(value);
                        } catch (RuntimeException e) {
                            problem = e;
                        }
                    }
                    handler.accept(result, problem);
                },
                executor);
        return answer;
    }

    /** Starts a request and copies its answer to a plain future, which can time out without an effect on Hazelcast. */
    private <T> void start(String name, Supplier<CompletionStage<T>> request, CompletableFuture<T> answer) {
        if (answer.isDone()) {
            return;
        }
        CompletionStage<T> stage = attempted(request);
        if (hasLargeValues) {
            answer.whenCompleteAsync((value, failure) -> noteIfOverdue(name, stage, failure), Runnable::run);
        }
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

    private static <T> CompletionStage<T> attempted(Supplier<CompletionStage<T>> request) {
        try {
            return request.get();
        } catch (RuntimeException e) {
            return CompletableFuture.failedStage(e);
        }
    }

    private void noteIfOverdue(String name, CompletionStage<?> call, @Nullable Throwable failure) {
        if (failure instanceof TimeoutException) {
            CompletableFuture<?> ended = timer.within(OVERDUE_MILLIS, call.toCompletableFuture());
            overdue.put(name, ended);
            ended.whenCompleteAsync((value, never) -> overdue.remove(name, ended), Runnable::run);
        }
    }

    /**
     * Lets the changes that still have no answer time out soon. The member that has left may have had to confirm them
     * as a backup, and Hazelcast 5.7 keeps waiting for it. Reads need no timeout, because Hazelcast repeats them.
     */
    void memberLeft() {
        List<CompletableFuture<?>> waiting = List.copyOf(changes);
        afterMillis(MEMBER_LEFT_MILLIS, () -> {
            waiting.forEach(GridCalls::giveUp);
            overdue.values().forEach(call -> call.cancel(false));
        });
    }

    private static void giveUp(CompletableFuture<?> answer) {
        answer.completeExceptionally(new TimeoutException("the Hazelcast grid did not answer in time"));
    }

    @SuppressWarnings("unchecked") // the caller knows the type of the answer
    private static <T> @Nullable T deserialized(MapAccess.Answer answer) {
        return (T) answer.get();
    }

    void soon(Runnable action) {
        afterMillis(0, action);
    }

    void later(Runnable action) {
        afterMillis(RETRY_MILLIS, action);
    }

    private Timer.Task afterMillis(long millis, Runnable action) {
        return timer.on(executor).after(Duration.ofMillis(millis), action, () -> executor.execute(action));
    }
}
