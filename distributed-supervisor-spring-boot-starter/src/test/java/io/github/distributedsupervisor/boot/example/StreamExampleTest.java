package io.github.distributedsupervisor.boot.example;

/** The stream that README shows. */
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
        @GetMapping(path = "/chats/{id}", produces = "text/event-stream")
        Flux<String> lines(@PathVariable String id) {
            return supervisor.entity("chat", id, Chat.class).lines();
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
    void readmeShowsIt() throws IOException {
        String source = Files.readString(Path.of("src/test/java", getClass().getName().replace('.', '/') + ".java"));
        String example = source.substring(source.indexOf("    interface Chat"), source.indexOf("    @Configuration"));

        assertThat(Files.readString(Path.of("../README.md"))).contains(example.stripTrailing().stripIndent());
    }

    @Test
    void deliversEarlierAndLaterLines() {
        try (SupervisorCluster cluster = SupervisorCluster.builder().nodes(1).classes(Application.class).start()) {
            Chat chat = cluster.supervisor(0).entity("chat", "living room", Chat.class);
            List<String> seen = new CopyOnWriteArrayList<>();
            chat.say("earlier");

            new ChatController(cluster.supervisor(0)).lines("living room").take(2).subscribe(seen::add);
            await().until(() -> !seen.isEmpty());
            chat.say("later");

            await().untilAsserted(() -> assertThat(seen).containsExactly("earlier", "later"));
        }
    }
}
