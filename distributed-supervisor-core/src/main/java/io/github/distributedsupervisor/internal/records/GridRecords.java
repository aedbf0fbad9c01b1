package io.github.distributedsupervisor.internal.records;

import com.hazelcast.map.IMap;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Reads and changes single records in the Hazelcast grid, without blocking. Futures complete on the given executor. */
public class GridRecords {

    final IMap<String, RecordValue> map;
    private final Executor executor;
    private final GridCalls<RecordValue> calls;
    private final BooleanSupplier stopped;

    /**
     * @param executor completes futures
     * @param timer schedules retries
     * @param stopped when true, failed reads are no longer repeated
     */
    GridRecords(
            IMap<String, RecordValue> map, MapAccess access, Executor executor, Timer timer, BooleanSupplier stopped) {
        this.map = map;
        this.executor = executor;
        this.calls = new GridCalls<>(map, access, executor, timer);
        this.stopped = stopped;
    }

    /**
     * Checks the changes that wait for an answer, because the member that has left may have had to confirm them.
     * Repeats those that were not applied. Can be called on any thread and does not block.
     */
    public void memberLeft() {
        calls.memberLeft();
    }

    /** Reads a record, which may be a tombstone. */
    public CompletableFuture<@Nullable ChildRecord> read(String name) {
        return read(name, 0);
    }

    private CompletableFuture<@Nullable ChildRecord> read(String name, int timeouts) {
        CompletableFuture<@Nullable ChildRecord> result = new CompletableFuture<>();
        calls.read(name, timeouts, (value, failure) -> {
            HazelcastSerializationException unknown = unknownIn(failure);
            if (unknown != null) {
                result.complete(RecordValue.unreadable(name, unknown.toString()));
            } else if (failure != null) {
                result.completeExceptionally(failure);
            } else {
                ChildRecord record = RecordValue.read(name, () -> value);
                calls.saw(record == null ? 0 : record.bytes());
                result.complete(record);
            }
        });
        return result;
    }

    /** The exception that Hazelcast throws for a value that it cannot deserialize; null for other failures. */
    private static @Nullable HazelcastSerializationException unknownIn(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof HazelcastSerializationException unknown ? unknown : null;
    }

    /** Reads a record. Repeats a failed read until it succeeds or the supervisor stops. */
    public CompletableFuture<@Nullable ChildRecord> readUntilAnswered(String name) {
        CompletableFuture<@Nullable ChildRecord> result = new CompletableFuture<>();
        readUntilAnswered(name, 0, result);
        return result;
    }

    private void readUntilAnswered(String name, int timeouts, CompletableFuture<@Nullable ChildRecord> result) {
        read(name, timeouts)
                .whenCompleteAsync(
                        (record, failure) -> {
                            if (failure == null) {
                                result.complete(record);
                            } else if (stopped.getAsBoolean()) {
                                result.completeExceptionally(
                                        new IllegalStateException("the supervisor is closed", failure));
                            } else if (!result.isDone()) { // else the caller has cancelled it
                                int more = failure instanceof TimeoutException ? 1 : 0;
                                calls.later(() -> readUntilAnswered(name, timeouts + more, result));
                            }
                        },
                        Runnable::run);
    }

    /**
     * Changes a record with {@link CompareAndSet} if it still has the expected revision and the condition holds. If the
     * answer is lost, reads the record to find out whether the change was applied.
     */
    public CompletableFuture<Outcome> compareAndSet(
            @Nullable ChildRecord expected, ChildRecord update, Condition condition) {
        return change(expected, update, condition, false);
    }

    /** @param mayFail whether the change fails when the member that should keep the record does not have this library */
    CompletableFuture<Outcome> change(
            @Nullable ChildRecord expected, ChildRecord update, Condition condition, boolean mayFail) {
        Change change = new Change(expected, update, condition, mayFail, new CompletableFuture<>());
        attempt(change);
        return change.result;
    }

    private record Change(
            @Nullable ChildRecord expected,
            ChildRecord update,
            Condition condition,
            boolean mayFail,
            CompletableFuture<Outcome> result) {}

    private void attempt(Change change) {
        CompareAndSet sent = new CompareAndSet(change.expected, change.update, change.condition);
        calls.change(change.update.name(), sent, change.update.bytes(), (outcome, failure) -> {
            if (failure == null && outcome != null) {
                change.result.complete(sent.complete(outcome));
            } else {
                // the failure may come from a member that only keeps a backup, so the change may have been applied
                boolean refused = change.mayFail && RegistrySerialization.isOfForeignMember(failure);
                settle(change, refused ? failure : null);
            }
        });
    }

    private void settle(Change change, @Nullable Throwable refusal) {
        CompletableFuture<Outcome> result = change.result;
        readUntilAnswered(change.update.name())
                .whenCompleteAsync(
                        (current, failure) -> {
                            if (failure != null) {
                                result.completeExceptionally(failure);
                            } else if (current != null && current.changeId().equals(change.update.changeId())) {
                                result.complete(Outcome.of(true, current).found());
                            } else if (!ChildRecord.same(current, change.expected)) {
                                result.complete(Outcome.of(false, current));
                            } else if (refusal != null) {
                                result.completeExceptionally(refusal);
                            } else {
                                // not applied yet: repeat the change. It has the same change id, so it has no effect if
                                // the first attempt arrives late
                                calls.later(() -> attempt(change));
                            }
                        },
                        executor);
    }

    /** Removes an expired tombstone from the grid, unless the name was started again. Then runs an action. */
    public void purge(ChildRecord tombstone) {
        calls.change(tombstone.name(), new CompareAndSet(tombstone, null), 0, (outcome, failure) -> {});
    }
}
