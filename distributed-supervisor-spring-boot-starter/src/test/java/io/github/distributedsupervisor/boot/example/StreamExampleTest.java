package io.github.distributedsupervisor.boot.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.web.ServerSentEvents;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

/** The stream that docs/workers/streams.md shows. */
class StreamExampleTest {

    interface Chat {
        void say(String line);

        Flux<String> lines();
    }

    @SupervisedChild(value = "chat", onDemand = true)
    static class ChatChild implements Chat, Child {
        private final Sinks.Many<String> lines = Sinks.many().replay().limit(200);

        @Override
        public void say(String line) {
            lines.tryEmitNext(line);
        }

        @Override
        public Flux<String> lines() {
            return lines.asFlux();
        }
    }

    @RestController
    record ChatController(DistributedSupervisor supervisor) {
        @GetMapping("/chats/{id}")
        Flux<ServerSentEvent<Object>> lines(@PathVariable String id) {
            return ServerSentEvents.of(supervisor.entity("chat", id, Chat.class).lines());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {
        @Bean
        @Scope("prototype")
        ChatChild chat() {
            return new ChatChild();
        }
    }

    @Test
    void pageShowsIt() throws IOException {
        String source =
                Files.readString(Path.of("src/test/java", getClass().getName().replace('.', '/') + ".java"));
        String example = source.substring(source.indexOf("    interface Chat"), source.indexOf("    @Configuration"));

        assertThat(Files.readString(Path.of("../docs/workers/streams.md")))
                .contains(example.stripTrailing().stripIndent());
    }

    @Test
    @Tag("slow")
    void deliversEarlierAndLaterLines() {
        try (SupervisorCluster cluster =
                SupervisorCluster.builder().nodes(1).classes(Application.class).start()) {
            Chat chat = cluster.supervisor(0).entity("chat", "living room", Chat.class);
            List<Object> seen = new CopyOnWriteArrayList<>();
            chat.say("earlier");

            new ChatController(cluster.supervisor(0))
                    .lines("living room")
                    .mapNotNull(ServerSentEvent::data)
                    .take(2)
                    .subscribe(seen::add);
            await().until(() -> !seen.isEmpty());
            chat.say("later");

            await().untilAsserted(() -> assertThat(seen).containsExactly("earlier", "later"));
        }
    }
}
