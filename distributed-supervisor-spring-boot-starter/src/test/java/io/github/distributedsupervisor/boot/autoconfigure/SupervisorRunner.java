package io.github.distributedsupervisor.boot.autoconfigure;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import io.github.distributedsupervisor.boot.internal.setup.member.HazelcastConfigs;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanPostProcessor;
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
                .withInitializer(context -> context.getBeanFactory().addBeanPostProcessor(new FirstMember()))
                .withPropertyValues(
                        "distributed-supervisor.cluster.name=" + UUID.randomUUID(),
                        "distributed-supervisor.cluster.port="
                                + (23_000 + 10 * ThreadLocalRandom.current().nextInt(900)));
    }

    /** Spares the first member of a cluster its search at the further ports, which takes a second and finds nobody. */
    private static final class FirstMember implements BeanPostProcessor {

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (name.equals(HazelcastConfigs.OWN_CONFIG)
                    && bean instanceof Config config
                    && Hazelcast.getAllHazelcastInstances().stream()
                            .noneMatch(
                                    other -> other.getConfig().getClusterName().equals(config.getClusterName()))) {
                config.setProperty("hazelcast.tcp.join.port.try.count", "1");
            }
            return bean;
        }
    }
}
