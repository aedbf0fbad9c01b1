package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.exception.ChildReplyException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.bridge.ChildMailbox;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.micrometer.observation.ObservationRegistry;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.scheduling.support.SimpleTriggerContext;
import org.springframework.util.ReflectionUtils;

/**
 * The runs of one schedule for one instance of a child. The application's scheduler only puts a run into the mailbox,
 * so a busy child does not hold it up. The next run is planned when that one has ended.
 */
final class ChildScheduleRuns {

    private static final Logger LOGGER = LogText.logger(ChildScheduleRuns.class);

    /** Schedulers count in nanoseconds, which overflow after 292 years. */
    private static final Duration NEVER = Duration.ofDays(36_500);

    private final ChildSchedule schedule;
    private final Child child;
    private final ChildMailbox mailbox;
    private final Rhythm rhythm;
    private volatile @Nullable Future<?> planned;
    private volatile boolean stopped;

    /** What the application has configured for its scheduled methods. */
    record Scheduling(ScheduledTaskRegistrar registrar, TaskDecorator decorators) {

        TaskScheduler scheduler() {
            return Objects.requireNonNull(registrar.getScheduler());
        }

        ObservationRegistry observations() {
            return Objects.requireNonNullElse(registrar.getObservationRegistry(), ObservationRegistry.NOOP);
        }
    }

    /** The times of the runs. An instance that replaces another one after a rollback continues with them. */
    private static final class Rhythm {
        private @Nullable SimpleTriggerContext past;

        /** The run that is planned, and has not begun. */
        private @Nullable Instant next;

        private volatile boolean failed;

        /** A method that runs only once sets an instance up, so a new one needs it too, unless that method is the cause. */
        synchronized void beginAgainIfOver(Trigger trigger) {
            if (past != null && !failed && trigger.nextExecution(past) == null) {
                past = null;
            }
        }

        synchronized @Nullable Instant next(Trigger trigger, Clock clock) {
            past = past == null ? new SimpleTriggerContext(clock) : past;
            next = next == null ? trigger.nextExecution(past) : next;
            return next;
        }

        synchronized void ran(Instant due, Instant began) {
            Objects.requireNonNull(past).update(due, began, past.getClock().instant());
            next = null;
        }
    }

    private record Qualified(String getQualifier, Runnable action) implements SchedulingAwareRunnable {

        @Override
        public void run() {
            action.run();
        }
    }

    ChildScheduleRuns(ChildSchedule schedule, Child child, ChildMailbox mailbox) {
        this.schedule = schedule;
        this.child = child;
        this.mailbox = mailbox;
        this.rhythm = mailbox.keptAcrossRollbacks(schedule, new Rhythm());
    }

    void start(Scheduling scheduling) {
        rhythm.beginAgainIfOver(schedule.trigger());
        plan(scheduling);
    }

    synchronized void stop() {
        stopped = true;
        Future<?> next = planned;
        if (next != null) {
            next.cancel(false);
        }
    }

    /** Synchronized, so that a run that ends at once cannot have its successor overwritten. */
    private synchronized void plan(Scheduling scheduling) {
        Clock clock = scheduling.scheduler().getClock();
        Instant due = stopped ? null : rhythm.next(schedule.trigger(), clock);
        if (due == null || due.isAfter(clock.instant().plus(NEVER))) {
            return;
        }
        try {
            planned = scheduling
                    .scheduler()
                    .schedule(new Qualified(schedule.scheduler(), () -> submit(scheduling, due)), due);
        } catch (RejectedExecutionException e) {
            LOGGER.debug("The scheduler has shut down before the child '{}'", mailbox.name(), e);
        }
        if (stopped) {
            stop();
        }
    }

    private void submit(Scheduling scheduling, Instant due) {
        Instant began = scheduling.scheduler().getClock().instant();
        AtomicReference<@Nullable CompletionStage<?>> later = new AtomicReference<>();
        Runnable run = scheduling.decorators().decorate(() -> later.set(invoke(scheduling)));
        ChildMailbox.Task task = current -> {
            if (stopped) {
                return null; // the next instance has its own runs
            }
            try {
                run.run();
            } catch (RuntimeException e) {
                report(scheduling, e);
                rhythm.failed = true;
                tellTurn(e);
            } finally {
                rhythm.ran(due, began); // before the next instance can ask
            }
            CompletionStage<?> work = later.get();
            return work == null
                    ? null
                    : work.handleAsync(
                            (value, failure) -> failure == null || report(scheduling, failure), Runnable::run);
        };
        var unused = mailbox.submit(new MethodTask(schedule.method(), task))
                .whenCompleteAsync(
                        (done, failure) -> {
                            if (failure != null && !(failure instanceof ChildUnavailableException)) {
                                LOGGER.warn("A run of {} is skipped: {}", describe(), failure.getMessage());
                            }
                            planAfter(scheduling, due, began);
                        },
                        Runnable::run);
    }

    private synchronized void planAfter(Scheduling scheduling, Instant due, Instant began) {
        if (!stopped) {
            rhythm.ran(due, began);
            plan(scheduling);
        }
    }

    /** The exception of a scheduled method is no crash, but a rollback of its turn must still take place. */
    private void tellTurn(RuntimeException failure) {
        if (failure instanceof RetryLaterException) {
            throw failure;
        }
        ChildClass type = ChildClass.of(AopProxyUtils.ultimateTargetClass(child));
        if (type.transactional() || type.entity()) {
            ChildReplyException answer = new ChildReplyException("the run of " + describe() + " has failed");
            answer.initCause(failure);
            throw answer;
        }
    }

    private @Nullable CompletionStage<?> invoke(Scheduling scheduling) {
        Method method = schedule.method();
        if (!ChildInvocations.endsLater(method)) {
            Method invocable = AopUtils.selectInvocableMethod(method, child.getClass());
            new ScheduledMethodRunnable(child, invocable, schedule.scheduler(), scheduling::observations).run();
            return null;
        }
        try {
            return ChildInvocations.invoke(child, method, new Object[0], value -> {});
        } catch (Exception e) {
            ReflectionUtils.rethrowRuntimeException(e);
            return null;
        }
    }

    /** Throws the failure again in a task of the scheduler, whose error handler cannot be reached in another way. */
    private boolean report(Scheduling scheduling, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        TaskScheduler scheduler = scheduling.scheduler();
        try {
            var unused = scheduler.schedule(
                    new Qualified(schedule.scheduler(), () -> ReflectionUtils.rethrowRuntimeException(cause)),
                    scheduler.getClock().instant());
        } catch (RejectedExecutionException e) {
            LOGGER.error("A run of {} has failed", describe(), cause);
        }
        return true;
    }

    private String describe() {
        return schedule.method().getName() + " of the child '" + mailbox.name() + "'";
    }
}
