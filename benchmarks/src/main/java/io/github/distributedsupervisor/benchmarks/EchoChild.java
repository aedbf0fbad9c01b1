package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisedChild;
import java.util.concurrent.atomic.AtomicInteger;

/** Returns each message to its sender. */
@SupervisedChild("echo")
public class EchoChild implements Child {

    /** How many children of this class run in this process. */
    static final AtomicInteger RUNNING = new AtomicInteger();

    @Override
    public void onStart(ChildContext context) {
        RUNNING.incrementAndGet();
    }

    @Override
    public void onStop(StopReason reason) {
        RUNNING.decrementAndGet();
    }

    @Override
    public Object onCall(Object message) {
        return message;
    }
}
