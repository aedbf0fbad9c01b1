package io.github.distributedsupervisor.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Schedule;
import io.github.distributedsupervisor.boot.autoconfigure.SupervisorRunner;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.search.MeterNotFoundException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;

/** Health and meters show the state of the supervisor, but no names of children. */
class SupervisorHealthAndMetersTest {

    private static final String HEALTH = "distributedSupervisorHealthIndicator";

    private final ApplicationContextRunner runner = SupervisorRunner.create(
                    MetricsAutoConfiguration.class,
                    CompositeMeterRegistryAutoConfiguration.class,
                    SupervisorHealthAutoConfiguration.class,
                    SupervisorMetricsAutoConfiguration.class)
            .withUserConfiguration(Porter.class)
            .withBean(MeterRegistry.class, SimpleMeterRegistry::new);

    private static void quarantine(DistributedSupervisor supervisor, String name) {
        supervisor.startChild(ChildSpec.of("porter").name(name).intensity(0, Duration.ofMinutes(1)));
        assertThatThrownBy(() -> supervisor.call(name, "crash")).isInstanceOf(ChildInvocationException.class);
    }

    @Test
    void healthIsUpUntilNodeDrains() {
        runner.run(context -> {
            DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
            HealthIndicator indicator = context.getBean(HEALTH, HealthIndicator.class);
            supervisor.startChild(ChildSpec.of("porter").name("well"));
            quarantine(supervisor, "ill");
            await().untilAsserted(() -> {
                Health health = indicator.health();
                assertThat(health.getStatus()).isEqualTo(Status.UP);
                assertThat(((Map<?, ?>) health.getDetails().get("default")).keySet())
                        .hasSize(SupervisorHealthIndicator.Detail.values().length + ChildStatus.values().length);
                assertThat((Map<?, ?>) health.getDetails().get("default"))
                        .satisfies(details ->
                                assertThat(details.get("quarantined")).isEqualTo(1L))
                        .satisfies(details -> assertThat(details.get("running")).isEqualTo(1L))
                        .satisfies(details -> assertThat(details.get("audit"))
                                .isEqualTo(Map.of("missing", 0L, "duplicate", 0L, "orphan", 0L)))
                        .satisfies(details -> assertThat(details.get("leaving")).isEqualTo(false));
                assertThat(health.getDetails().toString())
                        .doesNotContain("well")
                        .doesNotContain("ill=");
            });

            supervisor.drain(Duration.ofSeconds(10));

            assertThat(indicator.health().getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
        });
    }

    @Test
    void storeOutageShowsInHealthAndMeters() {

        runner.withConfiguration(SupervisorRunner.database()).run(context -> {
            JdbcTemplate sql = new JdbcTemplate(context.getBean(DataSource.class));
            DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
            HealthIndicator indicator = context.getBean(HEALTH, HealthIndicator.class);
            supervisor.startChild(ChildSpec.of("porter").name("well"));
            assertThat(indicator.health().getStatus()).isEqualTo(Status.UP);

            sql.execute("ALTER TABLE supervised_child RENAME TO away");

            await().until(() -> indicator.health().getStatus().equals(SupervisorHealthIndicator.STORE_BEHIND));
            supervisor.terminateChild("well");
            assertThat(indicator.health().getDetails().get("default").toString())
                    .contains("unsaved=1", "behind-since=", "SUPERVISED_CHILD");
            MeterRegistry registry = context.getBean(MeterRegistry.class);
            await().until(() ->
                    registry.get("distributed.supervisor.store.unsaved").gauge().value() == 1);
            sql.execute("ALTER TABLE away RENAME TO supervised_child");
            await().until(() -> indicator.health().getStatus().equals(Status.UP));
        });
    }

    @Test
    void healthIsOutOfServiceBelowQuorum() {
        runner.withPropertyValues("distributed-supervisor.min-nodes=2").run(context -> {
            HealthIndicator indicator = context.getBean(HEALTH, HealthIndicator.class);

            assertThat(indicator.health().getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
            assertThat((Map<?, ?>) indicator.health().getDetails().get("default"))
                    .satisfies(details -> assertThat(details.get("lease")).isEqualTo(false))
                    .satisfies(details ->
                            assertThat(details.get("reason")).asString().contains("until 2 nodes reach each other"))
                    .satisfies(details -> assertThat(details.get("needed")).isEqualTo(2));
        });
    }

    @Test
    void metersContainNoChildNames() {
        runner.run(context -> {
            DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
            MeterRegistry registry = context.getBean(MeterRegistry.class);
            supervisor.startChild(ChildSpec.of("porter")
                    .name("secret-well")
                    .schedule("secret-bill", Schedule.every(Duration.ofSeconds(1))));
            quarantine(supervisor, "secret-ill");
            supervisor.cast("secret-nobody", "hello");

            await().ignoreException(MeterNotFoundException.class).untilAsserted(() -> {
                assertThat(children(registry, "running")).isEqualTo(1);
                assertThat(children(registry, "quarantined")).isEqualTo(1);
                assertThat(registry.get("distributed.supervisor.child.starts")
                                .tags("child.type", "porter", "reason", "first", "supervisor", "default")
                                .counter()
                                .count())
                        .isEqualTo(2);
                assertThat(registry.get("distributed.supervisor.child.failures")
                                .tags("child.type", "porter", "error", "IllegalStateException")
                                .counter()
                                .count())
                        .isEqualTo(1);
                assertThat(registry.get("distributed.supervisor.child.quarantines")
                                .counter()
                                .count())
                        .isEqualTo(1);
                assertThat(registry.get("distributed.supervisor.child.runs")
                                .tags("child.type", "porter", "outcome", "failed")
                                .timer()
                                .count())
                        .isPositive();
                assertThat(registry.get("distributed.supervisor.messages.dropped")
                                .functionCounter()
                                .count())
                        .isEqualTo(1);
            });
            assertThat(registry.get("distributed.supervisor.nodes").gauge().value())
                    .isEqualTo(1);
            assertThat(registry.get("distributed.supervisor.mailbox.size")
                            .gauge()
                            .value())
                    .isZero();
            assertThat(registry.getMeters())
                    .flatExtracting(meter -> meter.getId().getTags())
                    .extracting(Tag::getValue)
                    .noneMatch(value -> value.contains("secret"));
        });
    }

    @Test
    void metersMatchReferencePage() {
        Set<String> described = Arrays.stream(SupervisorMeter.values())
                .filter(meter -> meter != SupervisorMeter.ROLE) // exists only in the database mode
                .filter(meter -> meter != SupervisorMeter.LEASE_LONGEST_PAUSE) // likewise
                .filter(meter -> meter != SupervisorMeter.CERTIFICATE_REMAINING) // exists only with TLS
                .map(meter -> meter.meterName() + " " + tags(meter) + " " + meter.description())
                .collect(Collectors.toSet());
        runner.run(context -> {
            DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
            SupervisorMeters meters = context.getBean(SupervisorMeters.class);
            MeterRegistry registry = context.getBean(MeterRegistry.class);
            quarantine(supervisor, "ill");
            // created here, because a real failover needs a second node
            SupervisorMeter.FAILOVER.timer(registry, "default");
            supervisor.startChild(
                    ChildSpec.of("porter").name("planned").schedule("bill", Schedule.every(Duration.ofSeconds(1))));
            assertThat(meters).isNotNull();

            await().untilAsserted(() -> assertThat(registry.getMeters().stream()
                            .map(Meter::getId)
                            .filter(id -> id.getName().startsWith("distributed.supervisor."))
                            .map(id -> id.getName() + " "
                                    + id.getTags().stream()
                                            .map(Tag::getKey)
                                            .collect(Collectors.toCollection(TreeSet::new))
                                    + " " + id.getDescription()))
                    .containsOnly(described.toArray(String[]::new))
                    .containsAll(described));
        });
    }

    private static Set<String> tags(SupervisorMeter meter) {
        Set<String> tags = new TreeSet<>(meter.tagKeys());
        tags.add("supervisor");
        return tags;
    }

    private static double children(MeterRegistry registry, String state) {
        return registry.get("distributed.supervisor.children")
                .tags("supervisor", "default", "child.type", "porter", "state", state)
                .gauge()
                .value();
    }

    @Test
    void healthCanBeDisabledAndMetersNeedRegistry() {
        ApplicationContextRunner bare = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        SupervisorHealthAutoConfiguration.class, SupervisorMetricsAutoConfiguration.class))
                .withBean(DistributedSupervisor.class, () -> mock(DistributedSupervisor.class));
        bare.withPropertyValues("management.health.distributed-supervisor.enabled=false")
                .run(context -> assertThat(context).doesNotHaveBean(HEALTH));
        bare.run(context -> assertThat(context).hasBean(HEALTH).doesNotHaveBean(SupervisorMeters.class));
    }
}
