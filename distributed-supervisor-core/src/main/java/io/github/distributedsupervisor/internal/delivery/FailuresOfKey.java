package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.KeyText;
import io.github.distributedsupervisor.internal.bridge.KeyVariants;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.bridge.TenantText;
import io.github.distributedsupervisor.internal.calls.content.Tenants;
import io.github.distributedsupervisor.operations.EventKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the failed events that an {@link EventKey} selects for the calling thread. */
final class FailuresOfKey {

    private static final int AT_ONCE = 1_000;

    private final SendingNode node;
    private final Tenants tenants;
    private final String receiver;
    private final KeyText key;
    private final @Nullable String tenant;
    private final boolean isOfOtherTenant;

    FailuresOfKey(SendingNode node, EventKey selected) {
        KeyText.flawOf(selected.value()).ifPresent(flaw -> {
            throw new IllegalArgumentException("no event has this key, because it contains " + flaw);
        });
        this.node = node;
        this.tenants = node.contexts().tenants();
        this.receiver = selected.listener() + ":" + DurableListener.ID;
        this.key = KeyText.of(selected.value(), false);
        String current = node.scope().current();
        String own = current == null ? null : tenants.textOf(current);
        this.tenant = selected.tenant() == null ? own : textOf(selected.tenant(), tenants);
        this.isOfOtherTenant = own != null && !own.equals(tenant);
    }

    private static String textOf(Object tenant, Tenants tenants) {
        String text = TenantText.of(tenant);
        if (!tenants.exist() || text == null) {
            throw new IllegalArgumentException(
                    tenants.exist()
                            ? "a " + tenant.getClass().getName() + " identifies no tenant. Pass its id"
                            : "this application has no tenants");
        }
        return text;
    }

    /** Those with the lowest ids above an id. Blocks. */
    List<StoredMessage> after(long id, int limit) {
        if (isOfOtherTenant) {
            return List.of();
        }
        long plain = KeyRows.hashOf(key.text());
        List<StoredMessage> found = withHash(plain, id, limit);
        if (tenants.exist()) { // the events of an earlier release have plain keys until their listener reads them
            found.addAll(withHash(KeyRows.ofTenant(plain, tenant), id, limit));
        }
        return found.stream()
                .sorted(Comparator.comparingLong(StoredMessage::id))
                .limit(limit)
                .toList();
    }

    private List<StoredMessage> withHash(long hash, long id, int limit) {
        List<StoredMessage> found = new ArrayList<>();
        long last = id;
        while (found.size() < limit) {
            List<KeyRows.Failed> rows = node.table().events().keys().failed(receiver, hash, last, AT_ONCE);
            if (rows.isEmpty()) {
                break;
            }
            for (KeyRows.Failed row : rows) {
                if (isSelected(row)) {
                    found.add(row.event());
                }
                last = row.event().id();
            }
        }
        return found;
    }

    private boolean isSelected(KeyRows.Failed row) {
        return row.event().failure() != null
                && KeyVariants.mayBeEqual(key.variant(), row.variant())
                && (!tenants.exist()
                        || Objects.equals(tenant, TenantKeyRows.tenantOf(row.event(), node.table(), tenants)));
    }
}
