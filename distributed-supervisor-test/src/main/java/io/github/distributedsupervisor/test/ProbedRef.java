package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.exception.CallCycleException;
import io.github.distributedsupervisor.internal.bridge.TenantRef;
import io.github.distributedsupervisor.internal.calls.content.Envelope.Kind;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The reference to a child that runs without a cluster. */
record ProbedRef(ProbedTarget target) implements ChildRef, TenantRef {

    @Override
    public String name() {
        return target.name();
    }

    @Override
    public ChildRef timeout(Duration timeout) {
        return new ProbedRef(target.withTimeout(timeout));
    }

    @Override
    public <T> T as(Class<T> type) {
        return ProbedInterface.proxy(type, target);
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // the caller knows the type of the answer and whether it can be null
    public <R extends @Nullable Object> R call(Object message) {
        if (CurrentChild.waiting().contains(name())) {
            throw new CallCycleException("child '" + name() + "' would wait for itself; use cast");
        }
        return (R) target.call(Kind.CALL, message);
    }

    @Override
    public <R extends @Nullable Object> R call(Object message, Duration timeout) {
        return timeout(timeout).call(message);
    }

    @Override
    @SuppressWarnings("unchecked") // the caller knows the type of the answer
    public <R extends @Nullable Object> CompletableFuture<R> callAsync(Object message) {
        return (CompletableFuture<R>) target.ask(Kind.CALL, message);
    }

    @Override
    public void cast(Object message) {
        target.tell(Kind.CAST, message);
    }

    @Override
    public boolean send(Object message) {
        return target.tell(Kind.SEND, message);
    }

    @Override
    public ChildRef boundTo(String tenant) {
        return new ProbedRef(target.boundTo(tenant));
    }

    @Override
    public ChildRef existing() {
        return new ProbedRef(target.existing());
    }
}
