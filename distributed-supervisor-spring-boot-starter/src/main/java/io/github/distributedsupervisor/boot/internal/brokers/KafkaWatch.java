package io.github.distributedsupervisor.boot.internal.brokers;

import io.github.distributedsupervisor.boot.internal.brokers.BrokerListener.Watched;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.task.AsyncTaskExecutor;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.kafka.event.ConsumerStartingEvent;
import org.springframework.kafka.event.ConsumerStoppedEvent;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.MessageListenerContainer;

/** Follows the consumers of one Kafka container, by their events and their threads. */
final class KafkaWatch {

    private static final Logger LOGGER = LogText.logger(KafkaWatch.class);

    private final AbstractMessageListenerContainer<?, ?> container;
    private final Consumer<String> failed;
    private final AtomicInteger consumers = new AtomicInteger();
    private volatile boolean ended;

    private KafkaWatch(AbstractMessageListenerContainer<?, ?> container, Consumer<String> failed) {
        this.container = container;
        this.failed = failed;
    }

    /** Watches a container that has not started yet. */
    static Watched<MessageListenerContainer> of(MessageListenerContainer container, Consumer<String> failed) {
        if (container instanceof AbstractMessageListenerContainer<?, ?> usual) {
            KafkaWatch watch = new KafkaWatch(usual, failed);
            watch.install();
            return new Watched<>(container, watch::end);
        }
        return new Watched<>(container, () -> {
            ContainerWaits.stop(container);
            container.destroy();
        });
    }

    /** Whether the container reads a topic that belongs to the retries of another listener. */
    static boolean readsRetries(MessageListenerContainer container) {
        return container instanceof AbstractMessageListenerContainer<?, ?> usual && usual.getMainListenerId() != null;
    }

    private void install() {
        ContainerProperties properties = container.getContainerProperties();
        properties.setRestartAfterAuthExceptions(false); // it would run beside its replacement
        if (readsRetries(container)) {
            properties.setStopImmediate(true); // the next record may need a scheduler that has closed
        }
        AsyncTaskExecutor threads = properties.getListenerTaskExecutor();
        properties.setListenerTaskExecutor(
                counting(threads != null ? threads : new SimpleAsyncTaskExecutor(container.getListenerId() + "-C-")));
        ApplicationEventPublisher application = container.getApplicationEventPublisher();
        container.setApplicationEventPublisher(event -> {
            see(event);
            if (application != null) {
                application.publishEvent(event);
            }
        });
    }

    private AsyncTaskExecutor counting(AsyncTaskExecutor threads) {
        return new AsyncTaskExecutor() {

            @Override
            public void execute(Runnable task) {
                threads.execute(task);
            }

            @Override
            public CompletableFuture<Void> submitCompletable(Runnable consumer) {
                CompletableFuture<Void> run = threads.submitCompletable(consumer);
                consumers.incrementAndGet();
                return run.whenCompleteAsync(
                        (nothing, failure) -> {
                            consumers.decrementAndGet();
                            if (failure != null) {
                                LOGGER.error("A consumer of '{}' has died.", container.getListenerId(), failure);
                                Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
                                failed.accept("has lost a consumer to "
                                        + cause.getClass().getName());
                            }
                        },
                        Runnable::run);
            }
        };
    }

    private void see(Object event) {
        if (event instanceof ConsumerStoppedEvent stopped) {
            if (stopped.getReason() != ConsumerStoppedEvent.Reason.NORMAL) {
                failed.accept("has stopped itself, with the reason " + stopped.getReason());
            } else if (!container.isInExpectedState()) { // a quick consumer can stop before the reason is set
                failed.accept("has stopped itself, with the reason " + ConsumerStoppedEvent.Reason.ABNORMAL);
            }
        } else if (event instanceof ConsumerStartingEvent && ended) {
            LOGGER.warn(
                    "The application has started a former container of the listener '{}', which stops again. The"
                            + " supervisor replaces a container that has failed, so remove that restart.",
                    container.getListenerId());
            container.stop(() -> {}); // on the thread of the consumer, before its first poll
        }
    }

    /** The callback of a stop leaves out consumers that are stopping already, and may then never be called. */
    private void end() {
        ended = true;
        container.stop(() -> {});
        ContainerWaits.until(() -> consumers.get() == 0);
        container.destroy();
    }
}
