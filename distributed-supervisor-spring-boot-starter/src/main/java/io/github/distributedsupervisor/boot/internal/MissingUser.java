package io.github.distributedsupervisor.boot.internal;

import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transactions.EmptyContext;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolderStrategy;

/** Warns once when a child or listener asks for the user of Spring Security, although the user is not propagated. */
public final class MissingUser implements EmptyContext {

    private static final Logger LOGGER = LogText.logger(MissingUser.class);

    private final Supplier<SecurityContextHolderStrategy> holder;
    private final AtomicBoolean warned = new AtomicBoolean();

    public MissingUser(Supplier<SecurityContextHolderStrategy> holder) {
        this.holder = holder;
    }

    @Override
    public String name() {
        return "missing-user";
    }

    @Override
    public Runnable restore(@Nullable Object value) {
        SecurityContextHolderStrategy strategy = holder.get();
        SecurityContext present = strategy.getContext();
        if (present.getAuthentication() != null) {
            return () -> {};
        }
        AtomicBoolean installed = new AtomicBoolean(); // a strategy without deferred contexts asks at once
        strategy.setDeferredContext(() -> {
            if (installed.get() && warned.compareAndSet(false, true)) {
                LOGGER.warn(
                        "An entity, worker or durable listener has asked for the user of Spring Security, for example for"
                                + " @CreatedBy or @PreAuthorize, and has found none. To give it the user of its caller, set"
                                + " distributed-supervisor.propagate=security.",
                        new IllegalStateException("this code has asked"));
            }
            return present;
        });
        installed.set(true);
        return strategy::clearContext;
    }
}
