package io.github.distributedsupervisor.operations;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.Schedule.Missed;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisorListener;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.exception.StateNotReplacedException;
import io.github.distributedsupervisor.exception.SupervisorException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Operations for monitoring and maintenance of a cluster. They also work with very many children, because no node ever
 * sends a list of all its children.
 *
 * <p>Counts and pages are collected from all nodes; each node has two seconds to answer. The data of running children
 * is current. The data of other children may be as old as one {@linkplain DistributedSupervisorBuilder#sweepInterval
 * sweep interval}.
 *
 * <p>Names have the id of an entity as it was written, such as {@code subscription:acme/17}. The methods also take the
 * {@linkplain EntityName stored name}, unless it could be mistaken for another entity that exists.
 *
 * <p>In an application with tenants, a thread with a tenant reaches and lists only that tenant's entities. A thread without one lists
 * all, and reaches an entity by {@linkplain EntityName#ofTenant a name with its tenant}. Counts are always those of all tenants.
 *
 * <p>Methods that change a child wait until the change is made. After the {@linkplain
 * DistributedSupervisorBuilder#startTimeout start timeout} they throw a {@link ChildUnavailableException}, but the
 * change may still happen.
 *
 * <p>Thread-safe. All methods except {@link #local} block; do not call them from a Hazelcast listener or entry
 * processor.
 *
 * <h2>Counts and searches</h2>
 *
 * <ul>
 *   <li>One node counts the passivated children in the background, beginning at zero. The count can be 10 s behind for
 *       each thousand rows, and is renewed sooner when a hundredth of the table has changed. If you change rows with
 *       SQL, the count follows after a minute plus 50 s for each thousand rows in the table.
 *   <li>A damaged row counts as {@code UNREADABLE} only after a node has read it.
 *   <li>A search by prefix is quick. A search for a part of a name reads all names, and ends after 100,000 matches or
 *       5 s.
 *   <li>After each change of the nodes, a scan compares 50 or more rows a second with their templates.
 *       {@code unconvertedRecords} and the list of differences cover only the scanned rows.
 * </ul>
 */
public interface SupervisorOperations {

    /**
     * Returns the state of this node. This is fast, because no other node is asked.
     *
     * @return a report
     */
    NodeReport local();

    /**
     * Returns the nodes and the number of children.
     *
     * @return an overview
     */
    SupervisorOverview overview();

    /**
     * Returns a page of children, ordered by name. The pages have each child once that matches throughout.
     *
     * @param query which children
     * @return the page
     * @throws IllegalArgumentException when {@link ChildQuery#after} does not come from a {@link ChildPage}
     * @throws NodeUnavailableException when there is no node with the id, name or address in {@link ChildQuery#node}
     */
    ChildPage children(ChildQuery query);

    /**
     * Returns the details of a child.
     *
     * @param name the name
     * @return empty when there is no such child
     */
    Optional<ChildReport> child(String name);

    /**
     * Explains why a child runs on its node, and where it would run if a node were lost.
     *
     * @param name the name
     * @return empty when there is no such child
     */
    Optional<PlacementExplanation> explain(String name);

    /**
     * Predicts where the children of a node would run if the node were lost now. The forecast comes from the functions
     * that also decide after a real loss. Later, Hazelcast may distribute its partitions again, which moves some
     * children once more.
     *
     * <p>When the node is {@linkplain #drain drained} or shut down instead, the same children move, but about equally to
     * all other nodes.
     *
     * @param node one of {@link DistributedSupervisor#nodes}
     * @return a forecast
     * @throws NodeUnavailableException when that node has left or does not answer within two seconds
     */
    LossForecast ifLost(SupervisorNode node);

    /**
     * Returns the recent events of a child: its starts, crashes, moves, failovers and runs of schedules. This also
     * works when the nodes where they happened are gone, and when the child does not exist any more.
     *
     * <p>The memory of the cluster keeps a {@linkplain DistributedSupervisorBuilder#historySize limited number} of
     * events for all children together. The oldest are removed first, so many events of other children shorten the
     * history of this one.
     *
     * <p>Some events can be missing. Each node writes its events once a second, so the newest ones appear later, and
     * are lost if the node crashes before. When a split cluster is merged, the events that only the smaller side has
     * recorded are lost. When a child ends that is not running at that moment, no event is recorded.
     *
     * @param name the name
     * @return the events, newest first; empty when none are known
     * @throws SupervisorException when the node that keeps these events does not answer within two seconds
     */
    List<HistoryEvent> history(String name);

    /**
     * Returns the latest 1,000 events of all children and nodes. It contains only those runs of schedules that failed.
     * See {@link #history(String)}.
     *
     * @return the events, newest first
     * @throws SupervisorException when the node that keeps these events does not answer within two seconds
     */
    List<HistoryEvent> history();

    /**
     * Registers a listener for the new events of all children and nodes of the cluster. In contrast, a {@link
     * SupervisorListener} gets only the events of the children of its own node, but at once.
     *
     * <p>The events come one to two seconds late. Some can be lost: when their node crashes, when more than 1,000
     * happen within a second or before the listener has handled the last ones, and when a split cluster is merged.
     * {@code from} and {@code downtime} are known only for failovers; {@link #history(String)} also has them for other
     * events.
     *
     * @param listener gets one event at a time, on a thread of its own, until the supervisor is closed; may block
     * @throws IllegalStateException when the cluster keeps no history
     */
    void onHistoryEvent(Consumer<HistoryEvent> listener);

    /**
     * Restarts a child on its node and keeps its state. This does not count as a failure. If the child is waiting for a
     * delayed restart, it restarts now. If its current message takes longer than its {@link Shutdown} allows, the child
     * is interrupted. A durable listener that is still busy then, or after the hand-off timeout, keeps handling its other
     * events, and each interrupted event runs again when its method has returned.
     *
     * @param name the name
     * @return true when the child has stopped and is about to start, or such a listener is interrupted; false when no child with this name is running
     * @throws ChildUnavailableException when this was not done in time; it may still happen
     */
    boolean restart(String name);

    /**
     * Moves a child to a node and keeps its state. The node becomes the {@linkplain ChildSpec#preferredNode preferred
     * node} of the child, or its required node if it had one. Otherwise the placement would move it back at once. A
     * child that is not running will start on that node later.
     *
     * @param name the name
     * @param node one of {@link DistributedSupervisor#nodes}
     * @return true when the child has left its old node or was on the new one already; false when there is no such
     *     child
     * @throws NodeUnavailableException when that node has left, accepts no children, or cannot run the type of the
     *     child
     * @throws ChildUnavailableException when this was not done in time; the child moves as soon as it can
     */
    boolean move(String name, SupervisorNode node);

    /**
     * Removes the preferred or required node of a child. The placement then chooses the node.
     *
     * @param name the name
     * @return false when there is no such child
     * @throws ChildUnavailableException when this was not done in time; it may still happen
     */
    boolean unpin(String name);

    /**
     * Runs a schedule or reminder of a child now, in addition to the planned times of a schedule. A reminder runs now
     * instead of later. A sleeping child is woken.
     *
     * @param name the name of the child
     * @param schedule the name of the schedule or reminder
     * @return false when there is no such child or schedule, or when it is paused
     * @throws ChildUnavailableException when this was not done in time; it may still happen
     */
    boolean runNow(String name, String schedule);

    /**
     * Pauses all schedules and reminders of a child. No node begins another run until {@link #resumeSchedules} is
     * called; a run that has begun is finished. The pause is kept when the child restarts or moves and, with a
     * database, when all nodes stop.
     *
     * <p>A job can be paused before it has planned its first run, for example from an {@code ApplicationRunner}. If this
     * node declares the child, the method waits up to ten seconds for its start. A run that is due at once can begin
     * before a runner pauses it.
     *
     * @param name the name of the child
     * @return false when there is no such child, or it has no schedules and reminders
     * @throws ChildUnavailableException when this was not done in time, in which case it may still happen; or when a
     *     declared child has not started or has ended
     */
    boolean pauseSchedules(String name);

    /**
     * Ends a {@linkplain #pauseSchedules pause}. Runs that were due during the pause count as {@linkplain Missed
     * missed}.
     *
     * @param name the name of the child
     * @return false when there is no such child, or it has no schedules and reminders
     * @throws ChildUnavailableException when this was not done in time; it may still happen
     */
    boolean resumeSchedules(String name);

    /**
     * Moves all children of a node to other nodes, as if its application were shut down. The node
     * accepts no children until {@link #undrain} is called or its application is restarted. It still counts for a
     * {@link Quorum}. This method returns when the move has begun; {@link #overview} shows the progress.
     *
     * @param node one of {@link DistributedSupervisor#nodes}
     * @throws NodeUnavailableException when that node has left, or no other node could run its children
     */
    void drain(SupervisorNode node);

    /**
     * Lets a {@linkplain #drain drained} node accept children again. Children then move there as to a new node.
     *
     * @param node one of {@link DistributedSupervisor#nodes}
     * @throws NodeUnavailableException when that node has left, was not drained, or is still moving its children away
     */
    void undrain(SupervisorNode node);

    /**
     * Declares that the missing nodes will not come back, so that a {@link Quorum#majority} is calculated from the
     * nodes that are left. Use this when more than half of the nodes are permanently lost, or to let a new cluster
     * form with fewer than half of its members. <strong>If the missing nodes
     * still run on the other side of a network split, children run twice.</strong> The change applies to all nodes that
     * this node can reach, and is logged.
     *
     * @return how many missing nodes are no longer counted
     */
    int acceptLostNodes();

    /**
     * Counts the records whose arguments or state are still in the format of an earlier version: those of this node's
     * children, and those that it coordinates and that run nowhere. The nodes convert them in the background. Do
     * not reorder the constants of an enum, or rename a field, before this is 0 on all nodes.
     *
     * @return the number of records
     */
    int unconvertedRecords();

    /**
     * Tells whether this node is active or a standby, without asking other nodes or the database.
     *
     * @return empty unless the database decides which nodes run children
     */
    Optional<NodeRole> role();

    /**
     * Says which children the application on this node declares, so that existing children can be compared with them.
     * Does not start them. The starter calls this for its beans and properties.
     *
     * @param specs all declared children, each with its name
     * @throws IllegalStateException after {@link DistributedSupervisor#join}, because until then the node would count
     *     as one that declares nothing
     */
    void declare(Collection<ChildSpec> specs);

    /**
     * Lists the children that differ from their declaration or template, or are no longer declared. Nodes that do not
     * answer in time are left out.
     *
     * @return the first 200 by name
     */
    List<SpecDifference> differences();

    /**
     * Lists the children and durable listeners that have been in the same method for more than 30 seconds. Nodes that
     * do not answer in time are left out.
     *
     * @return up to 100 of each node, the longest first
     * @since 0.6.0
     */
    List<StuckChild> stuckChildren();

    /**
     * {@linkplain DistributedSupervisor#update Updates} a child to its declaration on this node, or else to the template
     * of its on-demand type.
     *
     * @param name the name of the child
     * @return false when there is no such child
     * @throws NodeUnavailableException when this node has neither for that child
     */
    boolean applyDeclaration(String name);

    /**
     * Counts the streams of this node, without asking other nodes.
     *
     * @return the current numbers
     */
    OpenStreams localStreams();

    /**
     * Counts the streams of each node. Nodes that do not answer in time or know no streams are left out.
     *
     * @return the current numbers by the ids of the nodes
     */
    Map<String, OpenStreams> streams();

    /**
     * Lists {@linkplain io.github.distributedsupervisor.DistributedSupervisor#register registrations} of the whole cluster,
     * without asking other nodes. A thread with a tenant sees only those of that tenant.
     *
     * @param prefix the beginning of their names; empty for all
     * @param after null for the first page, and otherwise {@link RegistrationPage#next} of the last one
     * @param limit the size of the page, from 1 to 1,000
     * @return the page
     * @since 0.8.0
     */
    RegistrationPage registrations(String prefix, @Nullable String after, int limit);

    /**
     * Counts registrations and watches, without asking other nodes.
     *
     * @return the current numbers
     * @since 0.8.0
     */
    PresenceCounts presence();

    /**
     * Counts the topics, subscribers and messages of this node, without asking other nodes.
     *
     * @return the current numbers
     * @since 0.8.0
     */
    TopicStatistics localTopics();

    /**
     * Counts the topics, subscribers and messages of each node. Nodes that do not answer in time or know no topics are left out.
     *
     * @return the current numbers by the ids of the nodes
     * @since 0.8.0
     */
    Map<String, TopicStatistics> topics();

    /**
     * The backlog and the failures of durable messages.
     *
     * @return the operations on them
     */
    MessageOperations messages();

    /**
     * Reads the state that a child has saved last, also while it sleeps or is in quarantine. This does not wake the child,
     * writes nothing to the store, and does not delay the child's expiry.
     *
     * @param name the name of the child
     * @return empty when there is no such child
     * @throws ChildUnavailableException when the database or the cluster does not answer
     */
    Optional<SavedState> state(String name);

    /**
     * Replaces the state of a quarantined child, or of an entity that sleeps because no node can read that state. The
     * child keeps its receipts and reminders. A quarantined one stays in quarantine
     * until it is {@linkplain DistributedSupervisor#releaseFromQuarantine released}. The history records the replacement
     * without the values.
     *
     * <p>To check the state, this node creates an object of the child's class on the calling thread, and passes a copy to
     * its {@link Stateful#restoreState}. That object is never started. The state gets its {@link Stateful#stateVersion}.
     * If this node can read the saved state, the fields that its classes lack are kept as in a save of the child.
     *
     * @param name the name of the child
     * @param version the {@link SavedState#version} that was read
     * @param state what {@link Stateful#captureState} could return
     * @throws ChildNotFoundException when there is no such child
     * @throws StateNotReplacedException when the child is not in quarantine, has changed, or cannot take this state
     * @throws ChildUnavailableException when this was not done in time; it may still happen
     */
    void replaceState(String name, String version, Object state);

    /**
     * Terminates a child and erases its state, arguments, receipts, durable messages and history. This also works when
     * the child has ended already. Its name stays in a tombstone for an hour, so that no outdated node brings it back.
     *
     * <p>The events that the child has published are deleted too, and the purge waits for a listener that is handling
     * one. It also waits for the messages that the child has sent to others, and for events that release 0.6.0 has saved
     * without their publisher. If one of these is delayed or has failed, the purge fails at once and names it.
     *
     * <p>If a listener purges the publisher of its event, the purge waits in the same way until the other listeners
     * have handled that event. Each purge searches all waiting messages.
     *
     * <p>The child's history is hidden at once, and rewritten within seconds. A node that was cut off can bring it
     * back. The node that has purged removes it again, unless it has stopped meanwhile.
     *
     * <p>A later message to an on-demand name creates a new child, which takes a repeated request key for a new one. If
     * calls keep doing that until the start timeout, the purge fails.
     *
     * @param name the name of the child
     * @return false when there was no such child, and nothing was left of one
     * @throws ChildUnavailableException when this was not finished in time, or a message is in the way; call it again
     * @throws SupervisorException when the child is unreadable and the records are in memory
     */
    boolean purge(String name);

    /**
     * Gives an entity that was saved without a tenant to one, with its receipts, reminders and waiting messages. Such an entity comes
     * from a job of an earlier release, or from before the application had tenants. Until then, no tenant reaches it or can use its id.
     *
     * @param name the type and the id, as in {@code cart:42}
     * @param tenant the value that a thread of that tenant has
     * @return false when there is neither such an entity nor a message to it, as after an earlier assignment
     * @throws OtherTenantException when the entity has another tenant
     * @throws ChildUnavailableException when this was not done in time, for example because it is awake while a node of release 0.7.0 still runs
     * @since 0.8.0
     */
    boolean assignTenant(String name, Object tenant);
}
