package io.github.distributedsupervisor.boot.internal;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import reactor.core.publisher.Mono;

/**
 * Connects the {@link SecurityPropagator} with the Reactor context, in which reactive applications keep the user. Can
 * be loaded without Spring Security and without Reactor.
 */
public final class ReactorUser {

    private static volatile boolean enabled;

    private ReactorUser() {}

    /** Until a supervisor of this JVM propagates the user, a {@code Mono} does not look for one. */
    static void enable() {
        enabled = true;
    }

    /** A {@code Mono} that sends a call in the name of each subscriber. */
    public static Object calling(Supplier<CompletableFuture<@Nullable Object>> call) {
        return enabled ? WithSecurity.calling(call) : Mono.fromFuture(call);
    }

    /** Subscribes to the {@code Mono} of a child in the name of the caller. */
    public static CompletableFuture<?> subscribe(Object mono) {
        return (enabled ? WithSecurity.asCaller((Mono<?>) mono) : (Mono<?>) mono).toFuture();
    }

    private static final class WithSecurity {

        static Mono<?> calling(Supplier<CompletableFuture<@Nullable Object>> call) {
            return ReactiveSecurityContextHolder.getContext()
                    .map(context -> Optional.ofNullable(context.getAuthentication()))
                    .defaultIfEmpty(Optional.empty())
                    .flatMap(user -> Mono.fromFuture(() -> {
                        user.ifPresent(SecurityPropagator.OF_SUBSCRIBER::set);
                        try {
                            return call.get();
                        } finally {
                            SecurityPropagator.OF_SUBSCRIBER.remove();
                        }
                    }));
        }

        static Mono<?> asCaller(Mono<?> answer) {
            Authentication user = SecurityPropagator.OF_MESSAGE.get();
            return user == null ? answer : answer.contextWrite(ReactiveSecurityContextHolder.withAuthentication(user));
        }
    }
}
