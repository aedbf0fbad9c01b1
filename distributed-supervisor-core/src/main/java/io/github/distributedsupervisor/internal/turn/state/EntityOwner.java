package io.github.distributedsupervisor.internal.turn.state;

import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.calls.content.OwnerNote;
import io.github.distributedsupervisor.internal.calls.content.Tenants;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.hosting.Confirmation;
import io.github.distributedsupervisor.internal.turn.hosting.LinkedChildren;
import io.github.distributedsupervisor.internal.turn.instance.ChildObject;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The tenant that a child belongs to, as one instance sees it. All code of the child runs for that tenant. A sender chooses an entity by
 * its tenant, so the checks here are for the children whose names have none. Used on the child's thread only, except where noted.
 */
public final class EntityOwner {

    private final InstanceParts parts;
    private final Tenants tenants;

    private volatile @Nullable OwnerNote owner;

    /** Set for a tenant's entity that is still stored under its plain name. */
    private volatile @Nullable String futureName;

    /** Whether it is an entity that was saved without a tenant. */
    private boolean lacksOwner;

    public EntityOwner(InstanceParts parts) {
        this.parts = parts;
        this.tenants = parts.services().calls().contexts().tenants();
    }

    /** The contexts with which the instance starts. */
    public CallerContexts contextsOfStart() {
        ChildObject child = parts.child();
        LinkedChildren.Parent parent = parts.owner().parent();
        if (parent != null) {
            String tenant = parent.tenant();
            owner = tenant == null ? null : new OwnerNote(tenant, TenantNames.plainOf(child.name));
            return parent.contexts();
        }
        CallerContexts ofNode = parts.services().calls().contexts();
        boolean named = TenantNames.hasTenant(child.name);
        if (named && !tenants.exist()) {
            throw new SupervisorException("it belongs to a tenant, and this node has no tenants");
        }
        String derived = named ? null : ofNode.derivedTenant(child.maker.type(), child.name);
        Optional<Class<?>> type = Optional.ofNullable(child.maker.factory()).flatMap(ChildFactory::childClass);
        boolean isEntity =
                tenants.exist() && (named || type.filter(Tenants::own).isPresent());
        OwnerNote found = derived != null ? new OwnerNote(derived, child.name) : isEntity ? noted(type) : null;
        owner = found;
        lacksOwner = isEntity && found == null;
        if (lacksOwner && named) {
            throw new SupervisorException("the message that would create it has no tenant. Discard that message");
        }
        if (isEntity && !named && MessageTable.typeOf(child.name).equals(child.maker.type())) {
            requirePlainNames();
        }
        String text = isEntity && !named && found != null ? tenants.findText(found.tenant()) : null;
        futureName = text == null || child.name.indexOf(':') < 1 ? null : TenantNames.of(text, child.name);
        CallerContexts contexts = ofNode.forChild(child.maker.type(), name());
        return found == null || derived != null ? contexts : contexts.ownedBy(found.tenant());
    }

    private @Nullable OwnerNote noted(Optional<Class<?>> type) {
        String note = parts.owner().tenantOf(parts.name());
        if (note != null) {
            return OwnerNote.in(parts.name(), note);
        }
        OwnerNote sender = isNew()
                        && type.map(ChildClass::of)
                                .filter(ChildClass::transactional)
                                .isPresent()
                ? senderOfCreatingMessage()
                : null;
        if (sender != null) { // nothing waits for this write, because each later change is saved behind it
            var unused = parts.link().save(ChildChange.ofOwner(sender.textFor(parts.name())), Confirmation.NONE);
        }
        return sender;
    }

    private boolean isNew() {
        return parts.owner().hasNeverRun(parts.name());
    }

    /** The hint that creates the receiver of a durable message says nothing about that message. */
    private @Nullable OwnerNote senderOfCreatingMessage() {
        MessageTable table = parts.owner().transactions().messages();
        if (table == null) {
            return null;
        }
        try {
            for (StoredMessage message : table.next(parts.name()).messages()) {
                if (MessageContent.onlyFor(message) == null) {
                    return OwnerNote.of(
                            parts.name(), MessageContent.of(message.content()).headers(), tenants);
                }
            }
            return null;
        } catch (IOException e) {
            return null; // its delivery reports that
        } catch (RuntimeException e) {
            throw new NotCommittedException("it cannot read its durable messages: " + LogText.explain(e), e);
        }
    }

    /** Its row exists by now. So either this sees that names have got their tenants, or whoever would create its twin sees that row. */
    private void requirePlainNames() {
        boolean allowed;
        try {
            allowed = !isNew() || tenants.upgrade.isPendingNow();
        } catch (RuntimeException e) {
            throw new NotCommittedException("it cannot read the list of nodes: " + LogText.explain(e), e);
        }
        if (!allowed) {
            String why = "its message " + Tenants.withoutOwner(parts.name());
            throw lacksOwner
                    ? new SupervisorException(why)
                    : new NotCommittedException(
                            "it needs its tenant in its name", new SupervisorException("all nodes are updated"));
        }
    }

    /** The name that the application knows. Any thread. */
    public String name() {
        OwnerNote known = owner;
        return known == null ? parts.name() : known.plain();
    }

    /** The same before and after the entity is renamed. Any thread. */
    public String nameWithTenant() {
        return Objects.requireNonNullElse(futureName, parts.name());
    }

    /** The name that it had before its renaming, or will have after it; its own if it keeps that. Any thread. */
    String otherName() {
        return Objects.requireNonNullElseGet(futureName, this::name);
    }

    /** Null for a child that all tenants use. Any thread. */
    public @Nullable String tenant() {
        OwnerNote known = owner;
        return known == null ? null : known.tenant();
    }

    /** Why a message is refused; null when it may be handled. Runs user code. */
    public @Nullable String refusalOf(Map<String, String> headers) {
        String own = tenant();
        String caller = tenants.in(headers);
        if ((own == null && !lacksOwner) || (caller == null && !headers.containsKey(Tenants.MISSING))) {
            return null;
        }
        if (own == null) {
            return Tenants.withoutOwner(parts.name());
        }
        return caller == null ? Tenants.NO_TENANT : tenants.areEqual(own, caller) ? null : Tenants.OTHER_TENANT;
    }
}
