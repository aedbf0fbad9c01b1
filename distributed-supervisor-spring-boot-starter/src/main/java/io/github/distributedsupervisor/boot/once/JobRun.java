package io.github.distributedsupervisor.boot.once;

import io.github.distributedsupervisor.internal.bridge.CurrentRun;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import io.github.distributedsupervisor.internal.turn.transactions.UnknownCommitException;
import io.github.distributedsupervisor.internal.turn.transactions.WorkInterruptedException;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.support.TaskUtils;
import org.springframework.util.ReflectionUtils;

/** One run of a scheduled method. It is created on the thread of its child, which waits wherever the work is done. */
final class JobRun {

    private static final ThreadLocal<@Nullable JobRun> CURRENT = new ThreadLocal<>();

    private final ScheduledRun due;
    private final Gate<JobRun> gate;
    private final Thread owner = Thread.currentThread();
    private final CurrentRun.Retry retry = CurrentRun.retry();
    private volatile @Nullable Throwable failure;
    private volatile boolean reported;
    private volatile boolean interrupted;
    private volatile boolean withdrawn;

    JobRun(ScheduledRun due, Gate<JobRun> gate) {
        this.due = due;
        this.gate = gate;
    }

    /** Returns the run for which this thread works. */
    static @Nullable JobRun current() {
        return CURRENT.get();
    }

    String name() {
        return due.name();
    }

    /**
     * Calls the method. Its exception goes to the scheduler's handler and is then thrown, as the result of the run.
     *
     * @return false when the method has not begun, and may not begin any more
     */
    boolean execute(JobScheduler scheduler, Runnable method) {
        if (!gate.enter(this)) {
            return false;
        }
        try {
            here(() -> submit(scheduler, () -> callAndKeepFailure(method)));
            Throwable thrown = failure;
            if (!(thrown instanceof VirtualMachineError)) {
                requireFinished();
            }
            if (thrown != null && !withdrawn) {
                ReflectionUtils.rethrowRuntimeException(thrown);
            }
            return !withdrawn;
        } finally {
            gate.leave(this);
        }
    }

    /** Returns when the method has ended. */
    @SuppressWarnings("FutureReturnValueIgnored") // the run itself waits for the task and keeps its exception
    private void submit(JobScheduler scheduler, Runnable method) {
        TaskScheduler unknown = scheduler.unknown();
        if (unknown != null) {
            elsewhere(task -> unknown.schedule(task, unknown.getClock().instant()), method);
            return;
        }
        Runnable handled = TaskUtils.decorateTaskWithErrorHandler(method, scheduler.handler(), true);
        TaskDecorator decorator = scheduler.decorator();
        (decorator == null ? handled : decorator.decorate(handled)).run();
    }

    /** Fails an interrupted run, whose method may have cleared the flag, and returned or thrown any exception. */
    void requireFinished() {
        if (interrupted || retry.follows(null)) {
            throw new UndeclaredThrowableException(new WorkInterruptedException());
        }
    }

    private void callAndKeepFailure(Runnable method) {
        try {
            method.run();
        } catch (RuntimeException | Error e) {
            failure = e;
            if (!reported && !isRepeatedAfter(e)) {
                throw e;
            }
        }
    }

    /** Whether the supervisor has caused this exception, and repeats the run. */
    boolean isRepeatedAfter(Throwable thrown) {
        return interrupted
                || withdrawn
                || thrown instanceof NotCommittedException
                || thrown instanceof UnknownCommitException
                || NestedExceptionUtils.getMostSpecificCause(thrown) instanceof InterruptedException;
    }

    /** Keeps the exception of the method from the scheduler's handler, because another handler has got it. */
    void failureIsReported() {
        reported = true;
    }

    void interrupt() {
        interrupted = true;
        owner.interrupt();
    }

    /**
     * Gives work to an executor and waits until it has ended.
     *
     * @return false when the work has not begun and may not begin any more
     */
    boolean elsewhere(Consumer<Runnable> executor, Runnable work) {
        try {
            if (new Handover(() -> here(work)).await(executor, gate::isOpen)) {
                return true;
            }
        } catch (RejectedExecutionException e) {
            if (gate.isOpen()) {
                throw e;
            }
        }
        withdrawn = true;
        return false;
    }

    private void here(Runnable work) {
        if (CURRENT.get() == this) {
            work.run(); // the executor uses the thread of its caller
            return;
        }
        CURRENT.set(this);
        ScheduledRun.CURRENT.set(due);
        try {
            work.run();
        } finally {
            ScheduledRun.CURRENT.remove();
            CURRENT.remove();
        }
    }
}
