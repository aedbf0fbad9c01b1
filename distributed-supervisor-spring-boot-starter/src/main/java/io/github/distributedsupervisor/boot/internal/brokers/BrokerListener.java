package io.github.distributedsupervisor.boot.internal.brokers;

import io.github.distributedsupervisor.internal.support.LogText;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.context.SmartLifecycle;

/**
 * A listener whose container exists only while a child runs. Each start creates a new container, because one that is
 * only stopped can keep its connection and the messages that it has fetched ahead.
 *
 * @param <C> the type of the container
 */
public final class BrokerListener<C extends SmartLifecycle> {

    private static final Logger LOGGER = LogText.logger(BrokerListener.class);

    private final String id;
    private final Function<Consumer<String>, Watched<C>> factory;
    private final OwnedContainers<C> owned;
    private volatile Consumer<String> owner = failure -> {};
    private @Nullable Started<C> started;

    /**
     * A container that reports its failures.
     *
     * @param end stops the container, waits for the messages that it is handling, and releases it
     */
    record Watched<C>(C container, Runnable end) {}

    /** @param matters whether a failure is news: it is the first one, and the container is not being ended */
    private record Started<C>(Watched<C> watched, AtomicBoolean matters) {}

    /**
     * Describes a listener without starting it.
     *
     * @param factory creates a container, which tells the given consumer why it has failed
     * @param owned where the application finds the container while it exists
     */
    BrokerListener(String id, Function<Consumer<String>, Watched<C>> factory, OwnedContainers<C> owned) {
        this.id = id;
        this.factory = factory;
        this.owned = owned;
    }

    /**
     * Sets who is told when a container can no longer listen. A stop or pause by the application is no failure.
     *
     * @param newOwner gets a sentence, at most once for each start, on a thread of the container
     */
    public void onFailure(Consumer<String> newOwner) {
        owner = newOwner;
    }

    public synchronized void start() {
        AtomicBoolean matters = new AtomicBoolean(true);
        Watched<C> watched = factory.apply(cause -> {
            if (matters.getAndSet(false)) {
                owner.accept("The listener '" + id + "' " + cause + ". Its container has logged the details.");
            }
        });
        started = new Started<>(watched, matters);
        owned.add(id, watched.container());
        if (watched.container().isAutoStartup()) {
            watched.container().start();
        } else {
            LOGGER.warn(
                    "The listener '{}' belongs to this node now, but does not run, because its autoStartup is off.",
                    id);
        }
    }

    /** Returns when the listener handles no more messages. Does nothing unless it was started. */
    public synchronized void stop() {
        Started<C> stopping = started;
        started = null;
        if (stopping != null) {
            stopping.matters().set(false);
            boolean interrupted = Thread.interrupted(); // the container would not wait otherwise
            try {
                stopping.watched().end().run();
            } catch (RuntimeException e) {
                LOGGER.warn("The listener '{}' has failed while it stopped.", id, e);
            } finally {
                // only now, because Kafka's retries look the container up for each record that is not due
                owned.remove(id, stopping.watched().container());
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }
}
