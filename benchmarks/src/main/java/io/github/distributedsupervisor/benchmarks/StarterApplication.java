package io.github.distributedsupervisor.benchmarks;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.DistributedSupervisor;
import java.net.URL;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/** An application with the starter, which has the store for databases. It has a quorum. */
@EnableAutoConfiguration
final class StarterApplication {

    /** The system property with the JDBC URL of PostgreSQL. */
    static final String URL = "postgresql.url";

    @Bean
    HazelcastInstance hazelcast() {
        return Hazelcast.newHazelcastInstance(Loopback.config());
    }

    static SupervisorContestant run(boolean withStore) {
        ApplicationContext context = new SpringApplicationBuilder(StarterApplication.class)
                .properties(
                        "spring.main.banner-mode=off",
                        "logging.level.root=off",
                        "spring.datasource.url=" + System.getProperty(URL),
                        "spring.datasource.username=postgres",
                        "distributed-supervisor.min-nodes=majority",
                        "distributed-supervisor.start-timeout=3m",
                        "distributed-supervisor.store.type=" + (withStore ? "jdbc" : "none"),
                        "distributed-supervisor.store.initialize-schema=always")
                .run();
        return new SupervisorContestant(
                context.getBean(HazelcastInstance.class), context.getBean(DistributedSupervisor.class));
    }
}
