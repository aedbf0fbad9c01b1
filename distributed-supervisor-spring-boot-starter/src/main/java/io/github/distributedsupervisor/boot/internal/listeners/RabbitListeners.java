package io.github.distributedsupervisor.boot.internal.listeners;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.core.MessageListenerContainer;
import org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer;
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
    private final Map<String, MessageListenerContainer> owned = new ConcurrentHashMap<>();

    RabbitListeners(ListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void registerListenerContainer(
            RabbitListenerEndpoint endpoint, RabbitListenerContainerFactory<?> factory, boolean startImmediately) {
        var listener = new BrokerListener<>(
                String.valueOf(endpoint.getId()),
                () -> createListenerContainer(endpoint, factory),
                RabbitListeners::end,
                owned);
        boolean taken = endpoint instanceof MethodRabbitListenerEndpoint annotated
                && ListenerOwner.offer(beans, annotated.getBean(), annotated.getMethod(), listener);
        if (!taken) {
            super.registerListenerContainer(endpoint, factory, startImmediately);
        }
    }

    private static void end(MessageListenerContainer container) {
        if (container instanceof AbstractMessageListenerContainer usual) {
            // by default, it goes on with all messages that it has fetched ahead, and waits only five seconds for them
            usual.setForceStop(true);
            usual.setShutdownTimeout(Integer.MAX_VALUE);
            usual.stop();
            usual.destroy();
        } else {
            BrokerListener.stopAndWait(container);
        }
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
