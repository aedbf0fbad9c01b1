package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.operations.NodeRole;
import java.util.Optional;

/** Finds the role of a node in the database set-up. */
final class NodeRoles {

    private NodeRoles() {}

    /** Also for a mock in the tests of an application, which has no operations. */
    static Optional<NodeRole> of(DistributedSupervisor supervisor) {
        return Optional.ofNullable(supervisor.operations()).flatMap(operations -> operations.role());
    }
}
