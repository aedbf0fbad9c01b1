package io.github.distributedsupervisor.internal.coordinator;

import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts children that do not run: those that sleep, those in quarantine, and those that start with their first
 * message.
 */
public final class Revival {

    private final CoordinatedRecords records;
    private final Coordinator coordinator;
    private final ChildTypes types;
    private final NodeDirectory directory;
    private final Time time;

    public Revival(
            CoordinatedRecords records, Coordinator coordinator, ChildTypes types, NodeDirectory directory, Time time) {
        this.records = records;
        this.coordinator = coordinator;
        this.types = types;
        this.directory = directory;
        this.time = time;
    }

    /**
     * Starts a child for which a message is waiting, if it is asleep or has an on-demand type. Answers NONE when there
     * is no such child.
     *
     * @param known the spec of the child, if the sender knows the on-demand type; used when this node does not know it
     */
    void wake(String name, @Nullable StoredSpec known, Consumer<NodeReply> replyTo) {
        coordinator.read(name, replyTo, record -> {
            if (record != null && record.phase() == Phase.PASSIVE) {
                resume(record, replyTo);
            } else if (record != null && record.live()) {
                replyTo.accept(NodeReply.ok(record.incarnation()));
            } else if (known == null) {
                replyTo.accept(NodeReply.NONE);
            } else {
                coordinator.start(Objects.requireNonNullElse(types.onDemand(name), known), UUID.randomUUID(), replyTo);
            }
        });
    }

    /** Wakes a child because a schedule or reminder is due soon. Does nothing if the child is no longer asleep. */
    void wakeForRun(String name) {
        Consumer<NodeReply> nobody = reply -> {};
        records.read(name, nobody, record -> {
            if (record != null && record.phase() == Phase.PASSIVE) {
                resume(record, nobody);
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
                resume(record, replyTo);
            } else if (record != null && record.live() && record.startId().equals(seen)) {
                replyTo.accept(NodeReply.ok(record.incarnation()));
            } else {
                replyTo.accept(NodeReply.NONE);
            }
        });
    }

    private void resume(ChildRecord record, Consumer<NodeReply> replyTo) {
        String node = directory.view().placementOf(record.spec());
        ChildRecord resumed = record.resumed(node, time.epochMillis());
        records.write(record, resumed, Registry.Condition.NONE, replyTo, outcome -> {
            if (!outcome.applied()) {
                replyTo.accept(NodeReply.RETRY);
                return;
            }
            if (node != null) {
                coordinator.claimAt(node, record.name(), resumed.incarnation(), StartReason.WAKE, reply -> {});
            }
            replyTo.accept(NodeReply.ok(record.incarnation()));
        });
    }
}
