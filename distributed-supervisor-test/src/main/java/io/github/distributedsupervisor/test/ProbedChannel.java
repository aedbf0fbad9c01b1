package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Brings messages to the mailbox of one child without a cluster, and its answers back, as the channel of a node does. */
final class ProbedChannel implements ProbedTarget {

    private static final Duration NEVER = Duration.ofDays(36_500);

    private final ProbedWorld world;
    private final ProbedLife life;
    /** Null for a child that is alone and not transactional. */
    private final @Nullable ProbedRepeats repeats;

    private long session;
    /** The number of the next message. */
    private long sequence;

    ProbedChannel(ProbedWorld world, ProbedLife life, Class<?> type) {
        this.world = world;
        this.life = life;
        this.repeats =
                world.isShared() || ChildClass.of(type).transactional() ? new ProbedRepeats(world, life, type) : null;
    }

    @Override
    public String name() {
        return life.name();
    }

    @Override
    public Serving serving() {
        return new Serving(life.streams, life.thread::runAll);
    }

    @Override
    public CompletableFuture<@Nullable Object> ask(
            Envelope.Kind kind, Object message, List<Class<?>> declared, Map<String, String> headers) {
        return world.answerOf(name(), declared, replyTo -> deliver(kind, message, headers, replyTo));
    }

    @Override
    public Exception failureOf(Reply reply, List<Class<?>> declared) {
        return world.failureOf(name(), reply, declared);
    }

    @Override
    public @Nullable Object call(Envelope.Kind kind, Object message, List<Class<?>> declared)
            throws ExecutionException {
        CompletableFuture<@Nullable Object> answer = ask(kind, message, declared, Map.of());
        if (!answer.isDone()) {
            throw new IllegalStateException("child '" + name() + "', which is " + life.status()
                    + ", has not answered: use callAsync, then let time pass or complete what it waits for");
        }
        try {
            return answer.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public boolean tell(Envelope.Kind kind, Object message) {
        deliver(kind, message, Map.of(), reply -> {});
        return true;
    }

    void deliver(Envelope.Kind kind, Object message, Map<String, String> headers, Consumer<Reply> replyTo) {
        CurrentChild.requireNoTransaction(name(), false);
        if (!life.record().live()) {
            Reply kept = repeats == null ? null : repeats.receiptOf(kind, message, headers);
            if (kept != null) {
                replyTo.accept(kept);
                return;
            }
            throw new ChildNotFoundException("there is no child '" + name() + "' any more");
        }
        if (life.record().phase() == Phase.QUARANTINED) {
            throw new ChildUnavailableException("child '" + name() + "' is in quarantine");
        }
        if (repeats == null) {
            transmit(kind, message, headers, replyTo);
        } else {
            repeats.send(kind, message, headers, replyTo);
            life.settle();
        }
    }

    void transmit(Envelope.Kind kind, Object message, Map<String, String> headers, Consumer<Reply> replyTo) {
        life.host.answerOfStart = null;
        life.wake();
        Reply answerOfStart = life.host.answerOfStart;
        if (answerOfStart != null && kind.isAnswered()) {
            replyTo.accept(answerOfStart);
            return;
        }
        byte[] encoded = world.codec().encode(message);
        Payload payload = Payload.ofBytes(world.settings().sizeLimits().checkMessage("the message", name(), encoded));
        life.streams.transmit(
                ProbedStreams.NODE,
                new Envelope(
                        name(),
                        kind,
                        payload,
                        NEVER.toMillis(),
                        List.of(),
                        ProbedStreams.NODE,
                        session,
                        sequence++,
                        headers),
                reply -> {
                    if (reply instanceof Reply.Lost) { // as a channel does
                        session++;
                        sequence = 0;
                    }
                    replyTo.accept(reply);
                },
                life.host::deliver);
        life.thread.runAll();
    }

    /** Tells the child that it has durable messages. */
    void hint() {
        transmit(
                Envelope.Kind.INVOKE, new Object[] {MessageContent.HINT}, Map.of(MessageContent.HINT, ""), reply -> {});
        life.awaitRestart();
    }

    /** Sends the messages again that wait for their repetition. */
    void repeat() {
        while (repeats != null && !life.thread.isRunning() && repeats.repeatNext()) {
            life.awaitRestart();
        }
    }

    boolean hasRepetitions() {
        return repeats != null && repeats.hasNext();
    }

    /** Each claim creates a new mailbox, which expects the number 0. */
    void toNewMailbox() {
        sequence = 0;
    }
}
