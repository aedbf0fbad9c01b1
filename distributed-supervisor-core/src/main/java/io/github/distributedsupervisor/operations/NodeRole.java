package io.github.distributedsupervisor.operations;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a node does in a cluster whose database lists the nodes that may run workers, jobs and listeners. Entities do not depend
 * on the role: each node that reaches the database can run them.
 *
 * @param kind whether it runs children
 * @param since when it got this kind of role
 * @param reason why it has this role and what ends it, as a sentence for operators
 * @param term the number of the list, which grows with each change; negative while the node knows no list
 * @param address the host and port of this node
 * @param activeNodes the host and port of each listed node
 * @param remaining how long it waits from now on if nothing changes; null when it does not wait for a time to pass
 * @param databaseProblem why the last statement of this node failed; null when it did not
 */
public record NodeRole(
        Kind kind,
        Instant since,
        String reason,
        long term,
        String address,
        List<String> activeNodes,
        @Nullable Duration remaining,
        @Nullable String databaseProblem) {

    /** The kinds of roles. */
    public enum Kind {
        /** The node is listed, and it runs and starts children. */
        ACTIVE,
        /** The node is listed and runs its children, but not yet all of a lost node, which may still run them. */
        WAITING,
        /** The node is listed, but has stopped all children except entities, because neither the database nor all others confirm it. */
        CUT_OFF,
        /** The node is not listed. It runs only the entities that it calls. Calls to other children, and operations, fail. */
        STANDBY
    }

    /** Copies the list. */
    public NodeRole {
        activeNodes = List.copyOf(activeNodes);
    }
}
