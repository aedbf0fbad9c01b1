package io.github.distributedsupervisor.brokers;

import io.github.distributedsupervisor.boot.once.OncePerCluster;
import java.util.Set;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.springframework.amqp.rabbit.annotation.Queue;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Scope;

/** Run by {@code .ci/rabbitmq}. */
@EnabledIfSystemProperty(named = "rabbitmq.port", matches = ".+")
class RabbitIT extends ListenerContract {

    static class RabbitDesk extends Desk {
        @OncePerCluster("desk")
        @RabbitListener(queuesToDeclare = @Queue("${destination}"))
        void receive(String order) {
            take(order);
        }
    }

    @Scope("prototype")
    static class RabbitTill extends Till {
        @RabbitListener(queuesToDeclare = @Queue("${destination}"))
        void receive(String order) {
            take(order);
        }
    }

    @Override
    String connection() {
        return "spring.rabbitmq.addresses=127.0.0.1:" + System.getProperty("rabbitmq.port");
    }

    @Override
    Class<? extends Desk> desk() {
        return RabbitDesk.class;
    }

    @Override
    Class<? extends Till> till() {
        return RabbitTill.class;
    }

    @Override
    void send(ApplicationContext context, String order) {
        context.getBean(RabbitTemplate.class).convertAndSend(destination, order);
    }

    @Override
    Set<String> containerIds(ApplicationContext context) {
        return context.getBean(RabbitListenerEndpointRegistry.class).getListenerContainerIds();
    }
}
