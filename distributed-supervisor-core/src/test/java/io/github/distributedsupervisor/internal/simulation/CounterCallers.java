package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.internal.bridge.RequestThreads;
import io.github.distributedsupervisor.internal.calls.Caller;
import io.github.distributedsupervisor.internal.calls.Channels;
import io.github.distributedsupervisor.internal.calls.RequestLimit;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.OnceMethod;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.placement.decisions.DirectRules;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Calls the counter from all nodes through their real channels, also from standbys and from both sides of a partition. A thread does not
 * always wait for a result before its next call. As over TCP, a message is never repeated, and a cut only delays it while its receiver is a member.
 */
final class CounterCallers {

    static final long TIMEOUT = 5_000;
    private static final long RESEND = 200;
    private static final int MOST_ROUNDS = 6;
    private static final List<CallReferee.Kind> KINDS = List.of(CallReferee.Kind.values());
    private static final OnceMethod ONCE =
            OnceMethod.allOf(CounterProcess.Calls.class).get("once(long)");

    final CallReferee referee;
    private final Simulation simulation;
    private final Map<SimulatedNode, Channels> channels = new HashMap<>();

    /** A script can hold up messages until this is complete. */
    CompletableFuture<?> arrival = CompletableFuture.completedFuture(true);

    CounterCallers(Simulation simulation) {
        this.simulation = simulation;
        this.referee = new CallReferee(simulation);
    }

    void callAtRandom(long until) {
        simulation.after(simulation.chance(5) ? simulation.between(1_000, 4_000) : simulation.between(0, 500), () -> {
            if (simulation.elapsed() < until) {
                SimulatedNode node = simulation.anyNode();
                for (long i = simulation.between(1, 3); i > 0 && node != null && node.isReady(); i--) {
                    call(node, KINDS.get(simulation.random.nextInt(KINDS.size())), simulation.between(0, 1));
                }
                callAtRandom(until);
            }
        });
    }

    CallReferee.Call call(SimulatedNode node, CallReferee.Kind kind, long thread) {
        CallReferee.Call call = referee.begins(kind, node.process() + "/" + thread);
        Object[] parts = {kind.name().toLowerCase(Locale.ROOT) + "(long)", (long) call.number};
        boolean once = kind == CallReferee.Kind.ONCE;
        OnceMethod method = once || !simulation.uses(Mitigation.PLAIN_CALL_WAITS) ? ONCE : null;
        new Caller(channels.computeIfAbsent(node, this::channelsOf), new UUID(1, node.number()), thread)
                .call(
                        CounterProcess.NAME,
                        Payload.ofCall(parts, Account.CODEC),
                        method,
                        TIMEOUT,
                        (reply, failure) -> referee.ends(
                                call,
                                reply == null ? failure : reply,
                                !once && failure instanceof ChildUnavailableException));
        return call;
    }

    /** Each node that takes children must get an answer, although the network may still be cut. */
    void requireAnswers() {
        List<SimulatedNode> open = simulation.nodes();
        Map<SimulatedNode, CallReferee.Call> calls = new HashMap<>();
        for (int round = 0; ; round++) {
            open.removeIf(node -> !node.isReady()
                    || node.leaving()
                    || (calls.containsKey(node) && calls.get(node).isAnswered()));
            ChildRecord row = simulation.database.recordOf(CounterProcess.NAME);
            if (open.isEmpty() || (row != null && DirectRules.isSuspect(row))) {
                return;
            }
            simulation.referee.check(
                    round < MOST_ROUNDS,
                    () -> "the counter does not answer on " + open + ": " + calls.get(open.get(0)).result + ", " + row);
            open.forEach(node -> calls.put(node, call(node, CallReferee.Kind.READ, 2)));
            long end = simulation.now() + TIMEOUT + RESEND;
            do {
                simulation.runFor(100);
            } while (simulation.now() < end
                    && open.stream().anyMatch(node -> !calls.get(node).isAnswered()));
        }
    }

    /** The next call of each node begins a new session. */
    void forgetRoutes() {
        channels.values().forEach(each -> simulation.nodes().forEach(node -> each.avoid(node.id())));
    }

    private Channels channelsOf(SimulatedNode node) {
        return new Channels(
                node::id,
                AccountCallers.whereaboutsWithRetries(node),
                (to, envelope, replyTo) -> transmit(node, to, envelope, replyTo),
                node.time(),
                node.threads().timer(),
                new Channels.Capacity(1_000, 1_000, SharedSpace.ENDLESS),
                new RequestLimit(RequestThreads.NONE, name -> false));
    }

    private void transmit(SimulatedNode from, String to, Envelope envelope, Consumer<Reply> replyTo) {
        String own = from.id();
        if (to.equals(own)) {
            from.host().deliver(envelope, replyTo);
        } else if (from.over() || !from.hazelcast().sees(to)) {
            replyTo.accept(Reply.Refused.NOT_HERE);
        } else {
            CompletableFuture<Reply> reply = new CompletableFuture<>();
            var unusedReply = reply.thenAccept(replyTo);
            var unused = arrival.thenRun(() -> carry(
                    from,
                    to,
                    host -> host.host()
                            .deliver(weakened(envelope), answer -> carry(host, own, back -> reply.complete(answer)))));
            watch(from, own, to, reply);
        }
    }

    /** Removes what lets the host see through a late or repeated call, if that rule is off. */
    private Envelope weakened(Envelope sent) {
        boolean repeatsPlain = !simulation.uses(Mitigation.PLAIN_CALL_WAITS)
                && !sent.payload().operation().equals("once");
        return simulation.uses(Mitigation.MEANT_FOR_CLAIM) && !repeatsPlain
                ? sent
                : new Envelope(
                        sent.name(),
                        Envelope.Kind.INVOKE,
                        sent.payload(),
                        sent.remainingMillis(),
                        sent.callers(),
                        sent.sender(),
                        sent.session(),
                        sent.sequence(),
                        Map.of());
    }

    private void carry(SimulatedNode from, String to, Consumer<SimulatedNode> message) {
        simulation.after(simulation.network.hop(), () -> {
            SimulatedNode receiver = simulation.nodeOf(to);
            if (receiver != null && simulation.network.passes(from, receiver)) {
                receiver.run(() -> message.accept(receiver));
            } else if (receiver != null && from.hazelcast().sees(to)) {
                from.after(RESEND, () -> carry(from, to, message));
            }
        });
    }

    /** Hazelcast fails a call when one of the two members is gone. */
    private void watch(SimulatedNode from, String own, String to, CompletableFuture<Reply> reply) {
        from.after(RESEND, () -> {
            if (from.over() || !from.id().equals(own) || !from.hazelcast().sees(to)) {
                reply.complete(new Reply.Lost("the member has left"));
            } else if (!reply.isDone()) {
                watch(from, own, to, reply);
            }
        });
    }
}
