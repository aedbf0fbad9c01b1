package io.github.distributedsupervisor;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.exception.DifferentSettingsException;
import io.github.distributedsupervisor.exception.UnfitHazelcastException;
import io.github.distributedsupervisor.internal.bridge.ApplicationClasses;
import io.github.distributedsupervisor.internal.bridge.Tenancy;
import io.github.distributedsupervisor.internal.calls.content.CallRules;
import io.github.distributedsupervisor.internal.calls.content.DerivedContext;
import io.github.distributedsupervisor.internal.calls.content.ExceptionClasses;
import io.github.distributedsupervisor.internal.calls.content.OnceRules;
import io.github.distributedsupervisor.internal.cluster.database.FailoverTime;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.internal.node.NodePlan;
import io.github.distributedsupervisor.internal.node.SupervisorAssembly;
import io.github.distributedsupervisor.internal.records.rows.ClusterDatabase;
import io.github.distributedsupervisor.internal.records.rows.DatabaseOfBuilder;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.classes.ChildRules;
import io.github.distributedsupervisor.internal.turn.hosting.ReflectiveChildFactory;
import io.github.distributedsupervisor.spi.ChildFactory;
import io.github.distributedsupervisor.spi.ContextPropagator;
import io.github.distributedsupervisor.spi.ExceptionForm;
import io.github.distributedsupervisor.spi.MessageCodec;
import io.github.distributedsupervisor.spi.MessageObserver;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link DistributedSupervisor} without Spring. Not thread-safe.
 *
 * <pre>{@code
 * DistributedSupervisor supervisor = DistributedSupervisor.builder(hazelcast)
 *         .name("rooms")
 *         .childType(RoomChild.class)
 *         .build();
 * }</pre>
 *
 * <h2>Fixed limits of memory and threads</h2>
 *
 * <ul>
 *   <li>The record of a child holds its arguments, its state, its schedules, its reminders, five failures of 4,000
 *       characters each, and up to 1,000 counted restarts. A terminated name is kept for an hour.
 *   <li>Answers of durable children that wait for a save count towards the {@linkplain #messageMemory memory for
 *       messages}, each until its caller has timed out. Answers that wait for a callback thread may take that amount
 *       too, and asynchronous calls are then refused.
 *   <li>Messages for one node gather up to 256 KB or for half a second. An answer that its node has not fetched is kept
 *       for two minutes. Answers in Hazelcast's buffers have no common limit.
 *   <li>The states of children that were stopped for lack of a lease may take a quarter of the heap, until two minutes
 *       after the lease is back.
 *   <li>While the database is behind, a node keeps the newest record of each name. Up to 100 records of at most 64 KB
 *       share a statement.
 *   <li>The node of a subscriber holds two frames of each stream, each with up to 256 elements or 32 KB.
 *   <li>Beside the {@linkplain #childThreads threads of children}, 16 threads let idle children stop, and up to 256
 *       call the subscribers of streams. {@code call}, {@code startChild} and {@code getOrStart} need no callback
 *       thread.
 * </ul>
 *
 * <h2>Fixed limits of waits</h2>
 *
 * <ul>
 *   <li>A call keeps a tenth of its timeout in reserve, at most one second. After a longer wait for its child or for a
 *       connection, it runs only if the rest of its time covers that reserve and the second longest of the child's last
 *       50 calls of the method.
 *   <li>A statement of the library waits at most 9 s for one of its connections.
 *   <li>A request to a node whose supervisor hangs is retried elsewhere after 5 to 7 s. The children of the other nodes
 *       continue.
 *   <li>A joining node waits up to 2 s for the other nodes, five leases to become active, and 10 s for the stored
 *       records.
 *   <li>A leaving node waits for the {@linkplain #drainTimeout drain timeout}, twice if its supervisor hangs. It then
 *       waits up to 5 s for the database, 2 s for unsent casts and 1 s for the last answers.
 *   <li>An {@code onStop} that ignores its interruption is abandoned after its time has passed once more.
 *   <li>During a large failover, repairs and moves wait for 5 s, or 10 s for each 100,000 records of a node.
 *   <li>A cleared Hazelcast map is noticed within 30 s. A single removed record takes up to six minutes with 33,000
 *       records or 60 nodes.
 * </ul>
 */
public final class DistributedSupervisorBuilder extends SupervisorTuning<DistributedSupervisorBuilder> {

    /** The default name of a supervisor. */
    public static final String DEFAULT_NAME = "default";

    static {
        DatabaseOfBuilder.setWith((builder, database) -> builder.database = database);
        Tenancy.readWith(builder -> Tenancy.describe(builder.propagators.values(), builder.factories));
    }

    private final HazelcastInstance hazelcast;
    private String name = DEFAULT_NAME;
    private @Nullable String nodeName;
    private final Map<String, ChildFactory> factories = new LinkedHashMap<>();
    private final Map<String, ChildSpec> onDemand = new LinkedHashMap<>();
    private final List<SupervisorListener> listeners = new ArrayList<>();
    private final Set<String> messagePackages = new TreeSet<>();
    private final Set<String> answers = new TreeSet<>();
    private final Map<String, ContextPropagator> propagators = new LinkedHashMap<>();
    private final Map<String, BiFunction<String, String, @Nullable Object>> derived = new LinkedHashMap<>();
    private final Map<String, ExceptionForm<?>> exceptionForms = new LinkedHashMap<>();
    private @Nullable MessageCodec codec;
    private @Nullable MessageObserver observer;
    private @Nullable Supplier<Optional<String>> bottleneck;
    private ClassLoader classLoader = DistributedSupervisorBuilder.class.getClassLoader();
    private NodeMonitoring nodeMonitoring = NodeMonitoring.EVERY_NODE;
    private @Nullable ClusterDatabase database;
    private boolean joinLater;

    DistributedSupervisorBuilder(HazelcastInstance hazelcast) {
        this.hazelcast = Objects.requireNonNull(hazelcast, "hazelcast");
    }

    @Override
    DistributedSupervisorBuilder self() {
        return this;
    }

    /**
     * Sets the name of the supervisor. Supervisors with the same name on the members of a cluster work together.
     *
     * @param newName 1 to 200 of the characters {@code A-Z a-z 0-9 . _ : @ -}
     * @return this
     */
    public DistributedSupervisorBuilder name(String newName) {
        this.name = ChildSpec.checkName(newName);
        return this;
    }

    /**
     * The name that the supervisor will have.
     *
     * @return the name
     */
    public String name() {
        return name;
    }

    /**
     * Sets a readable name for this node. The default is its address.
     *
     * @param newNodeName at most 200 printable characters; null for the default
     * @return this
     */
    public DistributedSupervisorBuilder nodeName(@Nullable String newNodeName) {
        if (newNodeName != null && (newNodeName.length() > 200 || !newNodeName.equals(LogText.of(newNodeName)))) {
            throw new IllegalArgumentException(
                    "invalid node name '" + ChildName.excerpt(newNodeName) + "': use at most 200 printable characters");
        }
        this.nodeName = newNodeName;
        return this;
    }

    /**
     * Registers a class of children. They are created with the constructor that fits the arguments of the spec; exactly
     * one must fit. The package of the class is {@linkplain #messagePackage allowed} for messages.
     *
     * @param type the class
     * @return this
     * @throws IllegalArgumentException if the class would lose data, such as in a field beside the state of an entity
     */
    public DistributedSupervisorBuilder childType(Class<? extends Child> type) {
        ChildFactory factory = new ReflectiveChildFactory(type);
        ChildRules.require(type, factory.passivateAfter().isPresent());
        messagePackages.add(type.getPackageName());
        if (ChildClass.of(type).declared().onDemand()) {
            onDemand(ChildSpec.of(type));
        }
        return childType(ChildSpec.typeOf(type), factory);
    }

    /**
     * Registers a type of children with its own factory.
     *
     * @param type the name of the type
     * @param factory creates the children
     * @return this
     */
    public DistributedSupervisorBuilder childType(String type, ChildFactory factory) {
        if (factories.putIfAbsent(Objects.requireNonNull(type), Objects.requireNonNull(factory)) != null) {
            throw new IllegalArgumentException(
                    "child type '" + type + "' is registered twice; give one of them another name");
        }
        return this;
    }

    /**
     * Starts children of a type on demand: the first message to a name of the form {@code type:anything} starts the
     * child.
     *
     * @param template the spec for all these children, except for their names
     * @return this
     */
    public DistributedSupervisorBuilder onDemand(ChildSpec template) {
        if (template.type().indexOf(':') >= 0) {
            throw new IllegalArgumentException("an on-demand type must not contain a colon, but is " + template.type());
        }
        onDemand.put(ChildSpec.checkName(template.type()), template);
        return this;
    }

    /**
     * Adds a listener.
     *
     * @param listener the listener
     * @return this
     */
    public DistributedSupervisorBuilder listener(SupervisorListener listener) {
        listeners.add(Objects.requireNonNull(listener));
        return this;
    }

    /**
     * Sets which nodes tell their listeners about nodes that join or leave.
     *
     * @param newNodeMonitoring the same on all nodes; by default {@link NodeMonitoring#EVERY_NODE}
     * @return this
     */
    public DistributedSupervisorBuilder nodeMonitoring(NodeMonitoring newNodeMonitoring) {
        this.nodeMonitoring = Objects.requireNonNull(newNodeMonitoring);
        return this;
    }

    /**
     * Allows the classes of a package and its subpackages as messages, answers, arguments and states. Only allowed
     * classes are instantiated from data that comes over the network. Common JDK value types and collections are always
     * allowed.
     *
     * @param packageName the package
     * @return this
     */
    public DistributedSupervisorBuilder messagePackage(String packageName) {
        messagePackages.add(Objects.requireNonNull(packageName));
        return this;
    }

    /**
     * Adds unchecked exceptions that are answers instead of crashes, for all types of children on this node.
     * Subclasses are included.
     *
     * @param exceptions their classes
     * @return this
     * @see SupervisedChild#answers
     */
    @SafeVarargs
    public final DistributedSupervisorBuilder answers(Class<? extends RuntimeException>... exceptions) {
        for (Class<?> exception : exceptions) {
            answers.add(exception.getName());
        }
        return this;
    }

    /**
     * Lets a value of the sender's thread travel with each message. By default none does.
     *
     * @param propagator replaces an earlier one of the same name
     * @return this
     */
    public DistributedSupervisorBuilder propagate(ContextPropagator propagator) {
        propagators.put(Objects.requireNonNull(propagator.name()), propagator);
        return this;
    }

    /**
     * Gives all code of a child a value that follows from its id, such as its tenant. Unlike the value of a caller, it also
     * reaches the constructor, {@code onStart}, reminders, timers and {@code onStop}. It replaces the value of the caller.
     * A child whose tenant is derived refuses the callers that do not have that tenant.
     *
     * <pre>{@code
     * builder.deriveContext("tenant", (type, id) -> type.equals("cart") ? id.substring(0, id.indexOf('/')) : null);
     * }</pre>
     *
     * @param context the name of a {@linkplain #propagate propagated} value
     * @param value gets the type and the id of each child that starts. With null, the child keeps the values of its callers. An
     *     exception fails the start
     * @return this
     * @since 0.5.0
     */
    public DistributedSupervisorBuilder deriveContext(
            String context, BiFunction<String, String, @Nullable Object> value) {
        derived.put(Objects.requireNonNull(context), Objects.requireNonNull(value));
        return this;
    }

    /**
     * Lets a timeout name what the children of this node may be waiting for, such as an exhausted connection pool. Callers on
     * other nodes get the text too. By default there is none.
     *
     * @param newBottleneck is asked several times a second, and must not block. Returns the cause and what to do, as the
     *     rest of a sentence that begins with "on node 'a', "; empty while there is none
     * @return this
     */
    public DistributedSupervisorBuilder bottleneck(Supplier<Optional<String>> newBottleneck) {
        this.bottleneck = Objects.requireNonNull(newBottleneck);
        return this;
    }

    /**
     * Says how a class of exceptions gets from a child to its caller. Exceptions of the JDK and of the {@linkplain
     * #messagePackage allowed packages} need no form if their fields can be sent.
     *
     * @param form replaces an earlier one for the same class
     * @return this
     */
    public DistributedSupervisorBuilder exceptionForm(ExceptionForm<?> form) {
        exceptionForms.put(form.type().getName(), form);
        return this;
    }

    /**
     * Replaces the codec. {@link #messagePackage} has no effect on another codec.
     *
     * @param newCodec the codec; null for the default
     * @return this
     */
    public DistributedSupervisorBuilder codec(@Nullable MessageCodec newCodec) {
        this.codec = newCodec;
        return this;
    }

    /**
     * Sets an observer that sees each message, for example for tracing.
     *
     * @param newObserver the observer; null, the default, for none
     * @return this
     */
    public DistributedSupervisorBuilder messageObserver(@Nullable MessageObserver newObserver) {
        this.observer = newObserver;
        return this;
    }

    /**
     * Sets the class loader of children and messages.
     *
     * @param newClassLoader by default the class loader of this library
     * @return this
     */
    public DistributedSupervisorBuilder classLoader(ClassLoader newClassLoader) {
        this.classLoader = Objects.requireNonNull(newClassLoader);
        return this;
    }

    /**
     * Lets this node accept children only after a call of {@link DistributedSupervisor#join}. Until then the supervisor
     * can only use children on other nodes.
     *
     * @return this
     */
    public DistributedSupervisorBuilder joinLater() {
        this.joinLater = true;
        return this;
    }

    /**
     * Builds the supervisor. It works together with the supervisors of the same name on other members. Unless {@link
     * #joinLater} was called, it starts to accept children.
     *
     * @return the running supervisor
     * @throws UnfitHazelcastException when the Hazelcast instance cannot be used, for example because it is a client,
     *     or because its configuration would lose records
     * @throws DifferentSettingsException when the other nodes have different settings
     */
    public DistributedSupervisor build() {
        MessageCodec messageCodec = codec != null ? codec : new DefaultCodec(classLoader, messagePackages);
        Settings settings = database != null ? settingsWith(database) : settings();
        ApplicationClasses.giveTo(
                propagators.values(),
                () -> (messageCodec instanceof DefaultCodec own ? own : new DefaultCodec(classLoader, messagePackages))
                        .classesOf(classLoader));
        CallRules calls = CallRules.of(
                answers,
                DerivedContext.combine(propagators, derived),
                new ExceptionClasses(classLoader, messagePackages, exceptionForms),
                messageCodec,
                settings.sizeLimits(),
                OnceRules.of(settings, database != null));
        DistributedSupervisor supervisor = SupervisorAssembly.assemble(new NodePlan(
                hazelcast,
                name,
                nodeName,
                factories,
                onDemand,
                listeners,
                nodeMonitoring,
                observer,
                messageCodec,
                classLoader,
                database,
                settings,
                calls,
                bottleneck));
        if (!joinLater) {
            try {
                supervisor.join();
            } catch (RuntimeException e) {
                supervisor.close();
                throw e;
            }
        }
        return supervisor;
    }

    private Settings settingsWith(ClusterDatabase database) {
        Settings own = settings();
        if (own.quorum().needed(0) > 1) {
            throw new IllegalArgumentException("supervisor '" + name + "' has min-nodes=" + own.quorum()
                    + ", but its database decides which nodes run children. Remove min-nodes");
        }
        if (FailoverTime.isTooShort(database.toleranceMillis(), own.lease())) {
            throw new IllegalArgumentException("supervisor '" + name + "' has a lease of " + own.lease()
                    + ", so cluster.outage-tolerance must be at least "
                    + FailoverTime.shortestTolerance(own.lease()));
        }
        return own;
    }
}
