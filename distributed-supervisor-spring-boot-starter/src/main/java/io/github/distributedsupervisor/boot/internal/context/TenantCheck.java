package io.github.distributedsupervisor.boot.internal.context;

import io.github.distributedsupervisor.exception.LostTenantException;
import io.github.distributedsupervisor.spi.ContextPropagator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries the answers of Hibernate's tenant resolvers and of routing data sources, and notices on the receiving thread that one has changed. The work still
 * begins, because it may not need the tenant or may set it itself. It fails when a session or a transaction would use the wrong answer.
 */
public final class TenantCheck implements ContextPropagator {

    public static final String NAME = "database-tenant";

    /** A resolver of the application. */
    public interface Resolver {

        /** Begins a sentence about its answer. */
        String subject();

        /** Its answer for the current thread, as a text; null if it has none. */
        @Nullable
        String answer();
    }

    private record Loss(String ofSender, String atEntry) {}

    /** Null if nothing is lost. */
    private static final ThreadLocal<@Nullable Map<Resolver, Loss>> LOSSES = new ThreadLocal<>();

    private final List<Supplier<Map<String, Resolver>>> resolvers;

    /** @param resolvers each gives some, by the name of their bean */
    public TenantCheck(List<Supplier<Map<String, Resolver>>> resolvers) {
        this.resolvers = List.copyOf(resolvers);
    }

    private void forEachResolver(BiConsumer<String, Resolver> action) {
        resolvers.forEach(some -> some.get().forEach(action));
    }

    /** Null also for the text of {@link Object#toString}, which differs for equal tenants. */
    static @Nullable String textOf(@Nullable Object tenant) {
        if (tenant == null) {
            return null;
        }
        String text = tenant.toString();
        return text.startsWith(tenant.getClass().getName() + "@") ? null : text;
    }

    static boolean anyLost() {
        return LOSSES.get() != null;
    }

    /** Throws an exception if this is still the answer that the thread had in place of its sender's. */
    static void require(Resolver resolver, @Nullable String answer) {
        Loss loss = lossOf(resolver, answer);
        if (loss != null) {
            throw new LostTenantException(resolver.subject() + " is '" + answer + "' here, but was '" + loss.ofSender()
                    + "' for the sender, so it is not used. Keep the tenant's id in a static ThreadLocal that the"
                    + " CurrentTenantIdentifierResolver or the router reads, and name that in distributed-supervisor.tenant-key,"
                    + " or define a ThreadLocalAccessor bean with the key 'tenant' for it. If the difference is intended, add '"
                    + NAME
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
        forEachResolver((factory, resolver) -> {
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
        forEachResolver((factory, resolver) -> {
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
