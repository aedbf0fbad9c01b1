package io.github.distributedsupervisor.internal.coordinator;

import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.decisions.Action;
import io.github.distributedsupervisor.internal.decisions.ClusterView;
import io.github.distributedsupervisor.internal.decisions.LocalChild;
import io.github.distributedsupervisor.internal.decisions.NodeState;
import io.github.distributedsupervisor.internal.decisions.ReconcileInput;
import io.github.distributedsupervisor.internal.decisions.Reconciler;
import io.github.distributedsupervisor.internal.host.Host;
import io.github.distributedsupervisor.internal.host.RecordRepair;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.Threads;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Carries out the actions that {@code Reconciler} has chosen for this node. */
public final class ActionRunner {

    private static final Consumer<NodeReply> NOBODY = reply -> {};

    final Takeover takeover;
    final WaitingClaims waitingClaims;

    private final NodeContext context;
    private final Host host;
    private final Coordinator coordinator;
    private final Claims claims;
    private final RecordRepair repair;
    private final PoisonRecords poisonRecords;
    private final Authority guard;
    private final Threads threads;
    private final WaitingMoves waiting;
    private final Set<String> moving = ConcurrentHashMap.newKeySet();
    private final Set<String> claiming = ConcurrentHashMap.newKeySet();
    private final Set<String> expected = ConcurrentHashMap.newKeySet();
    private volatile int mostMoves;
    private volatile Runnable wake = () -> {};
    private volatile LongConsumer wakeAfter = millis -> {};

    public ActionRunner(
            NodeContext context,
            Host host,
            Coordinator coordinator,
            Claims claims,
            RecordRepair repair,
            PoisonRecords poisonRecords) {
        this.context = context;
        this.host = host;
        this.coordinator = coordinator;
        this.claims = claims;
        this.repair = repair;
        this.poisonRecords = poisonRecords;
        this.guard = context.guard();
        this.threads = context.threads();
        this.waiting = new WaitingMoves(context.registry()::read, threads);
        this.takeover =
                new Takeover(context, host, claims, this::assign, () -> wake.run(), millis -> wakeAfter.accept(millis));
        this.waitingClaims = new WaitingClaims(
                context.settings().failoverSlice(), threads, takeover::askThenAssign, () -> wake.run());
    }

    public void wakes(ReconcileLoop loop) {
        this.wake = loop::wake;
        this.wakeAfter = loop::wakeAfter;
    }

    /** The names of the children for which this node has requested a hand-off that is not finished yet. */
    Set<String> moving() {
        return Set.copyOf(moving);
    }

    /** Remembers the children that are not on this node although a coordinator expects them here. */
    void expect(Map<String, Long> names) {
        Set<String> missing = new HashSet<>(names.keySet());
        missing.removeIf(name -> host.find(name) != null);
        if (expected.addAll(missing)) {
            wake.run();
        }
    }

    /** Remembers children that are about to be stopped while their records still name this node as the host. */
    public void expectAgain(List<LocalChild> stopped) {
        stopped.forEach(child -> expected.add(child.name()));
    }

    /**
     * The names that {@link #expect} and {@link #expectAgain} have remembered. A name is removed when the child runs
     * here, or when its record no longer names this node.
     */
    Set<String> expected() {
        return Set.copyOf(expected);
    }

    void expectNoMore(Set<String> names) {
        expected.removeAll(names);
    }

    /** Wakes the reconcile loop if the children of this node differ from those that a coordinator expects. */
    void differs(Map<String, Long> instances) {
        if (!instances.isEmpty()) {
            wake.run();
        }
    }

    void passivateIdle() {
        threads.control().execute(host::passivateIdle);
    }

    void run(List<Action> actions, ReconcileInput input) {
        ClusterView view = input.view();
        if (threads.controlHangs()) {
            handOffUnstarted(actions);
            return;
        }
        List<String> names = Reconciler.waitingToMove(input, actions);
        ReconcileInput.Limits limits = input.limits();
        mostMoves = limits.maxConcurrentMoves();
        threads.control().execute(() -> waiting.replace(names, record -> decideAgain(record, limits)));
        List<Action.Assign> unhosted = new ArrayList<>();
        for (Action action : actions) {
            if (action instanceof Action.Assign assign && assign.hostDied()) {
                unhosted.add(assign);
            } else {
                threads.control().execute(() -> run(action));
            }
        }
        if (!unhosted.isEmpty() || !guard.isClear(view.members())) {
            waitingClaims.add(unhosted, view);
        }
    }

    private List<Action> decideAgain(ChildRecord record, ReconcileInput.Limits limits) {
        if (!guard.holds() || moving.contains(record.name())) {
            return List.of();
        }
        return Reconciler.decide(ReconcileInput.about(
                record, context.directory().view(), context.time().epochMillis(), limits));
    }

    private void handOffUnstarted(List<Action> actions) {
        for (Action action : actions) {
            if (action instanceof Action.HandOff handOff) {
                withWhole(handOff.record(), Runnable::run, repair::handOff);
            }
        }
    }

