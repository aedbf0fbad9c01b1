package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays the faults that need one certain rule, and that random seeds reach only once in many thousands. The seeds only
 * vary the delays, so a script still works after a change of the protocol.
 */
class ScriptedFaultsTest {

    private static final int SEEDS = 40;
    private static final long LEASE = Simulation.LONGEST_LEASE.toMillis();
    private static final String TWICE = "two instances run";

    static Stream<Arguments> scripts() {
        return Stream.of(
                script(Mitigation.FROM_SENDING, TWICE, Play::answersComeLateAndThenNoMore),
                script(Mitigation.MEMBERS_ONLY, TWICE, Play::removedNodeWakesLate),
                script(Mitigation.PROMISE, TWICE, Play::witnessStillSeesTheRemovedNode),
                script(Mitigation.COLLECT_QUORUM, TWICE, Play::nodeThatConfirmedNobodyIsCutOff),
                script(Mitigation.BEFORE_IT_CAME, TWICE, Play::newNodesCompleteAMajority),
                script(Mitigation.STILL_TOGETHER, TWICE, Play::splitOvertakesACreation),
                script(Mitigation.ONCE_ON_A_NODE, TWICE, Play::startArrivesAfterAMove),
                script(Mitigation.LAPSE, "may not run", Play::leaseEndsBetweenTwoTurns),
                script(Mitigation.REFUSES_NEW, "begins on a node that was drained", Play::hostLeavesDuringASave));
    }

