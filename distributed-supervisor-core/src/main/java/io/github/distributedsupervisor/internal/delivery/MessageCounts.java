package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.operations.MessageBacklog;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;

/** Counts the durable messages for the meters, and renames or reports those whose type no node has. Used by the sweep, except where noted. */
public final class MessageCounts {

    private static final Logger LOG = LogText.logger(MessageCounts.class);

    /** Counting reads all messages, so it gets at most a twentieth of the time. */
    private static final int PAUSES = 19;

    private static final int MOST_BATCHES = 20;

    private final MessageParts parts;
    private final Set<String> reported = new HashSet<>();

    /** How many messages of each unknown type were due when all of them had a cause. */
    private final Map<String, Long> explained = new ConcurrentHashMap<>();

    private volatile Map<String, MessageBacklog> recent = Map.of();
    private long dueAtMillis = Long.MIN_VALUE;

    MessageCounts(MessageParts parts) {
        this.parts = parts;
    }

    /** Returns the last count of each type that has messages. Any thread. */
    public Map<String, MessageBacklog> recent() {
        return recent;
    }

    void noneLeft() {
        recent = Map.of();
        explained.clear();
    }

    /** An operator may have removed causes. Any thread. */
    void changed() {
        explained.clear();
    }

    MessageTable.Types types(Set<String> paused) {
        Set<String> halted = new HashSet<>(paused);
        Set<String> flowing = new HashSet<>(parts.types().receivers());
        recent.keySet().forEach(type -> (isUnknown(type) ? halted : flowing).add(type));
        flowing.removeAll(halted);
        return new MessageTable.Types(halted, flowing);
    }

    void countIfDue(MessageTable.Types types) {
        Time time = parts.context().time();
        long began = time.millis();
        if (began < dueAtMillis) {
            return;
        }
        try {
            Map<String, MessageBacklog> byType = parts.table().recentBacklog(time.epochMillis(), types);
            recent = Map.copyOf(byType);
            reported.retainAll(byType.keySet());
            explained.keySet().retainAll(byType.keySet());
            byType.forEach((type, backlog) -> successorOf(type)
                    .ifPresentOrElse(name -> rename(type, name), () -> reportIfUnknown(type, backlog)));
        } finally {
            long now = time.millis();
            dueAtMillis =
                    now + Math.max(parts.context().settings().sweepInterval().toMillis() / 2, PAUSES * (now - began));
        }
    }

    private Optional<String> successorOf(String former) {
        return parts.types().known().stream()
                .filter(type -> {
                    DurableListener listener = parts.types().listenerOf(type);
                    return listener != null && listener.names().indexOf(former) > 0;
                })
                .findFirst();
    }

    /** Not while the child of the former name runs, which would then share its events with the new one. */
    private void rename(String former, String name) {
        NodeDirectory directory = parts.context().directory();
        ClusterView view = directory.view();
        if (directory.members().stream().noneMatch(node -> view.hasType(node, former))) {
            inBatches(() ->
                    parts.table().events().rename(former + ":" + DurableListener.ID, name + ":" + DurableListener.ID));
        }
    }

    private boolean isUnknown(String type) {
        ClusterView view = parts.context().directory().view();
        return !parts.types().receivers().contains(type)
                && !view.readyNodes().isEmpty()
                && (parts.types().knows(type) || view.nodesFor(type).isEmpty());
    }

    private void reportIfUnknown(String type, MessageBacklog backlog) {
        if (backlog.due() == 0 || !isUnknown(type)) {
            explained.remove(type);
            return;
        }
        String cause = parts.types().knows(type)
                ? "the child type '" + type + "' is not transactional on node '"
                        + parts.context().directory().localNode().name() + "'"
                : "no node has the child type '" + type + "'";
        if (reported.add(type)) {
            LOG.warn(
                    "{} durable messages wait, because {}. Deploy a version that can receive them, or discard them. If a rollback has undone the renaming of a listener, put that name into a @FormerName on the listener",
                    backlog.due(),
                    cause);
        }
        if (explained.getOrDefault(type, 0L) != backlog.due()
                && inBatches(() -> parts.table().explain(type, cause))) {
            explained.put(type, backlog.due());
        }
    }

    /** Returns whether nothing is left. */
    private static boolean inBatches(BooleanSupplier statement) {
        int batches = 0;
        while (batches < MOST_BATCHES && statement.getAsBoolean()) {
            batches++;
        }
        return batches < MOST_BATCHES;
    }
}
