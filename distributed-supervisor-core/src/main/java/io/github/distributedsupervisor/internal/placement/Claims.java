package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.host.UnsavedStates;
import io.github.distributedsupervisor.internal.host.WakingRoom;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Condition;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.support.Portions;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Claims children that nobody runs: writes this node into their records, then starts them. Control thread only. */
public final class Claims {

    /** So a short {@code expireAfter} does not cause a write at each sweep. */
    private static final int SWEEPS_KEPT = 15;

    private final NodeContext context;
    private final NodeDirectory directory;
    private final ChildTypes types;
    private final CoordinatedRecords records;
    private final ChildHost host;
    private final UnsavedStates unsaved;
    private final Arrivals arrivals;
    private final Function<String, CompletableFuture<Boolean>> hasMessages;
    private final Set<String> open = ConcurrentHashMap.newKeySet();
    private final UnstartedClaims unstarted = new UnstartedClaims();

    public Claims(
            NodeContext context,
            ChildTypes types,
            CoordinatedRecords records,
            ChildHost host,
            UnsavedStates unsaved,
            Arrivals arrivals,
            Function<String, CompletableFuture<Boolean>> hasMessages) {
        this.hasMessages = hasMessages;
        this.context = context;
        this.directory = context.directory();
        this.types = types;
        this.records = records;
        this.host = host;
        this.unsaved = unsaved;
        this.arrivals = arrivals;
    }

    /** Has a node {@linkplain #claimIfFree claim} a child that nobody runs. */
    void claimAt(String node, String name, long incarnation, StartReason reason, Consumer<NodeReply> replyTo) {
        if (node.equals(directory.self())) {
            claimIfFree(name, incarnation, reason, replyTo);
        } else {
            context.peers().ask(node, new ChildRequest.Claim(name, incarnation, reason), telling(name, node, replyTo));
        }
    }

    /** The same with a record that was just read. */
    void claimAt(String node, ChildRecord record, StartReason reason, Consumer<NodeReply> replyTo) {
        if (node.equals(directory.self()) && !record.isOutline()) {
            claimIfFree(record, record.incarnation(), reason, replyTo);
        } else if (!record.isOutline() && wakesAtOnce(record) && record.bytes() <= Portions.LARGE_BYTES) {
            // a larger one is read again by that node, so that the queues of the network hold few states
            ChildRequest claim = new ChildRequest.Claim(record.name(), record.incarnation(), reason, record);
            context.peers().ask(node, claim, telling(record.name(), node, replyTo));
        } else {
            claimAt(node, record.name(), record.incarnation(), reason, replyTo);
        }
    }

    /** Whether a sleeping child wakes by one change of its row, which succeeds only if the row still has this record. */
    boolean wakesAtOnce(ChildRecord record) {
        return record.phase() == Phase.PASSIVE && context.claims().mayTakeAtOnce(record);
    }

    /** Answers CLAIM. */
    void handle(ChildRequest.Claim request, Consumer<NodeReply> replyTo) {
        ChildRecord asleep = request.asleep();
        if (asleep != null && wakesAtOnce(asleep)) {
            claimIfFree(asleep, request.incarnation(), request.reason(), replyTo);
        } else {
            claimIfFree(request.name(), request.incarnation(), request.reason(), replyTo);
        }
    }

    /**
     * Also tells those who wait for the child when it runs. If it does not, it may have left to try another node. They must
     * then look for it themselves, or it could be asleep again before they learn where it ran.
     */
    private Consumer<NodeReply> telling(String name, String node, Consumer<NodeReply> replyTo) {
        return reply -> {
            if (reply.isOk()) {
                arrivals.arrived(name, node);
            } else if (reply.status() == NodeReply.Status.RETRY) {
                arrivals.arrived(name, null);
            }
            replyTo.accept(reply);
        };
    }

    /**
     * Claims a child that nobody runs, and starts it on this node.
     *
     * @param incarnation the incarnation that has certainly ended; a later one may run on a node that this node does
     *     not know yet
     */
    void claimIfFree(String name, long incarnation, StartReason reason, Consumer<NodeReply> replyTo) {
        records.read(name, replyTo, record -> claimIfFree(record, incarnation, reason, replyTo));
    }

    /** The same with a record that was read before. If the record has changed since, the claim is not written. */
    void claimIfFree(@Nullable ChildRecord record, long incarnation, StartReason reason, Consumer<NodeReply> replyTo) {
        if (record != null
                && context.takeovers().isFree(record, incarnation, directory.members())
                && types.knows(record.spec().type())
                && directory.state() == NodeState.READY) {
            claim(record, reason, replyTo);
        } else {
            replyTo.accept(NodeReply.RETRY);
        }
    }

