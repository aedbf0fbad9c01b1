package io.github.distributedsupervisor.internal.cluster.majority;

import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.cluster.LeaseKeeper;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.cluster.Roster;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.transport.Announcement;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.MembershipRequest;
import io.github.distributedsupervisor.internal.transport.Transport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Renews the leases of a large cluster through one node, so that the number of requests grows only with the number of
 * nodes. Each node sends its request to the relay. The relay collects the requests for a short time and
 * sends them to all nodes in one bulletin. It then tells each sender which nodes have confirmed its lease.
 *
 * <p>The relay decides nothing. Each node confirms a lease by the same rules as when it is asked directly, and only if
 * its {@link Roster} equals that of the sender. After any change or failure, a node asks the others directly.
 */
final class LeaseRelay {

    private final NodeDirectory directory;
    private final Transport transport;
    private final Authority guard;
    private final int directNodes;
    private final long gatherMillis;
    private final Timer thread;
    /** The requests for the next bulletin, by their senders. Guarded by this object. */
    private final Map<String, Waiting> waiting = new HashMap<>();

    private @Nullable Roster lastRoster;
    private AtomicBoolean lastSucceeded = new AtomicBoolean(true);
    /** How many rounds are still direct ones, because the relay has failed. */
    private int directRounds;

    private record Waiting(UUID digest, Consumer<NodeReply> replyTo) {}

    /** @param thread the thread of the {@link LeaseKeeper} */
    LeaseRelay(NodeContext context, Timer thread) {
        this.directory = context.directory();
        this.transport = context.transport();
        this.guard = context.guard();
        this.directNodes = context.settings().directNodes();
        // half of a round, so that the answer arrives before the next round of the sender
        this.gatherMillis = context.settings().lease().toMillis() / LeaseKeeper.ROUNDS_PER_LEASE / 2;
        this.thread = thread;
    }

    /**
     * Asks for the lease of this node through the relay. Only on the thread of the keeper.
     *
     * @param urgent whether somebody waits for the answers; the relay would delay them
     * @param counts gets the other nodes that have confirmed the lease, and returns whether they are enough
     * @return false when nothing was sent, so that the caller must ask all nodes
     */
    boolean ask(boolean urgent, Predicate<List<String>> counts) {
        Roster roster = rosterForRelay(urgent);
        AtomicBoolean succeeded = new AtomicBoolean(roster == null);
        lastSucceeded = succeeded;
        if (roster == null) {
            directory.majorityAgrees(false);
            return false;
        }
        Announcement own = own();
        transport
                .control(roster.relay(), new MembershipRequest.RelayLease(own, roster.digest()))
                .thenAcceptAsync(
                        reply -> {
                            if (reply.isOk()) {
                                directory.learn(Objects.requireNonNull(reply.announcement()));
                                directory.majorityAgrees(true);
                                succeeded.set(counts.test(roster.decode(reply.confirmedBy(), own.node())));
                            }
                        },
                        Runnable::run);
        return true;
    }

    /**
     * Leaves out the electorate with its list of the nodes that have left, because the digest of the roster covers it.
     * A node that is leaving keeps it: the receiver subtracts this node, and must know of all that have joined.
     */
    private Announcement own() {
        Announcement own = directory.own();
        return own.state() == NodeState.ABSENT ? own : own.withoutElectorate();
    }

    /** Null when this round must be a direct one. */
    private @Nullable Roster rosterForRelay(boolean urgent) {
        Roster before = lastRoster;
        lastRoster = urgent || directory.members().size() <= directNodes ? null : directory.roster();
        directRounds = lastSucceeded.get() ? Math.max(0, directRounds - 1) : LeaseKeeper.ROUNDS_PER_LEASE;
        return directRounds == 0 && Objects.equals(before, lastRoster) ? lastRoster : null;
    }

    /** Keeps the request of a node for the next bulletin. Any thread. */
    void relay(MembershipRequest.RelayLease request, Consumer<NodeReply> replyTo) {
        Announcement sender = request.sender();
        if (!directory.isMember(sender.node())) {
            replyTo.accept(NodeReply.RETRY);
            return;
        }
        directory.learn(sender);
        Waiting earlier;
        synchronized (this) {
            if (waiting.isEmpty()) {
                thread.after(gatherMillis, this::sendBulletin);
            }
            earlier = waiting.put(sender.node(), new Waiting(request.digest(), replyTo));
        }
        if (earlier != null) {
            earlier.replyTo().accept(NodeReply.RETRY);
        }
    }

    private synchronized Map<String, Waiting> takeWaiting() {
        Map<String, Waiting> taken = new HashMap<>(waiting);
        waiting.clear();
        return taken;
    }

    private void sendBulletin() {
        Map<String, Waiting> taken = takeWaiting();
        Roster roster = directory.roster();
        Map<String, Consumer<NodeReply>> senders = new HashMap<>();
        taken.forEach((sender, request) -> {
            if (roster != null && roster.digest().equals(request.digest())) {
                senders.put(sender, request.replyTo());
            } else {
                request.replyTo().accept(NodeReply.RETRY);
            }
        });
        if (roster != null && !senders.isEmpty()) {
            collect(roster, new MembershipRequest.Bulletin(roster.encode(senders.keySet()), roster.digest()))
                    .thenAcceptAsync(
                            reply -> senders.values().forEach(replyTo -> replyTo.accept(reply)), Runnable::run);
        }
    }

    /** Sends a bulletin. Completes with the answer for the senders as soon as enough nodes have confirmed it. */
    private CompletableFuture<NodeReply> collect(Roster roster, NodeRequest bulletin) {
        CompletableFuture<NodeReply> result = new CompletableFuture<>();
        Set<String> confirmedBy = ConcurrentHashMap.newKeySet();
        // a majority of the roster too: after this answer, the senders no longer repeat their announcements to all
        int needed = Math.max(guard.report().needed(), roster.nodes().size() / 2 + 1);
        AtomicInteger open = new AtomicInteger(roster.nodes().size());
        for (String node : roster.nodes()) {
            transport
                    .control(node, bulletin)
                    .whenCompleteAsync(
                            (reply, failure) -> {
                                if (reply != null && reply.isOk()) {
                                    confirmedBy.add(node);
                                }
                                if (confirmedBy.size() >= needed && !result.isDone()) {
                                    result.complete(NodeReply.relayed(own(), roster.encode(confirmedBy)));
                                }
                                if (open.decrementAndGet() == 0) {
                                    result.complete(NodeReply.RETRY);
                                }
                            },
                            Runnable::run);
        }
        return result;
    }

    /** Answers a bulletin with OK if this node confirms all leases in it. Any thread. */
    NodeReply confirm(MembershipRequest.Bulletin bulletin) {
        Roster roster = directory.roster();
        if (roster == null || !roster.digest().equals(bulletin.digest())) {
            return NodeReply.NONE;
        }
        Set<String> members = directory.members();
        boolean all = true;
        for (String sender : roster.decode(bulletin.senders(), directory.self())) {
            all &= guard.confirm(sender, NodeState.READY, members);
        }
        return all ? NodeReply.ok(0) : NodeReply.NONE;
    }
}
