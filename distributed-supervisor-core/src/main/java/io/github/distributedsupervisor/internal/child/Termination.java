package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.protocol.Reply;
import io.github.distributedsupervisor.internal.state.StateWrites;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The end that a child has asked for with {@code context.terminate()}. Its last answers wait until the record says so.
 * Otherwise the child could come back after the loss of its node, although its caller was told that it has ended. Used
 * on the child's thread only.
 */
final class Termination {

    private static final Logger LOG = LoggerFactory.getLogger(Termination.class);

    /** The time that a reentrant child gets for its other open answers, such as those to long polls. */
    private static final Duration OTHER_ANSWERS = Duration.ofSeconds(1);

    private final ChildInstance instance;

    /** The call that has asked for it, if its answer comes later. */
    private @Nullable Delivery asker;

    private final List<StateWrites.Waiter> waiters = new ArrayList<>();
    private volatile Stage stage = Stage.REQUESTED;

    private enum Stage {
        /** A crash still takes it back, like the other changes of its message. */
        REQUESTED,
        /** The call or run that has asked for it is complete. */
        ANSWERED,
        /** It was sent to the record, or is about to be. */
        DECIDED
    }

    Termination(ChildInstance instance) {
        this.instance = instance;
    }

    /** Can be called on any thread. */
    boolean isDecided() {
        return stage == Stage.DECIDED;
    }

    void hold(Delivery delivery, Reply reply) {
        await((where, failure) ->
                delivery.reply(failure == null ? reply : new Reply.Lost("the end of the child was not confirmed")));
    }

    void whenRecorded(Runnable action) {
        await((where, failure) -> {
            if (failure == null) {
                action.run();
            }
        });
    }

    void await(StateWrites.Waiter waiter) {
        waiters.add(waiter);
        if (stage == Stage.REQUESTED && (asker == null || !instance.messages().awaits(asker))) {
            stage = Stage.ANSWERED;
            if (instance.messages().awaitsAnswer()) {
                instance.process()
                        .after(OTHER_ANSWERS, () -> instance.process().order(instance.messages()::giveUpAnswers));
            }
        }
    }

    void askedBy(Delivery delivery) {
        asker = delivery;
    }

    boolean isAnswered() {
        return stage != Stage.REQUESTED;
    }

    /** Writes the end into the record, together with the receipts that the tombstone will keep. */
    void record(@Nullable DurableAnswers durable, boolean mayWait) {
        stage = Stage.DECIDED;
        if (durable != null) {
            durable.settle(
                    mayWait ? StopReason.TERMINATED : StopReason.FENCED); // no earlier state may follow this write
        }
        CompletableFuture<Checkpoint> written = instance.owner()
                .terminating(instance.process(), instance.state().onlyReceipts());
        try {
            if (mayWait) {
                release(instance.confirmed("the end", written), null);
            }
        } catch (SupervisorException e) {
            LOG.debug(
                    "child '{}' stops before its end is confirmed",
                    instance.process().name(),
                    e);
        } finally {
            written.cancel(false);
        }
    }

    void giveUp() {
        release(null, new IllegalStateException("the child has stopped"));
    }

    private void release(@Nullable Checkpoint where, @Nullable Throwable failure) {
        waiters.forEach(waiter -> waiter.accept(where, failure));
        waiters.clear();
    }
}
