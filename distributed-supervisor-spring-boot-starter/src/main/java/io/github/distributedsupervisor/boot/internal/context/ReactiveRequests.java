package io.github.distributedsupervisor.boot.internal.context;

import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ThreadLocalAccessor;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

/**
 * Shows {@link OutsideCallers} the requests of WebFlux. Reactor's context propagation brings the mark to each thread to which
 * it would bring the tenant.
 */
public final class ReactiveRequests implements WebFilter, Ordered {

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        return OutsideCallers.areWatched()
                ? Mono.defer(() -> chain.filter(exchange)).contextWrite(MarkAccessor.MARK)
                : chain.filter(exchange);
    }

    /** Is registered at the first request of an application with tenants. */
    private static final class MarkAccessor implements ThreadLocalAccessor<Boolean> {

        static final Context MARK = Context.of(MarkAccessor.class, true);

        static {
            ContextRegistry.getInstance().registerThreadLocalAccessor(new MarkAccessor());
        }

        @Override
        public Object key() {
            return MarkAccessor.class;
        }

        @Override
        public @Nullable Boolean getValue() {
            return OutsideCallers.IN_REACTIVE_REQUEST.get();
        }

        @Override
        public void setValue(Boolean value) {
            OutsideCallers.IN_REACTIVE_REQUEST.set(value);
        }

        @Override
        public void setValue() {
            OutsideCallers.IN_REACTIVE_REQUEST.remove();
        }
    }
}
