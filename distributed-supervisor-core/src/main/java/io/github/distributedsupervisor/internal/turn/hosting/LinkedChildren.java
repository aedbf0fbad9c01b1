package io.github.distributedsupervisor.internal.turn.hosting;

import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.OnCrash;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The linked children of one instance, as that instance sees them. Any thread, except where noted. */
public interface LinkedChildren {

    /** A supervisor whose children can have linked ones. */
    interface Source {
        LinkedChildren linkedChildrenOf(Parent parent);
    }

    /**
     * What the linked children take from their parent.
     *
     * @param name without the tenant
     * @param tenant as in a header; null for none
     * @param services has the lease of the parent
     * @param crash lets the parent crash, and does not block
     */
    record Parent(
            String name,
            @Nullable String tenant,
            CallerContexts contexts,
            ProcessServices services,
            LongSupplier incarnation,
            Consumer<Throwable> crash) {}

    /** See {@code ChildContext.startLinked}. On the parent's thread. */
    ChildRef start(ChildSpec spec, OnCrash onCrash);

    /** See {@code ChildContext.stopLinked}. On the parent's thread. */
    boolean stop(ChildRef child);

    /** Stops all in the reverse order, and starts none any more. The first reason counts. */
    CompletableFuture<@Nullable Void> stopAll(StopReason reason);

    /** Interrupts them. If they are being stopped, each gets only a moment for that. */
    void hurry();

    /** Lets them look at the lease and at the incarnation of their parent again. */
    void wake();

    /** Whether one of them works or has a timer. */
    boolean isActive();

    /** Completes when all have been stopped, and no thread runs their code. */
    CompletableFuture<@Nullable Void> whenIdle();
}
