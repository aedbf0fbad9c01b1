package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The turns of one instance whose answers are completed later. Used on the child's thread only, except where noted. */
public final class OpenTurns {

    /** The time that a reentrant child which wants to end gets for its other open answers, such as those to long polls. */
    private static final Duration OTHER_ANSWERS = Duration.ofSeconds(1);

    private final InstanceParts parts;

    /** Created on first use, because most children answer at once. */
    private Set<Work> open = Set.of();

    private volatile boolean any;

    /** The open turn that has asked for the end of the instance, if one has. */
    private @Nullable Work asker;

    private boolean limited;

    OpenTurns(InstanceParts parts) {
        this.parts = parts;
    }

    void add(Work work) {
        if (open.isEmpty()) {
            open = Collections.newSetFromMap(new IdentityHashMap<>());
        }
        open.add(work);
        any = true;
        asker = parts.ending().isRequested() ? work : asker; // no turn begins after that request
        parts.mailbox().retain(Objects.requireNonNull(work.delivery()));
    }

    /** Returns false when the child has stopped, and the caller was told. */
    boolean close(Work work) {
        if (!open.remove(work)) {
            return false;
        }
        any = !open.isEmpty();
        parts.mailbox().release(Objects.requireNonNull(work.delivery()));
        return true;
    }

    /**
     * Called while the instance wants to end. The turn that has asked for the end may finish. After it, the others have the same
     * limit, whichever way the end was asked for.
     */
    public void limit() {
        if (!limited && parts.child().traits().reentrant() && (asker == null || !open.contains(asker))) {
            limited = true;
            Runnable cut = () -> parts.thread().order(this::cutShort);
            parts.services().timer().after(OTHER_ANSWERS, cut, cut);
        }
    }

    /** Ends them without their answers, because the instance stops. */
    public void cutShort() {
        List<Work> unfinished = List.copyOf(open);
        boolean halfDone = parts.ending().terminates()
                ? any && !limited
                : unfinished.stream().anyMatch(work -> work.kind() == TurnRules.WorkKind.ONCE_CALL);
        if (halfDone && parts.child().isDurable()) {
            parts.ending().takeBack();
        }
        for (Work work : unfinished) {
            close(work);
            work.cutShort();
        }
    }

    /** Can be called on any thread. */
    public boolean any() {
        return any;
    }

    public Duration ageOfOldest() {
        long now = parts.services().time().nanos();
        return Duration.ofNanos(open.stream()
                .mapToLong(work -> now - Objects.requireNonNull(work.delivery()).arrivedAtNanos())
                .max()
                .orElse(0));
    }
}
