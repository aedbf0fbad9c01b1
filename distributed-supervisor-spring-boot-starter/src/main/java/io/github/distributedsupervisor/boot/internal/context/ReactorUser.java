package io.github.distributedsupervisor.boot.internal.context;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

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
        return (enabled ? ((Mono<?>) mono).contextWrite(WithSecurity.ofCaller()) : (Mono<?>) mono).toFuture();
    }

    /** A {@code Flux} that opens a stream in the name of each subscriber. */
    public static Flux<Object> subscribing(Flow.Publisher<Object> stream) {
        return enabled ? WithSecurity.subscribing(stream) : JdkFlowAdapter.flowPublisherToFlux(stream);
    }

    /** The {@code Flux} of a child, with the caller in its context. */
    public static Flux<?> asCaller(Flux<?> source) {
        return enabled ? source.contextWrite(WithSecurity.ofCaller()) : source;
    }

    private static final class WithSecurity {

        static Mono<?> calling(Supplier<CompletableFuture<@Nullable Object>> call) {
            return subscriber().flatMap(user -> Mono.fromFuture(() -> as(user, call)));
        }

        static Flux<Object> subscribing(Flow.Publisher<Object> stream) {
            return subscriber()
                    .flatMapMany(user -> JdkFlowAdapter.flowPublisherToFlux(subscriber -> as(user, () -> {
                        stream.subscribe(subscriber);
                        return true;
                    })));
        }

        private static Mono<Optional<Authentication>> subscriber() {
            return ReactiveSecurityContextHolder.getContext()
                    .map(context -> Optional.ofNullable(UnavailableUser.in(context)))
                    .defaultIfEmpty(Optional.empty());
        }

        private static <T> T as(Optional<Authentication> user, Supplier<T> sending) {
            user.ifPresent(SecurityPropagator.OF_SUBSCRIBER::set);
            try {
                return sending.get();
            } finally {
                SecurityPropagator.OF_SUBSCRIBER.remove();
            }
        }

        static ContextView ofCaller() {
            Authentication user = SecurityPropagator.OF_MESSAGE.get();
            return user == null
                    ? Context.empty()
                    : ReactiveSecurityContextHolder.withSecurityContext(
                            Mono.just(UnavailableUser.contextOf(user, SecurityContextImpl::new)));
        }
    }
}
