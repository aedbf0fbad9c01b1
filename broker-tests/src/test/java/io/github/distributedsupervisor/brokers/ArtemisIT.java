package io.github.distributedsupervisor.brokers;

import io.github.distributedsupervisor.boot.once.OncePerCluster;
import java.util.Set;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Scope;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.core.JmsTemplate;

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

    @Scope("prototype")
    static class JmsTill extends Till {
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
    Class<? extends Till> till() {
        return JmsTill.class;
    }

    @Override
    void send(ApplicationContext context, String order) {
        context.getBean(JmsTemplate.class).convertAndSend(destination, order);
    }

    @Override
    Set<String> containerIds(ApplicationContext context) {
        return context.getBean(JmsListenerEndpointRegistry.class).getListenerContainerIds();
    }
}
