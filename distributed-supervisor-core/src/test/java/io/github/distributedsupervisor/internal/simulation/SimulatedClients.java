package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.Schedule.Missed;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
import io.github.distributedsupervisor.internal.transport.NodeReply.Status;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Simulates users and operators. Four children are started again and again, and must keep running. Two are started once
 * and terminated once. For most seeds, these six have a schedule, and operators restart, move and unpin some of them.
 * Two more come and go: one sleeps when nobody wakes it, the other is a job that ends by itself. Another one is
 * started and terminated in turn. The last one is the {@link Account}, which has {@link AccountCallers}.
 */
final class SimulatedClients {

    static final String TYPE = "type";
    static final RestartIntensity OFTEN = new RestartIntensity(RestartIntensity.MOST, Duration.ofSeconds(1));
    static final int CHILDREN = 10;
    /** Goes into quarantine at its second crash. */
    static final String FRAGILE = "child-3";
    /** Kills its nodes, if the scenario has such a child. */
    static final String POISON = "child-4";

    private static final String SLEEPER = "child-6";

    // where the rows own the children
    static final String DURABLE = "child-0";

    /** Durable too. It sleeps soon after each start, and has a rare schedule. */
    static final String ENTITY = "child-1";

    /** Acts only in its runs. */
    static final String ANNOUNCING = "child-2";

    /** Sleeps soon after each start, without being durable. */
    static final String NAPPER = "child-5";

    static final long RARELY = 17_000;
    /** A temporary child, which ends when its work is done. */
    static final String JOB = "child-7";

    static final String IN_TURN = "child-8";

    private static final long ASLEEP_AFTER = 1_500;
    private static final PlannedRun BEAT =
            new PlannedRun("beat", Duration.ofMillis(Referee.PERIOD).toString(), Missed.ONCE, 0, null);
    private static final long PATIENCE = 5_000;
    private static final long ANSWER = 1_000;

    private final Simulation simulation;

    SimulatedClients(Simulation simulation) {
        this.simulation = simulation;
    }

    void begin(long until) {
        for (int i = 0; i < 4; i++) {
            startAgainAndAgain("child-" + i, until);
        }
        if (simulation.scenario.hasPoison()) {
            List<String> crowd = new ArrayList<>(simulation.names.subList(CHILDREN, simulation.names.size()));
            crowd.add(POISON);
            crowd.forEach(
                    name -> simulation.after(simulation.between(6_000, 6_100), () -> start(name, Restart.PERMANENT)));
        }
        for (String name : simulation.scenario.hasPoison() ? List.of("child-5") : List.of("child-4", "child-5")) {
            long at = simulation.between(0, 3_000);
            simulation.after(at, () -> start(name, Restart.PERMANENT));
            simulation.after(
                    at + PATIENCE + simulation.between(100, until - 9_000),
                    () -> terminate(name, status -> {
                        if (status == Status.OK) {
                            simulation.referee.terminated(name);
                        }
                    }));
        }
        for (String name : List.of("child-6", "child-7")) {
            Restart restart = name.equals(JOB) ? Restart.TEMPORARY : Restart.PERMANENT;
            for (int i = 0; i < 3; i++) {
                simulation.after(simulation.between(0, until), () -> start(name, restart));
                simulation.after(simulation.between(0, until), () -> terminate(name, status -> {}));
                simulation.after(simulation.between(0, until), () -> wake(name));
            }
        }
        for (int i = 0; i < 12; i++) { // callers ask for children of lost nodes in the same way
            String name = "child-" + simulation.random.nextInt(6);
            simulation.after(simulation.between(3_000, until), () -> wake(name));
        }
        for (int i = 0; simulation.mode == Mode.ROWS && i < 16; i++) {
            String name = i % 2 == 0 ? ENTITY : NAPPER;
            simulation.after(simulation.between(3_000, until), () -> wake(name));
        }
        startAndTerminate(IN_TURN, until);
        simulation.callers.begin(until);
        simulation.after(simulation.between(3_000, until), () -> operate(Account.NAME));
        simulation.after(
                simulation.between(0, until),
                () -> request(
                        new ChildRequest.ReleaseFromQuarantine(FRAGILE, null),
                        FRAGILE,
                        simulation.now() + PATIENCE,
                        status -> {}));
        for (int i = simulation.random.nextInt(6); i > 0; i--) {
            String name = "child-" + simulation.random.nextInt(6);
            simulation.after(simulation.between(3_000, until), () -> operate(name));
        }
    }

