package io.github.distributedsupervisor.boot.autoconfigure;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Runs applications that have a supervisor. Each runner has its own cluster. */
public final class SupervisorRunner {

    private SupervisorRunner() {}

    /** Returns the configurations that give an application H2 in memory, and so the database set-up. */
    public static AutoConfigurations database() {
        return AutoConfigurations.of(DataSourceAutoConfiguration.class, SupervisorStoreAutoConfiguration.class);
    }

    /** @param further the configurations in addition to those of the supervisor and its Hazelcast member */
    public static ApplicationContextRunner create(Class<?>... further) {
        List<Class<?>> own = List.of(
                SupervisorHazelcastAutoConfiguration.class,
                HazelcastAutoConfiguration.class,
                SupervisorAutoConfiguration.class);
        Class<?>[] all = Stream.concat(own.stream(), Stream.of(further)).toArray(Class<?>[]::new);
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(all))
                .withPropertyValues(
                        "distributed-supervisor.cluster.name=" + UUID.randomUUID(),
                        "distributed-supervisor.cluster.port="
                                + (23_000 + 10 * ThreadLocalRandom.current().nextInt(900)));
    }
}
