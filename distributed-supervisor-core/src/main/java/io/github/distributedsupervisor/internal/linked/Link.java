package io.github.distributedsupervisor.internal.linked;

import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.ChildId;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.OnCrash;
import io.github.distributedsupervisor.PresenceChange.Reason;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisorListener;
import io.github.distributedsupervisor.exception.ChildDeclinedException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.presence.Tracker;
import io.github.distributedsupervisor.internal.records.RestartHistory;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.hosting.Confirmation;
import io.github.distributedsupervisor.internal.turn.hosting.InstanceMaker;
import io.github.distributedsupervisor.internal.turn.hosting.LinkedChildren;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.hosting.RecordlessOwner;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.mailbox.Delivery;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import io.github.distributedsupervisor.internal.turn.mailbox.MailboxAlarm;
import io.github.distributedsupervisor.internal.turn.process.ChildProcess;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** One linked child, with all its restarts. It passes the events of its processes to its group, whose steps alone change its fields. */
final class Link extends RecordlessOwner implements Tracker.Holder {

    private static final Logger LOG = LogText.logger(Link.class);

    /** With the tenant. */
    final String name;

    final ChildSpec spec;
    final OnCrash onCrash;
    final Mailbox mailbox;

    /** Its parent waits for these. */
    final CompletableFuture<@Nullable Void> firstStart = new CompletableFuture<>();

    final CompletableFuture<@Nullable Void> removed = new CompletableFuture<>();

    /** Null while it waits for a start. Any thread may read it. */
    volatile @Nullable RunningChild process;

    /** When its {@code onStart} has returned; null unless it has. */
    @Nullable
    Long openedMillis;

    /** Why its process must stop; null if it need not. */
    @Nullable
    StopReason mustStop;

    /** Why it ends for good; null if it does not. */
    @Nullable
    StopReason end;

    /** The children that restart with it, and must run before it starts. */
    List<Link> after = List.of();

    /** How many back-offs and threads of earlier instances it waits for. */
    int pauses;

    RestartHistory history = RestartHistory.NONE;

    private final LinkedGroup group;
    private final InstanceMaker maker;

    Link(LinkedGroup group, String name, ChildSpec spec, OnCrash onCrash, InstanceMaker maker) {
        this.group = group;
        this.name = name;
        this.spec = spec;
        this.onCrash = onCrash;
        this.maker = maker;
        ProcessServices services = group.parent.services();
        this.mailbox = new Mailbox(
                group.parts.settings().mailboxCapacity(),
                group.parts.space(),
                new MailboxAlarm(services.timer(), services.time()));
    }

    boolean mayStart() {
        return process == null
                && pauses == 0
                && after.stream().allMatch(earlier -> earlier.openedMillis != null || earlier.end != null);
    }

    void start() {
        RunningChild next = new ChildProcess(
                name,
                group.parent.incarnation().getAsLong(),
                mailbox,
                group.parent.services(),
                maker,
                group.parts.invoker(),
                group.parts.threads());
        process = next;
        after = List.of();
        next.start(null, spec.shutdown(), this);
    }

    /** Tells the listeners of an event. */
    void tell(long extraBytes, BiConsumer<SupervisorListener, ChildId> event) {
        ChildId id = new ChildId(name, group.parent.incarnation().getAsLong());
        group.parts.events().dispatch(name, extraBytes, listener -> event.accept(listener, id));
    }

    // ---- the events of its processes

    @Override
    public LinkedChildren.Parent parent() {
        return group.parent;
    }

    /** Only the end of a child that terminates itself gets here, because it can have neither a state nor reminders. */
    @Override
    public CompletableFuture<ChildContext.Checkpoint> save(
            RunningChild of, ChildChange change, Confirmation confirmation) {
        return CompletableFuture.completedFuture(ChildContext.Checkpoint.IN_CLUSTER);
    }

    @Override
    public void started(RunningChild started) {
        group.started(this, started);
    }

    @Override
    public void failedToStart(RunningChild failed, Throwable thrown) {
        ended(failed, thrown instanceof ChildDeclinedException ? StopReason.TERMINATED : StopReason.CRASHED, thrown);
    }

    /** The failure is described here, because the methods of an exception can be user code. */
    @Override
    public void ended(RunningChild ended, StopReason reason, @Nullable Throwable thrown) {
        if (reason == StopReason.CRASHED && firstStart.isDone()) {
            LOG.warn("the linked child '{}' has crashed", EntityName.readable(name), thrown);
        }
        ChildFailure failure = thrown == null
                ? null
                : FailureText.failureOf(
                        thrown,
                        ended.incarnation(),
                        group.parent.services().time().epochMillis());
        group.ended(this, ended, new LinkedGroup.End(reason, thrown, failure, FailureText.bytesOf(thrown)));
    }

    @Override
    public void abandoned(RunningChild abandoned) {
        reportAbandoned();
        group.abandoned(this, abandoned);
    }

    void reportAbandoned() {
        mailbox.giveUpTakenCall("the child ignored its interruption and was abandoned");
        LOG.warn(
                "the linked child '{}' ignored its interruption and was abandoned. Its thread still runs, but it gets"
                        + " no more messages",
                EntityName.readable(name));
        tell(0, (listener, id) -> listener.childAbandoned(id, spec.type()));
    }

    // ---- its registration

    @Override
    public void deliver(Envelope envelope, Consumer<Reply> replyTo) {
        long expiresAt =
                group.parent.services().time().nanos() + TimeUnit.MILLISECONDS.toNanos(envelope.remainingMillis());
        mailbox.offer(new Delivery(envelope, expiresAt, replyTo));
    }

    /** Another instance of the parent has taken the name. If this one is the current one, its restart takes the name back. */
    @Override
    public void ended(Reason reason) {
        if (reason == Reason.REPLACED) {
            group.crashParent(new SupervisorException(
                    "another node has started its linked child '" + EntityName.readable(name) + "' too"));
        }
    }

    @Override
    public void forget(String sender) {
        mailbox.forget(sender);
    }

    @Override
    public boolean endsWithApplication() {
        return false;
    }
}
