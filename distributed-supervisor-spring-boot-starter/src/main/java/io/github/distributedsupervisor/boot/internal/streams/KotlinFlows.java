package io.github.distributedsupervisor.boot.internal.streams;

import io.github.distributedsupervisor.spi.StreamType;
import java.util.Objects;
import java.util.concurrent.Flow;
import org.reactivestreams.Publisher;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Flux;

/** Lets the methods of a child return Kotlin's {@code Flow}, by way of a {@code Flux}. Can be loaded without Kotlin. */
public final class KotlinFlows implements StreamType {

    static final boolean BRIDGE =
            ClassUtils.isPresent("kotlinx.coroutines.reactor.MonoKt", KotlinFlows.class.getClassLoader());

    static boolean isFlow(Class<?> type) {
        return type.getName().equals("kotlinx.coroutines.flow.Flow");
    }

    @Override
    public boolean supports(Class<?> returnType) {
        return isFlow(returnType);
    }

    @Override
    public Object of(Flow.Publisher<Object> stream) {
        requireBridge();
        return toFlow(ReactorStreams.WithReactor.of(stream));
    }

    @Override
    public Flow.Publisher<?> toPublisher(Object source) {
        requireBridge();
        return ReactorStreams.WithReactor.toPublisher(toFlux(source));
    }

    private static void requireBridge() {
        if (!BRIDGE) {
            throw new IllegalStateException(
                    "a method of a child returns a Flow; add the dependency org.jetbrains.kotlinx:kotlinx-coroutines-reactor");
        }
    }

    static Object toFlow(Object flux) {
        return adapter().fromPublisher((Publisher<?>) flux);
    }

    static Flux<Object> toFlux(Object flow) {
        return Flux.from(adapter().toPublisher(flow));
    }

    private static ReactiveAdapter adapter() {
        return Objects.requireNonNull(
                ReactiveAdapterRegistry.getSharedInstance().getAdapter(kotlinx.coroutines.flow.Flow.class));
    }
}
