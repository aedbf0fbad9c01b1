package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.programs.Attempt.ListedException;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.transaction.annotation.Transactional;

/** The application in which programs run, in the recommended set-up. */
@EnableAutoConfiguration
@EnableScheduling
@Import({Jobs.Registrar.class, Listeners.class, Tenants.class})
class Stage {

    interface Receiver {
        void receive(String program, String mark);
    }

    @Durable(transactional = true)
    @SupervisedChild(value = "receiver", onDemand = true)
    static class ReceiverChild implements Receiver, Child {

        @Autowired
        private JdbcTemplate jdbc;

        @Override
        @Transactional
        public void receive(String program, String mark) {
            insert(jdbc, program, Aspect.RECEIVED, mark);
        }
    }

    @Bean
    RefusedCommits transactionManager(DataSource dataSource) {
        return new RefusedCommits(dataSource);
    }

    /** It has one thread, so its tasks run in the order of their times. */
    @Bean
    ThreadPoolTaskScheduler taskScheduler() {
        ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
        scheduler.setErrorHandler(failure -> {});
        return scheduler;
    }

    /** Returns when the runs of {@code @Scheduled} methods that are due have reached their mailboxes. */
    static void awaitSchedulers(SupervisorCluster cluster) {
        cluster.nodes().forEach(node -> awaitScheduler(node.applicationContext()));
    }

    static void awaitScheduler(ApplicationContext context) {
        CompletableFuture<Boolean> reached = new CompletableFuture<>();
        context.getBean(ThreadPoolTaskScheduler.class).execute(() -> reached.complete(true));
        reached.join();
    }

    static void insert(JdbcTemplate jdbc, String program, Aspect aspect, String mark) {
        jdbc.update("insert into program_mark (program, aspect, mark) values (?, ?, ?)", program, aspect.name(), mark);
    }

    static List<String> marks(JdbcTemplate jdbc, String program, Aspect aspect) {
        return jdbc.queryForList(
                "select mark from program_mark where program = ? and aspect = ? order by id",
                String.class,
                program,
                aspect.name());
    }

    /** Starts nodes with the shipped back-off, and with time limits that a busy machine keeps. */
    static SupervisorCluster start(int nodes, List<String> database, String... overrides) {
        List<String> properties = new ArrayList<>(database);
        properties.add("supervisor-test.database=application");
        properties.add("spring.datasource.hikari.maximum-pool-size=" + 2 * (Bystanders.MAX_BLOCKED + 4));
        properties.add("spring.datasource.hikari.minimum-idle=4");
        Stream.concat(
                        Stream.of(
                                "store.initialize-schema=always",
                                "cluster.name=programs-" + UUID.randomUUID(),
                                "answers=" + ListedException.class.getName(),
                                "sweep-interval=300ms",
                                "drain-timeout=5s",
                                "lease=10s",
                                "call-timeout=60s"),
                        Stream.of(overrides))
                .forEach(each -> properties.add("distributed-supervisor." + each));
        SupervisorCluster cluster = Clusters.start(Stage.class, nodes, properties);
        createTable(cluster.node(0).applicationContext());
        return cluster;
    }

    static void createTable(ApplicationContext context) {
        if (Tenants.areIn(context)) {
            Tenants.BOTH.forEach(tenant -> Tenants.runAs(tenant, () -> createTableOfThread(context)));
        } else {
            createTableOfThread(context);
        }
    }

    private static void createTableOfThread(ApplicationContext context) {
        context.getBean(JdbcTemplate.class)
                .execute("create table if not exists program_mark (id serial,"
                        + " program varchar(36), aspect varchar(20), mark varchar(20), primary key (program, id))");
    }
}
