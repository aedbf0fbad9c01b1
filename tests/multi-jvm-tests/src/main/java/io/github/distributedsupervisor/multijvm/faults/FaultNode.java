package io.github.distributedsupervisor.multijvm.faults;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.StartResult;
import io.github.distributedsupervisor.spi.ChildFactory;
import io.github.distributedsupervisor.test.internal.witness.WitnessLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node of the fault tests. It reads commands from standard input and answers each with one line. It leaves gracefully
 * on SIGTERM. When its standard input ends, it ends at once, so that no node outlives the test that started it.
 */
final class FaultNode {

    private static final Logger LOG = LoggerFactory.getLogger(FaultNode.class);
    private static final Duration DRAIN = Duration.ofSeconds(20);

    private final HazelcastInstance hazelcast;
    private final DistributedSupervisor supervisor;
    private final NodeCommands commands;

    private FaultNode(NodeOptions options) throws IOException {
        String id = options.node() + "-" + ProcessHandle.current().pid();
        LateWrites writes = new LateWrites();
        startWriting(writes, options.ledger());
        FaultPoints points = new FaultPoints(options.directory());
        WitnessFile file = new WitnessFile(options.directory().resolve(id + WitnessLog.SUFFIX));
        NodeServices services = new NodeServices(options, file, points, writes);
        this.hazelcast = FaultTls.newMember(FastProfile.hazelcast(options));
        DistributedSupervisorBuilder builder = DistributedSupervisor.builder(hazelcast)
                .nodeName(options.node())
                .lockDirectory(options.locks())
                .messagePackage(CounterChild.class.getPackageName())
                .childType(ChildSpec.typeOf(CounterChild.class), new Counters(services));
        if (!options.defaults()) {
            FastProfile.applyTo(builder, options);
        }
        this.supervisor = builder.build();
        this.commands = new NodeCommands(hazelcast, supervisor, points, options.directory(), id);
        declare(options.declared());
    }

    private record Counters(NodeServices services) implements ChildFactory {
        @Override
        public Child create(List<@Nullable Object> arguments) {
            return new CounterChild(services);
        }
    }

    private static void startWriting(LateWrites writes, Path ledger) throws IOException {
        LedgerClient client = new LedgerClient(ledger);
        Thread thread = new Thread(
                () -> {
                    try {
                        writes.run(client);
                    } catch (IOException e) {
                        LOG.warn("the ledger is gone", e);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                "late-writes");
        thread.setDaemon(true);
        thread.start();
    }

    /** Takes its options from system properties; see {@link NodeOptions}. */
    public static void main(String[] arguments) {
        try {
            FaultNode node = new FaultNode(NodeOptions.ofThisProcess());
            Runtime.getRuntime().addShutdownHook(new Thread(node::leave, "leave"));
            Answers.serve(node::command);
        } catch (IOException | RuntimeException e) {
            LOG.error("the node dies", e);
        } finally {
            Runtime.getRuntime().halt(3);
        }
    }

    /** Starts all children that do not run yet, like an application with children in its configuration. */
    private void declare(int children) {
        List<ChildSpec> specs = IntStream.range(0, children)
                .mapToObj(i -> ChildSpec.of(CounterChild.class).name(CounterChild.nameOf(i)))
                .toList();
        List<StartResult> results = supervisor.startChildren(specs);
        LOG.info(
                "{} of {} declared children started here",
                results.stream().filter(StartResult::started).count(),
                children);
    }

    private String command(String line) {
        try {
            return commands.run(line.split(" "));
        } catch (InterruptedException | RuntimeException | IOException e) {
            LOG.error("command {} failed", line, e);
            return "error=" + e.getClass().getSimpleName();
        }
    }

    private void leave() {
        try {
            Answers.send("left=1 " + commands.stopLoad());
        } catch (IOException e) {
            LOG.error("the acknowledged calls were not written", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        supervisor.drain(DRAIN);
        supervisor.close();
        hazelcast.shutdown();
    }
}
