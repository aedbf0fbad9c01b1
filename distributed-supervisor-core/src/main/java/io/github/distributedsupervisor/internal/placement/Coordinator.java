package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.UnknownChildTypeException;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.placement.decisions.Asker;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Condition;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.RecordLookup;
import io.github.distributedsupervisor.internal.records.StartIds;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Starts, wakes and terminates children by changing their records. These requests go to the coordinator of the name.
 * For a moment, two nodes may both consider themselves the coordinator of a name. This is harmless, because each change
 * is a compare-and-set. Control thread only.
 */
public final class Coordinator {

    private static final int MOST_ANSWERS = 10_000;

    private final NodeContext context;
    private final ChildTypes types;
    private final CoordinatedRecords records;
    private final ChildHost host;
    private final NodeDirectory directory;
    private final Claims claims;
    private final TakenNames taken;

    private final FirstNodes firstNodes;
    final Wakings wakings;
    final Terminations terminations;
    /**
     * Names of new children whose records the store may still refuse, and the other requests to start them. These get
     * the answer when the creation has failed, otherwise null.
     */
    private final Map<String, List<Consumer<@Nullable NodeReply>>> creations = new HashMap<>();

    /**
     * The answers to start requests that the record of their child does not tell any more. These requests may arrive
     * once more, and must not start another child then.
     */
    private final Map<UUID, NodeReply> answers = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<UUID, NodeReply> eldest) {
            return size() > MOST_ANSWERS;
        }
    };

    private final Time time;
    private final Checks checks;

    public Coordinator(
            NodeContext context,
            ChildTypes types,
            CoordinatedRecords records,
            ChildHost host,
            Claims claims,
            TakenNames taken,
            Assignments assignments,
            Checks checks) {
        this.checks = checks;
        this.context = context;
        this.types = types;
        this.records = records;

        this.host = host;
        this.directory = context.directory();
        this.claims = claims;
        this.taken = taken;
        this.firstNodes = new FirstNodes();
        this.wakings =
                new Wakings(context, this, records, host, types, claims, assignments, firstNodes, new HashSet<>());
        this.terminations = new Terminations(context, this, records, host, claims);
        this.time = context.time();
    }

    /**
     * Reads the record for a request. Continues with null only when the child has neither a record nor an instance.
     */
    void read(String name, Consumer<NodeReply> replyTo, Consumer<@Nullable ChildRecord> then) {
        read(name, RecordLookup.Room.ENDLESS, replyTo, then);
    }

    void read(String name, RecordLookup.Room room, Consumer<NodeReply> replyTo, Consumer<@Nullable ChildRecord> then) {
        records.read(name, room, replyTo, record -> {
            if (record == null && (host.find(name) != null || taken.isTaken(name, time.millis()))) {
                checks.all(); // the record was removed from the map
                replyTo.accept(NodeReply.RETRY);
            } else {
                then.accept(record);
            }
        });
    }

    /**
     * Starts a child unless its name is taken. A repeated request with the same id gets the same answer as the first
     * one.
     */
    void start(StoredSpec spec, UUID id, Asker asker, Consumer<NodeReply> replyTo) {
        read(spec.name(), replyTo, record -> start(spec, record, id, asker, replyTo));
    }

    /** The same with the result of a {@link #read} that has just ended. */
    void start(StoredSpec spec, @Nullable ChildRecord record, UUID id, Asker asker, Consumer<NodeReply> replyTo) {
        List<Consumer<@Nullable NodeReply>> waiting = creations.get(spec.name());
        if (waiting != null) {
            waiting.add(failure -> {
                if (failure == null) {
                    start(spec, id, asker, replyTo);
                } else {
                    replyTo.accept(failure);
                }
            });
        } else if (record != null && record.startId().equals(id)) {
            answerRepeated(record, replyTo);
        } else if (answers.containsKey(id)) {
            replyTo.accept(answers.get(id));
        } else if (record == null || !record.live()) {
            create(spec, record, id, asker, replyTo);
        } else if (record.phase() == Phase.STOPPING || !certainlyExists(record)) {
            replyTo.accept(NodeReply.RETRY);
        } else {
            NodeReply taken = Arrays.equals(record.spec().arguments(), spec.arguments())
                    ? NodeReply.taken(record.incarnation())
                    : NodeReply.takenWithOtherArguments(record.incarnation());
            answers.put(id, taken);
            replyTo.accept(taken);
        }
    }

    /**
     * Whether a child exists for certain. After members were lost, this node may be on the smaller side of a split, and
     * the other side may have terminated the child.
     */
    private boolean certainlyExists(ChildRecord record) {
        boolean runs = record.established()
                && context.leases().holds()
                && directory.view().alive(record.host());
        return runs || claims.clearance(null) != null;
    }

    private void answerRepeated(ChildRecord record, Consumer<NodeReply> replyTo) {
        ChildFailure failure = record.history().lastFailure();
        if (record.failedToStart() && failure != null) {
            replyTo.accept(NodeReply.failed(failure));
        } else if (!record.live() || record.established()) {
            replyTo.accept(okUnlessDeclined(record, record.incarnation()));
        } else if (record.phase() == Phase.STARTING && record.host() != null) {
            if (claims.clearance(null) == null) {
                replyTo.accept(NodeReply.RETRY); // a lost node may run another child with this name
            } else if (context.claims().mayBegin(record)) {
                begin(record, replyTo);
            } else {
                replyTo.accept(NodeReply.RETRY);
            }
        } else if (record.phase() == Phase.QUARANTINED && failure != null) {
            replyTo.accept(NodeReply.quarantined(failure, record.incarnation()));
        } else if (waitsForItsNode(record.spec())) {
            replyTo.accept(NodeReply.ok(record.incarnation()));
        } else {
            replyTo.accept(NodeReply.RETRY);
        }
    }

    /** The answer to the start request of a child whose tombstone is replaced. */
    private static NodeReply lastAnswer(ChildRecord tombstone) {
        ChildFailure failure = tombstone.history().lastFailure();
        return tombstone.failedToStart() && failure != null
                ? NodeReply.failed(FailureText.withoutStack(failure))
                : okUnlessDeclined(tombstone, 0);
    }

    private static NodeReply okUnlessDeclined(ChildRecord record, long incarnation) {
        String why = record.whyDeclined();
        return why == null ? NodeReply.ok(incarnation) : NodeReply.declined(why);
    }

    private void create(
            StoredSpec spec, @Nullable ChildRecord previous, UUID id, Asker asker, Consumer<NodeReply> replyTo) {
        ClusterView view = directory.view();
        String node = firstNodes.choose(spec, id, asker, previous, view);
        NodeReply unable = node == null ? whyNoNodeCan(spec, view) : null;
        if (unable != null) {
            replyTo.accept(unable);
            return;
        }
        // the asker has seen the node. It may be that node itself, whose announcement is still on its way
        if (view.endsWithoutNode(spec) && view.stateOf(asker.node()) != NodeState.ABSENT) {
            replyTo.accept(refusalWithoutNode(spec, time.epochMillis()));
            return;
        }

        Condition condition = claims.clearance(null);
        if (condition == null || view.awaitsBuildOf(asker) || (node == null && !waitsForItsNode(spec))) {
            replyTo.accept(NodeReply.RETRY);
            return;
        }
        long now = time.epochMillis();
        // an ensured child is claimed like one that has run before
        boolean ensured = StartIds.isEnsured(id);
        String firstHost = node == null || ensured ? null : context.claims().firstHost(node);
        long lowest = context.takeovers().lowestIncarnation(now);
        ChildRecord anew = ChildRecord.create(RunPlanner.begin(spec, now), previous, firstHost, id, lowest, now);
        // until its claim, the record names the chosen node, because a pass does not know who has asked for the child
        ChildRecord created =
                firstNodes.withReason(firstHost == null ? anew.resumed(node, now) : anew, asker, previous, view);
        ChildRecord promised = directory.self().equals(firstHost) ? host.withPromise(created) : created;
        if (promised == null) {
            replyTo.accept(NodeReply.RETRY);
            return;
        }
        Consumer<NodeReply> failed = reply -> {
            replyTo.accept(reply);
            creationEnded(spec.name(), reply);
        };
        Predicate<ChildRecord> overtaken = claims.watchForOvertaking();
        records.create(previous, promised, condition, failed, outcome -> {
            ChildRecord written = Objects.requireNonNullElse(outcome.current(), created);
            creationEnded(spec.name(), null);
            if (outcome.applied() && node != null) {
                firstNodes.created(spec.name(), previous, node);
            }
            if (outcome.applied() && previous != null) {
                answers.put(previous.startId(), lastAnswer(previous));
            }
            if (!outcome.applied() && ChildRecord.same(outcome.current(), previous)) {
                replyTo.accept(NodeReply.RETRY); // the owner of the record does not see all these members
            } else if (!outcome.applied()) {
                start(spec, id, asker, replyTo);
            } else if (node == null) {
                replyTo.accept(NodeReply.ok(created.incarnation()));
            } else if (ensured) {
                directory.placed(node);
                replyTo.accept(NodeReply.ok(created.incarnation()));
                claims.claimAt(node, written, StartReason.FIRST, reply -> {});
            } else if (firstHost == null) {
                directory.placed(node);
                claims.claimAt(node, written, StartReason.FIRST, reply -> replyTo.accept(reply.retryIfNone()));
            } else if (overtaken.test(written)) {
                replyTo.accept(NodeReply.RETRY);
            } else {
                directory.placed(node);
                begin(written, replyTo);
            }
        });
        creations.put(spec.name(), new ArrayList<>()); // the creation ends later, on this thread
    }

    /** Whether the record of a new child is being written. */
    boolean isCreating(String name) {
        return creations.containsKey(name);
    }

    private void creationEnded(String name, @Nullable NodeReply failure) {
        List<Consumer<@Nullable NodeReply>> waiting = creations.remove(name);
        if (waiting != null) {
            waiting.forEach(each -> each.accept(failure));
        }
    }

    /** The answer when nodes accept children, but none of them knows the type of this one. Otherwise null. */
    private @Nullable NodeReply whyNoNodeCan(StoredSpec spec, ClusterView view) {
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

    /** The answer to the start of a child that {@linkplain ClusterView#endsWithoutNode would wait in vain}. */
    public static NodeReply refusalWithoutNode(StoredSpec spec, long epochMillis) {
        Throwable why = new NodeUnavailableException(ClusterView.whyNoNodeFor(spec));
        return NodeReply.failed(FailureText.failureOf(why, 0, epochMillis));
    }

    private boolean waitsForItsNode(StoredSpec spec) {
        ClusterView view = directory.view();
        return view.lacksNodeOf(spec) && !view.endsWithoutNode(spec);
    }

    private void begin(ChildRecord record, Consumer<NodeReply> replyTo) {
        String node = Objects.requireNonNull(record.host());
        taken.started(record.name(), time.millis());
        if (node.equals(directory.self())) {
            host.begin(record, StartReason.FIRST, replyTo);
        } else {
            context.peers().ask(node, new ChildRequest.Run(record.name(), record.incarnation()), reply -> {
                if (reply.status() == NodeReply.Status.NONE) { // the supervisor of that node has been closed
                    records.giveBack(record);
                }
                replyTo.accept(reply.retryIfNone());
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
            if (mine && context.claims().mayBegin(record)) {
                host.begin(record, StartReason.FIRST, replyTo);
            } else {
                replyTo.accept(NodeReply.RETRY);
            }
        });
    }
}
