package io.github.distributedsupervisor.boot.deployed;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** A process of {@link DeploymentIT}. Its properties say which version it is. It ends with its standard input. */
@SpringBootApplication
@EnableScheduling
@RestController
class ChatApplication {

    private final DistributedSupervisor supervisor;

    ChatApplication(DistributedSupervisor supervisor) {
        this.supervisor = supervisor;
    }

    public static void main(String[] arguments) throws IOException {
        try {
            ApplicationContext context = SpringApplication.run(ChatApplication.class, arguments);
            tell("PORT " + context.getEnvironment().getProperty("local.server.port"));
            System.in.transferTo(OutputStream.nullOutputStream());
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    private static void tell(String fact) {
        System.out.println("FACT " + fact);
    }

    /** Stays open, and each event calls a room. */
    @GetMapping("/events/{room}")
    void events(@PathVariable String room, HttpServletResponse response) throws IOException, InterruptedException {
        response.setContentType("text/event-stream");
        while (true) {
            response.getOutputStream().print("data: " + call(room, "get") + "\n\n");
            response.flushBuffer();
            Thread.sleep(200);
        }
    }

    @GetMapping("/call/{room}/{message}")
    String call(@PathVariable String room, @PathVariable String message) {
        return supervisor.call(room, message, Duration.ofMinutes(1));
    }

    @GetMapping("/fetch/{room}")
    boolean fetch(@PathVariable String room) {
        return supervisor
                        .operations()
                        .move(room, supervisor.operations().local().node())
                && supervisor.localChildren().containsKey(room);
    }

    @Bean
    static DistributedSupervisorCustomizer template(@Value("${idle:1h}") Duration idle) {
        return builder -> builder.onDemand(ChildSpec.of(Room.class).args("any").passivateAfter(idle));
    }

    /** Saves no checkpoint, so only a hand-off keeps its count. */
    @SupervisedChild("room")
    @Durable(false)
    static class Room implements Child, Stateful<Integer> {
        private final String topic;
        private int count;

        Room(String topic) {
            this.topic = topic;
        }

        @Override
        public void onStart(ChildContext context) {
            tell("START " + context.name() + " " + topic);
        }

        @Override
        public Object onCall(Object message) {
            if (message instanceof String text && text.startsWith("wait-")) {
                tell("WAITS now");
                try {
                    Thread.sleep(1_000L * Integer.parseInt(text.substring("wait-".length())));
                } catch (InterruptedException e) {
                    throw new IllegalStateException("the remote service has not answered", e);
                }
            }
            count += message.equals("get") ? 0 : 1;
            return topic + " " + count;
        }

        @Override
        public Integer captureState() {
            return count;
        }

        @Override
        public void restoreState(Integer state) {
            count = state;
        }
    }

    @Component
    static class Jobs {
        @Value("${job:jobs.tick}")
        String name;

        @Scheduled(fixedRate = 1_000)
        @OncePerCluster("${job:jobs.tick}")
        void tick() {
            tell(name + " " + System.currentTimeMillis());
        }
    }
}
