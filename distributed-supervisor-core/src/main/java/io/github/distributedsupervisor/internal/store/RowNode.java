package io.github.distributedsupervisor.internal.store;

import io.github.distributedsupervisor.internal.group.Group;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What {@link RowRecords} needs to know about its node. Any thread; no method blocks. */
public interface RowNode {

    /** The id of this member. */
    String self();

    Set<String> members();

    /** The newest list of active nodes that this node knows. */
    Group list();

    /** Whether this node is listed and has its lease, and has repaired the map since it last lost a member. */
    boolean isActive();

    long lowestIncarnation();

    /** Whether the tombstone with this incarnation, from this time, may be deleted when it has expired. */
    boolean mayForget(long incarnation, long removedAt);

    /** Asks all listed nodes. Completes with the term in which no node can run the child any more, for each that has one. */
    CompletableFuture<List<Optional<Long>>> termsWithoutHost(List<ChildRecord> records);

    /** The record of a child that is on this node. */
    @Nullable
    ChildRecord hosted(String name);

    List<ChildRecord> hosted();

    /** Whether the children that are awake take all the memory that they may have. */
    boolean isCrowded();

    /** One key from each partition that this node coordinates. */
    Set<Object> ownPartitions();

    /** Has the coordinator look at names whose entries have come or gone. */
    void check(Collection<String> names);

    /** Tells the due children that can neither wake nor be removed for now. */
    Predicate<ChildRecord> mustWait();

    /** Shows records that do not pass through the map. Returns whether such records are being updated, and more are welcome. */
    boolean found(List<ChildRecord> records);
}
