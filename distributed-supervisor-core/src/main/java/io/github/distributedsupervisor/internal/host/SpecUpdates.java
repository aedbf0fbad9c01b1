package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.decisions.SpecChanges;
import io.github.distributedsupervisor.internal.protocol.NodeReply;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.ControlThread;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Gives children of this node another spec. Control thread only. */
public final class SpecUpdates {

    private final ChildHost host;
    private final ControlThread threads;
    private final Time time;
    private volatile StartCheck check = record -> null;

    /** Has a say before a claimed child starts. */
    public interface StartCheck {
        /** Completes with a spec if the child needs another one. Null when it can start at once. */
        @Nullable
        CompletableFuture<Optional<StoredSpec>> beforeStart(ChildRecord record);
    }

    SpecUpdates(ChildHost host, ControlThread threads, Time time) {
        this.host = host;
        this.threads = threads;
        this.time = time;
    }

    /** Any thread. */
    public void checkStartsWith(StartCheck newCheck) {
        check = newCheck;
    }

    /** Starts the first process of a child on this node, with the spec that the check demands. */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback continues in both cases
    void start(HostedChild child) {
        CompletableFuture<Optional<StoredSpec>> checked = check.beforeStart(child.record());
        if (checked == null) {
            startProcess(child);
        } else {
            checked.whenCompleteAsync(
                    (wanted, failure) -> startAs(child, failure == null ? wanted.orElse(null) : null),
                    threads.control());
        }
    }

    private void startAs(HostedChild child, @Nullable StoredSpec wanted) {
        if (!child.is(HostedChild.Stage.STARTING)) {
            return; // it was fenced meanwhile
        }
        if (wanted == null) {
            startProcess(child);
        } else if (wanted.notes().suspended()
                || !wanted.type().equals(child.record().spec().type())) {
            host.stops.replace(child, changeTo(wanted), null, reply -> {});
        } else {
            host.change(child, changeTo(wanted), () -> {
                if (child.is(HostedChild.Stage.STARTING)) {
                    child.startsAs(host.newProcess(child.record(), child.mailbox));
                    startProcess(child);
                }
            });
        }
    }

    private void startProcess(HostedChild child) {
        noteSleep(child);
        child.process().start(child.record().state(), child.record().spec().shutdown(), host);
    }

    /** See {@link Host#update}. */
    void update(HostedChild child, StoredSpec wanted, @Nullable String target, Consumer<NodeReply> replyTo) {
        if (SpecChanges.needsStop(child.record().spec(), wanted)) {
            host.stops.replace(child, changeTo(wanted), target, replyTo);
            return;
        }
        host.change(
                child,
                changeTo(wanted),
                () -> {
                    child.process().follow(wanted.answers(), wanted.shutdown());
                    noteSleep(child);
                    host.dueRuns.setAlarm(child);
                    replyTo.accept(NodeReply.ok(child.record().incarnation()));
                },
                () -> replyTo.accept(NodeReply.RETRY));
    }

    private UnaryOperator<ChildRecord> changeTo(StoredSpec wanted) {
        return record -> record.withSpec(SpecChanges.merge(record.spec(), wanted, time.epochMillis()));
    }

    private void noteSleep(HostedChild child) {
        if (child.record().spec().passivateMillis() > 0 && !child.gone()) {
            host.maySleep.put(child.name, child);
        } else {
            host.maySleep.remove(child.name, child);
        }
    }
}
