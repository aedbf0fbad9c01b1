package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.ChildContext.Timer;
import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.Consumption;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Schedule;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.support.Settings;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The {@link ChildContext} of a child process. */
final class ProcessContext implements ChildContext {

    /** Limits the size of a record, which contains all reminders of its child. */
    private static final int MOST_REMINDERS = 10_000;

    private final ChildProcess process;
    private final ProcessServices services;
    private final ChildTimers timers;

    ProcessContext(ChildProcess process, ProcessServices services, ChildTimers timers) {
        this.process = process;
        this.services = services;
        this.timers = timers;
    }

    @Override
    public String name() {
        return process.name();
    }

    @Override
    public long incarnation() {
        return process.incarnation();
    }

    @Override
    public ChildRef self() {
        return services.refs().apply(name());
    }

    @Override
    public SupervisorNode node() {
        return services.node().get();
    }

    @Override
    public DistributedSupervisor supervisor() {
        return services.supervisor().get();
    }

    @Override
    public Instant now() {
        return Instant.ofEpochMilli(services.time().epochMillis());
    }

    @Override
    public Timer schedule(Duration delay, Runnable action) {
        return timers.once(notNegative(delay), action);
    }

    @Override
    public Timer scheduleAtFixedRate(Duration initialDelay, Duration period, Runnable action) {
        return timers.repeatedly(notNegative(initialDelay), Settings.positive("period", period), action);
    }

    @Override
    public void remind(String name, Duration delay) {
        remind(name, now().plus(notNegative(delay)));
    }

    @Override
    public void remind(String name, Instant due) {
        Map<String, Long> present = planned();
        if (present.size() >= MOST_REMINDERS && !present.containsKey(name)) {
            throw new IllegalStateException("child '" + name() + "' already has " + MOST_REMINDERS
                    + " reminders; cancel some, or spread them over several children");
        }
        plan(Schedule.checkName(name), due.toEpochMilli());
    }

    @Override
    public boolean cancelReminder(String name) {
        boolean present = planned().containsKey(name);
        if (present) {
            plan(name, null);
        }
        return present;
    }

    @Override
    public Map<String, Instant> reminders() {
        Map<String, Instant> reminders = new TreeMap<>();
        planned().forEach((name, due) -> reminders.put(name, Instant.ofEpochMilli(due)));
        return Collections.unmodifiableMap(reminders);
    }

    @Override
    public <T> Consumption consume(
            Flow.Publisher<T> source, Consumer<? super T> onNext, Consumer<Throwable> onError, Runnable onComplete) {
        requireOwnThread("consume");
        return Consuming.begin(process.instance(), source, new Consuming.Handlers<>(onNext, onError, onComplete));
    }

    @Override
    public <T> Consumption consume(
            CompletionStage<T> source, Consumer<? super T> onResult, Consumer<Throwable> onError) {
        return consume(Consuming.publisherOf(source), onResult, onError, () -> {});
    }

    @Override
    public Checkpoint checkpoint() {
        requireOwnThread("checkpoint");
        return process.instance().checkpoint();
    }

    private Map<String, Long> planned() {
        return process.instance().owner().reminders(process);
    }

    /** Sets a reminder, or cancels it when {@code due} is null, and waits for the confirmation. */
    private void plan(String reminder, @Nullable Long due) {
        requireOwnThread(due == null ? "cancelReminder" : "remind");
        ChildInstance instance = process.instance();
        instance.reminderChanges++;
        if (!instance.runs.remindAgain(reminder, due)) {
            instance.confirmed("reminder '" + reminder + "'", instance.owner().remind(process, reminder, due));
        }
    }

    private void requireOwnThread(String method) {
        if (!process.isOwnThread()) {
            throw new IllegalStateException(
                    "call " + method + " only from the child's own methods and timers; child '" + name()
                            + "' was called by thread " + Thread.currentThread().getName());
        }
    }

    @Override
    public void terminate() {
        process.instance().requestTermination();
        process.order(() -> {});
    }

    @Override
    public void stop() {
        process.requestEnd(null);
    }

    @Override
    public void stopAbnormally(String reason) {
        process.requestEnd(new SupervisorException("child '" + name() + "' stopped itself: " + reason));
    }

    private static Duration notNegative(Duration delay) {
        if (delay.isNegative()) {
            throw new IllegalArgumentException("delay must not be negative, but is " + delay);
        }
        return delay;
    }
}