    /** Removes a child that nobody runs. If a lost node may still run it, the next pass tries again. */
    void remove(ChildRecord record) {
        if (postponesExpiry(record)) {
            return; // its spec is about to be updated
        }
        if (record.phase() == Phase.PASSIVE && record.followsRow()) {
            var unused = hasMessages
                    .apply(record.name())
                    .thenAcceptAsync(
                            any -> expire(record, any), context.threads().control());
        } else {
            removeNow(record);
        }
    }

    /** A child for which a durable message waits is not idle, so its idle time begins again. */
    private void expire(ChildRecord record, boolean isAwaited) {
        if (!isAwaited) {
            removeNow(record);
            return;
        }
        long least = SWEEPS_KEPT * context.settings().sweepInterval().toMillis();
        long idleFrom = context.time().epochMillis()
                + Math.max(0, least - record.spec().notes().expireMillis());
        Consumer<NodeReply> nobody = reply -> {};
        records.read(record.name(), nobody, whole -> {
            if (whole != null && ChildRecord.same(whole, record)) {
                records.write(whole, whole.passive(null, 0, idleFrom), nobody);
            }
        });
    }

    private void removeNow(ChildRecord record) {
        Condition condition = clearance(record);
        if (condition != null && host.hasNothingOf(record.name())) {
            if (record.hostedBy(directory.self())) {
                host.renounce(record); // the start of this instance may still wait for the store
            }
            records.remove(record, condition);
        }
    }

    /** Whether a sleeping child stays although it has expired, because its declaration keeps it longer. Any thread. */
    public boolean postponesExpiry(ChildRecord record) {
        return record.phase() == Phase.PASSIVE && types.postponesExpiry(record.spec());
    }

    /** Claims a child whose record names this node, although it does not run here. */
    void claimAgain(ChildRecord record) {
        claim(record, unstarted.reasonFor(record), reply -> {});
    }

    /** Waits until this node has room for the child, writes this node into the record as the host, and starts the child. */
    void claim(ChildRecord record, StartReason reason, Consumer<NodeReply> replyTo) {
        WakingRoom room = host.stops().room;
        String name = record.name();
        if (!room.limits(record) || open.contains(name) || host.find(name) != null) {
            claimNow(record, reason, replyTo);
            return;
        }
        long incarnation = record.incarnation(); // the wait must not keep the record in memory
        Consumer<NodeReply> entered = reply -> {
            room.entered(name);
            replyTo.accept(reply);
        };
        if (room.enter(record)) {
            claimNow(record, reason, entered);
        } else {
            room.await(record, reserved -> {
                if (reserved) {
                    CoordinatedRecords.goOn(() -> claimIfFree(name, incarnation, reason, entered), entered);
                } else {
                    replyTo.accept(NodeReply.RETRY);
                }
            });
        }
    }

    private void claimNow(ChildRecord record, StartReason reason, Consumer<NodeReply> replyTo) {
        claimNow(record, record, clearance(record), wakesAtOnce(record), reason, replyTo);
    }

    /**
     * Claims a child whose row was just read, and which no short lease holds. That needs neither the map nor other nodes.
     *
     * @param from the row, or a change of it that the claim includes
     */
    void claimByRow(ChildRecord row, ChildRecord from, StartReason reason, Consumer<NodeReply> replyTo) {
        claimNow(row, from, Condition.NONE, row.phase() == Phase.PASSIVE, reason, replyTo);
    }

