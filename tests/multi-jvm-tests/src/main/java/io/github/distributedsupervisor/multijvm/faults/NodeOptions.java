package io.github.distributedsupervisor.multijvm.faults;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The options of a {@link FaultNode}. Its process gets them as system properties that begin with {@code witness.}.
 *
 * @param cluster the name of the cluster
 * @param node the name of the node
 * @param address the only address on which it listens
 * @param port the port on which it listens
 * @param members the addresses of all nodes, with their ports
 * @param directory where it writes its witness file
 * @param ledger the socket of the resource for {@link LateWrites}
 * @param locks the directory of the lock files, which the nodes of one machine share
 * @param lease how long its children may run without an answer from a majority
 * @param declared how many children it starts by itself, if they do not run yet
 * @param tick the interval at which a child logs that it runs
 * @param fine how many children, beginning with the first, do that every 20 ms instead
 * @param defaults whether it has the default settings instead of those of {@link FastProfile}
 */
public record NodeOptions(
        String cluster,
        String node,
        String address,
        int port,
        List<String> members,
        Path directory,
        Path ledger,
        Path locks,
        Duration lease,
        int declared,
        Duration tick,
        int fine,
        boolean defaults) {

    private static final String PREFIX = "witness.";

    public NodeOptions {
        members = List.copyOf(members);
    }

    static NodeOptions ofThisProcess() {
        return new NodeOptions(
                text("cluster"),
                text("node"),
                text("address"),
                Integer.parseInt(text("port")),
                List.of(text("members").split(",")),
                Path.of(text("directory")),
                Path.of(text("ledger")),
                Path.of(text("locks")),
                Duration.ofMillis(Long.parseLong(text("lease"))),
                Integer.parseInt(text("declared")),
                Duration.ofMillis(Long.parseLong(text("tick"))),
                Integer.parseInt(text("fine")),
                Boolean.parseBoolean(text("defaults")));
    }

    private static String text(String name) {
        String value = System.getProperty(PREFIX + name);
        if (value == null) {
            throw new IllegalArgumentException("no system property " + PREFIX + name);
        }
        return value;
    }

    /** The command line arguments that pass these options to a process. */
    public List<String> asArguments() {
        List<String> arguments = List.of(
                "cluster=" + cluster,
                "node=" + node,
                "address=" + address,
                "port=" + port,
                "members=" + String.join(",", members),
                "directory=" + directory,
                "ledger=" + ledger,
                "locks=" + locks,
                "lease=" + lease.toMillis(),
                "declared=" + declared,
                "tick=" + tick.toMillis(),
                "fine=" + fine,
                "defaults=" + defaults);
        return arguments.stream().map(argument -> "-D" + PREFIX + argument).toList();
    }
}
