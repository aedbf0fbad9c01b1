package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.host.WakingRoom;
import io.github.distributedsupervisor.internal.placement.decisions.DirectRules;
import io.github.distributedsupervisor.internal.placement.decisions.LeaseHolder;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Condition;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.StartIds;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest.WakeDirectly;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds, takes and creates children with short leases by their rows alone, while the map or a coordinator may not answer.
 * {@code docs/design/short-lease.md} has the rules. Control thread only, except where noted.
 */
public final class DirectPath {

    private static final NodeReply LEFT = NodeReply.declined(NodeReply.UP_TO_COORDINATOR);

    /** A child may take long to start, and its calls can wait in its mailbox. */
    private static final long START_MILLIS = 100;

    /** A holder that is out of reach looks for its durable messages by itself, so their notifications need not hurry. */
    private static final long NOTIFICATION_MILLIS = 1_000;

    private final NodeContext context;
    private final NodeDirectory directory;
    private final ShortLeases leases;
    private final ChildHost host;
    private final ChildTypes types;
    private final CoordinatedRecords records;
    private final Claims claims;
    private final Coordinator coordinator;
    private final PoisonRecords poison;
    private final DirectHosts hosts;
    private final Set<String> creating = new HashSet<>();

    public DirectPath(
            NodeContext context,
            ChildHost host,
            ChildTypes types,
            CoordinatedRecords records,
            Claims claims,
            Coordinator coordinator,
            PoisonRecords poison) {
        this.poison = poison;
        this.context = context;
        this.directory = context.directory();
        this.leases = context.leases().shortLeases();
        this.host = host;
        this.types = types;
        this.records = records;
        this.claims = claims;
        this.coordinator = coordinator;
        this.hosts = new DirectHosts(context, host, types);
    }

    /** Has a node that answers find or take a child. The reply is as for a {@link WakeDirectly}. Any thread. */
    public CompletableFuture<NodeReply> wake(String name, @Nullable StoredSpec creates, boolean called) {
        CompletableFuture<NodeReply> reply = new CompletableFuture<>();
        WakeDirectly request = new WakeDirectly(name, creates, called, false);
        Runnable send = () -> {
            String node = hosts.choose(name, called);
            String preferred = node == null ? null : hosts.preferredTo(node, name);
            if (directory.view().awaitsBuildOf(directory.asker())) {
                reply.complete(NodeReply.RETRY);
            } else if (node == null) {
                reply.complete(LEFT);
            } else if (preferred != null) {
                boolean hasNoLease = !preferred.equals(directory.self()) && leases.lineTo(preferred) == null;
                reply.complete(hasNoLease ? LEFT : NodeReply.RETRY);
            } else if (node.equals(directory.self())) {
                handle(request, reply::complete);
            } else {
                context.peers().ask(node, request, answer -> reply.complete(answer));
            }
        };
        context.threads().control().execute(() -> CoordinatedRecords.goOn(send, reply::complete));
        return reply;
    }

    void handle(WakeDirectly request, Consumer<NodeReply> replyTo) {
        String name = request.name();
        if (host.hosts(name)) {
            replyTo.accept(NodeReply.runsOn(directory.self()));
        } else if (!leases.holds()) {
            replyTo.accept(LEFT);
        } else if (isUnderWay(name) || host.stops().room.isAwaitedBy(name)) {
            replyTo.accept(NodeReply.RETRY);
        } else {
            records.readRow(name, replyTo, row -> decide(request, row, replyTo));
        }
    }

    private boolean isUnderWay(String name) {
        return creating.contains(name) || claims.isOpen(name) || coordinator.isCreating(name);
    }

    private void decide(WakeDirectly request, @Nullable ChildRecord row, Consumer<NodeReply> replyTo) {
        if (row == null || !row.live()) {
            leases.endWish(request.name());
            create(request, row, replyTo);
            return;
        }
        if (!DirectRules.concerns(row)) {
            replyTo.accept(LEFT);
            return;
        }
        String lease = LeasePromise.leaseOf(row);
        if (lease == null) {
            String asker = row.phase() == Phase.PASSIVE ? row.target() : null;
            if (asker != null && leases.isWishedBy(asker, row.name())) {
                leases.keepWish(row.name());
                replyTo.accept(NodeReply.RETRY);
            } else {
                take(request, row, row, replyTo);
            }
            return;
        }
        LeaseHolder holder = leases.holderOf(lease);
        String member = holder.member();
        boolean mayWish = request.called()
                && LeasePromise.holdsAlone(row)
                && hosts.mayTake(row.spec().type(), true);
        switch (DirectRules.forHeld(row, holder, mayWish, member != null && hosts.isLessReady(member))) {
            case TAKE -> takeFromHolder(request, row, holder, replyTo);
            case ASK_HOLDER -> ask(Objects.requireNonNull(member), request, replyTo);
            case WISH -> {
                leases.wish(row);
                replyTo.accept(NodeReply.RETRY);
            }
            case WAIT -> replyTo.accept(holder.lives() ? NodeReply.retryAfter(NOTIFICATION_MILLIS) : NodeReply.RETRY);
            case LEAVE -> replyTo.accept(LEFT);
        }
    }

    /** Only once, because two nodes that have read the row at different times may each take the other for the holder. */
    private void ask(String holder, WakeDirectly request, Consumer<NodeReply> replyTo) {
        leases.endWish(request.name());
        if (request.forwarded()) {
            replyTo.accept(NodeReply.RETRY);
        } else {
            context.peers().ask(holder, new WakeDirectly(request.name(), null, request.called(), true), reply -> {
                // the holder cannot tell that there is no such child, because it does not get the spec of a new one
                replyTo.accept(reply.isOk() ? reply : NodeReply.RETRY);
            });
        }
    }

