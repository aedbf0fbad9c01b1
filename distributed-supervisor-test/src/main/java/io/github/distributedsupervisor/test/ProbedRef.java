package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.exception.CallCycleException;
import io.github.distributedsupervisor.internal.protocol.Envelope.Kind;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The reference that a child gets to itself while it is tested alone. */
record ProbedRef(ProbedLife life) implements ChildRef {

    @Override
    public String name() {
        return life.name();
    }

    @Override
    public ChildRef timeout(Duration timeout) {
        return this;
    }

    @Override
    public <T> T as(Class<T> type) {
        return ProbedInterface.proxy(type, life);
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // the caller knows the type of the answer and whether it can be null
    public <R extends @Nullable Object> R call(Object message) {
        if (CurrentChild.waiting().contains(name())) {
            throw new CallCycleException("child '" + name() + "' would wait for itself; use cast");
        }
        return (R) life.call(Kind.CALL, message);
    }

    @Override
    public <R extends @Nullable Object> R call(Object message, Duration timeout) {
        return call(message);
    }

    @Override
    @SuppressWarnings("unchecked") // the caller knows the type of the answer
    public <R extends @Nullable Object> CompletableFuture<R> callAsync(Object message) {
        return (CompletableFuture<R>) life.ask(Kind.CALL, message);
    }

    @Override
    public void cast(Object message) {
        life.tell(Kind.CAST, message);
    }

    @Override
    public boolean send(Object message) {
        life.tell(Kind.SEND, message);
        return true;
    }

    @Override
    public ChildRef existing() {
        return this;
    }
}
