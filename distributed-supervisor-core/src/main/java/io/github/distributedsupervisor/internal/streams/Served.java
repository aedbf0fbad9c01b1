package io.github.distributedsupervisor.internal.streams;

import io.github.distributedsupervisor.exception.ChildReplyException;
import io.github.distributedsupervisor.internal.turn.work.Invoker;

/** A stream or a call that can be cancelled, on the node of its child. It exists from the arrival of its message. */
sealed interface Served extends Invoker permits ServedCall, ServedStream {

    /** The caller no longer waits. Any thread; runs no code of the application. */
    void cancel();

    /** Ends a method without crashing its child. */
    static ChildReplyException cancelled() {
        return new ChildReplyException("the caller has cancelled the call");
    }
}
