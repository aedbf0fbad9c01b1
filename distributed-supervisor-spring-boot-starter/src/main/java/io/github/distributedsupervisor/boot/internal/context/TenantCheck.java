package io.github.distributedsupervisor.boot.internal.context;

import io.github.distributedsupervisor.exception.LostTenantException;
import io.github.distributedsupervisor.spi.ContextPropagator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries the answers of Hibernate's tenant resolvers, and notices on the receiving thread that one has changed. The work still
 * begins, because it may not need the tenant or may set it itself. It fails when Hibernate gets the wrong answer.
 */
public final class TenantCheck implements ContextPropagator {

    public static final String NAME = "hibernate-tenant";

    /** A resolver of the application. */
    interface Resolver {

        /** Its answer for the current thread, as a text; null if it has none. */
        @Nullable
        String answer();
    }

    private record Loss(String ofSender, String atEntry) {}

    /** Null if nothing is lost. */
    private static final ThreadLocal<@Nullable Map<Resolver, Loss>> LOSSES = new ThreadLocal<>();

    private final Supplier<Map<String, Resolver>> resolvers;

    /** @param resolvers by the name of their factory's bean */
    TenantCheck(Supplier<Map<String, Resolver>> resolvers) {
        this.resolvers = resolvers;
    }

    /** Throws an exception if this is still the answer that the thread had in place of its sender's. */
    static void require(Resolver resolver, @Nullable String answer) {
        Loss loss = lossOf(resolver, answer);
        if (loss != null) {
            throw new LostTenantException("Hibernate's tenant is '" + answer + "' here, but was '" + loss.ofSender()
                    + "' for the sender, so no session is opened. Keep the tenant's id in a ThreadLocal that the"
                    + " CurrentTenantIdentifierResolver reads, and define a ThreadLocalAccessor bean with the key"
                    + " 'tenant' for it. If the difference is intended, add '" + NAME
                    + "' to distributed-supervisor.propagate-except");
        }
    }

    private static @Nullable Loss lossOf(Resolver resolver, @Nullable String answer) {
        Map<Resolver, Loss> losses = LOSSES.get();
        Loss loss = losses == null ? null : losses.get(resolver);
        return loss != null && loss.atEntry().equals(answer) ? loss : null;
    }

    private static Runnable enter(@Nullable Map<Resolver, Loss> losses) {
        Map<Resolver, Loss> before = LOSSES.get();
        LOSSES.set(losses);
        return () -> LOSSES.set(before);
    }

    @Override
    public String name() {
        return NAME;
    }

    /** Work that has lost its tenant passes on that of its sender, so that the next receiver notices the loss too. */
    @Override
    public @Nullable Object capture() {
        Map<String, String> answers = new HashMap<>();
        resolvers.get().forEach((factory, resolver) -> {
            String answer = resolver.answer();
            if (answer != null) {
                Loss loss = lossOf(resolver, answer);
                answers.put(factory, loss == null ? answer : loss.ofSender());
            }
        });
        return answers.isEmpty() ? null : answers;
    }

    @Override
    public Runnable restore(@Nullable Object value) {
        if (!(value instanceof Map<?, ?> ofSender)) {
            return enter(null);
        }
        Map<Resolver, Loss> losses = new HashMap<>();
        resolvers.get().forEach((factory, resolver) -> {
            if (ofSender.get(factory) instanceof String expected) {
                String answer = resolver.answer();
                if (answer != null && !answer.equals(expected)) {
                    losses.put(resolver, new Loss(expected, answer));
                }
            }
        });
        return enter(losses.isEmpty() ? null : losses);
    }
}
