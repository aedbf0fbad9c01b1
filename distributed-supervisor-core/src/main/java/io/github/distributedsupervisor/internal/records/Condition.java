package io.github.distributedsupervisor.internal.records;

import java.util.Set;

/**
 * What the owner of a record must see when it applies a change. Otherwise the change is not applied. The owner is
 * the member that has the partition of the record.
 *
 * @param present the ids of members that it must see
 * @param absent the ids of members that it must not see
 */
public record Condition(Set<String> present, Set<String> absent) {

    public static final Condition NONE = new Condition(Set.of(), Set.of());

    /** The host of this record must not be a member. */
    public static Condition hostIsGone(ChildRecord record) {
        return new Condition(Set.of(), record.host() == null ? Set.of() : Set.of(record.host()));
    }
}
