package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.placement.decisions.Asker;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.placement.decisions.SpecChanges;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Condition;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.StartIds;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.NamePart;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts children that sleep, are in quarantine, or start with their first message. Control thread only.
 *
 * @param claimed the children whose claims may be waiting for room. Their callers keep asking, and must not have their
 *     rows read each time
 */
record Wakings(
        NodeContext context,
        Coordinator coordinator,
        CoordinatedRecords records,
        ChildHost host,
        ChildTypes types,
        Claims claims,
        Assignments assignments,
        FirstNodes firstNodes,
        Set<String> claimed) {

    /**
     * Starts a child for which a message is waiting, if it is asleep or has an on-demand type, and has a child of a
     * lost node claimed before the others. Answers with its node if it runs again soon, and NONE when there is no such
     * child.
     *
     * @param known the spec of the child, if the sender knows the on-demand type; used when this node does not know it. It names the tenant that creates an entity
     */
    void wake(String name, @Nullable StoredSpec known, Asker asker, Consumer<NodeReply> caller) {
        if (claimed.contains(name)) {
            assignments.await(name, caller);
            return;
        }
        CompletableFuture<NodeReply> firstReply = new CompletableFuture<>();
        var unused = firstReply.thenAcceptAsync(caller, Runnable::run);
        Consumer<NodeReply> replyTo = firstReply::complete;
        read(name, asker, replyTo, record -> {
            if (record != null
                    && known != null
                    && record.spec().notes().suspended()
                    && record.phase() == Phase.RELEASED) {
                // without its declaration, it is an ordinary child of its on-demand type
                resume(
                        record,
                        SpecChanges.merge(record.spec(), known, context.time().epochMillis()),
                        asker,
                        replyTo);
            } else if (record != null && record.phase() == Phase.PASSIVE) {
                resume(record, asker, reply -> {
                    if (reply.isOk() && !context.directory().view().lacksNodeOf(record.spec())) {
                        assignments.await(name, replyTo);
                    } else {
                        replyTo.accept(reply);
                    }
                });
            } else if (record != null && claims.wishesFor(record)) {
                replyTo.accept(NodeReply.runsOn(null));
            } else if (record != null && context.directory().view().needsClaim(record)) {
                assignments.call(name, replyTo);
            } else if (record != null && record.live()) {
                replyTo.accept(NodeReply.ok(record.incarnation()));
            } else if (known == null) {
                replyTo.accept(NodeReply.NONE);
            } else {
                StoredSpec spec = Objects.requireNonNullElse(types.onDemand(name), known)
                        .ownedBy(known.notes().owner());
                startOnDemand(spec, record, asker, reply -> retryElsewhere(spec, asker, reply, replyTo));
            }
        });
    }

    /**
     * Reads a large sleeping child that is likely to come to this node only when it has room, so that it is read once. A claim of this
     * node keeps that room. Meanwhile, its caller looks for it now and then, because another node may take it.
     */
    private void read(String name, Asker asker, Consumer<NodeReply> replyTo, Consumer<@Nullable ChildRecord> then) {
        Reservation room = new Reservation(
                name,
                host.stops().room,
                context.threads().control(),
                claimed,
                () -> context.directory().view().isLikelyHost(NamePart.typeOf(name), name, asker),
                () -> assignments.await(name, replyTo));
        Consumer<NodeReply> failed = reply -> {
            room.endWait();
            room.giveBack();
            replyTo.accept(reply);
        };
        coordinator.read(name, room, failed, record -> {
            room.endWait();
            then.accept(record);
            if (!claims.isOpen(name) || !claimed.contains(name)) {
                room.giveBack();
            }
        });
    }

    /** Gives a child whose first start has failed one more attempt, on another node. Passes any other reply on. */
    private void retryElsewhere(StoredSpec spec, Asker asker, NodeReply first, Consumer<NodeReply> replyTo) {
        ChildFailure failure = first.status() == NodeReply.Status.FAILED ? first.failure() : null;
        if (failure == null
                || FatalError.is(failure)
                || context.lookup().isOutage(failure)
                || !firstNodes.hasAlternative(spec, asker, context.directory().view())) {
            replyTo.accept(first);
        } else {
            coordinator.read(spec.name(), replyTo, tombstone -> startOnDemand(spec, tombstone, asker, replyTo));
        }
    }

    /** Names the node if it can. On a busy node, the child may be asleep again before its caller has looked it up. */
    private void startOnDemand(
            StoredSpec spec, @Nullable ChildRecord tombstone, Asker asker, Consumer<NodeReply> replyTo) {
        coordinator.start(
                spec,
                tombstone,
                StartIds.onDemand(UUID.randomUUID()),
                asker,
                reply -> replyTo.accept(
                        reply.isOk() && host.find(spec.name()) != null
                                ? NodeReply.runsOn(context.directory().self())
                                : reply));
    }

    /** Wakes a child because a schedule or reminder is due soon. Does nothing if the child is no longer asleep. */
    void wakeForRun(String name) {
        if (claimed.contains(name)) {
            return;
        }
        Consumer<NodeReply> nobody = reply -> {};
        records.read(name, nobody, record -> {
            if (record != null && record.phase() == Phase.PASSIVE) {
                resume(record, null, nobody);
            }
        });
    }

    /**
     * Releases a child from quarantine.
     *
     * @param seen the id of the start request that created the quarantined child. If this child is no longer in
     *     quarantine, the request was repeated, and is answered with OK again
     */
    void releaseFromQuarantine(String name, @Nullable UUID seen, Consumer<NodeReply> replyTo) {
        coordinator.read(name, replyTo, record -> {
            if (record != null
                    && record.phase() == Phase.QUARANTINED
                    && (seen == null || record.startId().equals(seen))) {
                resume(record, null, replyTo);
            } else if (record != null && record.live() && record.startId().equals(seen)) {
                replyTo.accept(NodeReply.ok(record.incarnation()));
            } else {
                replyTo.accept(NodeReply.NONE);
            }
        });
    }

    private void resume(ChildRecord record, @Nullable Asker asker, Consumer<NodeReply> replyTo) {
        resume(record, record.spec(), asker, replyTo);
    }

    private void resume(ChildRecord record, StoredSpec spec, @Nullable Asker asker, Consumer<NodeReply> replyTo) {
        ClusterView view = context.directory().view();
        if (view.awaitsBuildOf(asker)) {
            replyTo.accept(NodeReply.RETRY);
            return;
        }
        String node = view.placementOf(spec, asker);
        if (node != null && claims.wakesAtOnce(record)) {
            // one statement instead of two; if the claim fails, the child sleeps on
            String name = record.name(); // the claim must not keep the record in memory
            if (host.stops().room.limits(record)) {
                claimed.add(name);
            }
            Consumer<NodeReply> ended = reply -> {
                claimed.remove(name);
                assignments.tellOfOutage(name, reply);
            };
            CoordinatedRecords.goOn(() -> claims.claimAt(node, record, StartReason.WAKE, ended), ended);
            replyTo.accept(NodeReply.ok(record.incarnation()));
            return;
        }
        ChildRecord resumed = record.withSpec(spec).resumed(node, context.time().epochMillis());
        records.write(record, resumed, Condition.NONE, replyTo, outcome -> {
            if (!outcome.applied()) {
                replyTo.accept(NodeReply.RETRY);
                return;
            }
            if (node != null) {
                claims.claimAt(node, record.name(), resumed.incarnation(), StartReason.WAKE, reply -> {});
            }
            replyTo.accept(NodeReply.ok(record.incarnation()));
        });
    }
}
