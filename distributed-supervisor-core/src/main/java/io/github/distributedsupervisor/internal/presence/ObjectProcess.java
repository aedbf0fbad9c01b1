package io.github.distributedsupervisor.internal.presence;

import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.hosting.ChildThreads;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.hosting.RecordlessOwner;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.mailbox.Delivery;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import io.github.distributedsupervisor.internal.turn.mailbox.MailboxAlarm;
import io.github.distributedsupervisor.internal.turn.process.ChildProcess;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Runs the calls of one registered object, with the mailbox and the process of a child. It has no record, and needs no lease. */
final class ObjectProcess extends RecordlessOwner {

    private static final Logger LOG = LogText.logger(ObjectProcess.class);
    private static final Shutdown SHUTDOWN = Shutdown.timeout(Shutdown.DEFAULT_TIMEOUT);

    private final String name;
    private final ObjectMaker maker;
    private final Presences.Calls calls;
    private final Mailbox mailbox;
    private @Nullable ChildProcess process;
    private boolean stopped;

    ObjectProcess(String name, ObjectMaker maker, Presences.Calls calls) {
        this.name = name;
        this.maker = maker;
        this.calls = calls;
        ProcessServices services = calls.services();
        this.mailbox =
                new Mailbox(calls.capacity(), calls.space(), new MailboxAlarm(services.timer(), services.time()));
    }

    void start() {
        ProcessServices services = calls.services();
        ChildThreads threads = new ChildThreads(services.executor(), task -> {}, false);
        synchronized (this) {
            if (!stopped) {
                process = new ChildProcess(name, 1, mailbox, services, maker, calls.invoker(), threads);
                process.start(null, SHUTDOWN, this);
            }
        }
    }

    void deliver(Envelope envelope, Consumer<Reply> replyTo) {
        long expiresAt = calls.services().time().nanos() + TimeUnit.MILLISECONDS.toNanos(envelope.remainingMillis());
        mailbox.offer(new Delivery(envelope, expiresAt, replyTo));
    }

    void forget(String sender) {
        mailbox.forget(sender);
    }

    /** Returns the waiting messages to their senders, and ends the streams. */
    void stop(StopReason reason) {
        ChildProcess last;
        synchronized (this) {
            stopped = true;
            last = process;
        }
        mailbox.seal(null);
        if (last != null) {
            var unused = last.stop(reason, false, SHUTDOWN, null)
                    .whenCompleteAsync(
                            (end, failure) -> mailbox.giveUpTakenCall("the registration has ended before the answer"),
                            Runnable::run);
        }
    }

    @Override
    public void started(RunningChild started) {
        started.open();
    }

    /** Only a context that cannot be set gets here. */
    @Override
    public void failedToStart(RunningChild failed, Throwable failure) {
        LOG.error("the registered object '{}' cannot be called", name, failure);
        mailbox.failCalls("cannot be called: " + FailureText.summaryOf(failure));
    }

    /** An error has ended the process. The object is still there. */
    @Override
    public void ended(RunningChild ended, StopReason reason, @Nullable Throwable failure) {
        LOG.warn("a call of the registered object '{}' has failed", name, failure);
        start();
    }

    @Override
    public void abandoned(RunningChild abandoned) {}
}
