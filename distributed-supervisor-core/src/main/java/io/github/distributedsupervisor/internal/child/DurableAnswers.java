package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.protocol.Reply;
import io.github.distributedsupervisor.internal.state.StateWrites;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.spi.ChildFactory;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the answers of a {@link Durable} child until the state behind them is confirmed. Used on the child's thread only,
 * except where noted.
 */
final class DurableAnswers {

    private static final Logger LOG = LoggerFactory.getLogger(DurableAnswers.class);

    private static final long EARLIER_WRITE_MILLIS = 1_000;

    private final ChildInstance instance;
    private final Stateful<?> child;
    private final MessageCodec codec;
    private final Timer timer;
    private final StateWrites writes = new StateWrites(this::commit);

    private DurableAnswers(ChildInstance instance, Stateful<?> child, MessageCodec codec, Timer timer) {
        this.instance = instance;
        this.child = child;
        this.codec = codec;
        this.timer = timer;
    }

    /** Null when the child is not durable. */
    static @Nullable DurableAnswers of(
            ChildInstance instance, @Nullable ChildFactory factory, MessageCodec codec, Timer timer) {
        Child child = instance.child();
        if (!isDurable(factory == null ? child.getClass() : factory.classOf(child))) {
            return null;
        }
        if (child instanceof Stateful<?> stateful) {
            return new DurableAnswers(instance, stateful, codec, timer);
        }
        throw new IllegalStateException(
                "child '" + instance.process().name() + "' is @Durable, but has no state; implement Stateful");
    }

    private static boolean isDurable(@Nullable Class<?> type) {
        return type != null
                && (type.isAnnotationPresent(Durable.class)
                        || isDurable(type.getSuperclass())
                        || Stream.of(type.getInterfaces()).anyMatch(DurableAnswers::isDurable));
    }

    private CompletableFuture<Checkpoint> commit(byte[] state) {
        try {
            return timer.limit(
                    instance.owner().commit(instance.process(), state),
                    TimeUnit.SECONDS.toMillis(ChildInstance.CHECKPOINT_SECONDS));
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(e); // the supervisor is closed
        }
    }

    /** The same delivery, but its answer leaves only when the state after it is confirmed. */
    Delivery holding(Delivery delivery) {
        return new Delivery(delivery.envelope(), delivery.expiresAtNanos(), reply -> answer(delivery, reply));
    }

    private void answer(Delivery delivery, Reply reply) {
        if (instance.crashed() || reply instanceof Reply.Lost) {
            // an answer that a reentrant child completes after its crash has no state behind it
            delivery.reply(reply instanceof Reply.Answer ? new Reply.Lost("the child has crashed") : reply);
            return;
        }
        try {
            // encoded now, because the thread that sends it must not run code of the application
            Reply ready = reply instanceof Reply.Answer answer
                    ? new Reply.Answer(answer.payload().encoded(codec))
                    : reply;

            save((where, failure) -> delivery.reply(
                    failure == null
                            ? ready
                            : new Reply.Lost("the backups or the store have not confirmed its state: "
                                    + FailureText.summaryOf(failure))));
        } catch (Throwable e) {
            instance.requestEnd(e);
            delivery.reply(Reply.Failed.of(e, true));
        }
    }

    /** Saves the state without waiting. */
    void save() {
        save((where, failure) -> {});
    }

    /** Saves the state ahead of another change of the record. That change does not wait for a store that is down. */
    void saveBefore(Runnable change) {
        try {
            save();
        } catch (Throwable e) {
            instance.requestEnd(e);
            return;
        }
        var unused = timer.within(EARLIER_WRITE_MILLIS, writes.begun()).thenRunAsync(change, Runnable::run);
    }

    /** For a child that terminates itself, the save of its end takes the place of this one. */
    void save(StateWrites.Waiter waiter) {
        Termination ending = instance.termination();
        if (ending == null) {
            write(waiter);
        } else {
            ending.await(waiter);
        }
    }

    private void write(StateWrites.Waiter waiter) {
        writes.save(instance.state().stateOf(child), waiter);
    }

    /** A checkpoint takes its turn among the other writes, so that none of them replaces it. */
    CompletableFuture<Checkpoint> checkpoint() {
        CompletableFuture<Checkpoint> kept = new CompletableFuture<>();
        write((where, failure) -> {
            if (failure == null) {
                kept.complete(where);
            } else {
                kept.completeExceptionally(failure);
            }
        });
        return kept;
    }

    /** Lets the answers leave before the record says that the child has ended. */
    void settle(StopReason reason) {
        try {
            if (reason != StopReason.FENCED && reason != StopReason.SUPERSEDED) {
                instance.confirmed("the state", writes.settled());
            }
        } catch (SupervisorException e) {
            LOG.debug(
                    "child '{}' stops before its state is confirmed",
                    instance.process().name(),
                    e);
        }
        giveUp("the child has stopped");
    }

    /** Can be called on any thread. */
    boolean isSaving() {
        return writes.isUnderWay();
    }

    /** Can be called on any thread. */
    void giveUp(String why) {
        writes.giveUp(new IllegalStateException(why));
    }
}
