package io.github.distributedsupervisor.internal.cluster.database;

import io.github.distributedsupervisor.internal.cluster.GroupRecords;
import io.github.distributedsupervisor.internal.records.GroupStore;
import io.github.distributedsupervisor.internal.records.LeaseStore;
import io.github.distributedsupervisor.operations.NodeRole;
import java.security.SecureRandom;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What a {@link GroupGuard} needs from outside.
 *
 * @param id the id of this node in the list
 * @param onRole gets each new kind of role; must not block
 */
public record GroupSetup(
        String id,
        GroupStore store,
        Leases leases,
        GroupRecords records,
        Successors successors,
        long toleranceMillis,
        Consumer<NodeRole> onRole) {

    /** Ends the random part of the id of a node that has a short lease. */
    public static final String WITH_SHORT_LEASE = "+@";

    /**
     * What the short lease needs.
     *
     * @param ids makes the id of a new one
     * @param onSilence gets the addresses of members that have lost theirs, and do not answer; must not block
     */
    public record Leases(LeaseStore store, Supplier<String> ids, Consumer<Set<String>> onSilence) {}

    /** A random id. The address in it is only for people. */
    public static String newId(String address) {
        return newLeaseId() + WITH_SHORT_LEASE + address.replace(' ', '_');
    }

    public static String newLeaseId() {
        return String.format("%016x", new SecureRandom().nextLong());
    }

    static boolean knowsShortLeases(String id) {
        return id.contains(WITH_SHORT_LEASE);
    }
}
