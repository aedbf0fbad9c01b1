package io.github.distributedsupervisor.boot.internal;

import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transactions.EmptyContext;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolderStrategy;

/**
 * Stands in for the user of Spring Security when the user is not propagated. It warns once when a child or listener
 * asks for the user, and removes a user that such code has set from the shared thread.
 */
public final class MissingUser implements EmptyContext {

    private static final Logger LOGGER = LogText.logger(MissingUser.class);

    private final Supplier<SecurityContextHolderStrategy> holder;
    private final AtomicBoolean warns = new AtomicBoolean(true);

    public MissingUser(Supplier<SecurityContextHolderStrategy> holder) {
        this.holder = holder;
    }

    @Override
    public String name() {
        return "missing-user";
    }

    /** Keeps a user that is there already, because the test kit may run children on the thread of the test. */
    @Override
    public Runnable cleanUp() {
        SecurityContextHolderStrategy strategy = holder.get();
        if (strategy.getContext().getAuthentication() != null) {
            return () -> {};
        }
        strategy.clearContext(); // the question has created a context, which new threads may inherit and would share
        return strategy::clearContext;
    }

    @Override
    public Runnable restore(@Nullable Object value) {
        SecurityContextHolderStrategy strategy = holder.get();
        SecurityContext present = strategy.getContext();
        if (!warns.get() || present.getAuthentication() != null || isInherited(strategy)) {
            return cleanUp();
        }
        AtomicReference<@Nullable Exception> question = new AtomicReference<>();
        strategy.setDeferredContext(() -> {
            if (question.get() == null) {
                question.set(new IllegalStateException("this code has asked"));
            }
            return present;
        });
        question.set(null); // a strategy without deferred contexts asks at once
        return () -> {
            strategy.clearContext();
            if (question.get() != null && present.getAuthentication() == null && warns.getAndSet(false)) {
                LOGGER.warn(
                        "An entity, worker or durable listener has asked for the user of Spring Security, for example for"
                                + " @CreatedBy or @PreAuthorize, and has found none. To give it the user of its caller, set"
                                + " distributed-supervisor.propagate=security.",
                        question.get());
            }
        };
    }

    /** New threads would share the context that notices a question, so this mode gets no warning. Its class is not public. */
    private static boolean isInherited(SecurityContextHolderStrategy strategy) {
        return strategy.getClass().getName().endsWith(".InheritableThreadLocalSecurityContextHolderStrategy");
    }
}
