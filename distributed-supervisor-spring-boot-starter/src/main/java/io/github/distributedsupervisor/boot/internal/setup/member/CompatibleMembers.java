package io.github.distributedsupervisor.boot.internal.setup.member;

import java.util.List;

/** Knows the other processes that this one could join: they have its database, Hazelcast version and use of TLS. */
public interface CompatibleMembers {

    /** The ids of those that have shown in the last seconds that they run. Empty when that is not known. */
    List<String> running();
}
