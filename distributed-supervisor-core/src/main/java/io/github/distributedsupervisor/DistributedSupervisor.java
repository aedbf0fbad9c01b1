package io.github.distributedsupervisor;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.exception.CallCycleException;
import io.github.distributedsupervisor.exception.ChildAlreadyStartedException;
import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.ChildDeclinedException;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.DifferentArgumentsException;
import io.github.distributedsupervisor.exception.DifferentSettingsException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.exception.NameTakenException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import io.github.distributedsupervisor.operations.SupervisorStatistics;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps named children running on a cluster, with one running instance of each name. A child is restarted when it
 * crashes, started on another node when its node dies, and moved with its state when nodes join or leave. Every node
 * can reach it by name.
 *
 * <p><b>One instance.</b> The database lets only one side of a network partition run workers, jobs and listeners. An
 * entity runs on one node of either side, and moves to its callers through the database. Without a database, only
 * a side with a {@linkplain Quorum majority} of the nodes runs them.
 *
 * <p><b>Delivery.</b> A message is executed at most once, unless its method has {@link Once} or a {@link RequestKey}.
 * Messages from one thread to one child arrive in the order in
 * which they were sent. A child that moves loses no message. When a node dies, the messages that were on it may be
 * lost: a call then fails with {@link OutcomeUnknownException}, and the sender of a cast is not told.
 *
 * <p><b>Threads.</b> Thread-safe. Methods that start, stop, call or look up children wait for other nodes, unless they
 * return a future. Do not call them from a Hazelcast listener or entry processor. Futures complete on a thread of this
 * library.
 *
 * <p><b>Errors.</b> All exceptions are unchecked. Most of them extend {@link
 * io.github.distributedsupervisor.exception.SupervisorException}, and their messages say what to do. A thread that is
 * interrupted while it waits also gets such an exception; what it asked for may still happen.
 *
 * <h2>Rare races</h2>
 *
 * <p>What {@code startChild}, {@code getOrStart} and {@code terminateChild} have answered survives a network partition,
 * unless the partition began at the same moment or the database has missed the termination. When a paused process
 * continues, its replaced children handle no more messages and begin no {@code onStart}. These cases remain:
 *
 * <ul>
 *   <li>During a network partition, {@code terminateChild} on a node whose supervisor has not started can report
 *       success while a later child of that name continues.
 *   <li>A very late copy of a start request can start a child again, after a second child of that name has ended too.
 *   <li>An incarnation can decrease when a start is delayed across a join and a network partition.
 *   <li>{@code whereis} and {@code children()} are outdated on a node without a lease. Like {@code send} and {@code
 *       restart}, they miss a child whose record is being restored.
 *   <li>A child that ignores its interruption when its node leaves starts elsewhere only after its thread or its
 *       Hazelcast member has ended. After a termination or a crash, its name is free after twice the shutdown timeout.
 *   <li>Two deaths of nodes can quarantine children that cannot start.
 *   <li>A child whose record belongs to a Hazelcast data member without this library cannot start or move. Let other
 *       applications join as lite members or clients.
 * </ul>
 */
public interface DistributedSupervisor extends AutoCloseable {

    /**
     * Creates a builder for a supervisor on a Hazelcast member.
     *
     * @param hazelcast a data member, not a client; the supervisor does not shut it down
     * @return a builder
     */
    static DistributedSupervisorBuilder builder(HazelcastInstance hazelcast) {
        return new DistributedSupervisorBuilder(hazelcast);
    }

    /**
     * The name of this supervisor. Supervisors with the same name on the members of a cluster work together.
     *
     * @return the name
     */
    String name();

    /**
     * Starts a child with a generated name and waits until its {@link Child#onStart} has returned.
     *
     * @param type the class of the child
     * @return its reference
     * @see #startChild(ChildSpec)
     */
    default ChildRef startChild(Class<? extends Child> type) {
        return startChild(ChildSpec.of(type));
    }

