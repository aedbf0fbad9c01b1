package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.UnknownChildTypeException;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import io.github.distributedsupervisor.internal.cluster.ClientMember;
import io.github.distributedsupervisor.internal.delivery.SendingNode;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.turn.hosting.Observing;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a client send durable messages with only the database. Once it has joined, it also hints their
 * receivers. Until then, the nodes find them at their next sweep.
 *
 * @param knownOnNodes tells whether a node has a type, and joins the cluster for that
 * @param joined the sender of its member; empty while it has not joined
 */
record ClientSender(
        NodePlan plan,
        ClientMember member,
        ChildTypes types,
        MessageTable table,
        Time time,
        Predicate<String> knownOnNodes,
        Supplier<Optional<SendingNode>> joined)
        implements SendingNode {

    @Override
    public CallerContexts contexts() {
        return plan.calls().contexts();
    }

    @Override
    public @Nullable Observing observing() {
        return plan.observing();
    }

    @Override
    public Settings settings() {
        return plan.settings();
    }

    @Override
    public @Nullable HostedChild find(String child) {
        return null;
    }

    @Override
    public boolean isKnownElsewhere(String type) {
        try {
            return knownOnNodes.test(type);
        } catch (NodeUnavailableException e) {
            throw new UnknownChildTypeException(
                    type,
                    "nothing was sent to the child type '" + type + "': this client knows only " + types.known()
                            + ", and " + e.getMessage());
        }
    }

    @Override
    public Runnable sending(MessageTable.NewMessage message, boolean creates) {
        return joined.get().map(node -> node.sending(message, creates)).orElse(() -> {});
    }
}
