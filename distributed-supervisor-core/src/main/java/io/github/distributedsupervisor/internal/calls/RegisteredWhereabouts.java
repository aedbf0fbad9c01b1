package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.calls.content.OwnerNote;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.presence.Presences;
import io.github.distributedsupervisor.internal.records.ReceiptStore;
import io.github.distributedsupervisor.internal.records.RecordLookup;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the node of a registration in the memory of this node, and leaves all other names to the search for children.
 *
 * @param whyNoRecords why the records cannot say now that a child does not exist; null when they can
 * @param isOfChildren whether a message may create a child with a name, or its type is that of a tenant's entity
 */
public record RegisteredWhereabouts(
        Presences presences,
        RegistryWhereabouts children,
        RecordLookup records,
        Supplier<@Nullable String> whyNoRecords,
        Predicate<String> isOfChildren,
        Timer timer)
        implements Whereabouts {

    private static final long LOOK_MILLIS = 50;

    @Override
    public boolean isHere(String name) {
        return children.isHere(name) || presences.tracker().holderOf(name) != null;
    }

    @Override
    public @Nullable String registeredName(String name, String tenant) {
        return presences.nameFor(name, tenant);
    }

    @Override
    public long registrationOf(String name) {
        return presences.tracker().stampOf(name);
    }

    @Override
    public CompletableFuture<Found> find(String name) {
        return find(name, null, true, true);
    }

    @Override
    public CompletableFuture<Found> findExisting(String name) {
        return find(name, null, false, true);
    }

    @Override
    public CompletableFuture<Found> find(String name, @Nullable OwnerNote owner, boolean creates, boolean called) {
        Found registered = registered(name);
        if (registered != null) {
            return CompletableFuture.completedFuture(registered);
        }
        if (!presences.tracker().hasKindOf(name) || isOfChildren.test(name)) {
            return children.find(name, owner, creates, called);
        }
        if (TenantNames.hasTenant(name)) {
            return CompletableFuture.completedFuture(Found.NOTHING); // only an entity has such a name too
        }
        return findBesideRegistrations(name, () -> children.find(name, owner, creates, called));
    }

    private @Nullable Found registered(String name) {
        String member = presences.tracker().memberOf(name);
        return member == null ? null : Found.at(member).storedAs(name);
    }

    /**
     * Names like this one are registered, so it probably is one whose connection is closed. Its caller must wait neither
     * for the database nor for lost nodes, unless a child is known to have the name.
     */
    private CompletableFuture<Found> findBesideRegistrations(String name, Supplier<CompletableFuture<Found>> ofChild) {
        String why = whyNoRecords.get();
        CompletableFuture<Found> search = why == null
                ? ofChild.get()
                : records.hint(name)
                        .thenComposeAsync(
                                record -> record != null && record.live()
                                        ? ofChild.get()
                                        : CompletableFuture.completedFuture(Found.refused(
                                                "is not registered on any node that this one reaches, and no worker with that"
                                                        + " name runs there; nothing was executed. Whether it exists elsewhere"
                                                        + " or sleeps is not known, because " + why)),
                                Runnable::run);
        CompletableFuture<Found> result = search.copy();
        lookAgainUntilDone(name, result, why == null);
        return result;
    }

    /** A search that hangs would hold up the calls to a registration that has come meanwhile. */
    private void lookAgainUntilDone(String name, CompletableFuture<Found> result, boolean needsRecords) {
        if (!result.isDone()) {
            timer.after(LOOK_MILLIS, () -> {
                Found registered = registered(name);
                if (registered != null) {
                    result.complete(registered);
                } else if (needsRecords && !result.isDone() && whyNoRecords.get() != null) {
                    result.complete(Found.ON_ITS_WAY); // the channel searches again
                }
                lookAgainUntilDone(name, result, needsRecords);
            });
        }
    }

    @Override
    public void requireAccess(String name) {
        if (registrationOf(name) == 0) { // a standby still reaches those of its own side
            children.requireAccess(name);
        }
    }

    @Override
    public void countTraffic() {
        children.countTraffic();
    }

    @Override
    public boolean mayBeLeased(String name) {
        return children.mayBeLeased(name);
    }

    @Override
    public ShortLeases.@Nullable Line lineTo(String node) {
        return children.lineTo(node);
    }

    @Override
    public boolean isSilent(String node) {
        return children.isSilent(node);
    }

    @Override
    public boolean isFailing() {
        return children.isFailing();
    }

    @Override
    public boolean databaseFails() {
        return children.databaseFails();
    }

    @Override
    public @Nullable ReceiptStore receipts() {
        return children.receipts();
    }
}
