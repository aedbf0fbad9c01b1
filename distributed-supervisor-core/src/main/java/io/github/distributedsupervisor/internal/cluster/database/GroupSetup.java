package io.github.distributedsupervisor.internal.cluster.database;

import io.github.distributedsupervisor.internal.cluster.GroupRecords;
import io.github.distributedsupervisor.internal.records.GroupStore;
import io.github.distributedsupervisor.operations.NodeRole;
import java.security.SecureRandom;
import java.util.function.Consumer;

/**
 * What a {@link GroupGuard} needs from outside.
 *
 * @param id the id of this node in the list
 * @param onRole gets each new kind of role; must not block
 */
public record GroupSetup(
        String id,
        GroupStore store,
        GroupRecords records,

        Successors successors,
        long toleranceMillis,
        Consumer<NodeRole> onRole) {

    /** A random id. The address in it is only for people. */
    public static String newId(String address) {
        return String.format("%016x@%s", new SecureRandom().nextLong(), address.replace(' ', '_'));
    }
}
