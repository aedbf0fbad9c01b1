package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.internal.calls.TypedMethods;
import io.github.distributedsupervisor.internal.support.Settings;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A reference of a client, which a bean can hold before the client has joined. */
final class ClientRef implements ChildRef {

    private final DistributedSupervisor client;
    private final String name;
    private final Supplier<ChildRef> joined;

    ClientRef(DistributedSupervisor client, String name, Supplier<ChildRef> joined) {
        this.client = client;
        this.name = name;
        this.joined = joined;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public ChildRef timeout(Duration timeout) {
        Settings.positive("timeout", timeout);
        return new ClientRef(client, name, () -> joined.get().timeout(timeout));
    }

    @Override
    public ChildRef existing() {
        return new ClientRef(client, name, () -> joined.get().existing());
    }

    @Override
    public <T> T as(Class<T> type) {
        TypedMethods.of(type); // refuses an unfit interface now, as a node does
        return Deferred.of(type, this, () -> joined.get().as(type));
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // as the interface has it
    public <R extends @Nullable Object> R call(Object message) {
        return joined.get().call(message);
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // as the interface has it
    public <R extends @Nullable Object> R call(Object message, Duration timeout) {
        return joined.get().call(message, timeout);
    }

    @Override
    public <R extends @Nullable Object> CompletableFuture<R> callAsync(Object message) {
        return joined.get().callAsync(message);
    }

    @Override
    public void cast(Object message) {
        joined.get().cast(message);
    }

    @Override
    public boolean send(Object message) {
        return joined.get().send(message);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ClientRef ref && client.equals(ref.client) && name.equals(ref.name);
    }

    @Override
    public int hashCode() {
        return Objects.hash(client, name);
    }

    @Override
    public String toString() {
        return client.name() + "/" + name;
    }
}
