package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.internal.bridge.TenantRef;
import io.github.distributedsupervisor.internal.calls.Messenger;
import io.github.distributedsupervisor.internal.calls.TypedChild;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.support.Settings;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Refers to a child by its name. Sends all calls through a supervisor. */
final class NamedRef implements ChildRef, TenantRef {

    private final DefaultSupervisor supervisor;
    private final String name;
    private final Duration timeout;
    private final Messenger messenger;

    NamedRef(DefaultSupervisor supervisor, String name, Duration timeout, Messenger messenger) {
        this.supervisor = supervisor;
        this.name = name;
        this.timeout = timeout;
        this.messenger = messenger;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public ChildRef timeout(Duration newTimeout) {
        return new NamedRef(supervisor, name, Settings.positive("timeout", newTimeout), messenger);
    }

    @Override
    public <T> T as(Class<T> type) {
        return TypedChild.proxy(type, this, timeout, messenger.forInterface(type));
    }

    @Override
    public ChildRef boundTo(String tenant) {
        return new NamedRef(supervisor, name, timeout, messenger.forTenant(tenant));
    }

    @Override
    public ChildRef existing() {
        return new NamedRef(supervisor, name, timeout, messenger.toExisting());
    }

    @Override
    public <R extends @Nullable Object> R call(Object message) {
        return call(message, timeout);
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // the caller chooses the type, which may include null
    public <R extends @Nullable Object> R call(Object message, Duration newTimeout) {
        return (R)
                messenger.call(name, Envelope.Kind.CALL, payloadOf(message), Settings.positive("timeout", newTimeout));
    }

    @Override
    @SuppressWarnings("unchecked") // the caller chooses the type
    public <R extends @Nullable Object> CompletableFuture<R> callAsync(Object message) {
        return (CompletableFuture<R>) messenger.callAsync(name, Envelope.Kind.CALL, payloadOf(message), timeout);
    }

    @Override
    public void cast(Object message) {
        messenger.tell(name, Envelope.Kind.CAST, payloadOf(message));
    }

    @Override
    public boolean send(Object message) {
        Objects.requireNonNull(message, "message");
        boolean there = supervisor.reaches(messenger.addressOf(name), messenger.creates());
        if (there) {
            messenger.tell(name, Envelope.Kind.SEND, payloadOf(message));
        }
        return there;
    }

    private Payload payloadOf(Object message) {
        return messenger.payloadOf(Objects.requireNonNull(message, "message"));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NamedRef ref
                && supervisor == ref.supervisor
                && name.equals(ref.name)
                && messenger.hasTenantOf(ref.messenger);
    }

    @Override
    public int hashCode() {
        return Objects.hash(System.identityHashCode(supervisor), name);
    }

    @Override
    public String toString() {
        return supervisor.name() + "/" + name;
    }
}
