package io.github.distributedsupervisor.internal.turn.work;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.internal.calls.content.ChildMethods;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import org.jspecify.annotations.Nullable;

/** Calls the method that a message names. Streams and calls that can be cancelled need more than the call itself. */
public interface Invoker {

    Invoker PLAIN =
            (envelope, call, child, work) -> ChildMethods.of(child.getClass()).invoke(child, call);

    /** Returns the answer, or a stage for it. Runs on the child's thread. */
    @Nullable
    Object invoke(Envelope envelope, Object call, Child child, BackgroundWork work) throws Throwable;
}
