package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.support.Timer;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The calls of one listener's method that run now. It interrupts them, and remembers why. Any thread. */
final class RunningMethods {

    /** Why the library has interrupted a call. */
    enum Interruption {
        NONE,
        STOP,
        TIMEOUT
    }

    private static final Duration REPEAT = Duration.ofSeconds(2);

    private final ListenerParts parts;

    // guarded by this object; the oldest call comes first
    private final Set<Call> calls = new LinkedHashSet<>();
    private int lastNumber;
    private boolean closed;

    RunningMethods(ListenerParts parts) {
        this.parts = parts;
    }

    /** One call, on the thread that has entered it. */
    final class Call {
        final int number;
        final Thread thread = Thread.currentThread();
        final long beganNanos = parts.time().nanos();
        private Timer.Task limit = () -> {};
        private volatile Interruption interruption = Interruption.NONE;

        private Call(int number) {
            this.number = number;
        }

        Interruption interruption() {
            return interruption;
        }
    }

    /** Begins a call on this thread. Returns null when the listener is stopping. */
    synchronized @Nullable Call enter() {
        if (closed) {
            return null;
        }
        lastNumber = Math.max(1, lastNumber + 1);
        Call call = new Call(lastNumber);
        calls.add(call);
        Duration timeout = parts.type().timeout();
        if (timeout != null) {
            timeOutAfter(timeout, call);
        }
        return call;
    }

    /** Interrupts a call from that time on, again and again, because its loop may catch each failure. */
    private synchronized void timeOutAfter(Duration delay, Call call) {
        if (calls.contains(call)) {
            call.limit = parts.services().timer().after(delay.toMillis(), () -> {
                interrupt(call, Interruption.TIMEOUT);
                timeOutAfter(REPEAT, call);
            });
        }
    }

    /** Ends a call, so that no interruption reaches the next work of its thread. */
    synchronized void leave(Call call) {
        calls.remove(call);
        call.limit.cancel();
        Thread.interrupted();
    }

    private synchronized void interrupt(Call call, Interruption why) {
        if (calls.contains(call)) {
            call.interruption = call.interruption == Interruption.NONE ? why : call.interruption;
            call.thread.interrupt();
        }
    }

    /** Lets no further call begin. */
    synchronized void close() {
        closed = true;
    }

    synchronized boolean isClosed() {
        return closed;
    }

    synchronized void interruptAll() {
        close();
        calls.forEach(call -> interrupt(call, Interruption.STOP));
    }

    /** Returns what interrupts the calls that run now, and no later one. */
    synchronized Runnable interruptionOfCurrent() {
        List<Call> current = List.copyOf(calls);
        return () -> current.forEach(call -> interrupt(call, Interruption.STOP));
    }

    synchronized Optional<Call> oldest() {
        return calls.stream().findFirst();
    }
}
