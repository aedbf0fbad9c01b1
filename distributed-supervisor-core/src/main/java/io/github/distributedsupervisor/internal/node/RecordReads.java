package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.bridge.TenantUpgrade;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.calls.TenantScope.Address;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.Time;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds the record of a child for the application or an operator. Runs on the thread of the caller. */
record RecordReads(DefaultSupervisor.Parts parts) {

    /** Returns the stored name for what the application has written, if the current thread may reach that child. */
    String resolve(String written) {
        return locate(addressOf(written));
    }

    /** The child that the current thread means. An ended child counts until it is purged. */
    Address addressOf(String written) {
        TenantScope scope = parts.scope();
        Address child = WrittenNames.resolve(
                written,
                scope,
                other -> anyRecord(read(locate(other)), callTimeout())
                        .filter(record -> !record.isPurged())
                        .isPresent());
        scope.requireAccess(child, () -> record(child.name()));
        return child;
    }

    /** The name under which a child is stored now. It lacks the tenant only during an upgrade, and if the record has that tenant. */
    String locate(Address child) {
        String stored = storedName(child);
        boolean isOfOther = !stored.equals(child.name())
                && !record(stored)
                        .map(found -> parts.scope().mayMean(child, found.spec()))
                        .orElse(false);
        return isOfOther ? child.name() : stored;
    }

    /** The name under which a child is stored, or would be created. */
    String storedName(Address child) {
        TenantUpgrade upgrade = parts.scope().tenants().upgrade;
        if (!TenantNames.hasTenant(child.name()) || !upgrade.concerns(child.name())) {
            return child.name();
        }
        String plain = child.plain().equals(child.name()) ? null : child.plain();
        if (plain != null && upgrade.isPendingNow()) {
            return plain;
        }
        DirectChange change = new DirectChange(parts, child.name(), "the renaming");
        String stored;
        while ((stored = upgrade.locate(child.name(), plain)) == null) {
            change.pause("it still runs under its name without the tenant");
        }
        return stored;
    }

    /** Once names have tenants, a plain name also has the rows of other tenants, and lacks the later ones of its entity. */
    void awaitRenaming(Address child) {
        if (storedName(child).equals(child.name())) {
            return;
        }
        DirectChange change = new DirectChange(parts, child.name(), "the renaming");
        while (!parts.scope().tenants().upgrade.isPendingNow()
                && !storedName(child).equals(child.name())) {
            change.pause("it still runs under its name without the tenant");
        }
    }

    /** Runs an operation that returns false if it finds no child. It is repeated if the child may have been renamed meanwhile. */
    boolean change(Address child, Predicate<String> operation) {
        boolean mayBeRenamed = !storedName(child).equals(child.name());
        return operation.test(locate(child))
                || (mayBeRenamed && storedName(child).equals(child.name()) && operation.test(child.name()));
    }

    TenantView view() {
        return TenantView.of(parts.scope(), this::record);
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
