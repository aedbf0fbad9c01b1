package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.placement.decisions.Action;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.placement.decisions.PartitionOwnerPlacement;
import io.github.distributedsupervisor.internal.placement.decisions.ReconcileInput;
import io.github.distributedsupervisor.internal.placement.decisions.Reconciler;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.Window;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Moves running children to better nodes, a limited number at a time. Control thread only, except where noted. */
public final class Moves {

    private static final long RETRY_MILLIS = 500;
    /** A child that takes longer to start on its new node does not hold up the next move. */
    private static final long ARRIVAL_MILLIS = 500;

    private final NodeContext context;
    private final ChildHost host;
    private final Checks checks;
    private final Arrivals arrivals;
    private final Window forBalance;
    /** A node that leaves sets the pace itself, because several coordinators ask it. */
    private final Window fromLeavingNodes;

    private final Set<String> moving = ConcurrentHashMap.newKeySet();
    private boolean begun;
    /** Whether a child was handed off since no move was under way. */
    private boolean moved;

    private volatile boolean anyLeaves;

    public Moves(NodeContext context, ChildHost host, Checks checks, Arrivals arrivals) {
        this.context = context;
        this.host = host;
        this.checks = checks;
        this.arrivals = arrivals;
        Settings settings = context.settings();
        long slowMillis = 2 * settings.handoffTimeout().toMillis();
        IntSupplier balancing = () -> limit(anyLeaves ? settings.failoverSlice() : settings.maxConcurrentMoves());
        this.forBalance = new Window(context.threads(), balancing, slowMillis);
        this.fromLeavingNodes = new Window(context.threads(), () -> limit(Integer.MAX_VALUE), slowMillis);
    }

    private int limit(int usual) {
        return host.coldStart().comesAlone(context.time().millis()) ? 1 : usual;
    }

    /** The children whose move waits or is under way. Any thread. */
    Set<String> moving() {
        return Collections.unmodifiableSet(moving);
    }

    /** Whether the move of this child waits for its turn. Any thread. */
    boolean waits(String name) {
        return forBalance.waits(name) || fromLeavingNodes.waits(name);
    }

    /** While a node leaves, waiting moves for balance are decided again quickly, so that it need not wait. Any thread. */
    void see(ClusterView view) {
        anyLeaves = view.anyLeaves();
        if (anyLeaves) {
            context.threads().control().execute(this::open);
        }
    }

    /**
     * How many moves for balance a pass may decide. Other placements than the default may depend on the numbers of
     * children, which each move changes, so their moves must not wait. Any thread.
     */
    int mostDecided() {
        return dependsOnLoads() ? context.settings().maxConcurrentMoves() : Integer.MAX_VALUE;
    }

    private boolean dependsOnLoads() {
        return context.settings().placement() != PartitionOwnerPlacement.INSTANCE;
    }

    /** @param balances false for a child of a node that leaves or warms up */
    void add(Action.RequestRelease request, boolean balances, ReconcileInput.Limits limits) {
        String name = request.name();
        if (!moving.add(name)) {
            return;
        }
        if (!begun) {
            begun = true;
            context.threads()
                    .control()
                    .after(host.coldStart().asked(context.time().millis()), this::open);
        }
        AtomicBoolean waited = new AtomicBoolean();
        (balances ? forBalance : fromLeavingNodes).add(name, false, ended -> {
            LongConsumer done = againMillis -> ended(name, againMillis, ended);
            if (waited.get()) {
                decideAgain(name, limits, done);
            } else {
                release(request, done);
            }
        });
        waited.set(true);
    }

    private void open() {
        forBalance.open();
        fromLeavingNodes.open();
    }

    /** @param againMillis when to check the name again; negative when the child has arrived */
    private void ended(String name, long againMillis, Runnable freeItsPlace) {
        moving.remove(name);
        freeItsPlace.run();
        open(); // the first child may have ended the cold start
        if (againMillis >= 0) {
            checks.names(List.of(name), againMillis);
        }
        if (moving.isEmpty() && moved && dependsOnLoads()) {
            moved = false;
            checks.all();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the callback continues in both cases
    private void decideAgain(String name, ReconcileInput.Limits limits, LongConsumer done) {
        context.lookup()
                .read(name)
                .thenApplyAsync(
                        record -> record == null ? null : moveOf(record, limits),
                        context.threads().control())
                .whenCompleteAsync(
                        (request, failure) -> {
                            if (request == null) {
                                done.accept(RETRY_MILLIS);
                            } else {
                                release(request, done);
                            }
                        },
                        context.threads().control());
    }

    private Action.@Nullable RequestRelease moveOf(ChildRecord record, ReconcileInput.Limits limits) {
        ReconcileInput input = ReconcileInput.about(
                record, context.directory().view(), context.time().epochMillis(), limits);
        return Reconciler.decide(input).stream()
                .filter(action -> action instanceof Action.RequestRelease
                        && context.leases().holds())
                .map(Action.RequestRelease.class::cast)
                .findAny()
                .orElse(null);
    }

    private void release(Action.RequestRelease request, LongConsumer done) {
        String name = request.name();
        String self = context.directory().self();
        Consumer<NodeReply> released = reply -> {
            moved |= reply.isOk();
            if (reply.isOk() && self.equals(request.target()) && !runsHere(name)) {
                arrivals.await(name, ARRIVAL_MILLIS, arrival -> done.accept(arrival.host() == null ? 0 : -1));
            } else {
                done.accept(RETRY_MILLIS); // after an OK too, in case the claim that the old host sends is lost
            }
        };
        CoordinatedRecords.goOn(() -> askHost(request, self, released), released);
    }

    private void askHost(Action.RequestRelease request, String self, Consumer<NodeReply> replyTo) {
        String name = request.name();
        long incarnation = request.record().incarnation();
        // only the new coordinator knows how many children may move to it
        if (!self.equals(context.directory().coordinatorOf(name))) {
            replyTo.accept(NodeReply.RETRY);
        } else if (request.host().equals(self)) {
            releaseHere(name, incarnation, request.target(), replyTo);
        } else {
            context.peers().ask(request.host(), new ChildRequest.Release(name, incarnation, request.target()), replyTo);
        }
    }

    private boolean runsHere(String name) {
        HostedChild child = host.find(name);
        return child != null && child.settled();
    }

    /** Hands off a child of this node for its coordinator, when it is its turn. */
    void releaseHere(String name, long incarnation, @Nullable String target, Consumer<NodeReply> replyTo) {
        host.stops().queue.add(name, replyTo, answer -> {
            boolean leaves = context.directory().state() != NodeState.READY;
            if (context.leases().holds() && (leaves || context.saves().whyNothingStarts() == null)) {
                host.stops().release(name, incarnation, target, leaves, answer);
            } else {
                answer.accept(NodeReply.RETRY); // without a lease, the state could not be written
            }
        });
    }
}
