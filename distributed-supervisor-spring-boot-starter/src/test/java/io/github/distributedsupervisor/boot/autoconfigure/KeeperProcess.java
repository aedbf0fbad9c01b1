package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** A node with {@link Keeper}s in a process of its own. It does one job, and then waits for its end. */
final class KeeperProcess implements AutoCloseable {

    static final int SLEEPERS = 100;
    static final int LARGE = 600_000;
    static final int WRITERS = 20;
    private static final String DONE = "the job is done";
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    enum Job {
        /** Lists the sleeping children, and wakes some of them. */
        READ,
        /** Starts children, and gives each a state of one byte. */
        WRITE,
        /** The same with checkpoints, and dies right after the last one. */
        WRITE_AND_DIE
    }

    private final Path output;
    private final Process process;

    KeeperProcess(Path output, Job job, List<String> options, List<String> properties) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-Dhazelcast.phone.home.enabled=false", "-Djava.net.preferIPv4Stack=true"));
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), KeeperProcess.class.getName()));
        command.add(job.name());
        command.addAll(properties);
        this.output = output;
        this.process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    void awaitJob() throws IOException {
        await().atMost(Duration.ofMinutes(3))
                .until(() -> !process.isAlive() || Files.readString(output).contains(DONE));
        assertThat(Files.readString(output)).contains(DONE);
    }

    /** Sends SIGTERM. */
    void stop() {
        process.toHandle().destroy();
        await().atMost(Duration.ofMinutes(2)).until(() -> !process.isAlive());
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    static ConfigurableApplicationContext start(List<String> properties) {
        return new SpringApplicationBuilder(Keeper.Application.class)
                .web(WebApplicationType.NONE)
                .properties(properties.toArray(String[]::new))
                .run();
    }

    public static void main(String[] arguments) throws IOException {
        try {
            DistributedSupervisor supervisor =
                    start(Arrays.asList(arguments).subList(1, arguments.length)).getBean(DistributedSupervisor.class);
            Job job = Job.valueOf(arguments[0]);
            if (job == Job.READ) {
                read(supervisor);
            } else {
                write(supervisor, job == Job.WRITE_AND_DIE);
            }
            System.out.println(DONE);
            if (job != Job.WRITE_AND_DIE) {
                System.in.readAllBytes(); // ends when the process of the test has died
            }
        } catch (RuntimeException | AssertionError e) {
            e.printStackTrace(System.out);
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    private static void read(DistributedSupervisor supervisor) {
        await().atMost(PATIENCE)
                .until(() -> supervisor.children().size() == SLEEPERS
                        && supervisor.operations().overview().children().total() == SLEEPERS
                        && supervisor.operations().local().store().unsaved() == 0);
        for (int i = 0; i < SLEEPERS; i += SLEEPERS / 4) {
            assertThat(supervisor.<Integer>call("keeper-" + i, "size")).isEqualTo(LARGE);
        }
    }

    private static void write(DistributedSupervisor supervisor, boolean checkpoints) {
        for (int i = 0; i < WRITERS; i++) {
            supervisor.startChild(ChildSpec.of(Keeper.class).name("keeper-" + i));
            supervisor.call("keeper-" + i, new byte[1]);
        }
        for (int i = 0; checkpoints && i < WRITERS; i++) {
            String name = "keeper-" + i;
            await().atMost(PATIENCE).pollDelay(Duration.ZERO).until(() -> supervisor.<Boolean>call(name, "checkpoint"));
        }
    }
}
