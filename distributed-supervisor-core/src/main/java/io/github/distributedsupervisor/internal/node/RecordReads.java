package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.Time;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Finds the record of a child for the application or an operator. Runs on the thread of the caller. */
record RecordReads(DefaultSupervisor.Parts parts) {

    /** Returns the stored name for what the application has written. An ended child counts until it is purged. */
    String resolve(String name) {
        return WrittenNames.resolve(
                name,
                other -> anyRecord(read(other), callTimeout())
                        .filter(record -> !record.isPurged())
                        .isPresent());
    }

    /** Like {@link #resolve}, but throws an exception if the current thread works for another tenant than the child. */
    String accessible(String name) {
        String child = resolve(name);
        parts.ownership().requireAccess(child, () -> record(child));
        return child;
    }

    /** Whether the map knows the child, if that is cheaper to find out than its {@link #record}. */
    boolean isAwake(String name) {
        return Boolean.TRUE.equals(NodeQuestions.await(
                parts.records().isKnownAwake(name), Time.SYSTEM.millis() + NodeQuestions.LATE_MILLIS));
    }

    /** Reads the current record of a child. Empty when there is no such child or it has ended. */
    Optional<ChildRecord> record(String name) {
        return record(name, callTimeout());
    }

    Optional<ChildRecord> record(String name, Duration patience) {
        return result(read(name), patience);
    }

    /** Reads several records at once, and leaves out the children that do not exist. */
    List<ChildRecord> records(Collection<String> names, Duration patience) {
        List<CompletableFuture<@Nullable ChildRecord>> reads =
                names.stream().map(this::read).toList();
        try {
            return reads.stream()
                    .flatMap(read -> result(read, patience).stream())
                    .toList();
        } finally {
            reads.forEach(read -> read.cancel(false)); // a read without an answer would be repeated
        }
    }

    /**
     * Like {@link #record}, but the record is not outdated. On a node that is cut off without knowing
     * it, this fails, because no quorum confirms the lease of that node.
     */
    Optional<ChildRecord> confirmedRecord(String name, Duration patience) {
        if (parts.node().onlySends()) {
            return record(name, patience); // it has no lease; the coordinator checks what it has read
        }
        CompletableFuture<@Nullable ChildRecord> confirmed = parts.keeper().confirmedRead(() -> read(name));
        try {
            return result(confirmed, patience);
        } catch (SupervisorException e) {
            throw parts.coordinators().tooLate("the termination of child '" + name + "'", e.toString());
        }
    }

    /** If the node with the record has just died, the read is repeated until a backup answers. */
    private CompletableFuture<@Nullable ChildRecord> read(String name) {
        parts.directory().requireAccess();
        return parts.records().readUntilAnswered(ChildSpec.checkName(name));
    }

    private Optional<ChildRecord> result(CompletableFuture<@Nullable ChildRecord> read, Duration patience) {
        return anyRecord(read, patience).filter(ChildRecord::live);
    }

    /** Also returns a tombstone. */
    private Optional<ChildRecord> anyRecord(CompletableFuture<@Nullable ChildRecord> read, Duration patience) {
        return Optional.ofNullable(DefaultSupervisor.join(
                parts.threads().timer().limit(parts.coordinators().untilClosed(read), patience.toMillis())));
    }

    private Duration callTimeout() {
        return parts.context().settings().callTimeout();
    }
}
