package io.github.distributedsupervisor.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.boot.once.OncePerCluster;
import jakarta.jms.ConnectionFactory;
import java.util.Set;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.util.backoff.FixedBackOff;

class ArtemisIT extends ListenerContract {

    private static final EmbeddedActiveMQ BROKER = new EmbeddedActiveMQ();

    @BeforeAll
    static void startBroker() throws Exception {
        BROKER.setConfiguration(new ConfigurationImpl()
                        .setPersistenceEnabled(false)
                        .setSecurityEnabled(false)
                        .setJMXManagementEnabled(false)
                        .addAcceptorConfiguration("in-vm", "vm://0"))
                .start();
    }

    @AfterAll
    static void stopBroker() throws Exception {
        BROKER.stop();
    }

    static class JmsDesk extends Desk {
        @OncePerCluster("desk")
        @JmsListener(destination = "${destination}")
        void receive(String order) {
            take(order);
        }
    }

    @Override
    String connection() {
        return "spring.artemis.broker-url=vm://0";
    }

    @Override
    Class<? extends Desk> desk() {
        return JmsDesk.class;
    }

    @Override
    void send(ApplicationContext context, String order) {
        context.getBean(JmsTemplate.class).convertAndSend(destination, order);
    }

    @Override
    Set<String> containerIds(ApplicationContext context) {
        return context.getBean(JmsListenerEndpointRegistry.class).getListenerContainerIds();
    }

    @Override
    SmartLifecycle container(ApplicationContext context, String id) {
        return context.getBean(JmsListenerEndpointRegistry.class).getListenerContainer(id);
    }

    static class Impatient {
        @Bean
        DefaultJmsListenerContainerFactory jmsListenerContainerFactory(ConnectionFactory connections) {
            var factory = new DefaultJmsListenerContainerFactory();
            factory.setConnectionFactory(connections);
            factory.setBackOff(new FixedBackOff(100, 2));
            return factory;
        }
    }

    @Test
    void containerThatGivesUpDuringAnOutageIsReplaced() throws Exception {
        properties.add("spring.jms.cache.enabled=false");
        startDesk(desk(), Impatient.class);

        BROKER.stop();
        try {
            awaitCrash("desk", "has given up");
        } finally {
            startBroker();
        }

        awaitTaken("second", 0);
    }

    @Test
    void containerThatWaitsForItsBrokerIsLeftAloneAndCanMove() throws Exception {
        properties.add("spring.jms.cache.enabled=false");
        startDesk(desk());

        BROKER.stop();
        try {
            await().during(QUIET).until(() -> failures("desk").isEmpty());
            move("desk", 1);
        } finally {
            startBroker();
        }

        awaitTaken("second", 1);
        assertThat(failures("desk")).isEmpty();
    }
}
