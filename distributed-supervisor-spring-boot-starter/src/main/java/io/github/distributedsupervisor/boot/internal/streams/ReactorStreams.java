package io.github.distributedsupervisor.boot.internal.streams;

import io.github.distributedsupervisor.boot.internal.context.ReactorUser;
import io.github.distributedsupervisor.exception.StreamEndedException;
import io.github.distributedsupervisor.spi.StreamType;
import java.util.concurrent.Flow;
import org.reactivestreams.Publisher;
import org.springframework.util.ClassUtils;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;

/** Lets the methods of a child return a {@code Flux} or a {@code Publisher}. Can be loaded without Reactor. */
public final class ReactorStreams implements StreamType {

    private static final boolean REACTOR =
            ClassUtils.isPresent("reactor.core.publisher.Flux", ReactorStreams.class.getClassLoader());

    /** Whether a return type is a stream that Reactor can read. */
    static boolean isStream(Class<?> type) {
        return isPublisher(type) || (KotlinFlows.BRIDGE && KotlinFlows.isFlow(type));
    }

    private static boolean isPublisher(Class<?> type) {
        return REACTOR
                && (type.getName().equals("reactor.core.publisher.Flux")
                        || type.getName().equals("org.reactivestreams.Publisher"));
    }

    @Override
    public boolean supports(Class<?> returnType) {
        return isPublisher(returnType);
    }

    @Override
    public Object of(Flow.Publisher<Object> stream) {
        return WithReactor.of(stream);
    }

    @Override
    public Flow.Publisher<?> toPublisher(Object source) {
        return WithReactor.toPublisher(source);
    }

    static final class WithReactor {

        private WithReactor() {}

        static Flux<Object> of(Flow.Publisher<Object> stream) {
            return ReactorUser.subscribing(stream);
        }

        static Flow.Publisher<?> toPublisher(Object source) {
            return JdkFlowAdapter.publisherToFlowPublisher(ReactorUser.asCaller(Flux.from((Publisher<?>) source))
                    .onErrorMap(
                            Exceptions::isOverflow,
                            e -> new StreamEndedException(
                                    StreamEndedException.Reason.TOO_SLOW,
                                    "the subscriber has not kept up with its source",
                                    e)));
        }
    }
}
