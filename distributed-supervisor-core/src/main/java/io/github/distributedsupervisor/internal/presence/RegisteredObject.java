package io.github.distributedsupervisor.internal.presence;

import io.github.distributedsupervisor.PresenceChange.Reason;
import io.github.distributedsupervisor.Registration;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A registration of this node. Any thread. */
final class RegisteredObject implements Registration, Tracker.Holder {

    private final Presences presences;
    private final String given;
    private final String stored;
    private final @Nullable String tenant;
    private final ObjectMaker maker;

    /** Null until the first message, because most connections are rarely called. */
    private volatile @Nullable ObjectProcess process;

    private volatile @Nullable Reason end;
    private List<Runnable> ifReplaced = List.of();

    RegisteredObject(Presences presences, String given, String stored, @Nullable String tenant, ObjectMaker maker) {
        this.presences = presences;
        this.given = given;
        this.stored = stored;
        this.tenant = tenant;
        this.maker = maker;
    }

    @Override
    public String name() {
        return given;
    }

    @Override
    public boolean isActive() {
        return end == null;
    }

    @Override
    public Registration onReplaced(Runnable action) {
        Objects.requireNonNull(action, "action");
        synchronized (this) {
            if (end == null) {
                ifReplaced =
                        Stream.concat(ifReplaced.stream(), Stream.of(action)).toList();
                return this;
            }
        }
        if (end == Reason.REPLACED) {
            presences.tellReplaced(given, tenant, action);
        }
        return this;
    }

    @Override
    public void close() {
        ended(Reason.CLOSED);
        presences.tracker().unregister(stored, this);
    }

    @Override
    public void ended(Reason reason) {
        List<Runnable> actions;
        ObjectProcess running;
        synchronized (this) {
            if (end != null) {
                return;
            }
            end = reason;
            actions = reason == Reason.REPLACED ? ifReplaced : List.of();
            ifReplaced = List.of();
            running = process;
        }
        if (running != null) {
            running.stop(
                    switch (reason) {
                        case CLOSED -> StopReason.TERMINATED;
                        case NODE_STOPPED -> StopReason.NODE_STOPPING;
                        default -> StopReason.HANDOFF;
                    });
        }
        actions.forEach(action -> presences.tellReplaced(given, tenant, action));
    }

    @Override
    public void deliver(Envelope envelope, Consumer<Reply> replyTo) {
        ObjectProcess running = process;
        running = running != null ? running : begin();
        if (running == null) {
            replyTo.accept(Reply.Refused.NOT_HERE);
        } else {
            running.deliver(envelope, replyTo);
        }
    }

    /** Null when the registration has ended without a process. */
    private @Nullable ObjectProcess begin() {
        ObjectProcess created;
        synchronized (this) {
            if (process != null || end != null) {
                return process;
            }
            // the name has kept other tenants out, and each call brings its own
            created = new ObjectProcess(TenantNames.plainOf(stored), maker, presences.calls());
            process = created;
        }
        created.start();
        return created;
    }

    @Override
    public void forget(String sender) {
        ObjectProcess running = process;
        if (running != null) {
            running.forget(sender);
        }
    }

    @Override
    public String toString() {
        return "Registration[" + given + "]";
    }
}
