package io.github.distributedsupervisor.boot.autoconfigure;

import static org.awaitility.Awaitility.await;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.boot.applications.Applications;
import io.github.distributedsupervisor.operations.NodeRole;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Bean;

/** A node in the database mode with durable counters and a pool of five connections, in the process of the test. */
final class Replica implements AutoCloseable {

    static final int POOL = 5;

    final ConfigurableApplicationContext context;
    final DistributedSupervisor supervisor;
    private final Queue<Object> events = new ConcurrentLinkedQueue<>();

    /** It has no annotation that other applications of this package would find. */
    @Durable
    public static class Counter implements Child, Stateful<Integer> {
        private int count;

        @Override
        public Object onCall(Object amount) {
            count += (Integer) amount;
            return count;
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

    @Durable(false)
    public static class Feed extends Counter {}

    public interface Wallet {
        int credit(@RequestKey String key, int amount);
    }

    @Durable
    public static class WalletChild implements Wallet, Child, Stateful<Integer> {
        private int balance;

        @Override
        public int credit(String key, int amount) {
            balance += amount;
            return balance;
        }

        @Override
        public Integer captureState() {
            return balance;
        }

        @Override
        public void restoreState(Integer state) {
            balance = state;
        }
    }

    @EnableAutoConfiguration
    @AutoConfigurationPackage(basePackageClasses = Applications.class) // this package has faulty children
    static class Application {
        @Bean
        DistributedSupervisorCustomizer counters() {
            return builder -> builder.childType("counter", arguments -> new Counter())
                    .childType("feed", arguments -> new Feed())
                    .childType("wallet", arguments -> new WalletChild());
        }
    }

    Replica(TestDatabase database, String... properties) {
        context = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .registerShutdownHook(false)
                .listeners(event -> {
                    if (event instanceof PayloadApplicationEvent<?> payload) {
                        events.add(payload.getPayload());
                    }
                })
                .properties(database.mode("shop"))
                .properties(
                        "spring.datasource.hikari.maximum-pool-size=" + POOL,
                        "distributed-supervisor.rebalance.stable-after=1h",
                        "distributed-supervisor.cluster.port="
                                + (23_000 + 10 * ThreadLocalRandom.current().nextInt(900)))
                .properties(properties)
                .run();
        supervisor = context.getBean(DistributedSupervisor.class);
    }

    void startCounters(int count) {
        IntStream.range(0, count).forEach(this::startCounter);
    }

    void startCounter(int number) {
        supervisor.startChild(ChildSpec.of("counter").name("counter-" + number));
    }

    void startSleepyCounter(int number) {
        supervisor.startChild(ChildSpec.of("counter").name("counter-" + number).passivateAfter(Duration.ofMillis(200)));
    }

    Wallet wallet() {
        return supervisor.getOrStart("wallet", ChildSpec.of("wallet")).as(Wallet.class);
    }

    /** Waits until only the table has the record of a counter. */
    void awaitEvicted(int counter) {
        Map<String, ?> map = context.getBean(HazelcastInstance.class).getMap(supervisor.name() + ".children");
        await().during(Duration.ofSeconds(1)).until(() -> !map.containsKey("counter-" + counter));
    }

    int add(int counter, int amount) {
        return supervisor.<Integer>call("counter-" + counter, amount, Duration.ofSeconds(25));
    }

    NodeRole role() {
        return supervisor.operations().role().orElseThrow();
    }

    void awaitActiveAmong(int nodes) {
        await().until(
                        this::role,
                        role -> role.kind() == NodeRole.Kind.ACTIVE
                                && role.activeNodes().size() == nodes);
    }

    /** The status and the details. */
    String health() {
        return String.valueOf(context.getBean("distributedSupervisorHealthIndicator", HealthIndicator.class)
                .health());
    }

    boolean hasPublished(Class<?> type) {
        return events.stream().anyMatch(type::isInstance);
    }

    /** The node saves nothing after this. */
    void kill() throws Exception {
        context.getBean("childStoreConnections", AutoCloseable.class).close();
        context.getBean(HazelcastInstance.class).getLifecycleService().terminate();
    }

    @Override
    public void close() {
        context.close();
    }
}
