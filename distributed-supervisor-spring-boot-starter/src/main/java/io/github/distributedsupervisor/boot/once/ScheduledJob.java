package io.github.distributedsupervisor.boot.once;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.SupervisedChild;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;

/**
 * The child that runs a scheduled method. Each schedule is a reminder that sets itself again after each run. So the
 * cluster knows when the next run is due, and repeats an unfinished run with the same {@code scheduledFor}. An
 * exception of the method is logged, and the next run is at its normal time.
 */
@SupervisedChild(answers = RuntimeException.class)
final class ScheduledJob implements Child {

    /**
     * The due time for a schedule without further runs. Its reminder is kept, so that {@link #begin} does not plan it
     * again.
     */
    private static final Instant NEVER = Instant.ofEpochMilli(Long.MAX_VALUE);

    /** The schedules, by the names of their reminders. */
    private final Map<String, Schedule> schedules = new LinkedHashMap<>();

    private @Nullable ChildContext context;

    ScheduledJob(List<Schedule> schedules) {
        for (Schedule schedule : schedules) {
            String name = schedule.text();
            for (int i = 2; this.schedules.containsKey(name); i++) {
                name = schedule.text() + " #" + i;
            }
            this.schedules.put(name, schedule);
        }
    }

    @Override
    public void onStart(ChildContext started) {
        context = started;
        started.schedule(Duration.ZERO, this::begin);
    }

    /** Removes the reminders of schedules that no longer exist. Plans new and changed schedules, beginning now. */
    private void begin() {
        Set<String> planned = context().reminders().keySet();
        planned.stream().filter(name -> !schedules.containsKey(name)).forEach(context()::cancelReminder);
        schedules.forEach((name, schedule) -> {
            if (!planned.contains(name)) {
                plan(name, schedule, PastRun.none(context().now()));
            }
        });
    }

    private void plan(String name, Schedule schedule, PastRun last) {
        context().remind(name, Objects.requireNonNullElse(schedule.next(last), NEVER));
    }

    @Override
    public void onSchedule(Due due) throws InterruptedException {
        Schedule schedule = schedules.get(due.name());
        if (schedule == null) {
            return; // the schedule was changed or removed
        }
        long begun = System.nanoTime();
        try {
            new ScheduledRun(context().name(), due.scheduledFor(), context().incarnation()).call(schedule::run);
        } catch (RuntimeException e) {
            if (Thread.interrupted() || NestedExceptionUtils.getMostSpecificCause(e) instanceof InterruptedException) {
                throw new InterruptedException(e.getMessage());
            }
            throw e;
        } catch (Error e) {
            if (e instanceof VirtualMachineError && !(e instanceof StackOverflowError)) {
                throw e;
            }
            throw new IllegalStateException(e); // as an answer, which does not crash the child
        } finally {
            Instant ended = due.firedAt().plusNanos(System.nanoTime() - begun);
            plan(due.name(), schedule, new PastRun(due.scheduledFor(), due.firedAt(), ended));
        }
    }

    private ChildContext context() {
        return Objects.requireNonNull(context);
    }
}
