package io.github.distributedsupervisor.benchmarks;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.DistributedSupervisor;
import java.util.concurrent.CompletionStage;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Carts in the production set-up: the starter with a database. */
final class SupervisedCarts implements Carts {

    final ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
            .properties(
                    "spring.main.banner-mode=off",
                    "logging.config=classpath:logback-warnings.xml",
                    "spring.datasource.url=" + System.getProperty(DatabaseServer.POSTGRESQL.property),
                    "spring.datasource.username=postgres",
                    "distributed-supervisor.call-timeout=1m",
                    "spring.application.name=carts")
            .run();

    final DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);

    @EnableAutoConfiguration
    static class Application {}

    /** All names have the same length, so that SQL can copy a record. */
    static String name(int cart) {
        return "cart:" + (100_000_000 + cart);
    }

    /** For statements beside the nodes. */
    static JdbcTemplate database() {
        return new JdbcTemplate(
                new DriverManagerDataSource(DatabaseServer.current().url(), DatabaseServer.current().user, ""));
    }

    @Override
    public void awaitNodes(int nodes) throws InterruptedException {
        new SupervisorContestant(context.getBean(HazelcastInstance.class), supervisor).awaitNodes(nodes);
    }

    @Override
    public CompletionStage<Long> add(int cart) {
        return supervisor.callAsync(name(cart), "add");
    }

    @Override
    public long addAndWait(int cart) {
        return supervisor.<Long>call(name(cart), "add");
    }
}
