package io.github.distributedsupervisor.boot.internal.brokers;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import org.springframework.kafka.config.KafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpoint;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.config.MethodKafkaListenerEndpoint;
import org.springframework.kafka.listener.MessageListenerContainer;

/**
 * Leaves some listeners to a {@link ListenerOwner}. Their containers can be found by id, but are not among those that
 * the registry starts and stops together.
 */
final class KafkaListeners extends KafkaListenerEndpointRegistry {

    private final ListableBeanFactory beans;
    private final OwnedContainers<MessageListenerContainer> owned = new OwnedContainers<>();

    KafkaListeners(ListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void registerListenerContainer(
            KafkaListenerEndpoint endpoint, KafkaListenerContainerFactory<?> factory, boolean startImmediately) {
        var listener = new BrokerListener<>(
                String.valueOf(endpoint.getId()),
                failed -> KafkaWatch.of(createListenerContainer(endpoint, factory), failed),
                owned);
        boolean taken = endpoint instanceof MethodKafkaListenerEndpoint<?, ?> annotated
                && ListenerOwner.offer(beans, annotated.getBean(), annotated.getMethod(), listener);
        if (!taken) {
            super.registerListenerContainer(endpoint, factory, startImmediately);
        }
    }

    @Override
    public void setApplicationContext(ApplicationContext context) {
        super.setApplicationContext(context);
        if (context instanceof ConfigurableApplicationContext configurable) {
            configurable.addApplicationListener(new RetriesStop(context));
        }
    }

    /**
     * Stops the containers of retry topics before the application's scheduler closes. A record that is not due needs
     * that scheduler, and would go to the dead-letter topic without it.
     */
    private final class RetriesStop implements ApplicationListener<ContextClosedEvent>, Ordered {

        /** Enough for a record that is just being put off. One that has reached the listener needs no scheduler. */
        private static final Duration PUTTING_OFF = Duration.ofSeconds(1);

        private final ApplicationContext context;

        RetriesStop(ApplicationContext context) {
            this.context = context;
        }

        @Override
        public void onApplicationEvent(ContextClosedEvent event) {
            if (event.getApplicationContext().equals(context)) {
                List<MessageListenerContainer> retries =
                        owned.stream().filter(KafkaWatch::readsRetries).toList();
                retries.forEach(container -> container.stop(() -> {}));
                ContainerWaits.atMost(
                        PUTTING_OFF, () -> retries.stream().noneMatch(MessageListenerContainer::isChildRunning));
            }
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }
    }

    @Override
    public @Nullable MessageListenerContainer getListenerContainer(String id) {
        MessageListenerContainer usual = super.getListenerContainer(id);
        return usual != null ? usual : owned.get(id);
    }

    @Override
    public Set<String> getListenerContainerIds() {
        return owned.idsWith(super.getListenerContainerIds());
    }
}
