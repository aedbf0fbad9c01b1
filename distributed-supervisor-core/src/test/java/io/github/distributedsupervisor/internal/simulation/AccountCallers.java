package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.internal.calls.Finder;
import io.github.distributedsupervisor.internal.calls.RegistryWhereabouts;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.OnceMethod;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import io.github.distributedsupervisor.internal.turn.state.OnceCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls the {@link Account} from random nodes, and repeats each call with its key until it is answered. Some calls are
 * repeated much later too. The pauses let the account sleep and expire.
 */
final class AccountCallers {

    static final String ADD = "add(java.lang.String,long)";
    private static final String CLOSE = "close(java.lang.String)";
    private static final String READ = "read()";
    private static final Map<String, OnceMethod> METHODS = OnceMethod.allOf(Account.class);
    private static final long TIMEOUT = 2_000;

    /** An account sleeps until a reminder that is so far away. */
    private static final long DISTANT = 11_000;

    private static final ChildTypes TYPES = new ChildTypes(
            SimulatedNode.FACTORIES,
            Map.of(
                    CounterProcess.TYPE,
                    ChildSpec.of(CounterProcess.TYPE)
                            .shutdown(Shutdown.infinity())
                            .passivateAfter(Duration.ofSeconds(3)),
                    SimulatedClients.ENTITY_TYPE,
                    ChildSpec.of(SimulatedClients.ENTITY_TYPE)
                            .shutdown(Shutdown.infinity())
                            .passivateAfter(Duration.ofMillis(300))
                            .expireAfter(Duration.ofMillis(2_500))),
            Account.CODEC,
            SizeLimits.NONE,
            SimulatedClients.OFTEN);

    private final Simulation simulation;
    private final List<Object[]> messages = new ArrayList<>();
    private long sessions;
    private int unanswered;

    /** The node from which all calls come; null for random ones. */
    @Nullable
    SimulatedNode onlyAsker;

    AccountCallers(Simulation simulation) {
        this.simulation = simulation;
    }

    void begin(long until) {
        call(until);
        if (simulation.mode == Mode.ROWS) {
            readOften(until);
        }
    }

    /** Makes calls in bursts, so that turns follow each other before they are saved. */
    private void call(long until) {
        long pause = simulation.chance(25) ? simulation.between(3_000, 7_000) : simulation.between(50, 1_500);
        simulation.after(pause, () -> {
            if (simulation.elapsed() < until) {
                for (long i = simulation.between(1, 3); i > 0 && unanswered < 3; i--) {
                    callAtRandom(until - simulation.elapsed());
                }
                call(until);
            }
        });
    }

    /** Reads on each node that has an instance, as a caller on that node would. Nobody repeats a read. */
    private void readOften(long until) {
        simulation.after(simulation.chance(10) ? simulation.between(1_000, 5_000) : simulation.between(20, 250), () -> {
            if (simulation.elapsed() < until) {
                simulation.nodes().stream()
                        .filter(node -> node.running() && node.host().hosts(Account.NAME))
                        .forEach(node -> read(node, reply -> {}));
                readOften(until);
            }
        });
    }

    void read(SimulatedNode host, Consumer<Reply> replyTo) {
        LongConsumer referee = simulation.referee.turns.reads();
        Payload payload = Payload.ofCall(new Object[] {READ}, Account.CODEC);
        Envelope envelope = new Envelope(
                Account.NAME, Envelope.Kind.INVOKE, payload, TIMEOUT, List.of(), "reader", ++sessions, 0, Map.of());
        host.after(
                0,
                () -> host.host().deliver(envelope, reply -> {
                    if (reply instanceof Reply.Answer answer) {
                        referee.accept((Long) answer.payload().value(Account.CODEC));
                    }
                    replyTo.accept(reply);
                }));
    }

    private void callAtRandom(long timeLeft) {
        int luck = simulation.random.nextInt(100);
        if (luck < 15 && !messages.isEmpty()) {
            repeat(simulation.random.nextInt(messages.size()));
        } else if (luck < 30) {
            close();
        } else if (luck < 55) {
            add(luck < 45 ? AccountCalls.CANCEL : AccountCalls.KEEP);
        } else if (luck < 65 && timeLeft > DISTANT) {
            add(DISTANT);
        } else {
            add(luck < 75 ? 0 : simulation.between(1, 1_500));
        }
    }

    void add(long remindAfter) {
        messages.add(new Object[] {ADD, String.valueOf(messages.size()), remindAfter});
        repeat(messages.size() - 1);
    }

    void close() {
        messages.add(new Object[] {CLOSE, String.valueOf(messages.size())});
        repeat(messages.size() - 1);
    }

    void repeat(int key) {
        unanswered++;
        new Call(key).attempt();
    }

    int unanswered() {
        return unanswered;
    }

    private final class Call {
        private final int key;
        private final Object[] message;

        /** False after a loss, until no receipt was found. */
        private boolean creates = true;

        /** Only the first result of the latest attempt counts. */
        private long session;

