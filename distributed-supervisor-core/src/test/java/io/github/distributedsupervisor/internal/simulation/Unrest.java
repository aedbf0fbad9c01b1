package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds requests and writes that go on after the faults have ended, although no lease, sweep or schedule needs them.
 *
 * <p>After the faults have ended, a seed fails unless all of this happens within a limit:
 *
 * <ul>
 *   <li>The members stop losing each other.
 *   <li>Each call to the account is answered, its reminder runs, and it expires.
 *   <li>For two sweeps, the nodes send only what leases and sweeps need, and write a record only for the run of a
 *       schedule.
 * </ul>
 *
 * <p>A seed also fails if 100,000 steps happen in one millisecond. {@code UnrestTest} shows each of these failures.
 */
final class Unrest {

    /** A cluster must be at rest for so long. What happens at each sweep shows twice in this time. */
    private static final long WINDOW = 2 * Simulation.SWEEP;

    /** The shortest lease is asked for 16 times in a window. */
    private static final int FOR_LEASES = 20;

    private static final int FOR_SWEEPS = 3;

    /** To load a child for a rare run, wake it, save the run, and let it sleep again. */
    private static final int FOR_A_NAP = 6;

    /** For two minutes, a node that has fenced a child looks for its next instance, to give it the last state. */
    private static final int FOR_A_KEPT_STATE = 20;

    enum Access {
        MAP_READ,
        MAP_WRITE,
        STORE_WRITE,
        LIST_WRITE,
        /** No unrest itself, but it explains writes. */
        RUN
    }

    private final Simulation simulation;
    private final Deque<Act> acts = new ArrayDeque<>();

    /**
     * @param what an {@link Access}, or the kind of a request
     * @param subject a child, or the sender of a request that names none
     * @param receiver of such a request
     */
    private record Topic(
            Enum<?> what, String subject, @Nullable String receiver) {}

    private record Act(long at, Topic topic) {}

    Unrest(Simulation simulation) {
        this.simulation = simulation;
    }

    void request(SimulatedNode from, String to, NodeRequest request) {
        if (request instanceof ChildRequest.Named named) {
            note(request.kind(), named.name(), null);
        } else {
            note(request.kind(), from.id(), to);
        }
    }

    void access(Access access, String subject) {
        note(access, subject, null);
    }

    private void note(Enum<?> what, String subject, @Nullable String receiver) {
        if (simulation.calm()) {
            forgetOld();
            acts.add(new Act(simulation.now(), new Topic(what, subject, receiver)));
        }
    }

    private void forgetOld() {
        while (!acts.isEmpty() && acts.element().at() <= simulation.now() - WINDOW) {
            acts.remove();
        }
    }

    /** Describes what has happened too often in the last window; null when the cluster is at rest. */
    @Nullable
    String problem() {
        forgetOld();
        Map<Topic, Integer> counts = new LinkedHashMap<>();
        acts.forEach(act -> counts.merge(act.topic(), 1, Integer::sum));
        return counts.entrySet().stream()
                .filter(each -> each.getValue() > allowed(each.getKey(), counts))
                .map(each -> each.getKey().what() + " of " + each.getKey().subject() + ", " + each.getValue()
                        + " times in " + WINDOW + " ms")
                .reduce((some, more) -> some + "; " + more)
                .orElse(null);
    }

    private int allowed(Topic topic, Map<Topic, Integer> counts) {
        if (topic.receiver() != null) {
            return switch ((NodeRequest.Kind) topic.what()) {
                case LEASE -> FOR_LEASES;
                case ANNOUNCE, COMPARE -> FOR_SWEEPS;
                default -> 0;
            };
        }
        if (topic.what() == Access.RUN) {
            return Integer.MAX_VALUE;
        }
        if (topic.what() == Access.MAP_READ) {
            return FOR_A_KEPT_STATE * simulation.grid.only().members().size();
        }
        boolean rows = simulation.mode == Mode.ROWS;
        if (rows && !simulation.idle && SimulatedClients.naps(topic.subject())) {
            return FOR_A_NAP;
        }
        int runs = counts.getOrDefault(new Topic(Access.RUN, topic.subject(), null), 0);
        if (runs == 0 || (topic.what() != Access.MAP_WRITE && topic.what() != Access.STORE_WRITE)) {
            return 0;
        }
        return rows && topic.subject().equals(SimulatedClients.ANNOUNCING) ? 2 * runs : runs;
    }
}
