package io.github.distributedsupervisor.boot.internal.brokers;

import io.github.distributedsupervisor.boot.internal.brokers.BrokerListener.Watched;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.core.MessageListenerContainer;
import org.springframework.amqp.rabbit.listener.MethodRabbitListenerEndpoint;
import org.springframework.amqp.rabbit.listener.RabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpoint;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.beans.factory.ListableBeanFactory;

/**
 * Leaves some listeners to a {@link ListenerOwner}. Their containers can be found by id, but are not among those that
 * the registry starts and stops together.
 */
final class RabbitListeners extends RabbitListenerEndpointRegistry {

    private final ListableBeanFactory beans;
    private final OwnedContainers<MessageListenerContainer> owned = new OwnedContainers<>();

    RabbitListeners(ListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void registerListenerContainer(
            RabbitListenerEndpoint endpoint, RabbitListenerContainerFactory<?> factory, boolean startImmediately) {
        var listener = new BrokerListener<>(
                String.valueOf(endpoint.getId()), failed -> create(endpoint, factory, failed), owned);
        boolean taken = endpoint instanceof MethodRabbitListenerEndpoint annotated
                && ListenerOwner.offer(beans, annotated.getBean(), annotated.getMethod(), listener);
        if (!taken) {
            super.registerListenerContainer(endpoint, factory, startImmediately);
        }
    }

    /** The watch must come between the creation of the container and its initialization. */
    private Watched<MessageListenerContainer> create(
            RabbitListenerEndpoint endpoint, RabbitListenerContainerFactory<?> factory, Consumer<String> failed) {
        MessageListenerContainer container = factory.createListenerContainer(endpoint);
        Watched<MessageListenerContainer> watched = RabbitWatch.of(container, failed);
        container.afterPropertiesSet();
        return watched;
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
