package io.github.distributedsupervisor.containers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.output.OutputFrame;
import org.testcontainers.containers.wait.strategy.Wait;

/**
 * A container with a node of the sample application. The nodes reach each other only through the {@link MemberNetwork}.
 * The test reads their pages through the default network of Docker, also when a node is cut off.
 */
final class WallNode extends GenericContainer<WallNode> {

    private static final int PAGE = 8080;
    private static final int STOP_TIMEOUT_SECONDS = 40;
    private static final long MEMORY = 768L * 1024 * 1024;
    private static final Path LOGS = Path.of("target", "container-logs");

    private final MemberNetwork network;
    private final String name;
    private final int number;
    private final Path log;

    /** @param discovery environment variables that tell the node how to find the others */
    WallNode(Future<String> image, MemberNetwork network, int number, Map<String, String> discovery) {
        super(image);
        this.network = network;
        this.number = number;
        this.name = "node-" + number;
        this.log = emptyLog(name);
        withExposedPorts(PAGE);
        withEnv(discovery);
        withEnv("DISTRIBUTEDSUPERVISOR_NODENAME", name);
        withEnv("DISTRIBUTEDSUPERVISOR_CLUSTER_INTERFACE", network.address(number));
        withEnv("DISTRIBUTEDSUPERVISOR_CLUSTER_SSL_ENABLED", "false"); // the network has only these containers
        withEnv("DISTRIBUTEDSUPERVISOR_CLUSTER_HEARTBEATTIMEOUT", "5s");
        withEnv("DISTRIBUTEDSUPERVISOR_MINNODES", "2"); // a headless service does not tell how many nodes to expect
        withEnv("LOGGING_LEVEL_COM_HAZELCAST", "info");
        withEnv("JAVA_TOOL_OPTIONS", "-Xmx256m");
        withCreateContainerCmdModifier(
                command -> Objects.requireNonNull(command.getHostConfig()).withMemory(MEMORY));
        withLogConsumer(this::keep);
        waitingFor(Wait.forHttp("/api/board").forPort(PAGE).withStartupTimeout(Duration.ofMinutes(2)));
    }

    private void keep(OutputFrame frame) {
        if (frame.getType() == OutputFrame.OutputType.END) {
            return;
        }
        try {
            Files.write(log, frame.getBytes(), StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path emptyLog(String name) {
        try {
            return Files.write(Files.createDirectories(LOGS).resolve(name + ".log"), new byte[0]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected void containerIsCreated(String containerId) {
        network.connect(containerId, number);
    }

    String name() {
        return name;
    }

    Board board() {
        return Board.at(getHost(), getMappedPort(PAGE));
    }

    void cutOff() {
        network.disconnect(getContainerId());
    }

    void heal() {
        network.connect(getContainerId(), number);
    }

    /** Sends SIGKILL. */
    void crash() {
        getDockerClient().killContainerCmd(getContainerId()).withSignal("KILL").exec();
    }

    /** Sends SIGTERM, waits for the end of the process and returns its exit code. */
    long terminate() {
        getDockerClient()
                .stopContainerCmd(getContainerId())
                .withTimeout(STOP_TIMEOUT_SECONDS)
                .exec();
        return getDockerClient()
                .inspectContainerCmd(getContainerId())
                .exec()
                .getState()
                .getExitCodeLong();
    }
}
