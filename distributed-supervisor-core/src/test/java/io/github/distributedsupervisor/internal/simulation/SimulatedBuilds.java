package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.placement.decisions.Builds;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The builds of the nodes, and a router that spreads requests over them. Notes where each child has run. */
final class SimulatedBuilds {

    static final String BLUE = "blue";
    static final String GREEN = "green";

    private static final long MOST_MILLIS_BETWEEN_REQUESTS = 40;

    /** By the number of a new node. */
    IntFunction<String> ofNode = number -> Builds.UNNAMED;

    /** The part of the requests that goes to green; null for the same part to each node. */
    @Nullable
    Integer percentOfGreen = 0;

    /** The build on which no child may begin; null for none. */
    @Nullable
    String idle;

    private final Simulation simulation;
    private final Map<String, List<SimulatedNode>> hosts = new HashMap<>();

    SimulatedBuilds(Simulation simulation) {
        this.simulation = simulation;
    }

    void begins(SimulatedProcess process) {
        SimulatedNode node = process.node();
        simulation.referee.check(!node.build.equals(idle), () -> "begins on the idle build: " + process);
        List<SimulatedNode> earlier = hosts.computeIfAbsent(process.name(), name -> new ArrayList<>());
        if (earlier.isEmpty() || earlier.get(earlier.size() - 1) != node) {
            earlier.add(node);
        }
    }

    /** The nodes on which a child has run, in their order. */
    List<SimulatedNode> hostsOf(String name) {
        return hosts.getOrDefault(name, List.of());
    }

    /** The builds on which it has run, in their order. */
    List<String> buildsOf(String name) {
        List<String> builds = new ArrayList<>();
        for (SimulatedNode node : hostsOf(name)) {
            if (builds.isEmpty() || !builds.get(builds.size() - 1).equals(node.build)) {
                builds.add(node.build);
            }
        }
        return builds;
    }

    void start(SimulatedNode asker, StoredSpec spec) {
        UUID id = new UUID(simulation.random.nextLong(), simulation.random.nextLong());
        ask(asker, new ChildRequest.Start(spec, id, asker.directory().asker()));
    }

    /** Sends requests for these children, until the simulation has run for so long. */
    void route(List<String> names, long until) {
        simulation.after(simulation.between(1, MOST_MILLIS_BETWEEN_REQUESTS), () -> {
            if (simulation.elapsed() >= until) {
                return;
            }
            String build = percentOfGreen == null ? null : simulation.chance(percentOfGreen) ? GREEN : BLUE;
            List<SimulatedNode> behind = simulation.nodes().stream()
                    .filter(node -> node.isReady() && !node.leaving() && (build == null || node.build.equals(build)))
                    .toList();
            if (!behind.isEmpty()) {
                call(
                        behind.get(simulation.random.nextInt(behind.size())),
                        names.get(simulation.random.nextInt(names.size())));
            }
            route(names, until);
        });
    }

    /** A simulated process takes no calls. So the message is out of order, and only its arrival at the host counts. */
    private void call(SimulatedNode caller, String name) {
        caller.directory().countTraffic();
        SimulatedNode host = simulation.nodes().stream()
                .filter(node -> node.running() && node.host().hosts(name))
                .findFirst()
                .orElse(null);
        if (host == null) {
            ask(caller, new ChildRequest.Wake(name, null, caller.directory().asker()));
            return;
        }
        Envelope envelope =
                new Envelope(name, Envelope.Kind.CALL, Payload.NULL, 1_000, List.of(), caller.id(), 0, 1, Map.of());
        simulation.network.call(
                caller,
                host.id(),
                (receiver, replyTo) -> receiver.host().deliver(envelope, replyTo),
                reply -> {},
                () -> {});
    }

    private void ask(SimulatedNode asker, ChildRequest.Named request) {
        String coordinator = asker.directory().coordinatorOf(request.name());
        if (coordinator != null) {
            simulation.network.ask(asker, coordinator, request, reply -> {}, () -> {});
        }
    }
}
