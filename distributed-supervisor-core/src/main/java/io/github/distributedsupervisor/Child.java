package io.github.distributedsupervisor;

import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.ChildReplyException;
import org.jspecify.annotations.Nullable;

/**
 * A supervised child: one object that handles one message at a time.
 *
 * <p>The methods of one instance never run at the same time. They may run on different threads, but each method sees
 * everything that the earlier ones have written, so fields need no synchronization. Methods may block: a child that
 * blocks delays only its own messages.
 *
 * <p><b>Failures.</b> An unchecked exception or an error is a crash: the caller gets a {@link
 * ChildInvocationException}, and the supervisor restarts the child according to its {@link Restart} policy. The
 * next instance handles the messages that are waiting. Some exceptions from a message handler are an answer instead:
 * checked exceptions, {@link ChildReplyException}, and those listed in {@link SupervisedChild#answers}, {@link
 * ChildSpec#answers} or {@link DistributedSupervisorBuilder#answers}. Then the caller, if one waits, gets the exception
 * and the child keeps running. The same applies when an interceptor, such as Spring's method validation, refuses a call.
 */
public interface Child {

    /**
     * Runs at every start, before the first message: at the first start, after a crash and after a move. Keep it short,
     * because messages wait until it returns. The state of a {@link Stateful} child has already been restored.
     *
     * @param context the name, node, timers and checkpoints of this instance; valid until the end of {@link #onStop}
     * @throws Exception when the child cannot start. At the first start, the caller gets a {@link
     *     io.github.distributedsupervisor.exception.ChildStartException}, and the name is free again. Later, this
     *     counts as a crash. A {@link io.github.distributedsupervisor.exception.ChildDeclinedException} means that the
     *     child decided not to run; it is not restarted
     */
    default void onStart(ChildContext context) throws Exception {}

    /**
     * Answers a {@link DistributedSupervisor#call}.
     *
     * @param message the message
     * @return the answer, null or encodable as a message; or a {@link java.util.concurrent.CompletionStage} of it. The
     *     next message is handled when that stage is complete, and no thread is blocked until then. With {@link
     *     SupervisedChild#reentrant} the next message is handled at once
     * @throws Exception a checked exception or {@link ChildReplyException} is an answer; anything else is a crash
     */
    default @Nullable Object onCall(Object message) throws Exception {
        throw new ChildReplyException(getClass().getName() + " does not answer calls of "
                + message.getClass().getName()
                + "; override onCall, or call a method of an interface that it implements");
    }

    /**
     * Handles a {@link DistributedSupervisor#cast}.
     *
     * @param message the message
     * @throws Exception a checked exception or {@link ChildReplyException} is logged; anything else is a crash
     */
    default void onCast(Object message) throws Exception {}

    /**
     * Handles a {@link DistributedSupervisor#send}.
     *
     * @param message the message
     * @throws Exception a checked exception or {@link ChildReplyException} is logged; anything else is a crash
     */
    default void onMessage(Object message) throws Exception {}

    /**
     * Runs when a {@linkplain ChildSpec#schedule schedule} or a {@linkplain ChildContext#remind reminder} is due.
     *
     * <p>When this method returns, the run is recorded as done. If the child or its node crashes before that, the run
     * is repeated with the same {@link Due#scheduledFor}. So check whether the work was already done if it must not
     * happen twice. A run waits while the child does not override this method.
     *
     * @param due what is due
     * @throws InterruptedException when the child had to stop before the run was done; the run is repeated
     * @throws Exception a {@link ChildReplyException} or one that is listed in {@code answers} ends the run. After any
     *     other, the run is retried. In a worker, an unchecked one is also a crash
     */
    default void onSchedule(Due due) throws Exception {
        throw new ChildReplyException(getClass().getName() + " does not handle the schedule or reminder '" + due.name()
                + "'; override onSchedule");
    }

    /**
     * Runs after the last message. Release here what {@link #onStart} acquired. Do not change the state of a {@link
     * Stateful} child here: it has already been captured, so the changes would be lost.
     *
     * <p>This method does not run when {@link #onStart} has failed, when the process is killed, or when the child is
     * stopped with {@link Shutdown#brutalKill()}. An exception is logged; the child stops anyway.
     *
     * @param reason why the child stops
     * @throws Exception is logged
     */
    default void onStop(StopReason reason) throws Exception {}
}
