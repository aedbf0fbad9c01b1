package io.github.distributedsupervisor.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import java.net.ConnectException;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.springframework.amqp.core.AmqpAdmin;
import org.springframework.amqp.rabbit.annotation.Queue;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.AbstractRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.backoff.FixedBackOff;

/** With the simple container. Run by {@code .ci/rabbitmq}. */
@EnabledIfSystemProperty(named = "rabbitmq.port", matches = ".+")
class RabbitIT extends ListenerContract {

    static class RabbitDesk extends Desk {
        @OncePerCluster("desk")
        @RabbitListener(queuesToDeclare = @Queue("${destination}"))
        void receive(String order) {
            take(order);
        }
    }

    String type() {
        return "simple";
    }

    private void setListenerProperty(String setting) {
        properties.add("spring.rabbitmq.listener." + type() + "." + setting);
    }

    @BeforeEach
    void chooseContainer() {
        properties.add("spring.rabbitmq.listener.type=" + type());
        setListenerProperty("default-requeue-rejected=false"); // a message that a stop rejects must still come back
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
    void send(ApplicationContext context, String order) {
        context.getBean(RabbitTemplate.class).convertAndSend(destination, order);
    }

    @Override
    Set<String> containerIds(ApplicationContext context) {
        return context.getBean(RabbitListenerEndpointRegistry.class).getListenerContainerIds();
    }

    @Override
    SmartLifecycle container(ApplicationContext context, String id) {
        return context.getBean(RabbitListenerEndpointRegistry.class).getListenerContainer(id);
    }

    @Test
    void moveLosesNoMessageThatIsNeverAcknowledged() {
        setListenerProperty("acknowledge-mode=none");

        busyListenerMovesWithoutLosingOrRepeatingAMessage();
    }

    @Test
    void moveDoesNotWaitForMessagesThatWereFetchedAhead() {
        startDesk(desk());
        awaitTaken("slow", 0);
        sendOrders(0);
        var moved = inBackground(() -> move("desk", 1));
        await().during(QUIET).until(() -> !moved.isDone());

        FINISH.release();

        await().until(() -> SEEN.size() >= ORDERS + 2);
        assertThat(SEEN.subList(2, SEEN.size())).hasSize(ORDERS).allMatch(line -> line.endsWith("node-1"));
    }

    /** Its queue is not declared again when it is missing. */
    static class DeskOfAnotherQueue extends Desk {
        @OncePerCluster("desk")
        @RabbitListener(queues = "${destination}")
        void receive(String order) {
            take(order);
        }
    }

    private void declareQueue() {
        context(0).getBean(AmqpAdmin.class).declareQueue(new org.springframework.amqp.core.Queue(destination));
    }

    /** The simple container stops after some attempts. The direct one goes on trying. */
    private void deleteQueueForAWhile(String child) {
        context(0).getBean(AmqpAdmin.class).deleteQueue(destination);
        if (type().equals("simple")) {
            awaitCrash(child, "not available");
        } else {
            await().during(QUIET).until(() -> failures(child).isEmpty());
        }
        declareQueue();
    }

    @Test
    void listenerContinuesWhenItsQueueIsBack() {
        start(DeskOfAnotherQueue.class);
        declareQueue();
        cluster.awaitRunning("desk");
        move("desk", 0);
        awaitTaken("first", 0);

        deleteQueueForAWhile("desk");

        awaitTaken("second", 0);
    }

    /** Ends the connection of a node, and refuses new ones until the action is done. */
    private void withoutBroker(int node, Runnable action) {
        var connections = context(node).getBean(CachingConnectionFactory.class);
        connections.getRabbitConnectionFactory().setSocketConfigurator(socket -> {
            throw new ConnectException("as asked");
        });
        connections.resetConnection();
        try {
            action.run();
        } finally {
            connections.getRabbitConnectionFactory().setSocketConfigurator(socket -> {});
        }
    }

    @Test
    void listenerMovesAfterTheLossOfItsConnection() {
        startDesk(desk());

        withoutBroker(0, () -> move("desk", 1));

        awaitTaken("second", 1);
        assertThat(failures("desk")).isEmpty();
    }

    @Test
    void listenerThatHasNeverReachedTheBrokerMoves() {
        startDesk(desk());

        withoutBroker(1, () -> {
            move("desk", 1);
            move("desk", 0);
        });

        awaitTaken("second", 0);
    }

    @Test
    void moveWaitsForTheMessageOfALostConnection() {
        startDesk(desk());
        awaitTaken("slow", 0);

        withoutBroker(0, () -> {
            var moved = inBackground(() -> move("desk", 1));
            await().during(QUIET.multipliedBy(3))
                    .until(() -> containerIds(context(1)).isEmpty());
            FINISH.release(2);
            moved.join();
        });

        await().until(() -> SEEN.size() >= 4);
        assertThat(SEEN).containsExactly("slow on node-0", "finished", "slow on node-1", "finished");
    }

    static class Impatient implements BeanPostProcessor {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (bean instanceof AbstractRabbitListenerContainerFactory<?> factory) {
                factory.setRecoveryBackOff(new FixedBackOff(100, 2));
            }
            return bean;
        }
    }

    @Test
    void containerThatGivesUpDuringAnOutageIsReplaced() {
        startDesk(desk(), Impatient.class);

        withoutBroker(1, () -> {
            DistributedSupervisor there = cluster.supervisor(1);
            there.operations().move("desk", there.operations().local().node());
            awaitCrash("desk", "has given up");
        });

        awaitTaken("second", 1);
    }
}
