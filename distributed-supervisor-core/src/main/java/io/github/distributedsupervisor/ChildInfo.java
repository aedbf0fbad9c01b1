package io.github.distributedsupervisor;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a child, taken when its record was read. It may be outdated already.
 *
 * @param name the child's name
 * @param type its type
 * @param status what it is doing
 * @param node the node it runs on, or null when it runs on none at the moment, or is an entity that a standby outside this
 *     cluster runs
 * @param incarnation the current incarnation
 * @param restarts how often it was restarted after a crash, on any node
 * @param restart its restart policy
 * @param pin the preferred or required node, or null when the child may run on any node
 * @param failures the last failures, oldest first, at most five
 */
public record ChildInfo(
        String name,
        String type,
        ChildStatus status,
        @Nullable SupervisorNode node,
        long incarnation,
        int restarts,
        Restart restart,
        @Nullable NodePin pin,
        List<ChildFailure> failures) {

    /** Copies the failures. */
    public ChildInfo {
        failures = List.copyOf(failures);
    }

    /**
     * The instance that this snapshot describes.
     *
     * @return name and incarnation
     */
    public ChildId id() {
        return new ChildId(name, incarnation);
    }
}
