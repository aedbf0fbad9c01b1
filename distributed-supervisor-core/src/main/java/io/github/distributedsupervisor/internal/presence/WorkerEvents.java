package io.github.distributedsupervisor.internal.presence;

import io.github.distributedsupervisor.ChildId;
import io.github.distributedsupervisor.PresenceChange.Reason;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisorListener;
import io.github.distributedsupervisor.internal.bridge.LinkedNames;
import io.github.distributedsupervisor.internal.bridge.TypeKind;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells a tracker when the workers of its node start and stop. Does not block.
 *
 * @param workerTypes the types whose children are neither entities, jobs nor listeners
 */
public record WorkerEvents(Tracker tracker, Set<String> workerTypes) implements SupervisorListener {

    public static Set<String> workerTypesIn(Map<String, ChildFactory> factories) {
        return factories.entrySet().stream()
                .filter(each -> TypeKind.of(each.getValue()) == TypeKind.ORDINARY
                        && each.getValue()
                                .childClass()
                                .filter(type -> ChildClass.of(type).entity())
                                .isEmpty())
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public void childStarted(ChildId id, String type, StartReason reason) {
        if (isWorker(id, type)) {
            tracker.workerStarted(id.name(), type);
        }
    }

    @Override
    public void childStopped(ChildId id, String type, StopReason reason, @Nullable Throwable failure) {
        if (isWorker(id, type)) {
            tracker.workerStopped(id.name(), reasonOf(reason));
        }
    }

    /** A linked child has a registration instead. */
    private boolean isWorker(ChildId id, String type) {
        return workerTypes.contains(type) && !LinkedNames.isLinked(id.name());
    }

    public static Reason reasonOf(StopReason reason) {
        return switch (reason) {
            case TERMINATED -> Reason.TERMINATED;
            case HANDOFF, SUPERSEDED -> Reason.MOVED;
            case NODE_STOPPING -> Reason.NODE_STOPPED;
            case NORMAL -> Reason.STOPPED;
            case CRASHED -> Reason.CRASHED;
            case PASSIVATED -> Reason.PASSIVATED;
            case FENCED -> Reason.NODE_LOST;
        };
    }
}
