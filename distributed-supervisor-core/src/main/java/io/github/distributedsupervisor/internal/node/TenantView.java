package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.calls.content.OwnerNote;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.operations.HistoryEvent;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What lists and histories show to one thread. Code with a tenant sees only that tenant's children, under the names with which it
 * calls them. Any other sees all, with the tenants in their names. Runs user code.
 *
 * @param tenant the text of the only tenant whose children are shown; null for all
 * @param isOwn whether that is the tenant of the thread
 * @param records reads the record of a child with a plain name
 */
public record TenantView(
        TenantScope scope, @Nullable String tenant, boolean isOwn, Function<String, Optional<ChildRecord>> records) {

    public static TenantView of(TenantScope scope, Function<String, Optional<ChildRecord>> records) {
        String current = scope.current();
        Map<String, Optional<ChildRecord>> read = new HashMap<>();
        return new TenantView(
                scope,
                current == null ? null : scope.tenants().textOf(current),
                current != null,
                name -> read.computeIfAbsent(name, same -> records.apply(name).map(ChildRecord::withoutState)));
    }

    /** The view for a query, which may name a tenant. */
    public TenantView narrowedTo(@Nullable String other) {
        if (other == null || other.equals(tenant)) {
            return this;
        }
        if (isOwn) {
            throw new OtherTenantException("this thread works for a tenant, so it cannot list the children of another");
        }
        return new TenantView(scope, other, false, records);
    }

    /** Takes a name in either form. */
    public boolean shows(String name) {
        if (tenant == null || TenantNames.hasTenant(name)) {
            return tenant == null || TenantNames.isOf(tenant, name);
        }
        return mayHavePlainNames(MessageTable.typeOf(name))
                && records.apply(EntityName.stored(name)).filter(this::shows).isPresent();
    }

    /** Whether a tenant's child can have such a name without the tenant. */
    boolean mayHavePlainNames(String type) {
        return scope.separates(type)
                ? scope.tenants().upgrade.hasPlainNames(type)
                : scope.contexts().derivesTenants();
    }

    public boolean shows(ChildRecord child) {
        if (tenant == null || TenantNames.hasTenant(child.name())) {
            return shows(child.name());
        }
        String owner = child.unreadable() ? null : scope.tenantOf(child.spec());
        return owner != null && tenant.equals(scope.tenants().findText(owner));
    }

    /** A stored name without its tenant, and with all of its id. */
    String plainOf(String name) {
        return TenantNames.isShortened(name)
                ? records.apply(name)
                        .map(child -> child.spec().notes().owner())
                        .map(note -> OwnerNote.in(name, note).plain())
                        .orElse(name)
                : TenantNames.plainOf(name);
    }

    /** The name as this thread would write it, in the same form. */
    public String nameOf(String name) {
        return isOwn ? TenantNames.plainOf(name) : name;
    }

    /** The stored form of that. Only the record has the whole id of a shortened name. */
    public String nameOf(ChildRecord child) {
        String note = child.spec().notes().owner();
        return isOwn && note != null ? OwnerNote.in(child.name(), note).plain() : nameOf(child.name());
    }

    /** The children that are shown, by their stored names. */
    public Map<String, ChildInfo> describeAll(
            Collection<ChildRecord> all, Function<ChildRecord, ChildInfo> description) {
        Map<String, ChildInfo> shown = new TreeMap<>();
        for (ChildRecord child : all) {
            if (child.live() && shows(child)) {
                shown.put(nameOf(child), named(child, description.apply(child)));
            }
        }
        return shown;
    }

    /** A description with the stored form of the name. */
    public ChildInfo named(ChildRecord child, ChildInfo description) {
        return WrittenNames.named(description, nameOf(child));
    }

    /** A description for an operation, with the id as it was written. */
    public ChildInfo readable(ChildRecord child, ChildInfo description) {
        return WrittenNames.named(description, EntityName.readable(nameOf(child)));
    }

    /** The events of nodes are for all. */
    Optional<HistoryEvent> shown(HistoryEvent event) {
        String child = event.child();
        return child != null && !shows(child)
                ? Optional.empty()
                : Optional.of(WrittenNames.named(event, child == null ? null : EntityName.readable(nameOf(child))));
    }
}
