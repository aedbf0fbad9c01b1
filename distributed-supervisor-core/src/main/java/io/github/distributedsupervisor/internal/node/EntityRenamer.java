package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.calls.content.KeyedCaller;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.calls.content.OwnerNote;
import io.github.distributedsupervisor.internal.calls.content.Tenants;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.ReceiptEntries;
import io.github.distributedsupervisor.internal.records.ReceiptStore;
import io.github.distributedsupervisor.internal.support.LogText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Gives an entity with a plain name, and the messages to that name, the names of their tenants. Each step can be repeated, also by
 * several nodes at once. Any thread; methods block, and run user code.
 */
record EntityRenamer(NodeContext context, TenantScope scope, MessageTable table) {

    private static final Logger LOG = LogText.logger(EntityRenamer.class);

    private static final int FORWARDED_AT_ONCE = 200;
    private static final long READ_MILLIS = 5_000;

    /** Null unless the child exists. */
    @Nullable
    ChildRecord readLive(String name) {
        ChildRecord record = read(name);
        return record != null && record.live() ? record : null;
    }

    /** Like {@link #readLive}. The tenant's entity does not inherit a tombstone under the plain name, so its receipts get their rows now. */
    @Nullable
    ChildRecord readLiveOrCompleteEnded(String plain) {
        ChildRecord record = read(plain);
        if (record == null || record.live()) {
            return record;
        }
        receipts().completeEnded(plain);
        return null;
    }

    private @Nullable ChildRecord read(String name) {
        return await(context.lookup().readWithState(name));
    }

    private <T extends @Nullable Object> T await(CompletableFuture<T> answer) {
        try {
            return DefaultSupervisor.join(context.threads().timer().limit(answer, READ_MILLIS));
        } finally {
            answer.cancel(false); // a read without an answer would be repeated
        }
    }

    /** Null for an entity without an owner, and for one whose owner cannot be read or is no id. */
    @Nullable
    String ownerOf(ChildRecord entity) {
        return entity.unreadable() ? null : usable(() -> scope.tenantOf(entity.spec()));
    }

    private @Nullable String usable(Supplier<@Nullable String> tenant) {
        try {
            String found = tenant.get();
            return found != null && scope.tenants().findText(found) != null ? found : null;
        } catch (RuntimeException e) {
            LOG.debug("a stored tenant cannot be read", e);
            return null;
        }
    }

    /** The name that a child gets. One that is not named after a type of entities keeps it. */
    String nameOf(String plain, String tenant) {
        return scope.separates(MessageTable.typeOf(plain))
                ? TenantNames.of(scope.tenants().textOf(tenant), plain)
                : plain;
    }

    /**
     * Returns whether the plain name no longer hides the tenant's. Messages and receipts go first, because those without a tenant need the
     * record to tell theirs.
     */
    boolean rename(ChildRecord entity, String owner) {
        if (entity.host() != null || entity.phase() == Phase.STOPPING) {
            return false;
        }
        String plain = entity.name();
        String name = nameOf(plain, owner);
        forwardMessages(plain, () -> owner);
        ChildRecord twin = name.equals(plain) ? null : read(name);
        if (twin != null && twin.live()) {
            return giveWay(entity, twin);
        }
        if (twin != null) {
            receipts().completeEnded(name);
            await(context.saves().erase(twin));
        }
        if (!name.equals(plain)) { // if the entity wakes before it is renamed, it looks under both names
            long now = context.time().epochMillis();
            receipts()
                    .move(
                            plain,
                            ofTenant(owner, KeyedCaller.Tenant.OTHER)
                                    .negate()
                                    .and(receipt -> receipt.expiresAt() > now),
                            name);
        }
        return write(entity, name, owner);
    }

    /** Gives an entity without a host an owner, and maybe another name. */
    boolean write(ChildRecord entity, String name, String owner) {
        ChildRecord renamed =
                entity.withSpec(entity.spec().named(name).ownedBy(new OwnerNote(owner, entity.name()).textFor(name)));
        boolean neverSleeps = entity.phase() == Phase.PASSIVE && entity.spec().passivateMillis() == 0;
        return entity.host() == null
                && context.upkeep()
                        .rename(
                                entity,
                                neverSleeps
                                        ? renamed.resumed(null, context.time().epochMillis())
                                        : renamed);
    }

    ReceiptStore receipts() {
        return Objects.requireNonNull(context.lookup().receipts());
    }

    private Predicate<StoredReceipt> ofTenant(String tenant, KeyedCaller.Tenant relation) {
        KeyedCaller caller = callerOf(tenant);
        return receipt -> caller.tenantIn(ReceiptEntries.detailsOf(receipt)) == relation;
    }

    private KeyedCaller callerOf(String tenant) {
        return scope.contexts().callerIn(scope.tenants().addTo(Map.of(), tenant));
    }

