package io.github.distributedsupervisor.multijvm.faults;

import com.hazelcast.core.HazelcastInstance;
import com.zaxxer.hikari.HikariDataSource;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.test.internal.witness.WitnessLog;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.GenericApplicationContext;

/**
 * An application of Spring Boot with a database and {@link CounterChild}ren. It has the commands of a {@link FaultNode},
 * and some more. Its properties and its {@link NodeOptions} are system properties.
 */
@Configuration(proxyBeanMethods = false)
// The test kit needs the core of its own build, and this node also runs with that of the last release.
@EnableAutoConfiguration(excludeName = "io.github.distributedsupervisor.test.RealSupervisors")
class DatabaseNode {

    /** The system property that adds the jobs of a {@link JobNode}. Its value is their failover. */
    static final String WITH_JOBS = "witness.jobs";

    /** The system property that adds {@link Tally} children. */
    static final String WITH_TALLIES = "witness.tallies";

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseNode.class);

    public static void main(String[] arguments) {
        try {
            serve(NodeOptions.ofThisProcess());
        } catch (IOException | RuntimeException e) {
            LOG.error("the node dies", e);
        } finally {
            Runtime.getRuntime().halt(3);
        }
    }

    private static void serve(NodeOptions options) throws IOException {
        String id = options.node() + "-" + ProcessHandle.current().pid();
        FaultPoints points = new FaultPoints(options.directory());
        WitnessFile file = new WitnessFile(options.directory().resolve(id + WitnessLog.SUFFIX));
        NodeServices services = new NodeServices(options, file, points, new LateWrites());
        SpringApplicationBuilder application = new SpringApplicationBuilder(DatabaseNode.class)
                .initializers((GenericApplicationContext context) ->
                        context.registerBean(NodeServices.class, () -> services));
        TallyLog tallies = new TallyLog(options.directory(), id);
        if (Boolean.getBoolean(WITH_TALLIES)) {
            application.initializers((GenericApplicationContext context) ->
                    context.registerBean(DistributedSupervisorCustomizer.class, () -> Tally.onDemand(tallies)));
        }
        if (Boolean.getBoolean(WITH_JOBS)) {
            JobLog log = new JobLog(options.directory().resolve(options.node()).toString());
            application
                    .sources(JobNode.class)
                    .initializers((GenericApplicationContext context) -> JobNode.register(context, log));
        }
        ConfigurableApplicationContext context = application.run();
        DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
        HazelcastInstance hazelcast = context.getBean(HazelcastInstance.class);
        NodeCommands common = new NodeCommands(hazelcast, supervisor, points, options.directory(), id);
        DatabaseCommands commands =
                new DatabaseCommands(common, hazelcast, supervisor, context.getBean(HikariDataSource.class), tallies);
        context.addApplicationListener(new Leaving(commands));
        Answers.serve(line -> line.equals("readiness") ? readiness(context) : commands.answer(line));
    }

    private static String readiness(ConfigurableApplicationContext context) {
        ApplicationAvailability availability = context.getBean(ApplicationAvailability.class);
        return availability.getReadinessState() + "=1 " + availability.getLivenessState() + "=1";
    }

    private record Leaving(DatabaseCommands commands) implements ApplicationListener<ContextClosedEvent> {
        @Override
        public void onApplicationEvent(ContextClosedEvent event) {
            Answers.send("left=1 " + commands.answer("unload"));
        }
    }
}
