package io.github.distributedsupervisor.boot;

import io.github.distributedsupervisor.Topic;
import io.github.distributedsupervisor.exception.StreamEndedException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;

/**
 * Reads a {@link Topic} with Reactor.
 *
 * <pre>{@code
 * Flux<Limit> limits = TopicFlux.of(supervisor.topic("limits/site-3", Limit.class));
 * }</pre>
 *
 * <p>The {@code Flux} never completes. It fails with a {@link StreamEndedException} when messages may have been missed, and
 * {@link StreamEndedException#isTemporary} tells whether to subscribe again. Each subscriber has its own place in the topic, so a
 * slow one fails alone.
 *
 * @since 0.8.0
 */
public final class TopicFlux {

    private TopicFlux() {}

    /**
     * Returns the messages that are published after each subscription.
     *
     * @param topic the topic
     * @param <T> the type of the messages
     * @return the messages
     * @see Topic#stream()
     */
    public static <T> Flux<T> of(Topic<T> topic) {
        return JdkFlowAdapter.flowPublisherToFlux(topic.stream());
    }

    /**
     * Returns the current state, and then the messages.
     *
     * @param topic the topic
     * @param current called after each subscription has begun, so that no change is lost. It may block, and returns null
     *     for no state
     * @param <T> the type of the messages
     * @return the state and the messages
     * @see Topic#stream(Supplier)
     */
    public static <T> Flux<T> of(Topic<T> topic, Supplier<? extends @Nullable T> current) {
        return JdkFlowAdapter.flowPublisherToFlux(topic.stream(current));
    }
}
