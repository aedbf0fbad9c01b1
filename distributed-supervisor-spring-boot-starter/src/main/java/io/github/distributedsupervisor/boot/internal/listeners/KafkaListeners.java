package io.github.distributedsupervisor.boot.internal.listeners;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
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
    private final Map<String, MessageListenerContainer> owned = new ConcurrentHashMap<>();

    KafkaListeners(ListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void registerListenerContainer(
            KafkaListenerEndpoint endpoint, KafkaListenerContainerFactory<?> factory, boolean startImmediately) {
        var listener = new BrokerListener<>(
                String.valueOf(endpoint.getId()),
                () -> createListenerContainer(endpoint, factory),
                KafkaListeners::end,
                owned);
        boolean taken = endpoint instanceof MethodKafkaListenerEndpoint<?, ?> annotated
                && ListenerOwner.offer(beans, annotated.getBean(), annotated.getMethod(), listener);
        if (!taken) {
            super.registerListenerContainer(endpoint, factory, startImmediately);
        }
    }

    private static void end(MessageListenerContainer container) {
        BrokerListener.stopAndWait(container);
        container.destroy();
    }

    @Override
    public @Nullable MessageListenerContainer getListenerContainer(String id) {
        MessageListenerContainer usual = super.getListenerContainer(id);
        return usual != null ? usual : owned.get(id);
    }

    @Override
    public Set<String> getListenerContainerIds() {
        return BrokerListener.allIds(super.getListenerContainerIds(), owned);
    }
}
