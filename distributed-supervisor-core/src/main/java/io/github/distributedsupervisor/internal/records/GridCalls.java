package io.github.distributedsupervisor.internal.records;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.ThreadUtil;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.proxy.MapProxyImpl;
import com.hazelcast.spi.impl.NodeEngine;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls a Hazelcast map with a time limit. Each call ends with an answer, a failure or a timeout.
 *
 * <p>This class does not use the asynchronous methods of {@link IMap}, but invokes the operations behind them itself.
 * These methods complete their futures on Hazelcast's default executor. On a machine with two processors, that executor
 * creates a thread for each answer. This took most of the time that the start of a child needed.
 */
final class GridCalls<V> {

    // when a member dies, its answer may never arrive, and Hazelcast itself would wait for a minute
    private static final long READ_MILLIS = 500;
    private static final long CHANGE_MILLIS = 1_500;
    private static final long RETRY_MILLIS = 50;
    private static final long MEMBER_LEFT_MILLIS = 100;

    private final IMap<String, V> map;
    private final Executor executor;
    private final ScheduledExecutorService scheduler;
    private final Set<CompletableFuture<?>> changes = ConcurrentHashMap.newKeySet();

    /**
     * @param executor handles answers
     * @param scheduler schedules timeouts and retries
     */
    GridCalls(IMap<String, V> map, Executor executor, ScheduledExecutorService scheduler) {
        this.map = map;
        this.executor = executor;
        this.scheduler = scheduler;
    }

    /** Reads a value. It may be of any type, because anyone who can reach the cluster can store any value. */
    void read(String name, BiConsumer<@Nullable Object, @Nullable Throwable> handler) {
        attempt(
                READ_MILLIS,
                () -> map instanceof MapProxyImpl<?, ?> own ? invoke(own, name, null) : map.getAsync(name),
                handler);
    }

    /**
     * A change fails when a backup has not confirmed it. This is set for each operation, because the property that sets
     * it for the whole member also lets the merge of a split cluster fail.
     */
    private static CompletionStage<?> invoke(
            MapProxyImpl<?, ?> own, String name, @Nullable EntryProcessor<?, ?, ?> change) {
        NodeEngine engine = own.getNodeEngine();
        Data key = engine.getSerializationService().toData(name, own.getPartitionStrategy());
        MapOperation operation = change == null
                ? own.getOperationProvider().createGetOperation(own.getName(), key)
                : own.getOperationProvider().createEntryOperation(own.getName(), key, change);
        operation.setThreadId(ThreadUtil.getThreadId());
        return engine.getOperationService()
                .createInvocationBuilder(
                        MapService.SERVICE_NAME,
                        operation,
                        engine.getPartitionService().getPartitionId(key))
                .setFailOnIndeterminateOperationState(true)
                .setResultDeserialized(false)
                .setAsync()
                .invoke();
    }

    /** Runs a processor on an entry. */
    <R> void change(
            String name, EntryProcessor<String, V, R> change, BiConsumer<@Nullable R, @Nullable Throwable> handler) {
        CompletableFuture<?> answer = attempt(
                CHANGE_MILLIS,
                () -> map instanceof MapProxyImpl<?, ?> own ? invoke(own, name, change) : map.submitToKey(name, change),
                handler);
        changes.add(answer);
        answer.whenCompleteAsync((value, failure) -> changes.remove(answer), Runnable::run);
    }

    private <T> CompletableFuture<?> attempt(
            long timeoutMillis,
            Supplier<CompletionStage<?>> action,
            BiConsumer<@Nullable T, @Nullable Throwable> handler) {
        CompletableFuture<?> answer = start(action);
        Future<?> timeout = afterMillis(timeoutMillis, () -> giveUp(answer));
        answer.whenCompleteAsync(
                (value, failure) -> {
                    timeout.cancel(false);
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
    private static <T> CompletableFuture<T> start(Supplier<? extends CompletionStage<? extends T>> request) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        CompletionStage<? extends T> stage;
        try {
            stage = request.get();
        } catch (RuntimeException e) {
            stage = CompletableFuture.failedStage(e);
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
    private <T> @Nullable T deserialized(@Nullable Object value) {
        return map instanceof MapProxyImpl<?, ?> own ? own.getNodeEngine().toObject(value) : (T) value;
    }

    void soon(Runnable action) {
        afterMillis(0, action);
    }

    void later(Runnable action) {
        afterMillis(RETRY_MILLIS, action);
    }

    private Future<?> afterMillis(long millis, Runnable action) {
        try {
            return scheduler.schedule(() -> executor.execute(action), millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            executor.execute(action); // the supervisor is closed, so the action runs now
            return CompletableFuture.failedFuture(e);
        }
    }
}
