package io.github.distributedsupervisor.boot.internal.listeners;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * A listener whose container exists only while a child runs. Each start creates a new container, because one that is
 * only stopped can keep its connection and the messages that it has fetched ahead.
 *
 * @param <C> the type of the container
 */
public final class BrokerListener<C extends SmartLifecycle> {

    private static final Logger LOGGER = LoggerFactory.getLogger(BrokerListener.class);

    private final String id;
    private final Supplier<C> factory;
    private final Consumer<C> end;
    private final Map<String, C> byId;
    private @Nullable C container;

    /**
     * Describes a listener without starting it.
     *
     * @param end stops a container, waits for the messages that it is handling, and releases it
     * @param byId where the application finds the container while it exists
     */
    BrokerListener(String id, Supplier<C> factory, Consumer<C> end, Map<String, C> byId) {
        this.id = id;
        this.factory = factory;
        this.end = end;
        this.byId = byId;
    }

    public synchronized void start() {
        C created = factory.get();
        container = created;
        byId.put(id, created);
        if (created.isAutoStartup()) {
            created.start();
        } else {
            LOGGER.warn(
                    "The listener '{}' belongs to this node now, but does not run, because its autoStartup is off.",
                    id);
        }
    }

    /** Returns when the listener handles no more messages. Does nothing unless it was started. */
    public synchronized void stop() {
        C stopping = container;
        container = null;
        if (stopping != null) {
            byId.remove(id, stopping);
            boolean interrupted = Thread.interrupted(); // the container would not wait otherwise
            try {
                end.accept(stopping);
            } catch (RuntimeException e) {
                LOGGER.warn("The listener '{}' has failed while it stopped.", id, e);
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    /** Waits even when interrupted, because the listener must not start on another node before. */
    static void stopAndWait(SmartLifecycle container) {
        if (container.isRunning()) {
            CompletableFuture<Void> stopped = new CompletableFuture<>();
            container.stop(() -> stopped.complete(null));
            stopped.join();
        }
    }

    static Set<String> allIds(Set<String> ofSpring, Map<String, ?> own) {
        return Stream.concat(ofSpring.stream(), own.keySet().stream()).collect(Collectors.toUnmodifiableSet());
    }
}