    private void claimNow(
            ChildRecord record,
            ChildRecord from,
            @Nullable Condition condition,
            boolean wakes,
            StartReason reason,
            Consumer<NodeReply> replyTo) {
        boolean underWay = open.contains(record.name()); // saving a claim in a store can take longer than a sweep
        boolean stillHere = host.find(record.name()) != null; // the previous instance has not ended yet
        if (underWay || stillHere || condition == null) {
            replyTo.accept(NodeReply.RETRY);
            return;
        }
        if (record.hostedBy(directory.self())) {
            host.renounce(record); // prevents a late start of the previous instance
        }
        boolean comesBack = context.claims().isLateClaim(record) // that is no crash
                || record.spec().restart() != Restart.TEMPORARY
                || record.phase() == Phase.RELEASED
                || record.phase() == Phase.PASSIVE;
        if (!comesBack) {
            records.remove(record, condition);
            replyTo.accept(NodeReply.NONE);
            return;
        }
        long now = context.time().epochMillis();
        ChildRecord free = from.phase() == Phase.PASSIVE ? from.resumed(null, now) : from;
        ChildRecord anew = free.claimedBy(directory.self(), context.takeovers().lowestIncarnation(now), now);
        // saves the write at the end of the start. A temporary child that runs would not survive a late commit
        boolean runsAtOnce = wakes && record.spec().restart() != Restart.TEMPORARY;
        ChildRecord claimed =
                host.withPromise(unsaved.addTo(runsAtOnce ? anew.running(now) : anew, record.incarnation()));
        if (claimed == null) {
            replyTo.accept(NodeReply.RETRY);
            return;
        }
        Predicate<ChildRecord> overtaken = watchForOvertaking();
        boolean ranHere = reason == StartReason.HANDOFF && host.hadLast(record) && !record.hostedBy(directory.self());
        StartReason why = ranHere ? StartReason.RESTART : reason;
        unstarted.note(record, why);
        open.add(record.name());
        Consumer<NodeReply> failed = reply -> {
            open.remove(record.name());
            replyTo.accept(reply);
        };
        Consumer<Outcome> written = outcome -> {
            ChildRecord mine = Objects.requireNonNullElse(outcome.current(), claimed);
            try {
                // hostedBy is false if a merge of a split cluster has changed the id of this node
                if (outcome.applied() && mine.hostedBy(directory.self()) && !overtaken.test(mine)) {
                    unsaved.forget(record.name()); // the record contains the state now
                    host.begin(
                            mine,
                            why,
                            record.hostedBy(directory.self()),
                            telling(mine.name(), directory.self(), replyTo));
                    if (host.find(mine.name()) != null) {
                        unstarted.started(mine.name());
                    }
                } else {
                    releaseIfOfFormerId(outcome, mine);
                    replyTo.accept(NodeReply.RETRY);
                }
            } finally {
                open.remove(record.name()); // must be last: Takeover.running must find the claim or the child
            }
        };
        if (wakes) {
            records.create(
                    record, claimed, condition, failed, written); // as for a new child, callers learn why it has failed
        } else {
            records.write(record, claimed, condition, failed, written);
        }
    }

    /**
     * Called before a claim or a new record is written. The write can take so long that a new member starts the same
     * child meanwhile and is then cut off. The child must not begin then.
     *
     * @return tells for the written record whether this may have happened. If the record names this node, it also
     *     releases the child, so that the next claim gives it a higher incarnation
     */
    Predicate<ChildRecord> watchForOvertaking() {
        long since = context.time().millis();
        Set<String> earlier = directory.members();
        return written -> {
            boolean overtaken = context.takeovers().mayBeOvertaken(since, earlier, directory.members());
            if (overtaken && written.hostedBy(directory.self()) && host.renounce(written)) {
                records.giveBack(written);
            }
            return overtaken;
        };
    }

    /** A short lease outlasts a merge, so nobody would take an entity that this node has claimed under its former id. */
    void releaseIfOfFormerId(Outcome outcome, ChildRecord written) {
        ShortLeases.Own own = context.leases().shortLeases().own();
        if (outcome.applied()
                && own != null
                && own.id().equals(LeasePromise.leaseOf(written))
                && LeasePromise.holdsAlone(written)
                && !written.hostedBy(directory.self())
                && host.renounce(written)) {
            records.giveBack(written);
        }
    }

    /** Asks for an entity if a process outside this cluster holds it, and returns whether one does. */
    boolean wishesFor(ChildRecord record) {
        boolean heldOutside = LeasePromise.holdsAlone(record)
                && !directory.isMember(Objects.requireNonNull(record.host()))
                && context.lookup().waitMillis(record) > 0;
        if (heldOutside) {
            context.leases().shortLeases().wish(record);
        }
        return heldOutside;
    }

    /** Whether this node is claiming the child at the moment. Any thread. */
    boolean isOpen(String name) {
        return open.contains(name);
    }

    /**
     * Under which condition this node may create, claim or remove a record. The members that it knows must still be
     * present, and the host must be gone: this node may not know a new member yet. Null when it must not change any: it
     * has no lease, or a lost node may still run children or start new ones with names that it coordinated. It is not
     * known for certain which names these are, so the rule applies to all names.
     *
     * @param record the record to claim or remove; null for a new one
     */
    @Nullable
    Condition clearance(@Nullable ChildRecord record) {
        if (context.claims().mayTakeAtOnce(record)) {
            return Condition.NONE;
        }
        Set<String> present = context.leases().holds() ? context.takeovers().clearance(directory.members()) : null;
        if (present == null || (record != null && context.lookup().waitMillis(record) > 0)) {
            return null;
        }
        return record == null || record.hostedBy(directory.self())
                ? new Condition(present, Set.of())
                : new Condition(present, Condition.hostIsGone(record).absent());
    }
}
