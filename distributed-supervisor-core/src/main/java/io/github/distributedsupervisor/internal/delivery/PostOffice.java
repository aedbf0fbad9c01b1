package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.FairSharePolicy;
import io.github.distributedsupervisor.internal.bridge.MessagePolicies;
import io.github.distributedsupervisor.internal.bridge.MessagePolicy;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.calls.Channels;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.Objects;
import java.util.Set;
import org.slf4j.Logger;

/** Puts together the parts that take durable messages from their table to their receivers. */
public final class PostOffice {

    private static final Logger LOG = LogText.logger(PostOffice.class);

    public final MessageParts parts;
    public final MessageSweep sweep;
    public final MessageCounts counts;
    public final WaitingMessages waiting;
    private final MessageDispatcher dispatcher;
    private final Undelivered undelivered;

    public PostOffice(NodeContext context, MessageTable table, Channels channels, ChildHost host, ChildTypes types) {
        this.parts =
                new MessageParts(context, table, host, types, context.threads().ownThread("receivers"));
        this.undelivered = new Undelivered(parts);
        this.dispatcher = new MessageDispatcher(parts, channels, undelivered);
        this.counts = new MessageCounts(parts);
        this.waiting = new WaitingMessages(parts, dispatcher);
        this.sweep = new MessageSweep(parts, dispatcher, counts, waiting);
        table.policies().types().forEach(this::warnIfIneffective);
    }

    private void warnIfIneffective(String key, MessagePolicy.Overrides own) {
        String property = "distributed-supervisor.messages.types." + key;
        Set<String> receivers = parts.types().receivers();
        int most = FairSharePolicy.mostReceivers(parts.context().settings());
        if (receivers.stream().noneMatch(type -> MessagePolicies.names(key, type))) {
            LOG.warn("{} names none of the types that receive durable messages on this node: {}", property, receivers);
        } else if (Objects.requireNonNullElse(own.concurrency(), 0) > most) {
            LOG.warn(
                    "{}.concurrency cannot exceed {}, which is half of distributed-supervisor.child-threads",
                    property,
                    most);
        }
    }

    /** See {@link MessageDispatcher#committed}. A listener on this node needs no message, which saves a switch of threads. */
    void committed(String receiver, boolean creates) {
        if (!sweep.isPaused(MessageTable.typeOf(receiver)) && !parts.host().hintListener(receiver)) {
            dispatcher.committed(receiver, creates);
        }
    }

    /** An operator has changed messages or pauses. */
    void changed() {
        counts.changed();
        sweep.begin();
    }

    /** How many messages for existing children have found none. */
    public long dropped() {
        return undelivered.dropped.sum();
    }
}
