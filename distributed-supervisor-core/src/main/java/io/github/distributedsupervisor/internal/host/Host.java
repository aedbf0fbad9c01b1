package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.internal.decisions.LocalChild;
import io.github.distributedsupervisor.internal.protocol.Envelope;
import io.github.distributedsupervisor.internal.protocol.NodeReply;
import io.github.distributedsupervisor.internal.protocol.Reply;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** What the coordinator may ask of the children of this node. */
public interface Host {

    // ---- any thread

    /** Puts a message into a child's mailbox, or refuses it. */
    void deliver(Envelope envelope, Consumer<Reply> replyTo);

    @Nullable
    HostedChild find(String name);

    int count();

    /** The records of this node's children, as it knows them. */
    List<ChildRecord> records();

    /** Runs an action for each child, without copying them into a list. */
    void eachChild(Consumer<HostedChild> action);

    /** Describes the children with these names as they are now. */
    List<LocalChild> snapshot(Set<String> names);

    /**
     * Whether no child with this name is here. Checked before a record is removed, because a child may have arrived
     * since that was decided.
     */
    boolean hasNothingOf(String name);

    /** Whether the instance of this record, which has ended, ran on this node. */
    boolean hadLast(ChildRecord record);

    /**
     * Makes sure that an instance which was assigned to this node does not start here any more. Returns false when a
     * child with this name is already here.
     */
    boolean renounce(ChildRecord record);

    /** Completes when this node had its lease at the time of the call. It may never complete. */
    CompletableFuture<@Nullable Void> confirmation();

    /** Looks for stuck children, at most every 5 seconds. Must not run on two threads at the same time. */
    void lookForStuckChildren();

    ChildCatalog catalog();

    ColdStart coldStart();

    /** Takes the requests that make children leave. */
    ChildStops stops();

    // ---- control thread

    /** Starts a child whose record names this node. Replies when {@code onStart} has returned. */
    void begin(ChildRecord record, StartReason reason, Consumer<NodeReply> replyTo);

    /**
     * Changes the record of a child after its earlier changes are written, then runs an action.
     *
     * @param otherwise runs instead when the change was not written
     */
    void change(HostedChild child, UnaryOperator<ChildRecord> update, Runnable then, Runnable otherwise);

    /** Changes the planned runs of a child. */
    void changeRuns(HostedChild child, UnaryOperator<StoredSpec> update, Runnable then, Runnable otherwise);

    /**
     * Gives a settled child another spec.
     *
     * @param target the node for its next instance, if it needs one; null when it cannot or must not run
     */
    void update(HostedChild child, StoredSpec wanted, @Nullable String target, Consumer<NodeReply> replyTo);
}
