package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Outcome;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What {@link RowRecords} needs from the host and the coordinator of its node. Any thread; no method blocks. */
public interface RowNode {

    NodeContext context();

    /** Asks all listed nodes, and passes on the names that no node can run any more. Control thread only. */
    void findEnded(Map<String, Long> incarnations, Consumer<Set<String>> then);

    /** The record of a child that is on this node. */
    @Nullable
    ChildRecord hosted(String name);

    List<ChildRecord> hosted();

    /** Asks a node, which may be this one, whether a child is there. False if it does not answer in time. */
    CompletableFuture<Boolean> hasChild(String node, String name, long mostMillis);

    /** Stops the instance that has this record, and writes nothing for it. */
    void stopOutdated(ChildRecord own);

    /** Writes the tombstone of a child that follows its row, and looks after its durable messages. */
    CompletableFuture<Outcome> end(ChildRecord child, Supplier<CompletableFuture<Outcome>> tombstone);

    /** Whether the children that are awake take all the memory that they may have. */
    boolean isCrowded();

    /** Whether the same holds, and this is one of the large children that then wait for room. */
    boolean lacksRoomFor(ChildRecord record);

    /** Has the coordinator look at names whose entries have come or gone. */
    void check(Collection<String> names);

    /** Tells the coordinator of a name, which counts the sleeping children, how many have come or gone. */
    CompletableFuture<Boolean> tellOfSleepers(String counter, long changes);

    /** Grows when a record that was {@linkplain #found shown} must be shown again. */
    long unfinished();

    /** Tells the due children that can neither wake nor be removed for now. */
    Predicate<ChildRecord> mustWait();

    /** Shows records that do not pass through the map. Returns whether such records are being updated, and more are welcome. */
    boolean found(List<ChildRecord> records);
}
