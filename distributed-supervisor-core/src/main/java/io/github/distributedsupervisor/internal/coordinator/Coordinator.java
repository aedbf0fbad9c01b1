package io.github.distributedsupervisor.internal.coordinator;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.exception.UnknownChildTypeException;
import io.github.distributedsupervisor.internal.child.FailureText;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.cluster.PeerRequests;
import io.github.distributedsupervisor.internal.cluster.QuorumGuard;
import io.github.distributedsupervisor.internal.decisions.ClusterView;
import io.github.distributedsupervisor.internal.decisions.NodeState;
import io.github.distributedsupervisor.internal.decisions.RunPlanner;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.host.Departure;
import io.github.distributedsupervisor.internal.host.FencedStates;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts, terminates and claims children by changing their records. Requests to start or terminate a child go to the
 * coordinator of its name. A claim is made by the node that will run the child. For a moment, two nodes may both
 * consider themselves the coordinator of a name. This is harmless, because each change is a compare-and-set. Control
 * thread only.
 */
public final class Coordinator {

    private static final int MOST_ANSWERS = 10_000;

    private final ChildTypes types;
    private final CoordinatedRecords records;
    private final StoreRestore restoration;
    private final ChildHost host;
    private final Departure departure;
    private final NodeDirectory directory;
    private final PeerRequests requests;
    private final QuorumGuard guard;
    private final FencedStates fenced;
    private final TakenNames taken;
    private final Set<String> claims = ConcurrentHashMap.newKeySet();
    /**
     * Names of new children whose records the store may still refuse, and the other requests to start them. These get
     * the answer when the creation has failed, otherwise null.
     */
    private final Map<String, List<Consumer<@Nullable NodeReply>>> creations = new HashMap<>();