    private void startAgainAndAgain(String name, long until) {
        simulation.after(simulation.between(0, 4_000), () -> {
            if (simulation.elapsed() < until) {
                start(name, Restart.PERMANENT);
                startAgainAndAgain(name, until);
            }
        });
    }

    /**
     * Sends each request only after the previous one was answered, so the last answer says whether the child exists.
     * When a split begins, not all members know of it yet, and an answer may be undone after the split. So it does not
     * count, and the next request waits until the split is over.
     */
    private void startAndTerminate(String name, long until) {
        if (simulation.elapsed() >= until) {
            return;
        }
        simulation.referee.unknown(name);
        start(name, Restart.PERMANENT, () -> {
            if (simulation.grid.agrees()) {
                simulation.referee.started(name);
                later(() -> terminateAndStart(name, until));
            } else {
                whenUnited(() -> startAndTerminate(name, until));
            }
        });
    }

    private void terminateAndStart(String name, long until) {
        if (simulation.elapsed() < until) {
            terminate(name, status -> {
                if (simulation.grid.agrees()) {
                    simulation.referee.terminated(name);
                    later(() -> startAndTerminate(name, until));
                } else {
                    whenUnited(() -> startAndTerminate(name, until));
                }
            });
        }
    }

    private void whenUnited(Runnable action) {
        later(() -> {
            if (simulation.grid.quiet()) {
                action.run();
            } else {
                whenUnited(action);
            }
        });
    }

    void start(String name, Restart restart) {
        start(name, restart, () -> simulation.referee.started(name));
    }

    /** A permanent child without runs that prefers this node. */
    static StoredSpec pinned(String name, SimulatedNode node) {
        return new StoredSpec(
                TYPE,
                name,
                new byte[0],
                Restart.PERMANENT,
                Shutdown.infinity(),
                OFTEN,
                new NodePin(node.process(), false),
                0,
                Set.of(),
                List.of(),
                false);
    }

    /** @param then runs when the child exists, even if another request has started it */
    private void start(String name, Restart restart, Runnable then) {
        UUID id = new UUID(simulation.random.nextLong(), simulation.random.nextLong());
        boolean orGet = name.equals(IN_TURN);
        boolean stays = !name.equals(SLEEPER) && restart == Restart.PERMANENT;
        boolean naps = simulation.mode == Mode.ROWS && naps(name);
        PlannedRun beat =
                naps ? new PlannedRun("beat", Duration.ofMillis(RARELY).toString(), Missed.ONCE, 0, null) : BEAT;
        StoredSpec spec = new StoredSpec(
                TYPE,
                name,
                new byte[0],
                restart,
                Shutdown.infinity(),
                name.equals(FRAGILE) ? new RestartIntensity(1, Duration.ofMinutes(1)) : OFTEN,
                null,
                name.equals(SLEEPER) ? ASLEEP_AFTER : naps ? 200 : 0,
                Set.of(),
                stays && !orGet && !simulation.idle && isBusy(name) ? List.of(beat) : List.of(),
                false);
        request(new ChildRequest.Start(spec, id), name, simulation.now() + PATIENCE, status -> {
            if (stays && (status == Status.OK || (orGet && status == Status.TAKEN))) {
                then.run();
            }
        });
    }

    /** Whether a child sleeps between its runs, where the rows own the children. */
    static boolean naps(String name) {
        return name.equals(ENTITY) || name.equals(NAPPER);
    }

    /** Whether a child stands for an entity or a listener. The others stand for workers and jobs. */
    static boolean hasShortTolerance(String name) {
        return name.equals(ENTITY) || name.equals(FRAGILE) || name.equals(POISON) || name.equals(Account.NAME);
    }

    /** Whether a child gets messages. The many children of a stampede get none. */
    static boolean isBusy(String name) {
        return name.length() == JOB.length() && !name.endsWith("9");
    }

    /** Wakes the child, as a waiting message does. */
    void wake(String name) {
        boolean existed = simulation.mode == Mode.ROWS && simulation.referee.mustExist(name);

        request(
                new ChildRequest.Wake(name, null),
                name,
                simulation.now() + PATIENCE,
                status -> simulation.referee.check(
                        status != Status.NONE || !existed || !simulation.referee.mustExist(name),
                        () -> "a caller was told that there is no " + name));
    }

