package io.github.distributedsupervisor.boot.internal.brokers;

import io.github.distributedsupervisor.boot.internal.brokers.BrokerListener.Watched;
import java.util.function.Consumer;
import org.springframework.beans.ConfigurablePropertyAccessor;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.MessageListenerContainer;
import org.springframework.util.backoff.BackOff;

/** Follows one JMS container, which stops by itself only when it has used up its attempts to connect. */
final class JmsWatch {

    private JmsWatch() {}

    /** Watches a container that has not started yet. */
    static Watched<MessageListenerContainer> of(MessageListenerContainer container, Consumer<String> failed) {
        ConfigurablePropertyAccessor fields = PropertyAccessorFactory.forDirectFieldAccess(container); // no getter
        if (container instanceof DefaultMessageListenerContainer usual
                && fields.isReadableProperty("backOff")
                && fields.getPropertyValue("backOff") instanceof BackOff attempts) {
            usual.setBackOff(new ReportingBackOff(attempts, failed));
        }
        return new Watched<>(container, () -> end(container));
    }

    private static void end(MessageListenerContainer container) {
        if (container instanceof DefaultMessageListenerContainer usual) {
            // the callback of a stop comes at once if it is stopping already, and never if no consumer is active
            usual.stop();
            ContainerWaits.until(() -> usual.getActiveConsumerCount() == 0);
        } else {
            ContainerWaits.stop(container);
        }
        if (container instanceof DisposableBean disposable) {
            try {
                disposable.destroy();
            } catch (Exception e) {
                throw new IllegalStateException("cannot release the container", e);
            }
        }
    }
}
