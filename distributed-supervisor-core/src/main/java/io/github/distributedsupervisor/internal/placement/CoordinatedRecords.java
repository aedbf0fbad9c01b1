package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Condition;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.RecordLookup;
import io.github.distributedsupervisor.internal.records.RecordStoreException;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes records for a request, then continues on the control thread. If this fails, the request is answered
 * with RETRY. If the record is unreadable, the answer contains the reason.
 */
public record CoordinatedRecords(NodeContext context) {

    void read(String name, Consumer<NodeReply> replyTo, Consumer<@Nullable ChildRecord> then) {
        read(name, RecordLookup.Room.ENDLESS, replyTo, then);
    }

    void read(String name, RecordLookup.Room room, Consumer<NodeReply> replyTo, Consumer<@Nullable ChildRecord> then) {
        BooleanSupplier trusted = context.takeovers().beginRead(context.directory()::members);
        context.lookup()
                .read(name, room)
                .whenCompleteAsync(
                        (record, failure) -> {
                            ChildFailure unreadable = record != null && record.unreadable()
                                    ? record.history().lastFailure()
                                    : null;
                            if (failure != null || !trusted.getAsBoolean()) {
                                replyTo.accept(answerTo(failure));
                            } else if (unreadable != null) {
                                replyTo.accept(NodeReply.failed(unreadable));
                            } else {
                                goOn(() -> then.accept(record), replyTo);
                            }
                        },
                        context.threads().control());
    }

    /** Reads the row alone, which may be unreadable. */
    void readRow(String name, Consumer<NodeReply> replyTo, Consumer<@Nullable ChildRecord> then) {
        var unused = context.lookup()
                .readRow(name)
                .whenCompleteAsync(
                        (row, failure) -> {
                            if (failure != null) {
                                replyTo.accept(answerTo(failure));
                            } else {
                                goOn(() -> then.accept(row), replyTo);
                            }
                        },
                        context.threads().control());
    }

    /** Changes a record, and answers OK with its incarnation. */
    void write(ChildRecord expected, ChildRecord update, Consumer<NodeReply> replyTo) {
        write(expected, update, Condition.NONE, replyTo);
    }

    /** Like {@link #write(ChildRecord, ChildRecord, Consumer)}, with a condition. */
    void write(ChildRecord expected, ChildRecord update, Condition condition, Consumer<NodeReply> replyTo) {
        write(
                expected,
                update,
                condition,
                replyTo,
                outcome -> replyTo.accept(outcome.applied() ? NodeReply.ok(expected.incarnation()) : NodeReply.RETRY));
    }

    void write(
            ChildRecord expected,
            ChildRecord update,
            Condition condition,
            Consumer<NodeReply> replyTo,
            Consumer<Outcome> then) {
        goOnAfter(context.claims().compareAndSet(expected, update, condition), replyTo, then);
    }

    /** Writes the record of a new child. If it cannot be stored, the request is answered with the reason. */
    void create(
            @Nullable ChildRecord previous,
            ChildRecord created,
            Condition condition,
            Consumer<NodeReply> replyTo,
            Consumer<Outcome> then) {
        goOnAfter(context.claims().create(previous, created, condition), replyTo, then);
    }

    private void goOnAfter(CompletableFuture<Outcome> change, Consumer<NodeReply> replyTo, Consumer<Outcome> then) {
        change.whenCompleteAsync(
                (outcome, failure) -> {
                    if (outcome == null) {
                        replyTo.accept(answerTo(failure));
                    } else {
                        goOn(() -> then.accept(outcome), replyTo);
                    }
                },
                context.threads().control());
    }

    /**
     * Runs the next step. The request gets an answer even if the step fails, for example because Hazelcast has shut
     * down.
     */
    static void goOn(Runnable step, Consumer<NodeReply> replyTo) {
        try {
            step.run();
        } catch (RuntimeException e) {
            replyTo.accept(NodeReply.RETRY);
            throw e;
        }
    }

    private NodeReply answerTo(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof RecordStoreException
                ? NodeReply.failed(
                        FailureText.failureOf(cause, 0, context.time().epochMillis()))
                : NodeReply.RETRY;
    }

    /** Releases a child that has not started on its host, so that another node can claim it. */
    void giveBack(ChildRecord record) {
        long now = context.time().epochMillis();
        context.saves().compareAndSet(record, record.released(null, null, now));
    }

    /** Writes a tombstone for a child that nobody runs. If it has never started, the caller of its start is told. */
    void remove(ChildRecord record, Condition condition) {
        long now = context.time().epochMillis();
        ChildFailure lost = new ChildFailure(
                Instant.ofEpochMilli(now),
                record.incarnation(),
                PoisonRecords.NODE_LOST,
                "its node was lost while it started",
                "");
        context.claims()
                .compareAndSet(record, record.removed(record.phase() == Phase.STARTING ? lost : null, now), condition);
    }
}
