package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RecordFormat;
import io.github.distributedsupervisor.internal.records.RecordStoreException;
import io.github.distributedsupervisor.internal.support.LogText;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads records from their rows. Blocks, but only up to a time limit. One thread uses it, for one comparison.
 */
public final class StoreReader {

    private static final long LONGEST_MILLIS = 60_000;
    private static final long LOAD_MILLIS = 10_000;

    /** When more single records than this are not loaded in time, the store counts as failed. */
    private static final int MOST_HANGING = 3;

    private final String node;
    private final StoreCalls calls;
    private final Supplier<CompletableFuture<@Nullable Throwable>> ask;
    private int hangingRecords;

    /**
     * @param node this node, for messages
     * @param ask checks whether the store answers; completes with the failure, or with null when it answers
     */
    StoreReader(String node, StoreCalls calls, Supplier<CompletableFuture<@Nullable Throwable>> ask) {
        this.node = node;
        this.calls = calls;
        this.ask = ask;
    }

    /**
     * Loads records. Blocks. Records that do not exist are missing in the result, and unreadable ones are placeholders.
     *
     * @throws RecordStoreException when the store does not answer
     */
    public Map<String, ChildRecord> load(List<String> names, RowTable table) {
        return load(names, table, false);
    }

    /**
     * One error blames no row, because a lost connection may be replaced when the store is checked. A load that hangs
     * is not repeated here, because the other rows would wait twice as long.
     */
    private Map<String, ChildRecord> load(List<String> names, RowTable table, boolean hasFailed) {
        requireAnswer();
        Map<String, ChildRecord> records = new HashMap<>();
        try {
            read(() -> table.load(names)).forEach((name, content) -> records.put(name, parse(name, content)));
        } catch (RecordStoreException e) {
            if (e.getCause() instanceof StoreBusyException) {
                throw e;
            }
            boolean hangs = e.getCause() instanceof TimeoutException;
            if (names.size() > 1) { // one of the records may cause the failure
                int half = names.size() / 2;
                records.putAll(load(names.subList(0, half), table, true));
                records.putAll(load(names.subList(half, names.size()), table, true));
            } else if (!hasFailed && !hangs) {
                records.putAll(load(names, table, true));
            } else {
                requireAnswer();
                if (hangs && ++hangingRecords > MOST_HANGING) {
                    throw e;
                }
                records.put(names.get(0), notLoaded(names.get(0), e));
            }
        }
        return records;
    }

    /** Checks with a small request that the store answers, before it is asked for much data. */
    private void requireAnswer() {
        Throwable noAnswer = await(ask.get());
        if (noAnswer != null) {
            throw new RecordStoreException(
                    "the store of node " + node + " does not answer: " + LogText.explain(noAnswer), noAnswer);
        }
    }

    private <T> T read(Supplier<T> action) {
        CompletableFuture<T> result = new CompletableFuture<>();
        calls.call(LOAD_MILLIS, action, (value, failure) -> {
            if (failure == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(failure);
            }
        });
        return await(result);
    }

    /** Waits for an answer. The calls have shorter time limits, but their timers stop when the supervisor closes. */
    public <T> T await(CompletableFuture<T> answer) {
        try {
            return answer.get(LONGEST_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RecordStoreException("interrupted while node " + node + " read its store", e);
        } catch (ExecutionException | TimeoutException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new RecordStoreException(
                    "the store of node " + node + " cannot be read: " + LogText.explain(cause), cause);
        }
    }

    public static ChildRecord parse(String name, byte @Nullable [] content) {
        try {
            ChildRecord record = RecordFormat.fromBytes(content == null ? new byte[0] : content);
            return record.name().equals(name)
                    ? record
                    : damaged(name, new IOException("it is the record of '" + record.name() + "'"));
        } catch (IOException | RuntimeException e) {
            return damaged(name, e);
        }
    }

    /** Nobody has seen the bytes of this row, so nothing says that they are damaged. */
    private static ChildRecord notLoaded(String name, RecordStoreException why) {
        return ChildRecord.unreadable(
                name,
                "the store answers, but has not returned its record: " + why.getMessage()
                        + "; the record may be intact, so do not delete it. The nodes keep trying to load it;"
                        + " if this lasts, look for the cause in the log of the database");
    }

    private static ChildRecord damaged(String name, Exception why) {
        return ChildRecord.unreadable(
                name,
                "its record in the store cannot be read: " + why
                        + "; the record is not changed. Repair it, or delete it to free the name;"
                        + " the nodes notice this automatically");
    }
}