    /** Only its receipts tell whose entity a tombstone has been. */
    boolean hasReceiptOf(String tenant, ChildRecord tombstone) {
        KeyedCaller caller = callerOf(tenant);
        return ReceiptEntries.hasDetails(
                tombstone.state(), details -> caller.tenantIn(details) == KeyedCaller.Tenant.SAME);
    }

    /**
     * Deletes the messages and receipts that the tenant of a name has left under the plain one. Returns whether there were any.
     *
     * @param tenant null if only the name tells it, which is not enough to find its receipts
     */
    boolean eraseUnder(String plain, String name, @Nullable String tenant) {
        boolean any = tenant != null && receipts().move(plain, ofTenant(tenant, KeyedCaller.Tenant.SAME), null);
        List<StoredMessage> page = table.addressedTo(plain, 0, FORWARDED_AT_ONCE);
        while (!page.isEmpty()) {
            List<Long> ids = page.stream()
                    .filter(message -> {
                        String sender = senderOf(
                                MessageContent.headersOf(table.complete(message).orElse(message)));
                        return sender != null && nameOf(plain, sender).equals(name);
                    })
                    .map(StoredMessage::id)
                    .toList();
            any |= !ids.isEmpty() && table.deleteByIds(ids) > 0;
            page = table.addressedTo(plain, page.get(page.size() - 1).id(), FORWARDED_AT_ONCE);
        }
        return any;
    }

    private @Nullable String senderOf(@Nullable Map<String, String> headers) {
        return headers == null ? null : usable(() -> scope.tenants().in(headers));
    }

    /** A start that came too late leaves a row that has never run, and a repair after a restore can write back a renamed one. */
    private boolean giveWay(ChildRecord entity, ChildRecord twin) {
        if (!entity.established() || entity.startId().equals(twin.startId())) {
            await(context.saves().erase(entity));
        } else {
            LOG.error(
                    "child '{}' keeps its name and gets no calls, because its tenant has '{}' too. Compare their states in the console, and purge one",
                    entity.name(),
                    twin.name());
        }
        return true;
    }

    /** Returns whether a message was forwarded. */
    boolean forwardMessages(String plain) {
        return forwardMessages(plain, () -> {
            ChildRecord entity = readLive(plain);
            return entity == null ? null : ownerOf(entity);
        });
    }

    /** @param owner gives the tenant of the messages that have none; these stay if it returns null */
    boolean forwardMessages(String plain, Supplier<@Nullable String> owner) {
        if (!scope.separates(MessageTable.typeOf(plain))) {
            return false;
        }
        boolean any = false;
        List<StoredMessage> page = table.addressedTo(plain, 0, FORWARDED_AT_ONCE);
        String derived =
                page.isEmpty() ? null : usable(() -> scope.contexts().derivedTenant(MessageTable.typeOf(plain), plain));
        String ofEntity = page.isEmpty() || derived != null ? derived : owner.get();
        while (!page.isEmpty()) {
            Map<String, List<StoredMessage>> byReceiver = new HashMap<>();
            for (StoredMessage message : page) {
                prepare(message, derived, ofEntity)
                        .ifPresent(name -> byReceiver
                                .computeIfAbsent(name, first -> new ArrayList<>())
                                .add(message));
            }
            byReceiver.forEach((name, messages) -> table.forward(messages, name));
            any |= !byReceiver.isEmpty();
            page = page.size() < FORWARDED_AT_ONCE
                    ? List.of()
                    : table.addressedTo(plain, page.get(page.size() - 1).id(), FORWARDED_AT_ONCE);
        }
        return any;
    }

    /** Adds what the message needs to create its receiver, and returns the name of that. Empty if it has to stay. */
    private Optional<String> prepare(StoredMessage beginning, @Nullable String derived, @Nullable String ofEntity) {
        StoredMessage message = table.complete(beginning).orElse(beginning);
        Map<String, String> before = MessageContent.headersOf(message);
        Map<String, String> known = Objects.requireNonNullElse(before, Map.of());
        String sender = senderOf(before);
        String tenant = derived != null ? derived : sender != null ? sender : ofEntity;
        if (tenant == null) {
            return Optional.empty();
        }
        String name = nameOf(message.receiver(), tenant);
        boolean isOfJob = scope.tenants().in(known) == null && !known.containsKey(Tenants.MISSING);
        Map<String, String> headers = new HashMap<>(isOfJob ? scope.tenants().addTo(known, tenant) : known);
        if (TenantNames.isShortened(name)) {
            headers.put(MessageContent.RECEIVER, message.receiver());
        }
        try {
            if (before != null && !headers.equals(before)) {
                table.rewrite(message, MessageContent.withHeaders(message, headers));
            }
        } catch (IOException e) {
            throw new IllegalStateException("its headers were just read", e);
        }
        return Optional.of(name);
    }
}