        Call(int key) {
            this.key = key;
            this.message = messages.get(key);
        }

        void attempt() {
            long own = ++sessions;
            session = own;
            simulation.after(TIMEOUT, () -> again(own, false));
            SimulatedNode asker = onlyAsker != null ? onlyAsker : simulation.anyNode();
            if (asker == null || !asker.isReady()) {
                again(own, creates);
                return;
            }
            var unused = Finder.find(whereabouts(asker, wake -> wake(asker, wake)), Account.NAME, creates)
                    .whenCompleteAsync((found, failure) -> found(own, asker, found), Runnable::run);
        }

        private void found(long own, SimulatedNode asker, Finder.@Nullable Result found) {
            if (own != session) {
                return;
            }
            if (found == null) {
                again(own, creates);
            } else if (found.node() != null) {
                send(own, asker, found.node());
            } else if (found.refusal() != null && found.refusal().startsWith("is quarantined")) {
                end(own);
            } else if (found.exists()) {
                again(own, creates);
            } else {
                foundNoChild(own, asker, found.remains());
            }
        }

        private void foundNoChild(long own, SimulatedNode asker, byte @Nullable [] tombstone) {
            try {
                if (answers(replyIn(tombstone, asker))) {
                    end(own);
                } else {
                    again(own, true);
                }
            } catch (ChildUnavailableException e) {
                again(own, creates); // the database has not told whether there is a receipt
            }
        }

        private @Nullable Reply replyIn(byte @Nullable [] tombstone, SimulatedNode asker) {
            OnceCall call =
                    OnceCall.of(METHODS.get(message[0]), null, message, Map.of(), AccountProcess.RULES, Account.CODEC);
            long now = asker.time().epochMillis();
            return call.replyAfterEnd(tombstone, asker.records().receipts(), Account.NAME, Account.NAME, now);
        }

        private void send(long own, SimulatedNode asker, String host) {
            Payload payload = Payload.ofCall(message, Account.CODEC);
            Envelope envelope = new Envelope(
                    Account.NAME,
                    Envelope.Kind.INVOKE_ONCE,
                    payload,
                    TIMEOUT,
                    List.of(),
                    "key " + key,
                    own,
                    0,
                    Map.of());
            simulation.network.call(
                    asker,
                    host,
                    (receiver, replyTo) -> receiver.host().deliver(envelope, reply -> {
                        answers(reply);
                        replyTo.accept(reply);
                    }),
                    reply -> {
                        if (reply instanceof Reply.Answer) {
                            end(own);
                        } else {
                            again(own, creates && reply instanceof Reply.Refused);
                        }
                    },
                    () -> again(own, false));
        }

        /** Shows a reply to the referee, and returns whether it is the answer. */
        private boolean answers(@Nullable Reply reply) {
            if (reply instanceof Reply.Answer answer) {
                simulation.referee.turns.answered(key, (Long) answer.payload().value(Account.CODEC));
                return true;
            }
            simulation.referee.check(
                    reply == null
                            || reply instanceof Reply.Refused
                            || reply instanceof Reply.Lost
                            || (reply instanceof Reply.Failed failed && failed.crashed()),
                    () -> "the call with key " + key + " has failed: " + reply);
            return false;
        }

        private void end(long own) {
            if (own == session) {
                session = 0;
                unanswered--;
            }
        }

        private void again(long own, boolean mayCreate) {
            if (own == session) {
                session = 0;
                creates = mayCreate;
                simulation.after(simulation.between(10, 500), this::attempt);
            }
        }
    }

    /** For a channel, which searches again after a failure, but takes each reply as final. */
    static RegistryWhereabouts whereaboutsWithRetries(SimulatedNode node) {
        return whereabouts(
                node,
                request -> wake(node, request)
                        .thenComposeAsync(
                                reply -> reply.status() == NodeReply.Status.RETRY
                                        ? CompletableFuture.failedFuture(SimulatedTransport.NO_ANSWER)
                                        : CompletableFuture.completedFuture(reply),
                                Runnable::run));
    }

    private static RegistryWhereabouts whereabouts(
            SimulatedNode node, Function<ChildRequest.Wake, CompletableFuture<NodeReply>> wake) {
        return new RegistryWhereabouts(
                node.directory(),
                node.records(),
                node.host(),
                TYPES,
                node.authority()::isCutOff,
                node.host()::confirmation,
                (name, creates) -> wake.apply(
                        new ChildRequest.Wake(name, creates, node.directory().asker())),
                node.parts().direct()::wake,
                node.authority().shortLeases(),
                node.threads().timer(),
                AccountProcess.RULES.contexts().tenants(),
                Runnable::run);
    }

    private static CompletableFuture<NodeReply> wake(SimulatedNode node, ChildRequest.Wake request) {
        String coordinator = node.directory().coordinatorOf(request.name());
        return coordinator == null
                ? CompletableFuture.failedFuture(SimulatedTransport.NO_ANSWER)
                : node.transport().control(coordinator, request);
    }
}
