package io.github.distributedsupervisor;

import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.turn.hosting.ChildWatch;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;

/** The clock of a node, and its threads that coordinate children, fire timers and renew the lease. */
record Machine(Time clock, List<Executor> threads) implements ChildWatch {

    Machine(Time clock) {
        this(clock, new CopyOnWriteArrayList<>());
    }

    @Override
    public void attach(Executor singleThread) {
        threads.add(singleThread);
    }

    /** Blocks the control thread until {@code end}. */
    void hangControl(CountDownLatch end) {
        Runnable hang = () -> {
            if (Thread.currentThread().getName().contains("-control-")) {
                try {
                    end.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        };
        threads.forEach(thread -> thread.execute(hang));
    }
}
