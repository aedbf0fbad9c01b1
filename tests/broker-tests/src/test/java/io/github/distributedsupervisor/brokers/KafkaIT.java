package io.github.distributedsupervisor.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.boot.once.OncePerCluster;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.BackOff;
import org.springframework.kafka.annotation.DltHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.config.ContainerCustomizer;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.CommonContainerStoppingErrorHandler;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ConsumerSeekAware;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.listener.RecordInterceptor;
import org.springframework.kafka.retrytopic.RetryTopicHeaders;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.scheduling.annotation.EnableScheduling;

class KafkaIT extends ListenerContract {

    private static final EmbeddedKafkaKraftBroker BROKER = new EmbeddedKafkaKraftBroker(1, 1);

    /** Makes the next attempt fail. */
    private static final AtomicBoolean FAIL = new AtomicBoolean();

    @BeforeAll
    static void startBroker() {
        BROKER.afterPropertiesSet();
    }

    @BeforeEach
    void createTopic() {
        BROKER.addTopics(destination);
        FAIL.set(false);
    }

    @AfterAll
    static void stopBroker() {
        BROKER.destroy();
    }

    static class KafkaDesk extends Desk {
        @OncePerCluster("desk")
        @KafkaListener(topics = "${destination}")
        void receive(String order) {
            failIfAsked();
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
    @SuppressWarnings("unchecked")
    void send(ApplicationContext context, String order) {
        context.getBean(KafkaTemplate.class).send(destination, order).join();
    }

    @Override
    Set<String> containerIds(ApplicationContext context) {
        return context.getBean(KafkaListenerEndpointRegistry.class).getListenerContainerIds();
    }

    @Override
    SmartLifecycle container(ApplicationContext context, String id) {
        return context.getBean(KafkaListenerEndpointRegistry.class).getListenerContainer(id);
    }

    private static void failIfAsked() {
        if (FAIL.getAndSet(false)) {
            throw new IllegalStateException("as asked");
        }
    }

    static class StoppingOnErrors {
        @Bean
        CommonContainerStoppingErrorHandler errorHandler(@Value("${abnormally:true}") boolean abnormally) {
            var handler = new CommonContainerStoppingErrorHandler();
            handler.setStopContainerAbnormally(abnormally);
            return handler;
        }
    }

    @Test
    void containerThatItsErrorHandlerStopsIsReplaced() {
        startDesk(desk(), StoppingOnErrors.class);
        FAIL.set(true);

        awaitTaken("second", 0);

        assertThat(SEEN).containsExactly("second on node-0");
        awaitCrash("desk", "ABNORMAL");
    }

    @Test
    void errorHandlerCanStopTheContainerForGood() {
        properties.add("abnormally=false");
        startDesk(desk(), StoppingOnErrors.class);
        FAIL.set(true);

        send(context(0), "second");

        await().during(QUIET).until(() -> !onlyContainer(0).isRunning());
        assertThat(failures("desk")).isEmpty();
    }

    @Test
    void pausedContainerIsLeftAlone() {
        startDesk(desk());
        var container = (MessageListenerContainer) onlyContainer(0);
        container.pause();
        await().until(container::isContainerPaused);

        send(context(0), "second");

        await().during(QUIET).until(SEEN::isEmpty);
        container.resume();
        await().until(() -> SEEN.contains("second on node-0"));
        assertThat(failures("desk")).isEmpty();
    }

    /** Fails in the loop of a consumer, as a poll does when the right to read was taken away. */
    static class Unauthorized {
        @Bean
        RecordInterceptor<Object, Object> interceptor() {
            return new RecordInterceptor<>() {
                @Override
                public ConsumerRecord<Object, Object> intercept(
                        ConsumerRecord<Object, Object> record, Consumer<Object, Object> consumer) {
                    return record;
                }

                @Override
                public void setupThreadState(Consumer<?, ?> consumer) {
                    if (FAIL.getAndSet(false)) {
                        throw new TopicAuthorizationException("as asked");
                    }
                }
            };
        }

        @Bean
        ContainerCustomizer<Object, Object, ConcurrentMessageListenerContainer<Object, Object>> restarts(
                @Value("${restarts}") boolean restarts) {
            return container -> container.getContainerProperties().setRestartAfterAuthExceptions(restarts);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void containerThatIsNotAuthorizedIsReplaced(boolean restartsItself) {
        properties.addAll(List.of("restarts=" + restartsItself, "spring.kafka.listener.concurrency=2"));
        startDesk(desk(), Unauthorized.class);
        SmartLifecycle first = onlyContainer(0);

        FAIL.set(true);

        awaitCrash("desk", "has stopped");
        awaitTaken("second", 0);
        assertThat(first.isRunning()).isFalse();
    }

    @Test
    void containerWithOneStoppedConsumerIsReplaced() {
        properties.add("spring.kafka.listener.concurrency=2");
        startDesk(desk());

        ((ConcurrentMessageListenerContainer<?, ?>) onlyContainer(0))
                .getContainers()
                .get(0)
                .stopAbnormally(() -> {});

        awaitCrash("desk", "ABNORMAL");
        awaitTaken("second", 0);
    }

    /** The thread of a consumer ends, while its container still says that it runs. */
    static class DyingDesk extends KafkaDesk implements ConsumerSeekAware {
        @Override
        public void registerSeekCallback(ConsumerSeekCallback callback) {
            failIfAsked();
        }
    }

    @Test
    void containerWhoseThreadDiesIsReplaced() {
        startDesk(DyingDesk.class);
        FAIL.set(true);

        move("desk", 1);

        awaitCrash("desk", "IllegalStateException");
        awaitTaken("second", 1);
    }

    static class ContainerBean {
        @Bean
        @OncePerCluster("desk")
        ConcurrentMessageListenerContainer<String, String> container(
                ConsumerFactory<String, String> consumers, Desk desk, @Value("${destination}") String topic) {
            var settings = new ContainerProperties(topic);
            settings.setMessageListener((MessageListener<String, String>) record -> {
                failIfAsked();
                desk.take(record.value());
            });
            var container = new ConcurrentMessageListenerContainer<>(consumers, settings);
            container.setCommonErrorHandler(new CommonContainerStoppingErrorHandler());
            return container;
        }
    }

    @Test
    void containerThatIsABeanStartsAgainOnlyAfterAnAbnormalStop() {
        startDesk(Desk.class, ContainerBean.class);
        FAIL.set(true);

        awaitTaken("second", 0);

        SmartLifecycle container = context(0).getBean(ConcurrentMessageListenerContainer.class);
        container.stop();
        await().during(QUIET).until(() -> !container.isRunning());
        assertThat(failures("desk")).hasSize(1);
    }

    /** Each order fails at first. The retry of "slow" holds its container, with records that are not due behind it. */
    private static void attempt(String order, String topic) {
        boolean retry = topic.contains("-retry");
        SEEN.add((retry ? "retry of " : "attempt of ") + order);
        if (order.equals(retry ? "slow" : "held")) {
            FINISH.acquireUninterruptibly();
        }
        if (!retry) {
            throw new IllegalStateException("as asked");
        }
    }

    /** With scheduling, the retries use the scheduler of the application, which takes no tasks once it closes. */
    @EnableScheduling
    static class RetryingDesk {
        @OncePerCluster("desk")
        @RetryableTopic(attempts = "2", backOff = @BackOff(delay = 8000))
        @KafkaListener(id = "desk", idIsGroup = false, topics = "${destination}")
        void receive(String order, @Header(KafkaHeaders.RECEIVED_TOPIC) String topic) {
            attempt(order, topic);
        }

        @DltHandler
        void dead(String order) {
            SEEN.add("dead " + order);
        }
    }

    /** Leaves the container of the retries with a record that it has fetched, and that is not due. */
    private void holdRetries(String child) {
        cluster.awaitRunning(child);
        move(child, 0);
        send(context(0), "slow");
        await().until(() -> SEEN.contains("attempt of slow"));
        await().during(Duration.ofSeconds(6)).until(() -> !SEEN.contains("retry of slow"));
        send(context(0), "late");
        await().until(() -> SEEN.contains("retry of slow"));
    }

    private void assertRetriedAfter(String child, Runnable leaving) {
        var main = container(context(0), child);
        CompletableFuture<Void> left = inBackground(leaving);
        await().pollInterval(Duration.ofMillis(20))
                .during(Duration.ofSeconds(1))
                .until(() -> !main.isRunning());
        FINISH.release(2);
        left.join();

        await().until(() -> SEEN.contains("retry of late") || SEEN.contains("dead late"));
        assertThat(SEEN).containsExactly("attempt of slow", "attempt of late", "retry of slow", "retry of late");
    }

    @Test
    void moveKeepsARetry() {
        start(RetryingDesk.class);
        holdRetries("desk");

        assertRetriedAfter("desk", () -> move("desk", 1));
    }

    @Test
    void shutdownKeepsARetry() {
        start(RetryingDesk.class);
        holdRetries("desk");

        assertRetriedAfter("desk", () -> cluster.stop(0));
    }

    @Test
    @SuppressWarnings("unchecked")
    void retryThatArrivesDuringAShutdownIsKept() {
        start(RetryingDesk.class);
        cluster.awaitRunning("desk");
        move("desk", 0);
        var retries = (MessageListenerContainer) container(context(0), "desk-retry");
        await().until(() -> !retries.getAssignedPartitions().isEmpty());
        send(context(0), "held");
        await().until(() -> SEEN.contains("attempt of held"));
        SmartLifecycle main = container(context(0), "desk");
        ApplicationContext staying = context(1);
        CompletableFuture<Void> left = inBackground(() -> cluster.stop(0));
        await().until(() -> !main.isRunning());

        var retry = new ProducerRecord<String, String>(destination + "-retry", "late");
        long due = System.currentTimeMillis() + 5000;
        retry.headers()
                .add(
                        RetryTopicHeaders.DEFAULT_HEADER_BACKOFF_TIMESTAMP,
                        BigInteger.valueOf(due).toByteArray());
        staying.getBean(KafkaTemplate.class).send(retry).join();

        await().during(QUIET).until(() -> !left.isDone());
        FINISH.release(2);
        await().until(() -> SEEN.contains("retry of late") || SEEN.contains("dead late"));
        assertThat(SEEN).doesNotContain("dead late");
        left.join();
    }
}
