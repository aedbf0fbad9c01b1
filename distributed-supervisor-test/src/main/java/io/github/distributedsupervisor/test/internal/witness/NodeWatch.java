package io.github.distributedsupervisor.test.internal.witness;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.internal.bridge.Transaction;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.hosting.ChildWatch;
import io.github.distributedsupervisor.internal.turn.hosting.InstanceMaker;
import io.github.distributedsupervisor.spi.ChildFactory;
import io.github.distributedsupervisor.test.internal.transactions.CommitFaults;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Observes and controls the children of one node. Records their instances in the {@link LifeLog}, and can pause or kill
 * them.
 */
public final class NodeWatch implements ChildWatch {

    private enum Mode {
        RUNNING,
        PAUSED,
        DEAD
    }

    private record Turn(Executor executor, Runnable task) {}

    private final LifeLog log;
    private final int node;
    private final LostAnswers lostAnswers;
    private final CommitFaults commitFaults;
    private final Object lock = new Object();
    private final Queue<Turn> waiting = new ArrayDeque<>();
    private final List<Executor> singleThreads = new ArrayList<>();
    private Mode mode = Mode.RUNNING;
    private boolean buried;
    private volatile long clockWrongMillis;
    private int turns;

    /** Creates a watch for a running node. */
    public NodeWatch(LifeLog log, int node, LostAnswers lostAnswers, CommitFaults commitFaults) {
        this.commitFaults = commitFaults;
        this.lostAnswers = lostAnswers;
        this.log = log;
        this.node = node;
    }

    @Override
    public InstanceMaker watch(String name, long incarnation, InstanceMaker maker) {
        ChildFactory factory = maker.factory();
        if (factory != null && factory.actsOnlyInRuns()) {
            log.mayOverlapWhileApart(name);
        }
        Map<Child, Integer> lives = Collections.synchronizedMap(new IdentityHashMap<>());
        return new InstanceMaker() {
            @Override
            public Child make() throws Exception {
                int life = begin(name, incarnation);
                try {
                    Child child = maker.make();
                    lives.put(child, life);
                    ChildClass traits = ChildClass.of(factory == null ? child.getClass() : factory.classOf(child));
                    if (traits.fastFailover() || traits.entity()) {
                        log.mayOverlapWhileApart(name);
                    }
                    return child;
                } catch (Throwable e) {
                    log.ended(life);
                    throw e;
                }
            }

            @Override
            public void continuedAs(long newIncarnation) {
                lives.values().forEach(life -> log.adopted(life, newIncarnation));
            }

            @Override
            public String type() {
                return maker.type();
            }

            @Override
            public boolean losesAnswer() {
                return lostAnswers.take(name);
            }

            @Override
            public Transaction watch(Transaction begun) {
                return commitFaults.applyTo(name, begun);
            }

            @Override
            public Set<String> answers() {
                return maker.answers();
            }

            @Override
            public @Nullable ChildFactory factory() {
                return maker.factory();
            }

            @Override
            public void dispose(Child child) {
                try {
                    maker.dispose(child);
                } finally {
                    Integer life = lives.remove(child);
                    if (life != null) {
                        log.ended(life);
                    }
                }
            }
        };
    }

    /** Records a new instance. If the node was killed, the instance ends at once. */
    private int begin(String name, long incarnation) {
        synchronized (lock) {
            int life = log.began(name, incarnation, node);
            if (mode == Mode.DEAD) {
                log.ended(life);
            }
            return life;
        }
    }

    /** Shifts the clock of the node. */
    public void clockIsWrongBy(Duration wrong) {
        clockWrongMillis = wrong.toMillis();
    }

    @Override
    public Time clock() {
        return new Time() {
            @Override
            public long epochMillis() {
                return SYSTEM.epochMillis() + clockWrongMillis;
            }

            @Override
            public long nanos() {
                return SYSTEM.nanos();
            }
        };
    }

    @Override
    public void attach(Executor singleThread) {
        synchronized (lock) {
            singleThreads.add(singleThread);
        }
    }

    @Override
    public Executor hold(Executor children) {
        return task -> {
            synchronized (lock) {
                if (mode == Mode.RUNNING) {
                    children.execute(() -> run(new Turn(children, task)));
                } else if (mode == Mode.PAUSED) {
                    waiting.add(new Turn(children, task));
                }
            }
        };
    }

    private void run(Turn turn) {
        synchronized (lock) {
            if (mode != Mode.RUNNING) {
                waiting.add(turn);
                return;
            }
            turns++;
        }
        try {
            turn.task().run();
        } finally {
            synchronized (lock) {
                turns--;
                lock.notifyAll();
            }
        }
    }

    /**
     * Pauses the children and the internal threads of the supervisor. Waits until the children have finished what they
     * are doing, but not longer than the given time.
     */
    public void pause(Duration patience) throws InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        synchronized (lock) {
            mode = Mode.PAUSED;
            holdSingleThreads();
            long left = deadline - System.nanoTime();
            while (turns > 0 && left > 0) {
                lock.wait(1 + left / 1_000_000);
                left = deadline - System.nanoTime();
            }
        }
    }

    /** Lets the children and the internal threads continue. */
    public void resume() {
        List<Turn> held;
        synchronized (lock) {
            mode = Mode.RUNNING;
            held = new ArrayList<>(waiting);
            waiting.clear();
            lock.notifyAll();
        }
        held.forEach(turn -> turn.executor().execute(() -> run(turn)));
    }

    private void holdSingleThreads() {
        for (Executor thread : singleThreads) {
            try {
                thread.execute(this::waitWhileHeld);
            } catch (RejectedExecutionException e) {
                // the test has closed the supervisor, so the thread has ended
            }
        }
    }

    private void waitWhileHeld() {
        synchronized (lock) {
            while (mode == Mode.PAUSED || mode == Mode.DEAD && !buried) {
                try {
                    lock.wait();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return; // the supervisor is closed
                }
            }
        }
    }

    /** Lets the children and the internal threads start nothing more, and records that all instances have ended. */
    public void kill() {
        synchronized (lock) {
            mode = Mode.DEAD;
            waiting.clear();
            holdSingleThreads();
            log.died(node);
        }
    }

    /** Lets the internal threads of a killed node end. */
    public void end() {
        synchronized (lock) {
            buried = true;
            lock.notifyAll();
        }
    }
}