    /**
     * Starts a child and waits until its {@link Child#onStart} has returned. When the {@linkplain
     * ChildSpec#requiredNode required node} of the child is not available, this method returns at once, and the child
     * starts later.
     *
     * @param spec describes the child
     * @return its reference
     * @throws NodeUnavailableException when the child is temporary, and its required node is not available
     * @throws ChildAlreadyStartedException when the name is taken
     * @throws NameTakenException when an object is {@linkplain #register registered} under the name
     * @throws ChildStartException when the child failed to start; its name is free again
     * @throws ChildDeclinedException when {@link Child#onStart} declined to start
     * @throws ChildUnavailableException when the start was not confirmed within the {@linkplain
     *     DistributedSupervisorBuilder#startTimeout start timeout}; the child may still start
     * @throws InvalidMessageException when an argument cannot be encoded, or the arguments are too large
     * @throws MailboxFullException when this node is starting too many children with large arguments
     */
    ChildRef startChild(ChildSpec spec);

    /**
     * Starts a child on a certain node and waits until its {@link Child#onStart} has returned. The node becomes the
     * {@linkplain ChildSpec#preferredNode preferred node} of the child: when it dies, the child runs on another node,
     * and moves back when a node with the same name joins.
     *
     * @param spec describes the child; its preferred or required node is replaced
     * @param node one of {@link #nodes}
     * @return its reference
     * @throws NodeUnavailableException when that node has left, accepts no children, or cannot run the type of the
     *     child
     * @throws ChildAlreadyStartedException when the name is taken
     * @throws ChildStartException when the child failed to start; its name is free again
     * @throws ChildDeclinedException when {@link Child#onStart} declined to start
     * @see #startChild(ChildSpec)
     */
    ChildRef startChild(ChildSpec spec, SupervisorNode node);

    /**
     * Starts a child without waiting.
     *
     * @param spec describes the child
     * @return completes when its {@link Child#onStart} has returned, or with one of the exceptions of {@link
     *     #startChild(ChildSpec)}
     * @throws InvalidMessageException when an argument cannot be encoded, or the arguments are too large
     * @throws MailboxFullException when this node is starting too many children with large arguments
     */
    CompletableFuture<ChildRef> startChildAsync(ChildSpec spec);

    /**
     * Starts many children and waits until each has started or failed. Only a limited number starts at the same time.
     * The {@linkplain DistributedSupervisorBuilder#startTimeout start timeout} applies to each child, counted from the
     * moment its own start begins.
     *
     * @param specs the specs
     * @return one result per spec, in the same order; a failed start does not affect the others
     */
    List<StartResult> startChildren(Collection<ChildSpec> specs);

    /**
     * Like {@link #startChildren}, without waiting.
     *
     * @param specs the specs
     * @return completes when each child has started or failed
     */
    CompletableFuture<List<StartResult>> startChildrenAsync(Collection<ChildSpec> specs);

    /**
     * Returns the child with a name, and starts it if there is none. If another caller is starting it at the same time,
     * this may return before {@link Child#onStart} has finished; messages wait until then. A child in quarantine is
     * returned too; it stays there.
     *
     * @param name the name; it replaces the name in the spec
     * @param spec describes the child to start. Of an existing child, only the arguments are compared, if the spec has any
     * @return its reference
     * @throws DifferentArgumentsException when the child exists with other arguments; see {@link #update}
     * @throws ChildStartException when the child failed to start; its name is free again
     * @throws ChildDeclinedException when {@link Child#onStart} declined to start
     * @throws ChildUnavailableException when the start was not confirmed within the {@linkplain
     *     DistributedSupervisorBuilder#startTimeout start timeout}; the child may still start
     * @throws InvalidMessageException when an argument cannot be encoded, or the arguments are too large
     */
    ChildRef getOrStart(String name, ChildSpec spec);

    /**
     * Like {@link #getOrStart}, without waiting.
     *
     * @param name the name; it replaces the name in the spec
     * @param spec describes the child to start; ignored when the child exists
     * @return completes with the reference, or with one of the exceptions of {@link #getOrStart}
     * @throws InvalidMessageException when an argument cannot be encoded, or the arguments are too large
     */
    CompletableFuture<ChildRef> getOrStartAsync(String name, ChildSpec spec);

    /**
     * Stops a child permanently and waits until it has stopped. It is not restarted, its state is deleted, and its name
     * is free when this method returns. If its node was lost, this waits until that node can no longer run it.
     *
     * @param name the name
     * @return false when there was no such child
     * @throws ChildUnavailableException when this was not confirmed within the {@linkplain
     *     DistributedSupervisorBuilder#startTimeout start timeout}; the child may still be stopped
     * @throws CallCycleException when the child itself calls this; use {@link ChildContext#terminate()}
     */
    boolean terminateChild(String name);

