package io.github.distributedsupervisor.boot.example;

import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.operations.HistoryEvent;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.EventListener;

/** The example in docs/operations/console.md: Spring events about the children of all nodes. */
class ClusterEventsExampleTest {

    @Test
    void everyNodeHearsOfChild() {
        try (SupervisorCluster cluster =
                SupervisorCluster.builder().nodes(2).classes(Application.class).start()) {
            int[] started = {0};
            await().until(() -> {
                cluster.supervisor(0).startChild(ChildSpec.of("quiet").name("child-" + started[0]++));
                return cluster.nodes().stream()
                        .map(node -> node.applicationContext().getBean(Application.class).heard)
                        .allMatch(heard -> heard.stream().anyMatch(event -> event.child() != null));
            });
        }
    }

    @SupervisedChild("quiet")
    static class Quiet implements Child {}

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {
        final Queue<HistoryEvent> heard = new ConcurrentLinkedQueue<>();

        @Bean
        @Scope("prototype")
        Quiet quiet() {
            return new Quiet();
        }

        @Bean
        ApplicationRunner clusterEvents(DistributedSupervisor supervisor, ApplicationEventPublisher publisher) {
            return arguments -> supervisor.operations().onHistoryEvent(publisher::publishEvent);
        }

        @EventListener
        void alarm(HistoryEvent event) {
            heard.add(event);
        }
    }
}
