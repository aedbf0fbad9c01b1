package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.placement.decisions.Action;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.placement.decisions.Reconciler;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.support.Window;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Has children that nobody runs claimed by their new nodes, a limited number at a time. Those that are called or have a
 * run due go first. Control thread only, except where noted.
 */
public final class Assignments {

    /** Children may take long to start. */
    private static final long SLOW_MILLIS = 500;

    private static final long RETRY_MILLIS = 100;
    /** An older instance may still be stopping. */
    private static final long STOPPING_MILLIS = 500;
    /** A caller asks again after this time, in case the coordinator has changed. */
    private static final long CALLER_MILLIS = 1_000;

    final Takeover takeover;
    private final NodeContext context;
    private final Claims claims;
    private final Checks checks;
    private final Arrivals arrivals;
    private final Window window;
    private boolean asksForClearance;
    private Timer.Task askAgain = () -> {};

    public Assignments(NodeContext context, ChildHost host, Claims claims, Checks checks, Arrivals arrivals) {
        this.context = context;
        this.claims = claims;
        this.checks = checks;
        this.arrivals = arrivals;
        this.window = new Window(context.threads(), context.settings()::failoverSlice, SLOW_MILLIS);
        this.takeover = new Takeover(context, host, claims, this::cleared);
    }

    /** Whether claims wait for their turn. Any thread. */
    boolean isBackedUp() {
        return window.isBackedUp();
    }

    /** Whether the claim of this child waits for its turn. Any thread. */
    boolean waits(String name) {
        return window.waits(name);
    }

    /** Finds out whether this node may create and claim children again. */
    void askForClearance(ClusterView view) {
        if (!asksForClearance) {
            takeover.ask(Map.of(), view, answer -> {
                asksForClearance = false;
                if (!answer.agreed()) {
                    askAgain.cancel();
                    askAgain = context.threads().control().after(answer.againMillis(), checks::look);
                }
            });
            asksForClearance = true;
        }
    }

    /**
     * Asks all other nodes about children of lost nodes that this node is about to take.
     *
     * @param then gets the names that no node can run any more
     */
    public void findEnded(Map<String, Long> incarnations, Consumer<Set<String>> then) {
        takeover.ask(incarnations, context.directory().view(), name -> false, answer -> {
            Set<String> ended = new HashSet<>(answer.agreed() ? incarnations.keySet() : Set.of());
            ended.removeAll(answer.running());
            then.accept(ended);
        });
    }

    /** The names that could not be claimed before wait in the queue. */
    private void cleared() {
        checks.hurry(
                Reconciler.PACED_SWEEPS * context.settings().sweepInterval().toMillis(), arrivals::isAwaited);
    }

    /** Puts a child first because a caller waits for it, and tells the caller where it runs. */
    void call(String name, Consumer<NodeReply> then) {
        await(name, then);
        if (!window.hurry(name)) {
            checks.called(name);
        }
    }

    /** Tells a caller where a child runs whose claim is under way, or no node if that takes long. */
    void await(String name, Consumer<NodeReply> then) {
        arrivals.await(name, CALLER_MILLIS, then);
    }

    /** Passes the answer to a claim on to the callers, if it says that the database has failed. */
    void tellOfOutage(String name, NodeReply ofClaim) {
        ChildFailure failure = ofClaim.failure();
        if (failure != null && context.lookup().isOutage(failure)) {
            arrivals.answer(name, ofClaim);
        }
    }

    /** Lets the callers of those children go on that need no claim, or will get none. Any thread. */
    void see(List<ChildRecord> records, ClusterView view) {
        for (ChildRecord record : records) {
            String host = record.host();
            boolean over = host == null
                    ? record.phase() != Phase.RELEASED
                    : view.ready(host) && record.phase() == Phase.RUNNING;
            if (over && arrivals.isAwaited(record.name())) {
                context.threads().control().execute(() -> arrivals.arrived(record.name(), host));
            }
        }
    }

    /** Carries out the decisions of one pass. Without a clearance, their names stay in the queue. */
    void add(List<Action.Assign> all, ClusterView view) {
        List<Action.Assign> assigns = new ArrayList<>();
        for (Action.Assign assign : all) {
            if (context.claims().mayTakeAtOnce(assign.record())) {
                pace(assign, () -> true);
            } else {
                assigns.add(assign);
            }
        }
        if (!context.leases().memberRuns()
                || !context.takeovers().isClear(context.directory().members())) {
            checks.look();
            return;
        }
        Map<String, Long> ofLostNodes = new HashMap<>();
        for (Action.Assign assign : assigns) {
            long wait = context.lookup().waitMillis(assign.record());
            if (wait > 0) {
                checks.names(List.of(assign.name()), wait);
            } else if (assign.hostDied()) {
                ofLostNodes.put(assign.name(), assign.record().incarnation());
            } else {
                pace(assign, () -> true);
            }
        }
        if (ofLostNodes.isEmpty()) {
            return;
        }
        long asked = context.time().millis();
        // the answers say nothing about a member that came or went later
        BooleanSupplier stillTrue =
                () -> view.members().equals(context.directory().members())
                        && !context.takeovers().mayBeOvertaken(asked, view.members(), view.members());
        takeover.ask(ofLostNodes, view, answer -> {
            if (!answer.agreed()) {
                checks.names(ofLostNodes.keySet(), answer.againMillis());
                return;
            }
            checks.names(answer.running(), STOPPING_MILLIS);
            assigns.stream()
                    .filter(assign -> ofLostNodes.containsKey(assign.name())
                            && !answer.running().contains(assign.name()))
                    .sorted(Comparator.comparing(assign -> !isUrgent(assign)))
                    .forEach(assign -> pace(assign, stillTrue));
        });
    }

    private boolean isUrgent(Action.Assign assign) {
        return arrivals.isAwaited(assign.name())
                || RunPlanner.isDue(assign.record().spec(), context.time().epochMillis() + CALLER_MILLIS);
    }

    private void pace(Action.Assign assign, BooleanSupplier stillTrue) {
        Window.Task claim = ended -> {
            Consumer<NodeReply> done = reply -> {
                boolean backedUp = window.isBackedUp();
                ended.run();
                if (!reply.isOk()) {
                    checks.names(List.of(assign.name()), RETRY_MILLIS);
                } else if (backedUp && !window.isBackedUp()) {
                    checks.look(); // routine work has waited
                }
            };
            if (context.leases().memberRuns() && stillTrue.getAsBoolean()) {
                CoordinatedRecords.goOn(() -> claim(assign, done), done);
            } else {
                done.accept(NodeReply.RETRY);
            }
        };
        if (!window.add(assign.name(), isUrgent(assign), claim)) {
            checks.names(
                    List.of(assign.name()), context.settings().sweepInterval().toMillis());
        }
    }

    private void claim(Action.Assign assign, Consumer<NodeReply> done) {
        ChildRecord record = assign.record();
        if (assign.hostDied()) {
            claims.claimAt(assign.node(), record, reasonOf(assign), done);
        } else {
            claims.claimAt(assign.node(), record.name(), record.incarnation(), reasonOf(assign), done);
        }
    }

    private static StartReason reasonOf(Action.Assign assign) {
        if (assign.hostDied()) {
            return StartReason.FAILOVER;
        }
        return assign.record().established() ? StartReason.HANDOFF : StartReason.FIRST;
    }
}