    /**
     * Stops a child permanently, like {@link #terminateChild(String)}.
     *
     * @param ref the child
     * @return false when there was no such child
     */
    default boolean terminateChild(ChildRef ref) {
        return terminateChild(ref.name());
    }

    /**
     * Stops a child permanently, like {@link #terminateChild(String)}, but only if this instance is still the current
     * one.
     *
     * @param id the instance
     * @return false when that instance no longer exists
     */
    boolean terminateChild(ChildId id);

    /**
     * Gives an existing child another spec. It keeps its name, its state and its reminders, and unchanged schedules keep
     * their times. It is restarted only if its type or its arguments change: then it stops after its current message,
     * and this method waits until it has started again. A child that sleeps or is quarantined stays so. If its {@link
     * Child#onStart} is still running, that gets the {@linkplain ChildSpec#shutdown time of a stop}, and is then interrupted.
     *
     * @param spec the whole new spec, with the name of the child
     * @return a reference to the child
     * @throws ChildNotFoundException when there is no such child
     * @throws ChildStartException when no node knows the type, or the child fails to start with the new spec
     * @throws ChildUnavailableException when this was not done in time; it may still happen
     * @throws IllegalArgumentException when the spec has no name, or contradicts a declaration that is applied
     */
    ChildRef update(ChildSpec spec);

    /**
     * Makes a worker have a spec: creates it if it is missing, and {@linkplain #update updates} it if its spec differs. Any number
     * of nodes can call this at once.
     *
     * <p>It returns when the spec is saved, and does not wait for {@link Child#onStart}. A start that fails, also the first one, is
     * repeated like that after a crash, with the {@linkplain ChildSpec#backOff back-off}, unless the worker is temporary. A quarantined worker starts again if its
     * type or its arguments change.
     *
     * @param spec the whole spec, with the name of the worker
     * @return its reference
     * @throws IllegalArgumentException when the spec has no name, is that of an entity, or contradicts a declaration
     * @throws ChildStartException when no node knows the type
     * @throws ChildUnavailableException when this was not done in time; it may still happen
     * @since 0.8.0
     */
    ChildRef ensure(ChildSpec spec);

    /**
     * Makes the workers whose names have a prefix match a list, such as the rows of a table. It {@linkplain #ensure ensures} each
     * spec, and {@linkplain #terminateChild(String) terminates} the other workers, with their states.
     *
     * <pre>{@code
     * supervisor.ensureAll("feed:", () -> feeds.findAll().stream().map(Feed::spec).toList());
     * }</pre>
     *
     * <p>Any number of nodes can call this at once. A worker is changed only by a list that was read after its record, and
     * after each change the list is read again. So an old list never undoes the work of a newer one. If the supplier throws an
     * exception, nothing more is changed. If one spec fails, the others are applied first, and its worker stays as it is.
     *
     * <p>It terminates no entity, job, listener, declared child, or child that a message has created. With tenants, it starts and
     * terminates only workers of the current tenant, or those without a tenant if the thread has none. While two builds of the
     * application run, a node changes only the workers that its own build runs.
     *
     * @param prefix the beginning of the names, not empty
     * @param specs reads the committed data anew each time. It is called on this thread, at least once
     * @throws IllegalArgumentException when a name lacks the prefix, or occurs twice
     * @throws IllegalStateException in a transaction, which may see other rows than the other nodes do
     * @since 0.8.0
     */
    void ensureAll(String prefix, Supplier<? extends Collection<ChildSpec>> specs);

    /**
     * Lets a quarantined child start again, and resets its count of restarts. Does not wait for the start. Call this
     * when the cause of the failures is fixed.
     *
     * @param name the name
     * @return false when no child with this name is in quarantine
     */
    boolean releaseFromQuarantine(String name);

    /**
     * Calls a child and waits for its answer, at most for the {@linkplain DistributedSupervisorBuilder#callTimeout
     * default timeout}.
     *
     * @param name the name
     * @param message the message
     * @param <R> the type of the answer
     * @return the answer
     * @see #call(String, Object, Duration)
     */
    default <R extends @Nullable Object> R call(String name, Object message) {
        return ref(name).call(message);
    }

