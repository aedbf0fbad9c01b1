package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import java.util.BitSet;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Delivers messages between simulated nodes. Can delay, lose, repeat and reorder them, and cut connections. */
final class SimulatedNetwork {

    private static final int MOST_PROCESSES = 256;
    private static final long SHORT = 1_000;

    private final Simulation simulation;
    private final BitSet cut = new BitSet();
    private @Nullable String slowReceiver;
    private long slowMillis;
    private BiPredicate<SimulatedNode, SimulatedNode> losesLeaseRequests = (from, to) -> false;

    /** Whether no two nodes reach each other, whatever is healed. */
    boolean apart;

    SimulatedNetwork(Simulation simulation) {
        this.simulation = simulation;
    }

    void cut(SimulatedNode from, SimulatedNode to) {
        cut.set(direction(from, to));
    }

    private static int direction(SimulatedNode from, SimulatedNode to) {
        return from.number() * MOST_PROCESSES + to.number();
    }

    /** Delays all messages to a node. */
    void slowDown(SimulatedNode receiver, long millis) {
        slowReceiver = receiver.id();
        slowMillis = millis;
    }

    /** Loses the lease requests from one node to another. The answers to other requests still pass. */
    void loseLeaseRequests(BiPredicate<SimulatedNode, SimulatedNode> which) {
        losesLeaseRequests = which;
    }

    void heal() {
        cut.clear();
        slowReceiver = null;
    }

    boolean isWhole() {
        return cut.isEmpty() && !apart;
    }

    boolean passes(SimulatedNode from, SimulatedNode to) {
        return apart ? from == to : !cut.get(direction(from, to));
    }

    /** Whether messages pass in both directions. */
    boolean connects(SimulatedNode one, SimulatedNode other) {
        return passes(one, other) && passes(other, one);
    }

    /** Returns a random delay for one message. */
    long hop() {
        if (!simulation.calm()) {
            int luck = simulation.random.nextInt(simulation.slow ? 20 : 200);
            if (luck < 6) {
                return simulation.between(5, 300);
            }
            if (luck == 6) {
                return simulation.between(300, 3_500);
            }
        }
        return simulation.random.nextInt(5);
    }

    /** Sends a request or its answer. */
    private void send(SimulatedNode from, String to, Pending pending, Consumer<SimulatedNode> message) {
        deliver(from, to, pending, message);
        if (!simulation.calm() && simulation.chance(3)) {
            deliver(from, to, pending, message);
        }
    }

    private void deliver(SimulatedNode from, String to, Pending pending, Consumer<SimulatedNode> message) {
        if (!simulation.calm() && simulation.chance(2)) {
            return;
        }
        long delay = hop() + (to.equals(slowReceiver) ? slowMillis : 0);
        pending.travelsUntil = Math.max(pending.travelsUntil, simulation.now() + delay);
        simulation.after(delay, () -> {
            SimulatedNode receiver = simulation.nodeOf(to);
            if (receiver != null && passes(from, receiver)) {
                receiver.run(() -> {
                    if (receiver.id().equals(to)) {
                        message.accept(receiver);
                    }
                });
            }
        });
    }

    /** Sends a request that may take long. Fails when no answer can come any more. */
    void ask(SimulatedNode from, String to, NodeRequest request, Consumer<NodeReply> answered, Runnable failed) {
        exchange(
                from,
                to,
                receiver -> request.kind() == NodeRequest.Kind.LEASE && losesLeaseRequests.test(from, receiver),
                (receiver, replyTo) -> receiver.transport().asked(request, replyTo),
                answered,
                failed);
    }

    /** The same for a message to a child, which its receiver handles. */
    void call(
            SimulatedNode from,
            String to,
            BiConsumer<SimulatedNode, Consumer<Reply>> handler,
            Consumer<Reply> answered,
            Runnable failed) {
        exchange(from, to, receiver -> false, handler, answered, failed);
    }

    private <R> void exchange(
            SimulatedNode from,
            String to,
            Predicate<SimulatedNode> isLost,
            BiConsumer<SimulatedNode, Consumer<R>> handler,
            Consumer<R> answered,
            Runnable failed) {
        Pending pending = new Pending();
        String own = from.id();
        send(from, to, pending, receiver -> {
            if (isLost.test(receiver)) {
                return;
            }
            pending.arrived = true;
            handler.accept(receiver, reply -> {
                pending.sent = true;
                send(receiver, own, pending, asker -> pending.end(() -> answered.accept(reply)));
            });
        });
        watch(from, to, pending, failed);
    }

    private void watch(SimulatedNode from, String to, Pending pending, Runnable failed) {
        simulation.after(simulation.between(SHORT / 2, SHORT), () -> {
            if (!pending.over) {
                from.run(() -> {
                    if (mayBeAnswered(from, simulation.nodeOf(to), pending)) {
                        watch(from, to, pending, failed);
                    } else {
                        pending.end(failed);
                    }
                });
            }
        });
    }

    private boolean mayBeAnswered(SimulatedNode from, @Nullable SimulatedNode receiver, Pending pending) {
        return simulation.now() <= pending.travelsUntil
                || (pending.arrived && !pending.sent && receiver != null && connects(from, receiver));
    }

    private static final class Pending {
        private boolean arrived;
        private boolean sent;
        private boolean over;
        private long travelsUntil;

        /** Only the first result counts. */
        void end(Runnable result) {
            if (!over) {
                over = true;
                result.run();
            }
        }
    }
}
