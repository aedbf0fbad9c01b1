package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.exception.ChildReplyException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.test.internal.witness.WitnessLog.Event;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Counts its calls, and logs what it does. A process can be paused in the middle of a call or a tick, and the child
 * then finishes it after the pause. This is allowed. To recognize it, the line of a call that took more than 1 ms says
 * when the call began, and the line of a tick that is more than 1 s late says when the tick was due.
 */
@SupervisedChild("counter")
@Durable(false)
public final class CounterChild implements Child, Stateful<CounterChild.Count> {

    /** Adds one. Like the other messages, it is answered with the count. */
    static final Add INCREMENT = new Add(Unit.CALLS);
    /** Adds one and saves the state. */
    static final String COMMIT = "commit";

    static final String COUNT = "count";

    /** In the line of a call: the database has confirmed the count of this line. */
    static final String STORED = "stored";

    // objects, not simple values, so that they pass through the codec
    enum Unit {
        CALLS
    }

    record Add(Unit unit) {}

    record Count(long value, List<Unit> units) {}

    private static final Duration FINE = Duration.ofMillis(20);
    private static final long QUICK_NANOS = 1_000_000;
    private static final long LATE_NANOS = 1_000_000_000;

    private final NodeServices services;
    private @Nullable ChildContext context;
    private long count;
    private long tickDue;

    CounterChild(NodeServices services) {
        this.services = services;
    }

    static String nameOf(int number) {
        return "w-" + number;
    }

    @Override
    public void onStart(ChildContext newContext) {
        context = newContext;
        services.points().reach(FaultPoint.STARTING, newContext.name());
        write(System.nanoTime(), Event.START, "");
        services.writes().begin(newContext.name(), newContext.incarnation());
        Duration tick =
                services.isFine(newContext.name()) ? FINE : services.options().tick();
        tickDue = System.nanoTime() + tick.toNanos();
        newContext.scheduleAtFixedRate(tick, tick, () -> tick(tick));
        services.points().reach(FaultPoint.STARTED, newContext.name());
    }

    private void tick(Duration period) {
        long due = tickDue;
        long now = System.nanoTime();
        tickDue = now + period.toNanos();
        write(now, Event.TICK, now - due > LATE_NANOS ? " due=" + due : "");
    }

    @Override
    public Object onCall(Object message) throws ChildReplyException {
        long began = System.nanoTime();
        String stored = "";
        if (message.equals(INCREMENT)) {
            count++;
        } else if (message.equals(COMMIT)) {
            count++;
            stored = checkpoint() ? " " + STORED : "";
        } else if (!message.equals(COUNT)) {
            throw new ChildReplyException("unknown message " + message);
        }
        long now = System.nanoTime();
        write(now, Event.CALL, stored + (now - began > QUICK_NANOS ? " began=" + began : ""));
        return count;
    }

    /** Returns whether the state is in the store. A checkpoint that nobody confirms fails the call, not the child. */
    private boolean checkpoint() throws ChildReplyException {
        try {
            return here().checkpoint().isStored();
        } catch (SupervisorException e) {
            throw new ChildReplyException("no checkpoint: " + e);
        }
    }

    @Override
    public void onStop(StopReason reason) {
        services.writes().end(here().name(), here().incarnation());
        services.points().reach(FaultPoint.STOPPING, here().name());
        write(System.nanoTime(), Event.STOP, " " + reason);
        services.points().reach(FaultPoint.STOPPED, here().name());
    }

    @Override
    public Count captureState() {
        services.points().reach(FaultPoint.CAPTURING, here().name());
        return new Count(count, List.of(Unit.CALLS));
    }

    @Override
    public void restoreState(Count state) {
        services.points().reach(FaultPoint.RESTORING, FaultPoints.ANY_CHILD);
        count = state.value();
    }

    private ChildContext here() {
        return Objects.requireNonNull(context);
    }

    /** The time must be the one from which the detail was made, because the process can be paused between two readings. */
    private void write(long nanos, Event event, String detail) {
        services.file().write(nanos, here().name(), here().incarnation(), event, count, detail);
    }
}
