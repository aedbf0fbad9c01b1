package io.github.distributedsupervisor.boot.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.applications.Applications;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** As behind a router, a build runs code only for the requests that it gets. */
class BuildsTest {

    private static final int CARTS = 20;

    private static final Queue<String> MAILS = new ConcurrentLinkedQueue<>();
    private static final Queue<String> RUNS = new ConcurrentLinkedQueue<>();
    private static final Queue<String> DELIVERIES = new ConcurrentLinkedQueue<>();

    @RegisterExtension
    final Applications applications = new Applications();

    record Ordered(int number) {}

    static class Pod {
        final String build;

        Pod(@Value("${distributed-supervisor.build:none}") String build) {
            this.build = build;
        }

        @DurableEventListener("mail")
        public void on(Ordered event) {
            MAILS.add(build);
        }

        @Scheduled(fixedDelay = 200)
        @OncePerCluster("report")
        public void report() {
            RUNS.add(build);
        }
    }

    interface Cart {
        String build();

        void deliver();
    }

    @Component
    @Scope("prototype")
    @SupervisedEntity("cart")
    static class CartEntity extends EntityChild<String> implements Cart {
        private final Pod pod;

        CartEntity(Pod pod) {
            super("");
            this.pod = pod;
        }

        @Override
        public String build() {
            return pod.build;
        }

        @Override
        public void deliver() {
            DELIVERIES.add(pod.build);
        }
    }

    @Import({Pod.class, CartEntity.class})
    static class Shop {}

    @BeforeEach
    void forget() {
        List.of(MAILS, RUNS, DELIVERIES).forEach(Queue::clear);
    }

    private ConfigurableApplicationContext start(String build) {
        return applications.start(
                Shop.class,
                "distributed-supervisor.build=" + build,
                "distributed-supervisor.rebalance.stable-after=0s",
                "distributed-supervisor.rebalance.min-residency=0s");
    }

    private static DistributedSupervisor supervisorOf(ConfigurableApplicationContext pod) {
        return pod.getBean(DistributedSupervisor.class);
    }

    /** The builds that answer the calls through a pod. */
    private static List<String> call(ConfigurableApplicationContext pod, String prefix) {
        return IntStream.range(0, CARTS)
                .mapToObj(i -> supervisorOf(pod).entity(Cart.class, prefix + i).build())
                .distinct()
                .toList();
    }

    private static List<String> publish(ConfigurableApplicationContext pod, int events) {
        MAILS.clear();
        IntStream.range(0, events).forEach(i -> pod.publishEvent(new Ordered(i)));
        await().until(() -> MAILS.size() >= events);
        return MAILS.stream().distinct().toList();
    }

    @Test
    void replicasOfOneClassPathHaveOneBuildAndShareTheChildren() {
        ConfigurableApplicationContext first = applications.start(Shop.class);
        ConfigurableApplicationContext second = applications.start(Shop.class);

        assertThat(supervisorOf(first).nodes().stream()
                        .map(SupervisorNode::build)
                        .distinct())
                .singleElement()
                .asString()
                .matches("[0-9a-f]{12}");
        await().until(() -> {
            call(first, "");
            return supervisorOf(second).localChildren().keySet().stream().anyMatch(name -> name.startsWith("cart:"));
        });
    }

    @Test
    void anIdleBuildTakesNothingUntilTheLastHostLeaves() {
        ConfigurableApplicationContext blue = start("blue");
        ConfigurableApplicationContext otherBlue = start("blue");
        assertThat(call(blue, "old-")).containsExactly("blue");
        await().until(() -> !RUNS.isEmpty());

        ConfigurableApplicationContext green = start("green");

        await().untilAsserted(() -> assertThat(supervisorOf(green).nodes())
                .map(SupervisorNode::build)
                .containsExactly("blue", "blue", "green"));
        assertThat(call(blue, "new-")).containsExactly("blue");
        assertThat(publish(blue, 200)).as("lent events").containsExactly("blue");
        IntStream.range(0, CARTS)
                .forEach(i -> supervisorOf(blue)
                        .messages()
                        .after(Duration.ofMillis(500))
                        .to(Cart.class, "delayed-" + i)
                        .deliver());
        await().until(() -> DELIVERIES.size() == CARTS);
        assertThat(DELIVERIES).as("messages that a sweep finds").containsOnly("blue");

        otherBlue.close();

        assertThat(call(blue, "old-")).containsExactly("blue");
        assertThat(supervisorOf(green).localChildren()).isEmpty();
        assertThat(RUNS).containsOnly("blue");

        assertThat(call(green, "own-")).as("the calls of green").containsExactly("green");
        assertThat(call(green, "old-")).as("carts that blue still calls").containsExactly("blue");

        blue.close();

        assertThat(call(green, "old-")).containsExactly("green");
        await().until(() -> RUNS.contains("green"));
    }

    @Test
    @Tag("slow")
    void entitiesAndListenersFollowASwitchInBothDirections() {
        ConfigurableApplicationContext blue = start("blue");
        ConfigurableApplicationContext green = start("green");
        call(blue, "");
        call(blue, "rare-");
        assertThat(publish(blue, 1)).containsExactly("blue");

        await().until(() -> call(green, ""), List.of("green")::equals);
        assertThat(call(green, "rare-")).as("the first call after the switch").containsExactly("green");
        await().until(() -> publish(green, 1), List.of("green")::equals);
        assertThat(RUNS).as("a job stays with its host").containsOnly("blue");

        await().until(() -> call(blue, ""), List.of("blue")::equals);
        assertThat(call(blue, "rare-")).containsExactly("blue");
        await().until(() -> publish(blue, 1), List.of("blue")::equals);
    }

    @Test
    @Tag("slow")
    void aCanaryTakesNoEntityThatTheOtherBuildCalls() {
        ConfigurableApplicationContext blue = start("blue");
        ConfigurableApplicationContext canary = start("canary");
        call(blue, "");
        call(blue, "rare-");

        await().during(Duration.ofSeconds(14)).until(() -> {
            IntStream.range(0, 18).forEach(i -> call(blue, ""));
            assertThat(call(canary, "")).containsExactly("blue");
            assertThat(call(canary, "rare-")).containsExactly("blue");
            return true;
        });
    }
}