    /**
     * The answers to start requests that the record of their child does not tell any more. These requests may arrive once
     * more, and must not start another child then.
     */
    private final Map<UUID, NodeReply> answers = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<UUID, NodeReply> eldest) {
            return size() > MOST_ANSWERS;
        }
    };

    private final Time time;
    private volatile Runnable onMissingRecord = () -> {};

    public Coordinator(
            ChildTypes types,
            CoordinatedRecords records,
            StoreRestore restoration,
            ChildHost host,
            Departure departure,
            NodeDirectory directory,
            PeerRequests requests,
            QuorumGuard guard,
            FencedStates fenced,
            TakenNames taken,
            Time time) {
        this.types = types;
        this.records = records;
        this.restoration = restoration;
        this.host = host;
        this.departure = departure;
        this.directory = directory;
        this.requests = requests;
        this.guard = guard;
        this.fenced = fenced;
        this.taken = taken;
        this.time = time;
    }

    /** Sets the action that runs when a request finds that the record of a child was removed from the map. */
    public void onMissingRecord(Runnable action) {
        this.onMissingRecord = action;
    }

    /**
     * Reads the record for a request. Continues with null only when the child is neither in the store nor on a node.
     */
    void read(String name, Consumer<NodeReply> replyTo, Consumer<@Nullable ChildRecord> then) {
        NodeReply notYet = restoration.whyNotYet(name); // must be first: the record may be restored after the read
        records.read(name, replyTo, record -> {
            if (record == null && notYet != null) {
                replyTo.accept(notYet);
            } else if (record == null && (host.find(name) != null || taken.isTaken(name, time.millis()))) {
                onMissingRecord.run();
                replyTo.accept(NodeReply.RETRY);
            } else {
                then.accept(record);
            }
        });
    }

    // ---- start

    /**
     * Starts a child unless its name is taken. A repeated request with the same id gets the same answer as the first
     * one.
     */
    void start(StoredSpec spec, UUID id, Consumer<NodeReply> replyTo) {
        read(spec.name(), replyTo, record -> {
            List<Consumer<@Nullable NodeReply>> waiting = creations.get(spec.name());
            if (waiting != null) {
                waiting.add(failure -> {
                    if (failure == null) {
                        start(spec, id, replyTo);
                    } else {
                        replyTo.accept(failure);
                    }
                });
            } else if (record != null && record.startId().equals(id)) {
                answerRepeated(record, replyTo);
            } else if (answers.containsKey(id)) {
                replyTo.accept(answers.get(id));
            } else if (record == null || !record.live()) {
                create(spec, record, id, replyTo);
            } else if (record.phase() == Phase.STOPPING || !certainlyExists(record)) {
                replyTo.accept(NodeReply.RETRY);
            } else {
                NodeReply taken = NodeReply.taken(record.incarnation());
                answers.put(id, taken);
                replyTo.accept(taken);
            }
        });
    }

    /**
     * Whether a child exists for certain. After members were lost, this node may be on the smaller side of a split, and
     * the other side may have terminated the child.
     */
    private boolean certainlyExists(ChildRecord record) {
        boolean runs = record.established() && guard.holds() && directory.view().alive(record.host());
        return runs || clearance(null) != null;
    }

    private void answerRepeated(ChildRecord record, Consumer<NodeReply> replyTo) {
        ChildFailure failure = record.history().lastFailure();
        if (record.failedToStart() && failure != null) {
            replyTo.accept(NodeReply.failed(failure));
        } else if (!record.live() || record.established()) {
            replyTo.accept(NodeReply.ok(record.incarnation()));
        } else if (record.phase() == Phase.STARTING && record.host() != null) {
            begin(record, replyTo);
        } else if (record.phase() == Phase.QUARANTINED && failure != null) {
            replyTo.accept(NodeReply.quarantined(failure, record.incarnation()));
        } else if (waitsForItsNode(record.spec())) {
            replyTo.accept(NodeReply.ok(record.incarnation()));
        } else {
            replyTo.accept(NodeReply.RETRY);
        }
    }

    private void create(StoredSpec spec, @Nullable ChildRecord previous, UUID id, Consumer<NodeReply> replyTo) {
        NodeReply unable = whyNoNodeCan(spec);
        if (unable != null) {
            replyTo.accept(unable);
            return;
        }
        String node = directory.view().placementOf(spec);
        Registry.Condition condition = clearance(null);
        if (condition == null || (node == null && !waitsForItsNode(spec))) {
            replyTo.accept(NodeReply.RETRY);
            return;
        }
        long now = time.epochMillis();
        ChildRecord created = ChildRecord.create(RunPlanner.begin(spec, now), previous, node, id, now);
        Consumer<NodeReply> failed = reply -> {
            replyTo.accept(reply);
            creationEnded(spec.name(), reply);
        };
        records.create(previous, created, condition, failed, outcome -> {
            creationEnded(spec.name(), null);
            if (outcome.applied() && previous != null && !previous.failedToStart()) {
                answers.put(previous.startId(), NodeReply.ok(0));
            }
            if (!outcome.applied() && ChildRecord.same(outcome.current(), previous)) {
                replyTo.accept(NodeReply.RETRY); // the owner of the record does not see all these members
            } else if (!outcome.applied()) {
                start(spec, id, replyTo);
            } else if (node == null) {
                replyTo.accept(NodeReply.ok(created.incarnation()));
            } else {
                directory.placed(node);
                begin(current(outcome, created), replyTo);
            }
        });
        creations.put(spec.name(), new ArrayList<>()); // the creation ends later, on this thread
    }

    private void creationEnded(String name, @Nullable NodeReply failure) {
        List<Consumer<@Nullable NodeReply>> waiting = creations.remove(name);
        if (waiting != null) {
            waiting.forEach(each -> each.accept(failure));
        }
    }

    /** The answer when nodes accept children, but none of them knows the type of this one. Otherwise null. */
    private @Nullable NodeReply whyNoNodeCan(StoredSpec spec) {
        ClusterView view = directory.view();
        if (view.readyNodes().isEmpty() || !view.nodesFor(spec.type()).isEmpty()) {
            return null;
        }
        List<String> names =
                directory.nodes().stream().map(SupervisorNode::name).toList();
        Throwable why = new UnknownChildTypeException(
                spec.type(),
                "none of the nodes " + names + " knows the child type '" + spec.type() + "'; this one knows "
                        + types.known() + ". Register the type on the nodes that are to run it");
        return NodeReply.failed(FailureText.failureOf(why, 0, time.epochMillis()));
    }

    private boolean waitsForItsNode(StoredSpec spec) {
        NodePin pin = spec.pin();
        ClusterView view = directory.view();
        return pin != null
                && pin.required()
                && view.placementOf(spec) == null
                && !view.readyNodes().isEmpty();
    }

    private void begin(ChildRecord record, Consumer<NodeReply> replyTo) {
        String node = Objects.requireNonNull(record.host());
        if (node.equals(directory.self())) {
            host.begin(record, StartReason.FIRST, replyTo);
        } else {
            taken.started(record.name(), time.millis());
            requests.ask(node, NodeRequest.about(NodeRequest.Kind.RUN, record.name(), record.incarnation()), reply -> {
                if (reply.status() == NodeReply.Status.NONE) { // the supervisor of that node has been closed
                    records.giveBack(record);
                }
                replyTo.accept(reply.status() == NodeReply.Status.NONE ? NodeReply.RETRY : reply);
            });
        }
    }

    /** Answers RUN: starts a new child whose record names this node as the host. */
    void beginHere(String name, long incarnation, Consumer<NodeReply> replyTo) {
        records.read(name, replyTo, record -> {
            boolean mine = record != null
                    && record.hostedBy(directory.self())
                    && record.incarnation() == incarnation
                    && record.phase() == Phase.STARTING;
            if (mine) {
                host.begin(record, StartReason.FIRST, replyTo);
            } else {
                replyTo.accept(NodeReply.RETRY);
            }
        });
    }

    // ---- terminate

    /**
     * Stops a child permanently, on whichever node it runs. A repeated request gets the same answer as the first one,
     * and does not stop a later child with the same name.
     *
     * @param start the id of the start request that created the child; if null, nothing is stopped, and the answer only
     *     says whether the child exists
     * @param seen the incarnation in the record that the caller has read
     * @param incarnation the only incarnation to stop; 0 for any
     */
    void terminate(String name, @Nullable UUID start, long seen, long incarnation, Consumer<NodeReply> replyTo) {
        read(name, replyTo, record -> {
            boolean meant = record != null && record.startId().equals(start);
            if (record == null) {
                replyTo.accept(
                        start == null ? noSuchChild() : NodeReply.RETRY); // RETRY: the host writes the record again
            } else if (record.incarnation() < seen) {
                replyTo.accept(NodeReply.RETRY); // the record comes from a backup, or from the other side of a split
            } else if (start != null && !meant) {
                replyTo.accept(NodeReply.ok(0)); // the child has ended, and a later child has its name
            } else if (incarnation != 0 && record.incarnation() != incarnation) {
                replyTo.accept(NodeReply.NONE);
            } else if (meant && record.onlyFailedToStart()) {
                records.write(record, record.terminated(time.epochMillis()), replyTo);
            } else if (!record.live()) {
                replyTo.accept(meant ? NodeReply.ok(record.incarnation()) : noSuchChild());
            } else if (!meant) {
                replyTo.accept(NodeReply.taken(record.incarnation()));
            } else if (record.host() != null && directory.view().alive(record.host())) {
                terminateAt(record.host(), record, incarnation, replyTo);
            } else {
                removeUnhosted(record, replyTo);
            }
        });
    }

    /** The answer when this node sees no child. It may be on the smaller side of a split, where records are missing. */
    private NodeReply noSuchChild() {
        return clearance(null) == null ? NodeReply.RETRY : NodeReply.NONE;
    }

    /** Removes a child that no member runs, but only when no lost node can still run it. It does not start before. */
    private void removeUnhosted(ChildRecord record, Consumer<NodeReply> replyTo) {
        Registry.Condition condition = clearance(record);
        long now = time.epochMillis();
        if (condition != null) {
            records.write(record, record.removed(null, now), condition, replyTo);
        } else if (record.phase() == Phase.STOPPING) {
            replyTo.accept(NodeReply.RETRY);
        } else {
            records.write(
                    record,
                    record.stopping(now),
                    Registry.Condition.hostIsGone(record),
                    done -> replyTo.accept(NodeReply.RETRY));
        }
    }

    private void terminateAt(String node, ChildRecord record, long incarnation, Consumer<NodeReply> replyTo) {
        // the record names this host: if the child is not there, the next sweep repairs this, so the caller must retry
        Consumer<NodeReply> notThere =
                reply -> replyTo.accept(reply.status() == NodeReply.Status.NONE ? NodeReply.RETRY : reply);
        if (node.equals(directory.self())) {
            departure.terminate(record.name(), record.startId(), incarnation, notThere);
        } else {
            requests.ask(
                    node,
                    NodeRequest.about(NodeRequest.Kind.STOP, record.name(), incarnation, record.startId()),
                    notThere);
        }
    }

    // ---- claim

    /** Has a node {@linkplain #claimIfFree claim} a child that nobody runs. */
    void claimAt(String node, String name, long incarnation, StartReason reason, Consumer<NodeReply> replyTo) {
        if (node.equals(directory.self())) {
            claimIfFree(name, incarnation, reason, replyTo);
        } else {
            requests.ask(node, NodeRequest.claim(name, incarnation, reason), replyTo);
        }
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
                && guard.isFree(record, incarnation, directory.members())
                && types.knows(record.spec().type())
                && directory.state() == NodeState.READY) {
            claim(record, reason, replyTo);
        } else {
            replyTo.accept(NodeReply.RETRY);
        }
    }

    /** Removes a child that nobody runs. If a lost node may still run it, the next pass tries again. */
    void remove(ChildRecord record) {
        Registry.Condition condition = clearance(record);
        if (condition != null && host.hasNothingOf(record.name())) {
            records.remove(record, condition);
        }
    }

    /** Writes this node into the record as the host, then starts the child. */
    void claim(ChildRecord record, StartReason reason, Consumer<NodeReply> replyTo) {
        boolean underWay = claims.contains(record.name()); // saving a claim in a store can take longer than a sweep
        boolean stillHere = host.find(record.name()) != null; // the previous instance has not ended yet
        Registry.Condition condition = clearance(record);
        if (underWay || stillHere || condition == null) {
            replyTo.accept(NodeReply.RETRY);
            return;
        }
        if (record.hostedBy(directory.self())) {
            host.renounce(record); // prevents a late start of the previous instance
        }
        boolean comesBack = record.spec().restart() != Restart.TEMPORARY || record.phase() == Phase.RELEASED;
        if (!comesBack) {
            records.remove(record, condition);
            replyTo.accept(NodeReply.NONE);
            return;
        }
        byte[] state = fenced.stateFor(record);
        ChildRecord anew = record.claimedBy(directory.self(), time.epochMillis());
        ChildRecord claimed = state == null ? anew : anew.checkpointed(state);
        claims.add(record.name());
        Consumer<NodeReply> failed = reply -> {
            claims.remove(record.name());
            replyTo.accept(reply);
        };
        records.write(record, claimed, condition, failed, outcome -> {
            ChildRecord mine = current(outcome, claimed);
            try {
                // hostedBy is false if a merge of a split cluster has changed the id of this node
                if (outcome.applied() && mine.hostedBy(directory.self())) {
                    fenced.forget(record.name()); // the record contains the state now
                    boolean ranHere = reason == StartReason.HANDOFF && host.hadLast(record);
                    host.begin(mine, ranHere ? StartReason.RESTART : reason, replyTo);
                } else {
                    replyTo.accept(NodeReply.RETRY);
                }
            } finally {
                claims.remove(record.name()); // must be last: ActionRunner.running must find the claim or the child
            }
        });
    }

    /** Whether this node is claiming the child at the moment. Any thread. */
    boolean claims(String name) {
        return claims.contains(name);
    }

    // ---- helpers

    /**
     * Under which condition this node may create, claim or remove a record. The members that it knows must still be
     * present, and the host must be gone: this node may not know a new member yet. Null when it must not change any: it
     * has no lease, or a lost node may still run children or start new ones with names that it coordinated. It is not
     * known for certain which names these are, so the rule applies to all names.
     *
     * @param record the record to claim or remove; null for a new one
     */
    private Registry.@Nullable Condition clearance(@Nullable ChildRecord record) {
        Set<String> present = guard.holds() ? guard.clearance(directory.members()) : null;
        if (present == null) {
            return null;
        }
        return record == null || record.hostedBy(directory.self())
                ? new Registry.Condition(present, Set.of())
                : new Registry.Condition(
                        present, Registry.Condition.hostIsGone(record).absent());
    }

    private static ChildRecord current(Outcome outcome, ChildRecord written) {
        ChildRecord current = outcome.current();
        return current == null ? written : current;
    }
}
