package io.github.distributedsupervisor.boot.webhooks;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.operations.MessageOperations;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

/** Real nodes on one database, which is a server if the build has one. They share their endpoints. */
abstract class Nodes {

    final Endpoints endpoints = new Endpoints();

    private final List<String> database = Clusters.hasServer() ? Clusters.server() : Clusters.h2();
    private final String cluster = UUID.randomUUID().toString();
    private final Deque<ConfigurableApplicationContext> started = new ArrayDeque<>();

    @EnableAutoConfiguration
    static class Application {}

    ConfigurableApplicationContext start(Class<?> beans, String... properties) {
        ConfigurableApplicationContext node = new SpringApplicationBuilder(Application.class, beans)
                .web(WebApplicationType.NONE)
                .initializers(context -> context.getBeanFactory().registerSingleton("endpoints", endpoints))
                .properties(database.get(0), "distributed-supervisor.cluster.name=" + cluster)
                .properties(database.stream()
                        .filter(each -> each.startsWith("spring."))
                        .toArray(String[]::new))
                .properties("distributed-supervisor.sweep-interval=200ms")
                .properties(properties)
                .run();
        started.push(node);
        return node;
    }

    @AfterEach
    void stop() {
        endpoints.behaviour = (key, number) -> {};
        started.forEach(ConfigurableApplicationContext::close);
    }

    static void publish(ConfigurableApplicationContext node, Stream<?> events) {
        node.getBean(TransactionTemplate.class).executeWithoutResult(status -> events.forEach(node::publishEvent));
    }

    static MessageOperations messages(ConfigurableApplicationContext node) {
        return node.getBean(DistributedSupervisor.class).operations().messages();
    }
}
