package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.cluster.NodeNames;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.placement.decisions.SpecChanges;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles requests to move, restart or update a child, and to change its schedules and reminders. The coordinator forwards them
 * to the host, because only the host may release its children. A new node or a changed schedule is saved in the record
 * first, so that it is not lost when the host dies. Control thread only.
 */
public record OperatorRequests(
        NodeContext context,
        NodeDirectory directory,
        ChildHost host,
        ChildTypes types,
        CoordinatedRecords records,
        Coordinator coordinator) {

    /** Handles a request. Answers NONE when there is no such child, or when the request cannot be applied to it. */
    void handle(ChildRequest.Forwarded request, Consumer<NodeReply> replyTo) {
        HostedChild child = host.find(request.name());
        if (child != null) {
            here(request, child, replyTo);
            return;
        }
        coordinator.read(request.name(), replyTo, record -> {
            String node = record == null ? null : record.host();
            if (record == null || !record.live()) {
                replyTo.accept(NodeReply.NONE);
            } else if (node == null || waitsForAnotherNode(record, node)) {
                nowhere(request, record, replyTo);
            } else if (node.equals(directory.self()) || !directory.view().alive(node)) {
                replyTo.accept(NodeReply.RETRY); // the child is about to start, here or on another node
            } else {
                context.peers().ask(node, request, replyTo);
            }
        });
    }

    /**
     * Whether its node is gone and no other can run the child now, for example because it requires that node. False
     * until a quorum agrees, because the child may still run on the other side of a split.
     */
    private boolean waitsForAnotherNode(ChildRecord record, String node) {
        Set<String> members = directory.members();
        return !members.contains(node)
                && directory.view().placementOf(record.spec()) == null
                && context.takeovers().isClear(members)
                && context.lookup().waitMillis(record) == 0;
    }

    private void here(ChildRequest.Forwarded request, HostedChild child, Consumer<NodeReply> replyTo) {
        boolean stops = request instanceof ChildRequest.Restart
                || request instanceof ChildRequest.Move
                || request instanceof ChildRequest.Update;
        boolean needsRow = stops || LeasePromise.leaseOf(child.record()) != null;
        String outage = needsRow ? context.saves().whyNothingStarts() : null;
        if (outage != null) {
            replyTo.accept(NodeReply.declined(outage));
        } else if (child.leaving()) {
            replyTo.accept(NodeReply.RETRY);
        } else if (!child.settled()) {
            whileUnsettled(request, child, replyTo);
        } else if (request instanceof ChildRequest.Restart restart) {
            restart(restart, child, replyTo);
        } else if (request instanceof ChildRequest.Move move) {
            move(move, child, replyTo);
        } else if (request instanceof ChildRequest.Update update) {
            update(update, child, replyTo);
        } else if (!(request instanceof ChildRequest.Unpin)) {
            plan(request, child, replyTo);
        } else {
            pin(child, null, replyTo, () -> replyTo.accept(child.ifStillOwn(ok(child))));
        }
    }

    /** A start that hangs must not keep out the request that would cure it, nor one that leaves its instance alone. */
    private void whileUnsettled(ChildRequest.Forwarded request, HostedChild child, Consumer<NodeReply> replyTo) {
        ChildRecord record = child.record();
        if (child.isStarting() && request instanceof ChildRequest.Move move) {
            move(move, child, replyTo);
        } else if (child.isStarting()
                && request instanceof ChildRequest.Update update
                && (refusalOf(update, record) != null || !SpecChanges.needsStop(record.spec(), update.spec()))) {
            update(update, child, replyTo);
        } else {
            if (request instanceof ChildRequest.Update
                    || (request instanceof ChildRequest.Restart restart
                            && restart.incarnation() == record.incarnation())) {
                child.interruptStart();
            }
            child.whenSettled(() -> handle(request, replyTo));
        }
    }

    /** No coordinator moves a child during its start. */
    private void moveFromStart(HostedChild child, @Nullable String target, Consumer<NodeReply> replyTo) {
        child.interruptStart();
        host.stops().release(child.name, 0, target, true, replyTo);
    }

    private void update(ChildRequest.Update request, HostedChild child, Consumer<NodeReply> replyTo) {
        NodeReply refusal = refusalOf(request, child.record());
        if (refusal != null) {
            replyTo.accept(refusal);
            return;
        }
        ClusterView view = directory.view();
        StoredSpec next = merged(request, child.record());
        boolean stays = !next.notes().suspended()
                && next.pin() == null
                && view.nodesFor(next.type()).contains(view.self());
        String target = stays ? view.self() : view.placementOf(next, view.asker());
        boolean moves = !view.self().equals(target)
                && !Objects.equals(next.pin(), child.record().spec().pin());
        host.update(child, request.spec(), target, reply -> {
            replyTo.accept(reply);
            if (moves && reply.isOk() && child.isStarting()) {
                moveFromStart(child, target, moved -> {});
            }
        });
    }

    private void updateUnhosted(ChildRequest.Update request, ChildRecord record, Consumer<NodeReply> replyTo) {
        NodeReply refusal = refusalOf(request, record);
        if (refusal != null) {
            replyTo.accept(refusal);
            return;
        }
        ChildRecord updated = record.withSpec(merged(request, record));
        // the target of a hand-off may not fit any more, and a suspended child must not wake
        boolean placedAnew = record.phase() == Phase.RELEASED
                || (record.phase() == Phase.PASSIVE && updated.spec().notes().suspended());
        records.write(
                record, placedAnew ? updated.released(null, null, context.time().epochMillis()) : updated, replyTo);
    }

    private StoredSpec merged(ChildRequest.Update request, ChildRecord record) {
        return SpecChanges.merge(record.spec(), request.spec(), context.time().epochMillis());
    }

    private @Nullable NodeReply refusalOf(ChildRequest.Update request, ChildRecord record) {
        if (!request.isFor(record)) {
            return NodeReply.taken(record.incarnation());
        }
        String type = request.spec().type();
        return type.equals(record.spec().type())
                        || !directory.view().nodesFor(type).isEmpty()
                ? null
                : NodeReply.declined("no node that accepts children knows the type '" + type + "'");
    }

    private void plan(ChildRequest.Forwarded request, HostedChild child, Consumer<NodeReply> replyTo) {
        if (planned(request, child.record().spec()) == null) {
            replyTo.accept(NodeReply.NONE);
            return;
        }
        host.changeRuns(
                child,
                spec -> Objects.requireNonNullElse(planned(request, spec), spec),
                () -> replyTo.accept(child.ifStillOwn(ok(child))),
                () -> replyTo.accept(NodeReply.RETRY));
    }

    /** The spec after RUN_NOW, PAUSE or RESUME; null when it has no such schedule or reminder. */
    private @Nullable StoredSpec planned(ChildRequest.Forwarded request, StoredSpec spec) {
        if (request instanceof ChildRequest.RunNow run) {
            return RunPlanner.runNow(spec, run.schedule(), run.epochMillis());
        }
        // a new job plans its runs after its start, and an earlier pause must hold for them
        boolean hasRuns = !spec.runs().isEmpty() || types.plansRuns(spec.type());
        return hasRuns || spec.paused() ? spec.paused(request instanceof ChildRequest.Pause) : null;
    }

    private void restart(ChildRequest.Restart request, HostedChild child, Consumer<NodeReply> replyTo) {
        if (child.record().incarnation() > request.incarnation()) {
            replyTo.accept(ok(child)); // a repeated request: it has restarted
        } else if (child.record().incarnation() < request.incarnation()) {
            replyTo.accept(NodeReply.RETRY); // this instance does not run here yet
        } else {
            host.stops().restart(child, directory.self(), replyTo);
        }
    }

    private void move(ChildRequest.Move request, HostedChild child, Consumer<NodeReply> replyTo) {
        String target = request.target();
        NodePin pin = pinTo(target, child.record());
        if (pin == null) {
            replyTo.accept(unavailable());
            return;
        }
        pin(child, pin, replyTo, () -> {
            if (target.equals(directory.self())) {
                replyTo.accept(child.ifStillOwn(ok(child)));
            } else if (child.isStarting()) {
                moveFromStart(child, target, replyTo);
            } else {
                host.stops().release(child.name, 0, target, false, replyTo);
            }
        });
    }

    private void pin(HostedChild child, @Nullable NodePin pin, Consumer<NodeReply> replyTo, Runnable then) {
        host.change(child, record -> record.pinned(pin), then, () -> replyTo.accept(NodeReply.RETRY));
    }

    private void nowhere(ChildRequest.Forwarded request, ChildRecord record, Consumer<NodeReply> replyTo) {
        if (request instanceof ChildRequest.Restart) {
            String target = record.target();
            boolean restarting = target != null && directory.view().alive(target);
            replyTo.accept(restarting ? NodeReply.ok(record.incarnation()) : NodeReply.NONE);
        } else if (request instanceof ChildRequest.Move move) {
            NodePin pin = pinTo(move.target(), record);
            if (pin == null) {
                replyTo.accept(unavailable());
            } else {
                records.write(record, record.pinned(pin), replyTo);
            }
        } else if (request instanceof ChildRequest.Update update) {
            updateUnhosted(update, record, replyTo);
        } else if (request instanceof ChildRequest.Unpin) {
            records.write(record, record.pinned(null), replyTo);
        } else {
            StoredSpec planned = planned(request, record.spec());
            if (planned == null) {
                replyTo.accept(NodeReply.NONE);
            } else if (request instanceof ChildRequest.RunNow && record.phase() == Phase.QUARANTINED) {
                replyTo.accept(NodeReply.declined("it is in quarantine; release it first"));
            } else {
                records.write(record, record.withSpec(planned), replyTo);
            }
        }
    }

    /**
     * A pin to the given node. It is required if the current pin is required. Null when the node cannot run the child
     * now.
     */
    private @Nullable NodePin pinTo(String target, ChildRecord record) {
        List<SupervisorNode> nodes = directory.nodes();
        NodePin present = record.spec().pin();
        boolean required = present != null && present.required();
        return nodes.stream()
                .filter(node -> node.id().equals(target))
                .filter(node -> directory.view().nodesWith(record.spec().type()).contains(node.id()))
                .findFirst()
                .map(node -> new NodePin(NodeNames.lasting(nodes, node), required))
                .orElse(null);
    }

    private static NodeReply ok(HostedChild child) {
        return NodeReply.ok(child.record().incarnation());
    }

    private static NodeReply unavailable() {
        return NodeReply.declined("that node does not accept children now, or cannot run this type");
    }
}
