package io.github.distributedsupervisor.brokers;

import io.github.distributedsupervisor.boot.once.OncePerCluster;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Scope;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;

class KafkaIT extends ListenerContract {

    private static final EmbeddedKafkaKraftBroker BROKER = new EmbeddedKafkaKraftBroker(1, 1);

    @BeforeAll
    static void startBroker() {
        BROKER.afterPropertiesSet();
    }

    @BeforeEach
    void createTopic() {
        BROKER.addTopics(destination);
    }

    @AfterAll
    static void stopBroker() {
        BROKER.destroy();
    }

    static class KafkaDesk extends Desk {
        @OncePerCluster("desk")
        @KafkaListener(topics = "${destination}")
        void receive(String order) {
            take(order);
        }
    }

    @Scope("prototype")
    static class KafkaTill extends Till {
        @KafkaListener(topics = "${destination}")
        void receive(String order) {
            take(order);
        }
    }

    @Override
    String connection() {
        return "spring.kafka.bootstrap-servers=" + BROKER.getBrokersAsString();
    }

    @Override
    Class<? extends Desk> desk() {
        return KafkaDesk.class;
    }

    @Override
    Class<? extends Till> till() {
        return KafkaTill.class;
    }

    @Override
    @SuppressWarnings("unchecked")
    void send(ApplicationContext context, String order) {
        context.getBean(KafkaTemplate.class).send(destination, order).join();
    }

    @Override
    Set<String> containerIds(ApplicationContext context) {
        return context.getBean(KafkaListenerEndpointRegistry.class).getListenerContainerIds();
    }
}
