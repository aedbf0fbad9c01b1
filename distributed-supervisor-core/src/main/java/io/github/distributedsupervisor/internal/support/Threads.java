package io.github.distributedsupervisor.internal.support;

import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The threads of a node. */
public interface Threads extends ControlThread {

    /** The control thread if its current task takes so long that nobody should wait for it, otherwise null. */
    @Nullable
    Thread hangingControl();

    default boolean controlHangs() {
        return hangingControl() != null;
    }

    /** Creates a thread for one kind of task. Drops tasks that it gets after the supervisor was closed. */
    Timer ownThread(String role);

    /** Reads many records of the grid at once. A read that takes too long is interrupted. */
    Executor readers();

    /** Calls the store. Rejects a call when all its threads wait for earlier ones. */
    Executor store();

    /** Answers queries about children. Rejects them when too many are waiting. */
    Executor queries();

    /** Compares all children of this node with the records. Separate, because this would delay queries. */
    Executor audits();
}