    private void takeFromHolder(
            WakeDirectly request, ChildRecord row, LeaseHolder holder, Consumer<NodeReply> replyTo) {
        long waitMillis = holder.state() == LeaseHolder.State.ENDED ? leases.waitMillis(row) : 0;
        if (waitMillis > 0) {
            replyTo.accept(NodeReply.retryAfter(
                    Math.min(waitMillis, NOTIFICATION_MILLIS))); // the methods of a listener may still run
            return;
        }
        Long ranMillis = DirectRules.ranMillis(row, holder);
        if (ranMillis == null) {
            take(request, row, row, replyTo);
            return;
        }
        ChildRecord suspected = poison.suspected(row, ranMillis);
        if (DirectRules.isSuspect(suspected)) {
            records.write(row, suspected, written -> replyTo.accept(LEFT));
        } else {
            take(request, row, suspected, replyTo);
        }
    }

    /** @param from the row, or a change of it that the claim includes */
    private void take(WakeDirectly request, ChildRecord row, ChildRecord from, Consumer<NodeReply> replyTo) {
        String name = row.name();
        boolean isOwn = row.hostedBy(directory.self());
        if (isUnderWay(name) || !host.hasNothingOf(name) || (request.forwarded() && !isOwn)) {
            replyTo.accept(NodeReply.RETRY);
            return;
        }
        if (!hosts.mayTake(row.spec().type(), request.called())) {
            releaseIfLeftBehind(row);
            replyTo.accept(LEFT);
            return;
        }
        WakingRoom room = host.stops().room;
        CompletableFuture<NodeReply> started = new CompletableFuture<>();
        var unused = started.thenAcceptAsync(reply -> replyTo.accept(withHost(reply)), Runnable::run);
        Consumer<NodeReply> entered = reply -> {
            room.entered(name);
            started.complete(reply);
        };
        if (room.enter(row)) {
            claims.claimByRow(row, from, reasonFor(row), entered);
            leases.endWish(name);
            context.threads().control().unlessDone(started, START_MILLIS, () -> started.complete(NodeReply.RETRY));
        } else {
            room.await(row, reserved -> {
                if (reserved) {
                    CoordinatedRecords.goOn(() -> handle(request, entered), entered);
                } else {
                    started.complete(NodeReply.RETRY);
                }
            });
        }
    }

    private static StartReason reasonFor(ChildRecord row) {
        if (row.host() != null) {
            return StartReason.FAILOVER;
        }
        if (row.phase() == Phase.PASSIVE) {
            return StartReason.WAKE;
        }
        return row.established() ? StartReason.HANDOFF : StartReason.FIRST;
    }

    private NodeReply withHost(NodeReply ofStart) {
        return ofStart.isOk() && ofStart.host() == null ? NodeReply.runsOn(directory.self()) : ofStart;
    }

    private void create(WakeDirectly request, @Nullable ChildRecord tombstone, Consumer<NodeReply> replyTo) {
        String name = request.name();
        StoredSpec known = request.onDemand();
        if (known == null) {
            replyTo.accept(NodeReply.NONE);
            return;
        }
        if (!hosts.mayTake(known.type(), request.called())) {
            replyTo.accept(LEFT);
            return;
        }
        StoredSpec spec = Objects.requireNonNullElse(types.onDemand(name), known)
                .ownedBy(known.notes().owner());
        long now = context.time().epochMillis();
        ChildRecord created = host.withPromise(ChildRecord.create(
                RunPlanner.begin(spec, now),
                tombstone,
                directory.self(),
                StartIds.onDemand(UUID.randomUUID()),
                context.takeovers().lowestIncarnation(now),
                now));
        if (created == null || isUnderWay(name) || !host.hasNothingOf(name)) {
            replyTo.accept(NodeReply.RETRY);
            return;
        }
        Consumer<NodeReply> failed = reply -> {
            creating.remove(name);
            replyTo.accept(reply);
        };
        records.create(tombstone, created, Condition.NONE, failed, outcome -> {
            creating.remove(name);
            ChildRecord written = Objects.requireNonNullElse(outcome.current(), created);
            // hostedBy is false if a merge has changed the id of this node
            if (outcome.applied() && written.hostedBy(directory.self())) {
                host.begin(written, StartReason.FIRST, reply -> replyTo.accept(withHost(reply)));
            } else {
                claims.releaseIfOfFormerId(outcome, written);
                replyTo.accept(NodeReply.RETRY);
            }
        });
        creating.add(name); // the creation ends later, on this thread
    }

    /** Releases an entity whose row has the lease of this process, although it is not here. A claim can commit after it was given up. */
    public void releaseIfLeftBehind(String name) {
        if (host.hasNothingOf(name) && !isUnderWay(name)) {
            records.readRow(name, failure -> {}, this::releaseIfLeftBehind);
        }
    }

    private void releaseIfLeftBehind(@Nullable ChildRecord row) {
        String lease = row == null ? null : LeasePromise.leaseOf(row);
        if (row == null || lease == null || leases.holderOf(lease).state() != LeaseHolder.State.THIS_NODE) {
            return;
        }
        if (!isUnderWay(row.name()) && host.renounce(row)) {
            if (row.phase() == Phase.STOPPING) {
                records.remove(row, Condition.NONE);
            } else {
                records.giveBack(row);
            }
        }
    }
}
