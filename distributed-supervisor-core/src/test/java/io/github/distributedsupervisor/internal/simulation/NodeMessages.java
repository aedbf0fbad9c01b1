package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.RequestThreads;
import io.github.distributedsupervisor.internal.calls.Channels;
import io.github.distributedsupervisor.internal.calls.RequestLimit;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.cluster.MemberListener;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.delivery.MessageSender;
import io.github.distributedsupervisor.internal.delivery.PostOffice;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.records.rows.MemoryRows;
import io.github.distributedsupervisor.internal.simulation.SimulatedMessages.Rule;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** The real sender, hints and channels of one node. Does nothing in a simulation without durable messages. */
final class NodeMessages implements MemberListener {

    /** A hint asks only whether the type is known, and starts on demand. */
    private static final ChildTypes TYPES = new ChildTypes(
            Map.of(SimulatedClients.ENTITY_TYPE, arguments -> {
                throw new UnsupportedOperationException();
            }),
            Map.of(SimulatedClients.ENTITY_TYPE, ChildSpec.of(SimulatedClients.ENTITY_TYPE)),
            Account.CODEC,
            SizeLimits.NONE,
            SimulatedClients.OFTEN);

    private final SimulatedNode node;
    private final Simulation simulation;
    private final SimulatedMessages messages;
    private Channels channels;
    private PostOffice office;
    private AccountMessages account;

    NodeMessages(SimulatedNode node, Simulation simulation) {
        this.node = node;
        this.simulation = simulation;
        this.messages = simulation.messages;
    }

    /** Called when the other parts of the node exist. */
    void assemble(NodeContext context, MemoryRows.Access connection) {
        if (messages == null) {
            return;
        }
        MessageTable table = new SimulatedMessageTable(simulation, messages, connection);
        channels = new Channels(
                node::id,
                AccountCallers.whereaboutsWithRetries(node),
                this::transmit,
                node.time(),
                node.threads().timer(),
                new Channels.Capacity(100, 100, new SharedSpace(1_000_000)),
                new RequestLimit(RequestThreads.NONE, name -> false));
        office = new PostOffice(context, table, channels, node.host(), TYPES);
        node.links.follow(office);
        MessageSender.Parts parts = new MessageSender.Parts(
                context,
                TYPES,
                node.host(),
                new TenantScope(TYPES, AccountProcess.RULES.contexts()),
                null,
                table,
                office,
                null);
        account = new MessageSender(parts, Duration.ZERO)
                .to(SimulatedClients.ENTITY_TYPE, "account", AccountMessages.class);
    }

    /** Sends a message in the current transaction. Returns false when the node cannot reach the database. */
    boolean send() {
        try {
            sendOrThrow();
            return true;
        } catch (CompletionException e) {
            return false;
        }
    }

    /** Returns the number of the message. */
    int sendOrThrow() {
        int number = messages.referee.inserts(messages.current());
        simulation.trace(node, "sends message", number);
        account.receive(number);
        return number;
    }

    /** The network reports most losses. Some hints vanish instead, and stay open until their time is over. */
    private void transmit(String to, Envelope hint, Consumer<Reply> replyTo) {
        simulation.trace(node, "hints", to, hint.headers());
        if (to.equals(node.id())) {
            node.host().deliver(hint, replyTo);
        } else if (node.over() || !node.hazelcast().sees(to)) {
            replyTo.accept(Reply.Refused.NOT_HERE);
        } else if (!simulation.calm() && simulation.chance(3)) {
            messages.countLostHint();
        } else {
            simulation.network.call(
                    node,
                    to,
                    (receiver, reply) -> receiver.host().deliver(hint, reply),
                    replyTo,
                    () -> replyTo.accept(new Reply.Lost("no answer")));
        }
    }

    void sweep() {
        if (messages != null && messages.uses(Rule.SWEEP)) {
            office.sweep.begin();
        }
    }

    @Override
    public void emptied(String member) {
        if (messages != null) {
            channels.avoid(member);
        }
    }
}