    private void operate(String name) {
        SimulatedNode asker = simulation.anyNode();
        if (asker == null) {
            return;
        }
        asker.records()
                .read(name)
                .whenCompleteAsync(
                        (record, failure) -> {
                            SimulatedNode target = simulation.anyNode();
                            if (record != null && target != null) {
                                NodeRequest request = switch (simulation.random.nextInt(4)) {
                                    case 0 -> new ChildRequest.Unpin(name);
                                    case 1 -> new ChildRequest.Move(name, target.id());
                                    default -> new ChildRequest.Restart(name, record.incarnation());
                                };
                                request(request, name, simulation.now() + PATIENCE, status -> {});
                            }
                        },
                        Runnable::run);
    }

    private void terminate(String name, Consumer<Status> then) {
        simulation.referee.terminating(name);
        terminate(name, simulation.now() + PATIENCE, then);
    }

    /**
     * Reads the record first, so that only the child that it describes is terminated. The record must not be outdated,
     * so the lease of the node is confirmed after that.
     */
    private void terminate(String name, long deadline, Consumer<Status> then) {
        SimulatedNode asker = simulation.anyNode();
        if (simulation.now() >= deadline) {
            return;
        }
        if (asker == null) {
            later(() -> terminate(name, deadline, then));
            return;
        }
        CompletableFuture<@Nullable ChildRecord> confirmed =
                asker.parts().keeper().confirmedRead(() -> asker.records().read(name));
        confirmed.whenCompleteAsync(
                (record, failure) -> {
                    if (failure != null) {
                        later(() -> terminate(name, deadline, then));
                    } else {
                        terminate(name, record, deadline, then);
                    }
                },
                Runnable::run);
        simulation.after(ANSWER, () -> confirmed.completeExceptionally(SimulatedTransport.NO_ANSWER));
    }

    private void terminate(String name, @Nullable ChildRecord seen, long deadline, Consumer<Status> then) {
        request(ChildRequest.Terminate.of(name, seen, 0), name, deadline, status -> {
            if (status == Status.TAKEN) {
                terminate(name, deadline, then); // the name was just started again
            } else if (status == Status.FAILED) {
                later(() -> terminate(name, deadline, then)); // the caller gets an exception, for example in an outage
            } else {
                then.accept(status);
            }
        });
    }

    /** Sends a request to the coordinator that a random node knows. Repeats it until there is an answer. */
    private void request(NodeRequest request, String name, long deadline, Consumer<Status> answered) {
        AtomicBoolean first = new AtomicBoolean(true); // a repeated request can have two answers
        ask(request, name, deadline, status -> {
            if (first.getAndSet(false)) {
                answered.accept(status);
            }
        });
    }

    private void ask(NodeRequest request, String name, long deadline, Consumer<Status> answered) {
        if (simulation.now() >= deadline) {
            return;
        }
        Runnable again = () -> later(() -> ask(request, name, deadline, answered));
        SimulatedNode asker = simulation.anyNode();
        String coordinator = asker == null ? null : asker.directory().coordinatorOf(name);
        if (coordinator == null) {
            again.run();
            return;
        }
        simulation.network.ask(
                asker,
                coordinator,
                sentBy(asker, request),
                reply -> {
                    if (reply.status() == Status.RETRY) {
                        again.run();
                    } else {
                        answered.accept(reply.status());
                    }
                },
                again);
    }

    private static NodeRequest sentBy(SimulatedNode node, NodeRequest request) {
        if (request instanceof ChildRequest.Start start) {
            return new ChildRequest.Start(
                    start.spec(), start.startId(), node.directory().asker());
        }
        return request instanceof ChildRequest.Wake wake
                ? new ChildRequest.Wake(
                        wake.name(), wake.onDemand(), node.directory().asker())
                : request;
    }

    private void later(Runnable action) {
        simulation.after(simulation.between(10, 300), action);
    }

    /** Terminates the child that this node knows, whatever the other side of a split does. */
    void terminateOn(SimulatedNode node, String name) {
        ChildRecord record = node.store().read(name);
        simulation.referee.terminating(name);
        simulation
                .nodeOf(node.directory().coordinatorOf(name))
                .transport()
                .asked(new ChildRequest.Terminate(name, record.startId(), record.incarnation(), 0), reply -> {});
    }
}