    /**
     * Calls a child and waits for its answer. While the child restarts or moves, the call waits for it.
     *
     * @param name the name
     * @param message the message
     * @param timeout how long to wait in total
     * @param <R> the type of the answer
     * @return the answer
     * @throws ChildNotFoundException when there is no such child
     * @throws ChildInvocationException when the child threw an exception
     * @throws ChildCallTimeoutException when the message was delivered but no answer came in time
     * @throws ChildUnavailableException when the message was not executed: it could not be delivered in time, the child
     *     is in quarantine, or a child that starts on demand failed to start
     * @throws OutcomeUnknownException when the answer was lost, for example because the child's node died, or when the
     *     calling thread was interrupted; the message may or may not have been executed
     * @throws MailboxFullException when too many messages wait for the child; this message was not executed
     * @throws CallCycleException when the child waits, directly or through others, for this caller
     * @throws InvalidMessageException when the message or the answer cannot be encoded, or is too large
     */
    default <R extends @Nullable Object> R call(String name, Object message, Duration timeout) {
        return ref(name).call(message, timeout);
    }

    /**
     * Calls a child without waiting. The {@linkplain DistributedSupervisorBuilder#callTimeout default timeout} applies.
     *
     * @param name the name
     * @param message the message
     * @param <R> the type of the answer
     * @return completes with the answer or with one of the exceptions of {@link #call(String, Object, Duration)}
     * @see #callAsync(String, Object, Duration)
     */
    default <R extends @Nullable Object> CompletableFuture<R> callAsync(String name, Object message) {
        return ref(name).callAsync(message);
    }

    /**
     * Calls a child without waiting. The future completes with the context of the caller, such as its user and tenant. So a
     * callback that another user adds to a shared future runs for this caller.
     *
     * @param name the name
     * @param message the message
     * @param timeout how long to wait for the answer in total
     * @param <R> the type of the answer
     * @return completes with the answer or with one of the exceptions of {@link #call(String, Object, Duration)}
     * @throws InvalidMessageException when the message cannot be encoded, or is too large
     * @throws MailboxFullException when too many messages from this node are waiting, or too many answers wait
     *     for callbacks that block
     */
    default <R extends @Nullable Object> CompletableFuture<R> callAsync(String name, Object message, Duration timeout) {
        return ref(name).timeout(timeout).callAsync(message);
    }

    /**
     * Sends a message to {@link Child#onCast} without waiting.
     *
     * <p>The message is dropped when there is no such child, or when it has not reached the child's mailbox within 30
     * seconds. In the mailbox it does not expire.
     * It can also be lost when the node of the child dies. The sender is not told, but {@link
     * SupervisorStatistics#droppedMessages} counts the dropped messages.
     *
     * @param name the name
     * @param message the message
     * @throws InvalidMessageException when the message cannot be encoded, or is too large
     * @throws MailboxFullException when too many messages from this node are waiting for the child
     */
    default void cast(String name, Object message) {
        ref(name).cast(message);
    }

    /**
     * Sends a message to {@link Child#onMessage} without waiting until it is handled. Unlike {@link #cast}, this method
     * first checks whether there is such a child, and waits for the answer. After that, the message can be lost like a
     * cast.
     *
     * @param name the name
     * @param message the message
     * @return false when there is no such child
     * @throws InvalidMessageException when the message cannot be encoded, or is too large
     * @throws MailboxFullException when too many messages from this node are waiting for the child
     */
    default boolean send(String name, Object message) {
        return ref(name).send(message);
    }

    /**
     * Returns a reference to a name. The child need not exist yet.
     *
     * @param name the name
     * @return its reference
     */
    ChildRef ref(String name);

    /**
     * Lets callers use a child, or a {@linkplain #register registered object}, through an interface that its class implements.
     *
     * @param name the name
     * @param type the interface
     * @param <T> the interface
     * @return a proxy that sends each method call to the child as a message
     * @see ChildRef#as
     */
    default <T> T child(String name, Class<T> type) {
        return ref(name).as(type);
    }

    /**
     * Lets callers use the child for an id. If its type starts on demand, the first call creates it.
     *
     * @param type the type of the child
     * @param id any text that {@link EntityName#of} takes
     * @param api an interface that the class of the child implements
     * @param <T> the interface
     * @return a proxy that sends each method call to the child as a message
     */
    default <T> T entity(String type, String id, Class<T> api) {
        return child(EntityName.of(type, id), api);
    }