    private void run(Action action) {
        if (action instanceof Action.Assign assign) {
            assign(assign);
        } else if (action instanceof Action.StartAnew startAnew) {
            withWhole(startAnew.record(), threads.control(), record -> {
                if (host.find(record.name()) == null) {
                    claims.claim(record, StartReason.FAILOVER, NOBODY);
                }
            });
        } else if (action instanceof Action.RequestRelease request) {
            requestRelease(request);
        } else if (action instanceof Action.StopObsolete obsolete) {
            repair.stopObsolete(obsolete.name(), obsolete.incarnation());
        } else if (action instanceof Action.ContinueAs merged) {
            withWhole(merged.record(), threads.control(), repair::continueAs);
        } else if (action instanceof Action.RewriteRecord rewrite) {
            repair.rewriteRecord(rewrite.name(), rewrite.incarnation());
        } else if (action instanceof Action.HandOff handOff) {
            withWhole(handOff.record(), threads.control(), repair::handOff);
        } else if (action instanceof Action.Suspect suspect) {
            withWhole(
                    suspect.record(),
                    threads.control(),
                    record -> poisonRecords.suspect(new Action.Suspect(record, suspect.ranMillis()), wake));
        } else if (action instanceof Action.Quarantine quarantine) {
            withWhole(quarantine.record(), threads.control(), poisonRecords::quarantine);
        } else if (action instanceof Action.Wake sleeping) {
            coordinator.wakeForRun(sleeping.name());
        } else if (action instanceof Action.Remove remove) {
            claims.remove(remove.record());
        } else if (action instanceof Action.Forget forget && guard.mayForget(forget.record())) {
            context.registry().purge(forget.record());
        }
    }

    /**
     * Runs a step that needs the state and the arguments in a record. If the pass has read only an outline, reads
     * the record again and runs the step on the executor, unless the record has changed.
     */
    private void withWhole(ChildRecord record, Executor executor, Consumer<ChildRecord> step) {
        if (!record.isOutline()) {
            step.accept(record);
            return;
        }
        context.registry()
                .read(record.name())
                .whenCompleteAsync(
                        (whole, failure) -> {
                            if (whole != null && ChildRecord.same(whole, record)) {
                                executor.execute(() -> step.accept(whole));
                            } else {
                                wakeAfter.accept(100);
                            }
                        },
                        Runnable::run);
    }

    private CompletableFuture<NodeReply> assign(Action.Assign assign) {
        String name = assign.name();
        if (!claiming.add(name)) {
            return CompletableFuture.completedFuture(NodeReply.RETRY);
        }
        CompletableFuture<NodeReply> answer = new CompletableFuture<>();
        boolean alone = host.coldStart().comesAlone(context.time().millis());
        Consumer<NodeReply> done = reply -> {
            claiming.remove(name);
            if (reply.status() == NodeReply.Status.RETRY) {
                wakeAfter.accept(100);
            } else if (alone) {
                wake.run(); // the other children waited for this one
            }
            answer.complete(reply);
        };
        ChildRecord record = assign.record();
        if (assign.hostDied()
                && !record.isOutline()
                && assign.node().equals(context.directory().self())) {
            CoordinatedRecords.goOn(
                    () -> claims.claimIfFree(record, record.incarnation(), reasonOf(assign), done), done);
        } else {
            claims.claimAt(assign.node(), name, record.incarnation(), reasonOf(assign), done);
        }
        return answer;
    }

    private static StartReason reasonOf(Action.Assign assign) {
        if (assign.hostDied()) {
            return StartReason.FAILOVER;
        }
        return assign.record().established() ? StartReason.HANDOFF : StartReason.FIRST;
    }

    private void requestRelease(Action.RequestRelease request) {
        ChildRecord record = request.record();
        // The coordinator may have changed since the record was read. Only the new one knows how many may move to it.
        if (!context.directory().self().equals(context.directory().coordinatorOf(record.name()))
                || !moving.add(record.name())) {
            return;
        }
        Consumer<NodeReply> done = reply -> {
            if (reply.status() == NodeReply.Status.RETRY) {
                moving.remove(record.name());
                wakeAfter.accept(500);
            } else {
                waiting.after(record.name(), next -> moveEnded(record.name(), next));
            }
        };
        CoordinatedRecords.goOn(() -> release(request, done), done);
    }

    private void release(Action.RequestRelease request, Consumer<NodeReply> done) {
        ChildRecord record = request.record();
        if (request.host().equals(context.directory().self())) {
            releaseHere(record.name(), record.incarnation(), request.target(), done);
        } else {
            context.peers()
                    .ask(
                            request.host(),
                            new ChildRequest.Release(record.name(), record.incarnation(), request.target()),
                            done);
        }
    }

    /** Hands off a child of this node for its coordinator, when it is its turn. */
    void releaseHere(String name, long incarnation, @Nullable String target, Consumer<NodeReply> replyTo) {
        host.handOffInTurn(name, replyTo, answer -> {
            if (guard.holds()) {
                host.release(name, incarnation, target, leaving(), answer);
            } else {
                answer.accept(NodeReply.RETRY); // without a lease, the state could not be written
            }
        });
    }

    private void moveEnded(String name, Action.@Nullable RequestRelease next) {
        if (next != null && moving.size() <= mostMoves) {
            requestRelease(next); // must be first: a pass must not see a free place in between
        }
        moving.remove(name);
        if (moving.isEmpty() || (next == null && waiting.any())) {
            wake.run(); // more children may wait to move, because only a few move at a time
        }
    }

    private boolean leaving() {
        return context.directory().state() != NodeState.READY;
    }
}
