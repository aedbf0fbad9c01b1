package io.github.distributedsupervisor.internal.turn.state;

import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.calls.content.Tenants;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.hosting.Confirmation;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessOwner;
import io.github.distributedsupervisor.internal.turn.instance.ChildObject;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The tenant that an entity belongs to, as one instance sees it. All code of the entity runs for that tenant, and no
 * other tenant reaches it. An entity without an owner goes to the first tenant that does. Used on the child's thread only.
 */
public final class EntityOwner {

    private final InstanceParts parts;
    private final Tenants tenants;

    /** Null unless the entity has an owner. */
    private @Nullable String owner;

    public EntityOwner(InstanceParts parts) {
        this.parts = parts;
        this.tenants = parts.services().calls().contexts().tenants();
    }

    /** The contexts with which the instance starts. A tenant that is derived from the id replaces the owner. */
    public CallerContexts contextsOfStart() {
        ChildObject child = parts.child();
        CallerContexts contexts = parts.services().calls().contexts().forChild(child.maker.type(), child.name);
        if (!contexts.takesTenantOfCaller()) {
            return contexts;
        }
        Optional<Class<?>> type = Optional.ofNullable(child.maker.factory()).flatMap(ChildFactory::childClass);
        if (type.isPresent() && !Tenants.own(type.get())) {
            return contexts;
        }
        owner = parts.owner().tenantOf(child.name);
        if (owner == null && type.isPresent() && ChildClass.of(type.get()).transactional()) {
            Optional.ofNullable(senderOfCreatingMessage()).ifPresent(this::adopt);
        }
        return owner == null ? contexts : contexts.ownedBy(owner);
    }

    /** The hint that creates the receiver of a durable message says nothing about that message. */
    private @Nullable String senderOfCreatingMessage() {
        ProcessOwner host = parts.owner();
        MessageTable table = host.isFirst(parts.name(), parts.link().incarnation())
                ? host.transactions().messages()
                : null;
        if (table == null) {
            return null;
        }
        try {
            for (StoredMessage message : table.next(parts.name()).messages()) {
                if (MessageContent.onlyFor(message) == null) {
                    return tenants.in(MessageContent.of(message.content()).headers());
                }
            }
            return null;
        } catch (IOException e) {
            return null; // its delivery reports that
        } catch (RuntimeException e) {
            throw new NotCommittedException("it cannot read its durable messages: " + LogText.explain(e), e);
        }
    }

    /** False also for a child whose tenant is derived from its id. */
    public boolean exists() {
        return owner != null;
    }

    /** Why a message is refused; null when it may be handled. The thread has the context of its sender. Runs user code. */
    public @Nullable String refusalOf(Map<String, String> headers) {
        String caller = tenants.in(headers);
        ChildObject child = parts.child();
        if (owner == null
                && caller != null
                && child.contexts().takesTenantOfCaller()
                && Tenants.own(child.classOf(child.get()))) {
            child.continueWith(child.contexts().ownedBy(caller));
            adopt(caller);
        }
        return owner == null ? null : tenants.refusal(owner, caller, headers.containsKey(Tenants.OF_OUTSIDER));
    }

    /** Nothing waits for this write, because each later change of the entity is saved behind it. */
    private void adopt(String tenant) {
        owner = tenant;
        var unused = parts.link().save(ChildChange.ofOwner(tenant), Confirmation.NONE);
    }
}
