package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.actuate.SupervisorViews.Outcome;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.operations.SavedState;
import io.github.distributedsupervisor.operations.StateNode;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;

/** Saved states as the console shows them. Each read is audited, because a state may have personal data. */
record StateViews(ApplicationEventPublisher publisher) {

    private static final String ACTION = "read-state";

    /** Has only the tree, because the value includes what is hidden. */
    record State(
            String name,
            ChildStatus status,
            int stateVersion,
            @Nullable StateNode tree,
            @Nullable String problem) {

        static State of(SavedState saved) {
            return new State(saved.child(), saved.status(), saved.stateVersion(), saved.tree(), saved.problem());
        }
    }

    /** Null when there is no such child. */
    @Nullable
    Object read(DistributedSupervisor supervisor, String name, @Nullable String user) {
        Optional<SavedState> saved;
        try {
            saved = TypedNames.isName(name) ? supervisor.operations().state(name) : Optional.empty();
        } catch (SupervisorException e) {
            return Outcome.late(ACTION, name, String.valueOf(e.getMessage()));
        }
        if (saved.isEmpty()) {
            return TypedNames.needsTenant(supervisor, ACTION, name);
        }
        publisher.publishEvent(new AuditApplicationEvent(
                user == null ? "" : user,
                SupervisorEndpoint.AUDIT_TYPE,
                Map.of(
                        "supervisor",
                        supervisor.name(),
                        "action",
                        ACTION,
                        "target",
                        saved.get().child(),
                        "outcome",
                        "done")));
        return State.of(saved.get());
    }
}
