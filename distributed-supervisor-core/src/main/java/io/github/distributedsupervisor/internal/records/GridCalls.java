package io.github.distributedsupervisor.internal.records;

import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import io.github.distributedsupervisor.internal.support.Futures;
import io.github.distributedsupervisor.internal.support.Portions;
import io.github.distributedsupervisor.internal.support.Timer;
import java.time.Duration;
import java.util.List;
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

    /** Each repetition would add a copy of a large value to the queues of a network that is slow already. */
    private static final long MILLIS_WITH_LARGE_VALUES = 5_000;

    /** A failover is over after so many timeouts of a read. A member that still has not answered is slow. */
    private static final int QUICK_READS = 8;

    private static final long LONGEST_READ_MILLIS = 10_000;

    private static final long RETRY_MILLIS = 50;
    private static final long MEMBER_LEFT_MILLIS = 100;

    private final IMap<String, V> map;
    private final MapAccess access;
    private final Executor executor;
    private final Timer timer;
    private final Set<CompletableFuture<?>> changes = ConcurrentHashMap.newKeySet();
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

    /**
     * Reads a value. It may be of any type, because anyone who can reach the cluster can store any value.
     *
     * @param timeouts how often this read has timed out before. The limit grows with it, because a slow member still
     *     answers all earlier reads, and keeps a copy of the value for each until it can send that
     */
    void read(String name, int timeouts, BiConsumer<@Nullable Object, @Nullable Throwable> handler) {
        double doubled = Math.scalb((double) READ_MILLIS, Math.max(0, timeouts - QUICK_READS));
        attempt((long) Math.min(LONGEST_READ_MILLIS, doubled), () -> access.read(map, name), handler);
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
        CompletableFuture<?> answer = attempt(CHANGE_MILLIS, () -> access.change(map, name, change, bytes), handler);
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
            long timeoutMillis,
            Supplier<CompletionStage<MapAccess.Answer>> action,
            BiConsumer<@Nullable T, @Nullable Throwable> handler) {
        CompletableFuture<MapAccess.Answer> answer = Futures.answerOf(action);
        long millis = hasLargeValues ? Math.max(MILLIS_WITH_LARGE_VALUES, timeoutMillis) : timeoutMillis;
        Timer.Task timeout = afterMillis(millis, () -> giveUp(answer));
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

    /**
     * Lets the changes that still have no answer time out soon. The member that has left may have had to confirm them
     * as a backup, and Hazelcast 5.7 keeps waiting for it. Reads need no timeout, because Hazelcast repeats them.
     */
    void memberLeft() {
        List<CompletableFuture<?>> waiting = List.copyOf(changes);
        afterMillis(MEMBER_LEFT_MILLIS, () -> waiting.forEach(GridCalls::giveUp));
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
