package io.github.distributedsupervisor;

import io.github.distributedsupervisor.operations.ChildReport.RunReport;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.NodeRole;
import io.github.distributedsupervisor.operations.SupervisorStatistics;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Receives events about the children of this node and about the nodes of the cluster.
 *
 * <p>A listener gets its events in order and one at a time, on a thread of this library. It may block: this delays
 * neither other listeners nor the children nor the shutdown. The events that wait for a listener may take about 32 MB,
 * which is 100,000 events without exceptions. Further events are dropped and {@linkplain
 * SupervisorStatistics#droppedEvents counted}. An exception of the listener is logged.
 */
public interface SupervisorListener {

    /**
     * Limits the events to children whose name starts with this prefix. Events about nodes are not limited. Called
     * once, when the supervisor is built. {@code cart:4} selects the entities of all tenants, and {@code cart:~(acme)} those of one.
     *
     * @return empty by default: all children
     */
    default String namePrefix() {
        return "";
    }

    /**
     * A child has started on this node, and its {@link Child#onStart} has returned.
     *
     * @param id the instance
     * @param type its type
     * @param reason why it was started
     */
    default void childStarted(ChildId id, String type, StartReason reason) {}

    /**
     * A child of this node has stopped.
     *
     * @param id the instance
     * @param type its type
     * @param reason why it stopped
     * @param failure the exception when it crashed, otherwise null
     */
    default void childStopped(ChildId id, String type, StopReason reason, @Nullable Throwable failure) {}

    /**
     * A child was quarantined, for one of the reasons of {@link ChildStatus#QUARANTINED}. It does not run until {@link
     * DistributedSupervisor#releaseFromQuarantine} is called. The node that quarantined the child gets this event.
     *
     * @param id the last instance
     * @param type its type
     * @param failures the crashes or the lost nodes that caused this, oldest first
     */
    default void childQuarantined(ChildId id, String type, List<ChildFailure> failures) {}

    /**
     * The state of a child could not be captured or is too large when the child left this node or went to sleep, or
     * the child did not stop in time. The next instance continues from the last checkpoint, or without state if there
     * is none.
     *
     * @param id the instance
     * @param type its type
     * @param why what went wrong
     */
    default void childStateNotCaptured(ChildId id, String type, String why) {}

    /**
     * A child could not read the state of its previous instance. It does not start on this node, and the
     * state is kept. A state that was offered for a merge is ignored instead.
     *
     * @param id the instance
     * @param type its type
     * @param why what went wrong, and whether the child started
     */
    default void childStateUnreadable(ChildId id, String type, String why) {}

    /**
     * A child of this node did not react to its interruption within the time that its {@link Shutdown} allows. It
     * handles no more messages, but its thread still runs. {@link #childStopped} follows.
     *
     * @param id the instance
     * @param type its type
     */
    default void childAbandoned(ChildId id, String type) {}

    /**
     * A run of a schedule or reminder has ended on this node, or an attempt has failed and is going to be retried. An
     * attempt that crashes a worker is reported by {@link #childStopped} instead, and a job reports only its last attempt.
     *
     * @param id the instance
     * @param type its type
     * @param schedule the name of the schedule or reminder
     * @param run when it was due, when it began and ended, and its failure
     */
    default void childRan(ChildId id, String type, String schedule, RunReport run) {}

    /**
     * A node joined or became ready. {@link NodeMonitoring} decides which nodes get this event.
     *
     * @param node the node
     */
    default void nodeUp(SupervisorNode node) {}

    /**
     * A node left or was lost. {@link NodeMonitoring} decides which nodes get this event.
     *
     * @param node the last known state of the node
     */
    default void nodeDown(SupervisorNode node) {}

    /**
     * Another node is about to shut down gracefully. Every other node gets this event once, before the children leave
     * the node. When a node crashes, there is only {@link #nodeDown}.
     *
     * @param node the node
     * @param reason {@code drain} or {@code close}
     * @param children the status of its children, by name
     */
    default void nodeTerminating(SupervisorNode node, String reason, Map<String, ChildStatus> children) {}

    /**
     * The database has lost changes that it had confirmed, for example because a backup was restored while the nodes ran.
     * Durable children continue from what the database has. Called only with the JDBC store, on each node that notices it.
     *
     * @param problem what has shown it and what to do, as a text for operators
     */
    default void storeWentBack(String problem) {}

    /**
     * This node has another kind of role. Called only when the database decides which nodes run children.
     *
     * @param role the new role
     */
    default void roleChanged(NodeRole role) {}

    /**
     * A durable message has become a dead letter, or was refused. Called on one node.
     *
     * @param message the message and the cause
     */
    default void messageSetAside(FailedMessage message) {}
}
