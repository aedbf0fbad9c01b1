package io.github.distributedsupervisor.internal.turn.instance;

import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.rules.InstanceEnd;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Whether and why one instance ends: by a crash, or because the child has asked for it. Any thread. */
public final class Ending {

    private static final Logger LOG = LogText.logger(Ending.class);

    private final String name;
    private final Consumer<VirtualMachineError> fatal;
    private volatile boolean requested;
    private volatile @Nullable Throwable failure;
    private volatile InstanceEnd kind = InstanceEnd.CRASH;
    private volatile Termination termination = Termination.NONE;
    private volatile Heard heard = Heard.ALL;
    private volatile boolean interrupted;
    private volatile @Nullable Throwable unconfirmed;

    private enum Termination {
        NONE,
        /** A crash still takes it back, like the other changes of its turn. */
        REQUESTED,
        /** It was sent to the record, or is about to be. */
        DECIDED
    }

    /** Whose requests to end count. */
    public enum Heard {
        ALL,
        /** The instance was abandoned, and only the method that still runs can finish its work. */
        OWN_THREAD,
        /** The instance is being stopped, so the reason is settled. */
        NOBODY
    }

    public Ending(String name, Consumer<VirtualMachineError> fatal) {
        this.name = name;
        this.fatal = fatal;
    }

    /** Carries out what the child has asked for through its context, unless it is being stopped already. */
    public synchronized void asked(String method, boolean onOwnThread, Runnable request) {
        if (heard == Heard.ALL || (heard == Heard.OWN_THREAD && onOwnThread)) {
            request.run();
        } else {
            LOG.info("child '{}' has called {}() while it was being stopped, which has no effect", name, method);
        }
    }

    /** Never hears more than before. */
    public synchronized void hear(Heard fewer) {
        heard = fewer.compareTo(heard) > 0 ? fewer : heard;
    }

    public void stop() {
        requested = true;
    }

    public void terminate() {
        if (termination == Termination.NONE) {
            termination = Termination.REQUESTED;
        }
        requested = true;
    }

    public void crash(Throwable newFailure) {
        reportIfFatal(newFailure);
        failure = newFailure;
        requested = true;
    }

    public void end(Throwable newFailure, InstanceEnd newKind) {
        kind = newKind;
        crash(newFailure);
    }

    public InstanceEnd kind() {
        return kind;
    }

    /** Lets a durable child continue from its last save, as after the loss of its node, because a call was cut short. */
    public void takeBack() {
        if (!crashed()) {
            crash(new SupervisorException("child '" + name + "' was stopped in the middle of a call"));
        }
    }

    public void decideTermination() {
        termination = Termination.DECIDED;
    }

    public boolean isTerminationDecided() {
        return termination == Termination.DECIDED;
    }

    /** Notes that a stop has interrupted the child. */
    public void interrupted() {
        interrupted = true;
    }

    /** Notes the exception for a change that was not confirmed. */
    public void unconfirmed(Throwable thrown) {
        unconfirmed = thrown;
    }

    public boolean isRequested() {
        return requested;
    }

    public boolean crashed() {
        return failure != null;
    }

    public @Nullable Throwable failure() {
        return failure;
    }

    public boolean wasInterrupted() {
        return interrupted;
    }

    /** Whether a change without confirmation has caused this exception, so that the next instance may succeed. */
    public boolean isUnconfirmed(Throwable thrown) {
        return thrown.equals(unconfirmed);
    }

    /** Whether the child ends for good at its own request. */
    public boolean terminates() {
        return termination == Termination.DECIDED || (termination == Termination.REQUESTED && !crashed());
    }

    public StopReason reason() {
        return terminates() ? StopReason.TERMINATED : crashed() ? StopReason.CRASHED : StopReason.NORMAL;
    }

    public void reportIfFatal(@Nullable Throwable thrown) {
        VirtualMachineError error = FatalError.of(thrown);
        if (error != null) {
            try {
                fatal.accept(error);
            } catch (Throwable e) {
                LOG.debug("the listener for fatal errors failed", e); // does not affect the child
            }
        }
    }
}
