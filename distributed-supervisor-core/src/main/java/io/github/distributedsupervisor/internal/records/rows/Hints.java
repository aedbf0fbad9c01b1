package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Condition;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Copies records into the map, where they only tell coordinators and callers what is awake. Any thread. */
final class Hints {

    private static final long PUT_MILLIS = 2_000;
    private static final long RESTING_MILLIS = 150;

    private final Registry map;
    private final RowRules rules;
    private final Timer timer;
    private final HintQueue queue;
    private final AtomicLong passing = new AtomicLong();

    Hints(Registry map, RowRules rules, Timer timer) {
        this.map = map;
        this.rules = rules;
        this.timer = timer;
        this.queue = new HintQueue(rules);
    }

    private interface Put {
        CompletableFuture<Outcome> over(@Nullable ChildRecord expected);
    }

    /**
     * Puts a record into the map unless the entry is ahead of it. Goes on until the map answers.
     *
     * @param likely the entry that the map probably has
     */
    CompletableFuture<Outcome> publish(@Nullable ChildRecord likely, ChildRecord record) {
        ChildRecord numberedByMap = record.withRevision(record.revision() - 1);
        Put put = expected -> map.compareAndSet(expected, numberedByMap, Condition.NONE);
        return counted(record.bytes(), queue.add(record, () -> replace(likely, record, put)));
    }

    /** Removes the entry of a record that rests before the next sweep, but not before late copies of earlier ones have met it. */
    void dropSoon(ChildRecord record) {
        var unused = counted(
                record.bytes(),
                timer.within(RESTING_MILLIS, new CompletableFuture<>())
                        .thenComposeAsync(over -> drop(record), Runnable::run));
    }

    /** The bytes of the records that are on their way into the map, or out of it. */
    long passingBytes() {
        return passing.get();
    }

    private CompletableFuture<Outcome> counted(int bytes, CompletableFuture<Outcome> change) {
        passing.addAndGet(bytes);
        var unused = change.whenCompleteAsync((outcome, failure) -> passing.addAndGet(-bytes), Runnable::run);
        return change;
    }

    /** Like {@link #publish}, but fails when the map does not answer. */
    CompletableFuture<Outcome> publishOnce(@Nullable ChildRecord likely, ChildRecord record) {
        return replace(
                likely, record, expected -> timer.limit(map.putHint(record.name(), expected, record), PUT_MILLIS));
    }

    /** Like {@link #publishOnce}, also if the entry is ahead. */
    CompletableFuture<Outcome> overrule(ChildRecord entry, ChildRecord record) {
        return entry.revision() < record.revision()
                ? publishOnce(entry, record)
                : drop(entry).thenComposeAsync(dropped -> publishOnce(null, record), Runnable::run);
    }

    /** Removes an entry unless it has changed. */
    CompletableFuture<Outcome> drop(ChildRecord entry) {
        return timer.limit(map.putHint(entry.name(), entry, null), PUT_MILLIS);
    }

    /** Removes the entry with this record or an earlier one, and sends no state. Tries once. */
    CompletableFuture<Outcome> withdraw(ChildRecord last) {
        return drop(last)
                .thenComposeAsync(
                        outcome -> {
                            ChildRecord entry = outcome.current();
                            return entry != null && !entry.unreadable() && entry.revision() < last.revision()
                                    ? drop(entry)
                                    : CompletableFuture.completedFuture(outcome);
                        },
                        Runnable::run);
    }

    private CompletableFuture<Outcome> replace(@Nullable ChildRecord entry, ChildRecord record, Put put) {
        if (entry != null && (rules.isAhead(entry, record) || (entry.unreadable() && !entry.isUnreadableInStore()))) {
            return CompletableFuture.completedFuture(Outcome.of(false, entry));
        }
        if (entry != null && entry.revision() >= record.revision() && !ChildRecord.same(entry, record)) {
            // a replacement would get a revision above that of the entry
            return drop(entry)
                    .exceptionallyAsync(unknown -> Outcome.of(false, null), Runnable::run)
                    .thenComposeAsync(dropped -> replace(null, record, put), Runnable::run);
        }
        return put.over(entry)
                .thenComposeAsync(
                        outcome -> outcome.applied()
                                ? CompletableFuture.completedFuture(outcome)
                                : replace(outcome.current(), record, put),
                        Runnable::run);
    }
}