    private static Arguments script(Mitigation rule, String failure, Consumer<Play> script) {
        return Arguments.of(rule, failure, script);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scripts")
    void failsOnlyWithoutItsRule(Mitigation rule, String failure, Consumer<Play> script) {

        assertThat(failures(Set.of(), script)).as("with all rules").isEmpty();
        List<String> without = failures(Set.of(rule), script).toList();
        System.out.println("SIMULATION without " + rule + ": " + without.size() + " of " + SEEDS + " plays fail");
        assertThat(without).as("without: %s", rule.meaning()).anyMatch(each -> each.startsWith(failure));
    }

    private static Stream<String> failures(Set<Mitigation> off, Consumer<Play> script) {
        return LongStream.iterate(0, seed -> seed + 1)
                .filter(seed -> Scenario.of(seed) == Scenario.FAULTS)
                .limit(SEEDS)
                .mapToObj(seed -> failureOf(new Simulation(seed, off, false), script))
                .filter(Objects::nonNull);
    }

    private static @Nullable String failureOf(Simulation simulation, Consumer<Play> script) {
        try {
            script.accept(new Play(simulation));
            return null;
        } catch (Simulation.Violation e) {
            return e.getMessage();
        }
    }

    /** Three nodes with a child in each partition. The faults hit {@code host}. */
    private static final class Play {

        /** Is not started at first. */
        private static final String NEW = "child-8";

        private final Simulation simulation;
        private final SimulatedClients clients;
        /** Owns the partition of {@link #NEW}. */
        private final SimulatedNode host;

        private final SimulatedNode first;
        private final SimulatedNode second;

        Play(Simulation simulation) {
            this.simulation = simulation;
            this.clients = new SimulatedClients(simulation);
            simulation.calmDown();
            simulation.leases = List.of(Simulation.LONGEST_LEASE);
            for (int i = 0; i < 3; i++) {
                simulation.grid.join(simulation.newNode());
            }
            simulation.runFor(5_000);
            simulation.names.subList(0, Simulation.PARTITIONS).forEach(name -> clients.start(name, Restart.PERMANENT));
            simulation.runFor(simulation.between(4_000, 5_000));
            this.host = simulation.grid.only().owner(Simulation.partitionOf(NEW));
            List<SimulatedNode> others =
                    simulation.nodes().stream().filter(node -> node != host).toList();
            this.first = others.get(0);
            this.second = others.get(1);
        }

        void answersComeLateAndThenNoMore() {
            simulation.network.slowDown(host, LEASE * 5 / 8);
            simulation.runFor(LEASE);
            simulation.faults.separate(List.of(host), simulation.nodes(), 0);
            simulation.grid.checkAfter(0);
            simulation.runFor(3 * LEASE);
        }

        void removedNodeWakesLate() {
            host.pause();
            removeHost();
            simulation.runFor(5 * LEASE); // all promises have ended
            host.resume(false);
            simulation.runFor(LEASE);
        }

        void witnessStillSeesTheRemovedNode() {
            second.hazelcast().membersChanged(simulation.grid.only().ids(), Long.MAX_VALUE); // ignores later news
            host.pause();
            simulation.runFor(2 * LEASE);
            removeHost();
            for (int i = 0; i < 300 && host.host().records().stream().allMatch(this::isOfHost); i++) {
                simulation.runFor(100);
            }
            host.resume(false);
            simulation.runFor(LEASE / 4);
        }

        /** It does not learn of this. */
        private void removeHost() {
            simulation.referee.split();
            simulation.grid.gone(host, 0);
        }

        private boolean isOfHost(ChildRecord old) {
            return simulation.grid.record(old.name()).hostedBy(host.id());
        }

        void nodeThatConfirmedNobodyIsCutOff() {
            simulation.network.loseLeaseRequests((from, to) -> to == first);
            simulation.runFor(2 * LEASE);
            split(List.of(first));
        }

        void newNodesCompleteAMajority() {
            List<SimulatedNode> side = List.of(first, simulation.newNode(), simulation.newNode());
            simulation.network.loseLeaseRequests((from, to) -> side.contains(to) && !side.contains(from));
            simulation.runFor(2 * LEASE);
            side.subList(1, 3).forEach(simulation.grid::join);
            simulation.runFor(simulation.between(900, 1_500));
            split(side);
        }

        /** Two nodes create the same name, because the request reached a former coordinator too. */
        void splitOvertakesACreation() {
            simulation.faults.onWrite(record -> {
                if (record.name().equals(NEW) && simulation.network.isWhole()) {
                    simulation.faults.separate(List.of(host), simulation.nodes(), 2);
                    startPinnedTo(host);
                }
            });
            startPinnedTo(first);
            simulation.runFor(100);
            split(List.of(host));
        }

        private void startPinnedTo(SimulatedNode node) {
            StoredSpec spec = SimulatedClients.pinned(NEW, node);
            node.transport().asked(new ChildRequest.Start(spec, new UUID(0, node.number())), reply -> {});
        }

        private void split(List<SimulatedNode> side) {
            simulation.faults.separate(side, simulation.nodes(), 2);
            simulation.grid.checkAfter(0);
            simulation.runFor(3 * LEASE);
        }

        void startArrivesAfterAMove() {
            clients.start(NEW, Restart.PERMANENT);
            simulation.runFor(1_000);
            ChildRecord old = simulation.grid.record(NEW);
            host.transport().asked(new ChildRequest.Move(NEW, first.id()), reply -> {});
            simulation.runFor(1_000);
            host.threads().control().execute(() -> host.host().begin(old, StartReason.FIRST, reply -> {}));
            simulation.runFor(1_000);
        }

        /** The answers that came during a pause renew the lease, after a child has seen that it was over. */
        void leaseEndsBetweenTwoTurns() {
            host.transport().watch(request -> {
                if (request.kind() == NodeRequest.Kind.LEASE && host.pauses() == 0) {
                    host.pause();
                    simulation.after(LEASE * 7 / 8, () -> host.resume(false));
                }
            });
            simulation.runFor(4 * LEASE);
            String problem = simulation.referee.problem(simulation.grid.only());
            simulation.referee.check(problem == null, () -> problem);
        }

        void hostLeavesDuringASave() {
            CompletableFuture<Boolean> answered = new CompletableFuture<>();
            simulation.nodes().forEach(node -> node.takesAnswered = answered);
            clients.start(NEW, Restart.PERMANENT);
            simulation.runFor(100);
            simulation.nodes().forEach(node -> node.takesAnswered = CompletableFuture.completedFuture(true));
            simulation.after(1_000, () -> answered.complete(true));
            host.drain(); // its process may end only seconds later
            simulation.runFor(LEASE);
        }
    }
}