    /**
     * Like {@link #entity(String, String, Class)}, for the one type of this node whose class has the interface.
     *
     * @param api an interface of the child
     * @param id the id of the child
     * @param <T> the interface
     * @return the proxy
     * @throws IllegalArgumentException if no type has the interface, or several have
     * @since 0.5.0
     */
    <T> T entity(Class<T> api, String id);

    /**
     * Sends messages that commit with a transaction, and take effect once.
     *
     * @return the sender
     */
    DurableMessages messages();

    /**
     * Publishes events for durable listeners with a delay or a name, and cancels them.
     *
     * @return the publisher
     * @since 0.7.0
     */
    DurableEvents events();

    /**
     * Returns a topic, which brings each message to all its subscribers on all nodes. It needs no declaration and no database.
     *
     * @param name any text of 1 to 200 characters
     * @param type the class or interface of the messages
     * @param <T> that type
     * @return the topic
     * @since 0.8.0
     */
    <T> Topic<T> topic(String name, Class<T> type);

    /**
     * Like {@link #entity(String, String, Class)}, but calls only an {@linkplain ChildRef#existing existing} child.
     *
     * @param type the type of the child
     * @param id any text that {@link EntityName#of} takes
     * @param api an interface that the class of the child implements
     * @param <T> the interface
     * @return a proxy that sends each method call to the child as a message
     */
    default <T> T existingEntity(String type, String id, Class<T> api) {
        return ref(EntityName.of(type, id)).existing().as(api);
    }

    /**
     * Like {@link #existingEntity(String, String, Class)}, for the one type of this node whose class has the interface.
     *
     * @param api an interface of the child
     * @param id the id of the child
     * @param <T> the interface
     * @return the proxy
     * @throws IllegalArgumentException if no type has the interface, or several have
     * @since 0.5.0
     */
    <T> T existingEntity(Class<T> api, String id);

    /**
     * Lets all nodes call an object of this node, such as an open connection, with {@link #child}. This needs no database.
     *
     * <pre>{@code
     * Registration registration = supervisor.register("charger:17", Charger.class, socket).onReplaced(socket::close);
     * }</pre>
     *
     * <p>The newest registration of a name wins, and the older one {@linkplain Registration#onReplaced is told}. This method returns
     * when all nodes know the new one, but waits at most two seconds for a node that is silent. It also waits up to a second
     * for the record of a child with that name. If a child turns out to have the name later, it replaces the registration.
     *
     * <p>Calls run one at a time on the threads of the children, with the context of their callers. A method that returns a
     * future does not hold up later calls. An exception goes to the caller, and the registration stays. Only the methods of
     * {@code api} can be called.
     *
     * <p>In an application with tenants, the registration belongs to the tenant of the current thread, or to the one that
     * {@link EntityName#ofTenant} has put into its name. Only that tenant reaches it.
     *
     * @param name as for {@link #ref}; with tenants, it needs the form {@code kind:id}
     * @param api the interface by which callers use the object
     * @param object it stays on this node, and is never serialized
     * @param <T> the interface
     * @return close it when the object has ended
     * @throws NameTakenException when a child has the name, is declared with it, or would be started by a message to it
     * @throws OtherTenantException when the application has tenants, and neither the thread nor the name has one
     * @throws NodeUnavailableException on a standby that cannot reach the active nodes
     * @throws IllegalArgumentException when {@code api} is no interface, or has {@link Once} or a {@link RequestKey}
     * @since 0.8.0
     */
    <T> Registration register(String name, Class<T> api, T object);

    /**
     * Like {@link #register}, without waiting. Use it on an event loop.
     *
     * @param name the name
     * @param api the interface by which callers use the object
     * @param object the object
     * @param <T> the interface
     * @return completes with the registration, or with a {@link NameTakenException}. If you cancel it before, the registration ends
     * @since 0.8.0
     */
    <T> CompletableFuture<Registration> registerAsync(String name, Class<T> api, T object);

