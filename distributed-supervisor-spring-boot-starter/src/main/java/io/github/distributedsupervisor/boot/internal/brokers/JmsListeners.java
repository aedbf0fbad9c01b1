package io.github.distributedsupervisor.boot.internal.brokers;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.jms.config.JmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpoint;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.config.MethodJmsListenerEndpoint;
import org.springframework.jms.listener.MessageListenerContainer;

/**
 * Leaves some listeners to a {@link ListenerOwner}. Their containers can be found by id, but are not among those that
 * the registry starts and stops together.
 */
final class JmsListeners extends JmsListenerEndpointRegistry {

    private final ListableBeanFactory beans;
    private final OwnedContainers<MessageListenerContainer> owned = new OwnedContainers<>();

    JmsListeners(ListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void registerListenerContainer(
            JmsListenerEndpoint endpoint, JmsListenerContainerFactory<?> factory, boolean startImmediately) {
        var listener = new BrokerListener<>(
                String.valueOf(endpoint.getId()),
                failed -> JmsWatch.of(createListenerContainer(endpoint, factory), failed),
                owned);
        boolean taken = endpoint instanceof MethodJmsListenerEndpoint annotated
                && ListenerOwner.offer(beans, annotated.getBean(), annotated.getMethod(), listener);
        if (!taken) {
            super.registerListenerContainer(endpoint, factory, startImmediately);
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