    /**
     * Tells a listener whether a worker or a registration is present, and then each time that it comes or goes. If it is absent
     * at first, the reason is {@link PresenceChange.Reason#UNKNOWN UNKNOWN}. See {@link #watchPrefix} for the rules.
     *
     * @param name the name; it need not exist yet
     * @param listener gets the changes
     * @return ends the watch
     * @throws IllegalArgumentException for the name of an entity
     * @since 0.8.0
     */
    Watch watch(String name, Consumer<? super PresenceChange> listener);

    /**
     * Tells a listener of all running workers and all registrations whose names have a prefix, and then of each that comes
     * or goes. Does not wait. A child uses {@link ChildContext#watchPrefix} instead.
     *
     * <p>The listener may miss a state in between, but always ends at the truth, as far as its node reaches the others. It gets
     * one change at a time, on a thread of this library and with the context of the thread that calls this method. It may block.
     * An exception is logged, and the watch goes on.
     *
     * <p>With a tenant, the watch shows only what belongs to that tenant, like {@link #children}. Without one, it shows all.
     *
     * @param prefix the beginning of the names, with the ids as they were written; empty for all
     * @param listener gets the changes
     * @return ends the watch
     * @throws IllegalArgumentException when the prefix begins with the type of an entity and a colon
     * @since 0.8.0
     */
    Watch watchPrefix(String prefix, Consumer<? super PresenceChange> listener);

    /**
     * Looks up a child.
     *
     * @param name the name
     * @return empty when there is no such child
     */
    Optional<ChildInfo> whereis(String name);

    /**
     * Looks up one instance of a child.
     *
     * @param id the instance
     * @return empty when that instance is no longer the current one
     */
    default Optional<ChildInfo> whois(ChildId id) {
        return whereis(id.name()).filter(child -> child.incarnation() == id.incarnation());
    }

    /**
     * All children of the cluster. This reads every record. With many children, use {@link
     * SupervisorOperations#children}, which returns pages.
     *
     * @return by name
     */
    Map<String, ChildInfo> children();

    /**
     * The children that run on this node.
     *
     * @return by name
     */
    Map<String, ChildInfo> localChildren();

    /**
     * The nodes that run this supervisor, including those that are draining.
     *
     * @return in the order they joined
     */
    List<SupervisorNode> nodes();

    /**
     * The node where a child with this name would be started now.
     *
     * @param name the name
     * @return empty when no node accepts children
     */
    Optional<SupervisorNode> nodeFor(String name);

    /**
     * Whether {@link #nodeFor} returns this node.
     *
     * @param name the name
     * @return true when a child with this name would be started here
     */
    boolean isMine(String name);

    /**
     * Counters of this node since the supervisor was built.
     *
     * @return the current values
     */
    SupervisorStatistics statistics();

    /**
     * Returns the operations for monitoring and maintenance: counts and pages of children, moves, draining of nodes.
     *
     * @return the operations
     */
    SupervisorOperations operations();

    /**
     * Starts to accept children on this node. Only needed after {@link DistributedSupervisorBuilder#joinLater}.
     * Idempotent.
     *
     * @throws DifferentSettingsException when this node differs from the others in a setting that must be the same on
     *     all nodes: backup count, codec, nodes, node monitoring, placement
     */
    void join();

    /**
     * Says that the application has begun to shut down, but may still serve requests for a while. The children move to
     * other nodes at once, and can still be called from here. Those that no other node can take keep running, and their
     * states are saved each second, in case the process is killed. Call {@link #drain} and {@link #close} when the last
     * request has ended. Does not wait. Idempotent. The starter calls this when its context begins to close.
     */
    default void beginShutdown() {}

    /**
     * Moves all children of this node to other nodes, with their state, and moves this member's partitions to other
     * members. Call it right before you shut down the Hazelcast instance. If there is no other node, the children are
     * stopped. Idempotent.
     *
     * @param timeout how long to wait
     * @return whether all children left in time
     */
    boolean drain(Duration timeout);

    /**
     * Moves all children of this node to other nodes, or stops them if there is no other node. Then stops the
     * supervisor. Hazelcast keeps running. Idempotent. A child that is still busy after the drain timeout is
     * interrupted, and moves when its method has returned. The threads of the supervisor stay until then.
     *
     * <p>Callers that are still waiting get an {@link IllegalStateException}, or an {@link OutcomeUnknownException}
     * when their request may have been executed. Later attempts to start, stop, call or look up a child fail with an
     * {@link IllegalStateException}.
     */
    @Override
    void close();
}
