package io.github.distributedsupervisor.boot.internal.setup;

import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.NodeMonitoring;
import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.RestartBackOff;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.boot.internal.Debugger;
import io.github.distributedsupervisor.internal.bridge.MessagePolicies;
import io.github.distributedsupervisor.internal.bridge.MessagePolicy;
import io.github.distributedsupervisor.internal.cluster.database.FailoverTime;
import io.github.distributedsupervisor.internal.support.RestartDefaults;
import io.github.distributedsupervisor.internal.support.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;
import org.springframework.util.unit.DataSize;

/**
 * The properties under {@code distributed-supervisor}. The core's {@link Settings} have the defaults and the checks.
 *
 * @param enabled Whether to create a supervisor.
 * @param name Name of the supervisor. Supervisors with the same name in a cluster work together.
 * @param nodeName Readable name of this node, by default its address.
 * @param build Name of the application's build, by default a checksum of its classes and those of its dependencies.
 *     Children run on the build whose callers ask for them. Give all nodes one name to spread children over all builds.
 * @param role 'node', or 'client' for a process that runs no child, job or listener. A client needs a database. Applies
 *     to all supervisors.
 * @param callTimeout Default timeout of a call. Unless set, it outlasts a failover: cluster.heartbeat-timeout, two
 *     leases and 4 s. In a JVM that was started under a debugger, it is at least 10 minutes.
 * @param startTimeout Longest wait for the start or termination of a child.
 * @param handoffTimeout Longest wait of a move for the child's current message. The move is then retried later.
 * @param drainTimeout Longest wait of a shutdown for the children to move to other nodes.
 * @param sweepInterval Interval at which a node looks for due work, and repairs differences between the saved and the
 *     running children.
 * @param minNodes Without a database, the fewest nodes that may run children. A majority is always needed. In
 *     Kubernetes, set a number above half of the replicas. Use the same value on all nodes.
 * @param lease Time for which a node that is cut off still runs its children. Other nodes start them after a third
 *     more. Entities move after about half of it. Use the same value on all nodes.
 * @param rebalance Moves of children to balance the nodes.
 * @param mailbox Limits for messages that wait.
 * @param maxMessageSize Maximum size of a message, an event, an answer or the arguments of a child.
 * @param maxStateSize Maximum size of a state. A larger one is not saved, and the call or checkpoint fails.
 * @param maxReceiptsSize Maximum size of one child's receipts for @Once and, without a database, of those for request
 *     keys.
 * @param streams Limits for streams.
 * @param messages Delivery of durable messages.
 * @param childThreads Maximum number of children that run code on a node at once, unless threads are virtual.
 * @param backupCount Number of other nodes that keep a copy of each child's record, from 0 to 6. Use the same value on
 *     all nodes.
 * @param historySize Number of events in the history, such as starts, crashes and moves. 0 turns it off.
 * @param restart Limits and delays for restarts of children.
 * @param nodes Names or addresses of the nodes that run children, by default all. Use the same value on all nodes.
 * @param nodeMonitoring Nodes that tell their listeners when a node joins or leaves.
 * @param messagePackages Packages, with their subpackages, whose classes may be sent and saved beside those of the
 *     application and its children.
 * @param answers Full class names of unchecked exceptions that, with their subclasses, are answer exceptions for all
 *     children.
 * @param propagate 'mdc', keys of ThreadLocalAccessors, or static ThreadLocals, whose values must travel
 *     with each message, even if they are large or look like credentials. A call fails if one cannot.
 * @param propagateExcept Context that stays with the caller: 'security', 'security-principal', 'mdc', 'locale',
 *     'database-tenant', the key of a ThreadLocalAccessor, a static ThreadLocal, or 'all' that 'propagate' does not list.
 * @param tenantKey What holds the tenant: a static ThreadLocal such as 'com.example.TenantContext.CURRENT',
 *     the key of a ThreadLocalAccessor, the name of a ContextPropagator, or 'none'. By default the key 'tenant' or 'tenantId'.
 * @param children Declared children, which start with the application.
 * @param supervisors Further supervisors by bean name. They inherit the properties of the first one except children,
 *     and share its cluster, store and enabled.
 * @param store Tables and connections of the database set-up.
 * @param endpoint Protection of the actuator endpoint against requests of other sites.
 * @param console Web page that shows the supervisors of the application to operators.
 * @param cluster Type of the cluster, and the Hazelcast member that is started when the application configures none.
 */
@ConfigurationProperties("distributed-supervisor")
public record SupervisorProperties(
        @DefaultValue("true") boolean enabled,

        @DefaultValue(DistributedSupervisorBuilder.DEFAULT_NAME)
        String name,

        @Nullable String nodeName,
        @Nullable String build,
        @DefaultValue("node") ProcessRole role,
        @Nullable Duration callTimeout,
        @DefaultValue(Settings.START_TIMEOUT_SECONDS + "s") Duration startTimeout,

        @DefaultValue(Settings.HANDOFF_TIMEOUT_SECONDS + "s")
        Duration handoffTimeout,

        @DefaultValue(Settings.DRAIN_TIMEOUT_SECONDS + "s") Duration drainTimeout,
        @DefaultValue(Settings.SWEEP_INTERVAL_SECONDS + "s") Duration sweepInterval,
        @DefaultValue("majority") String minNodes,
        @DefaultValue(Settings.LEASE_SECONDS + "s") Duration lease,
        @DefaultValue Rebalance rebalance,
        @DefaultValue Mailbox mailbox,
        @DefaultValue(Settings.MAX_MESSAGE_MEGABYTES + "MB") DataSize maxMessageSize,
        @DefaultValue(Settings.MAX_STATE_MEGABYTES + "MB") DataSize maxStateSize,

        @DefaultValue(Settings.MAX_RECEIPTS_MEGABYTES + "MB")
        DataSize maxReceiptsSize,

        @DefaultValue Streams streams,
        @DefaultValue Messages messages,
        @DefaultValue(Settings.CHILD_THREADS + "") int childThreads,
        @DefaultValue(Settings.BACKUP_COUNT + "") int backupCount,
        @DefaultValue(Settings.HISTORY_SIZE + "") int historySize,
        @DefaultValue Restarts restart,
        @DefaultValue List<String> nodes,
        @DefaultValue("every-node") NodeMonitoring nodeMonitoring,
        @DefaultValue List<String> messagePackages,
        @DefaultValue List<String> answers,
        @DefaultValue List<String> propagate,
        @DefaultValue List<String> propagateExcept,
        @Nullable String tenantKey,
        @DefaultValue List<DeclaredChild> children,
        @DefaultValue Map<String, SupervisorProperties> supervisors,
        @DefaultValue Store store,
        @DefaultValue Endpoint endpoint,
        @DefaultValue Console console,
        @DefaultValue Cluster cluster) {

    public SupervisorProperties {
        Quorum.parse(minNodes); // fails for an invalid value, so that Spring names the property
        nodes = List.copyOf(nodes);
        messagePackages = List.copyOf(messagePackages);
        answers = List.copyOf(answers);
        propagate = List.copyOf(propagate);
        propagateExcept = List.copyOf(propagateExcept);
        children = List.copyOf(children);
        supervisors = Map.copyOf(supervisors);
    }

    public Duration callTimeoutOrDefault() {
        return callTimeout != null
                ? callTimeout
                : Debugger.allowFor(FailoverTime.callTimeout(cluster.heartbeatTimeout(), lease));
    }

    /**
     * Gives a builder the values of these properties.
     *
     * @param isSet whether the application has set the property with this name, which is without the prefix
     */
    public void applyTo(DistributedSupervisorBuilder builder, Predicate<String> isSet) {
        builder.nodeName(StringUtils.hasText(nodeName) ? nodeName : null)
                .callTimeout(callTimeoutOrDefault())
                .startTimeout(startTimeout)
                .handoffTimeout(handoffTimeout)
                .drainTimeout(drainTimeout)
                .sweepInterval(sweepInterval)
                .quorum(Quorum.parse(minNodes))
                .lease(lease)
                .rebalance(rebalance.stableAfter(), rebalance.maxConcurrentMoves())
                .minResidency(rebalance.minResidency())
                .capacity(mailbox.capacity(), mailbox.maxInFlight())
                .sizeLimits(bytes(maxMessageSize), bytes(maxStateSize))
                .maxReceiptsSize(bytes(maxReceiptsSize))
                .maxStreams(streams.maxOpen())
                .childThreads(childThreads)
                .backupCount(backupCount)
                .historySize(historySize)
                .nodes(nodes.toArray(String[]::new))
                .nodeMonitoring(nodeMonitoring);
        if (isSet.test("restart.max-restarts") || isSet.test("restart.within")) {
            builder.restartIntensity(restart.intensity());
        }
        if (PropertyNames.partsOf(Backoff.class).keySet().stream()
                .anyMatch(part -> isSet.test("restart.backoff." + part))) {
            builder.restartBackOff(restart.backoff().toBackOff());
        }
        if (mailbox.maxMemory() != null) {
            builder.messageMemory(mailbox.maxMemory().toBytes());
        }
        messagePackages.stream().filter(StringUtils::hasText).forEach(builder::messagePackage);
    }

    private static int bytes(DataSize size) {
        return (int) Math.max(-1, Math.min(Integer.MAX_VALUE, size.toBytes())); // the core refuses values below 1
    }

    /** Binds the properties as for their bean, and lets a handler see each of them. */
    public static SupervisorProperties bind(Environment environment, BindHandler handler) {
        return Binder.get(environment)
                .bindOrCreate(
                        PropertyNames.ROOT,
                        Bindable.of(SupervisorProperties.class),
                        UnresolvedProperties.explainingFailures(
                                new EmptyValues(handler, PropertyNames.ROOT, environment), environment));
    }

    /**
     * Protects the actuator endpoint against requests of other sites. A page of another site cannot change anything,
     * unless its host is named here.
     *
     * @param hosts Host names under which operators reach the application. If set, changes under any other name are
     *     refused.
     */
    public record Endpoint(@DefaultValue List<String> hosts) {

        public Endpoint {
            hosts = List.copyOf(hosts);
        }
    }

    /**
     * The web page that shows the supervisors of the application to operators.
     *
     * @param enabled Whether to serve the console at /supervisor.
     * @param showStates Whether the console shows saved states, without their @Sensitive values.
     */
    public record Console(
            @DefaultValue("false") boolean enabled,
            @DefaultValue("false") boolean showStates) {}

    /**
     * Limits for streams.
     *
     * @param maxOpen Maximum number of streams that a node serves, and of those that it reads.
     */
    public record Streams(
            @DefaultValue(Settings.MAX_STREAMS + "") int maxOpen) {}

    /**
     * Delivery of durable messages.
     *
     * @param maxAttempts Number of failed attempts after which a message or event is a dead letter.
     * @param initialDelay Delay before the second attempt. It doubles with each further one.
     * @param maxDelay Longest delay between two attempts.
     * @param retryLaterLimit Time after which a message that keeps throwing RetryLaterException is a dead letter.
     * @param concurrency Maximum number of children of one type that handle durable messages on a node at once.
     * @param types Settings for one type of children or one durable listener.
     */
    public record Messages(
            @DefaultValue(MessagePolicy.ATTEMPTS_FOR_A_DAY + "")
            int maxAttempts,

            @DefaultValue(MessagePolicy.INITIAL_DELAY_SECONDS + "s")
            Duration initialDelay,

            @DefaultValue(MessagePolicy.MAX_DELAY_MINUTES + "m")
            Duration maxDelay,

            @DefaultValue(MessagePolicy.RETRY_LATER_DAYS + "d")
            Duration retryLaterLimit,

            @DefaultValue(MessagePolicy.CONCURRENCY + "") int concurrency,
            @DefaultValue Map<String, MessageType> types) {

        public Messages {
            policiesOf(
                    new MessagePolicy(concurrency, maxAttempts, initialDelay, maxDelay, retryLaterLimit),
                    types); // checks them
        }

        /** These settings as the core takes them. */
        public MessagePolicies policies() {
            return policiesOf(
                    new MessagePolicy(concurrency, maxAttempts, initialDelay, maxDelay, retryLaterLimit), types);
        }

        private static MessagePolicies policiesOf(MessagePolicy usual, Map<String, MessageType> types) {
            Map<String, MessagePolicy.Overrides> all = new TreeMap<>();
            types.forEach((type, own) -> all.put(
                    type,
                    new MessagePolicy.Overrides(
                            own.concurrency(),
                            own.maxAttempts(),
                            own.initialDelay(),
                            own.maxDelay(),
                            own.retryLaterLimit())));
            return new MessagePolicies(usual, all);
        }
    }

    /**
     * Delivery of the durable messages to one type.
     *
     * @param concurrency Replaces messages.concurrency, or a listener's concurrency for the whole cluster.
     * @param rate Replaces a listener's rate, such as 50/s.
     * @param timeout Replaces a listener's timeout, such as 30s.
     * @param maxAttempts Replaces messages.max-attempts.
     * @param initialDelay Replaces messages.initial-delay.
     * @param maxDelay Replaces messages.max-delay.
     * @param retryLaterLimit Replaces messages.retry-later-limit.
     */
    public record MessageType(
            @Nullable Integer concurrency,
            @Nullable String rate,
            @Nullable String timeout,
            @Nullable Integer maxAttempts,
            @Nullable Duration initialDelay,
            @Nullable Duration maxDelay,
            @Nullable Duration retryLaterLimit) {}

    /**
     * The tables and connections of the database set-up. They are the same for all supervisors of the application and
     * on all nodes.
     *
     * @param table Table of the children, optionally with a schema, which then holds the other tables too.
     * @param initializeSchema Where missing tables, columns and indexes are created: 'always', in 'embedded' databases,
     *     or 'never'. By default, wherever neither Flyway nor Liquibase manages the database.
     * @param maxConnections Maximum number of a node's connections beside the application's pool, at least 2. An idle
     *     node keeps two.
     */
    public record Store(
            @DefaultValue("supervised_child") String table,
            @Nullable InitializeSchema initializeSchema,
            @DefaultValue("5") int maxConnections) {

        private static final Pattern TABLE =
                Pattern.compile("[A-Za-z_][A-Za-z0-9_$]*(\\.[A-Za-z_][A-Za-z0-9_$]*){0,2}");

        public Store {
            if (maxConnections < 2) {
                throw new IllegalArgumentException(
                        "store.max-connections must be at least 2, but is " + maxConnections);
            }
            if (!TABLE.matcher(table).matches()) {
                throw new IllegalArgumentException("store.table must be the name of a table, but is '" + table + "'");
            }
        }
    }

    /**
     * When the tables are created. Has the same values as Spring Boot's {@code DatabaseInitializationMode}, which is
     * missing in applications without a database.
     */
    public enum InitializeSchema {
        /** At each start, if they are missing. */
        ALWAYS,
        /** Only in an embedded database. */
        EMBEDDED,
        /** Never; the application must create them. */
        NEVER
    }

    /**
     * Moves of children to balance the nodes.
     *
     * @param stableAfter Time for which the nodes must be unchanged before rebalancing begins.
     * @param maxConcurrentMoves Maximum number of children that each node moves at once for rebalancing.
     * @param minResidency Time after a move during which rebalancing leaves a child alone.
     */
    public record Rebalance(
            @DefaultValue(Settings.STABLE_AFTER_SECONDS + "s")
            Duration stableAfter,

            @DefaultValue(Settings.MAX_CONCURRENT_MOVES + "")
            int maxConcurrentMoves,

            @DefaultValue(Settings.MIN_RESIDENCY_SECONDS + "s")
            Duration minResidency) {}

    /**
     * Limits for messages that wait.
     *
     * @param capacity Maximum number of messages that wait for one child, or are on their way to it from one node.
     * @param maxInFlight Maximum number of a node's messages that wait for an answer or acknowledgement.
     * @param maxMemory Maximum memory for the messages that wait on a node, and again for those that it sends. By
     *     default, an eighth of the heap.
     */
    public record Mailbox(
            @DefaultValue(Settings.MAILBOX_CAPACITY + "") int capacity,
            @DefaultValue(Settings.MAX_IN_FLIGHT + "") int maxInFlight,
            @Nullable DataSize maxMemory) {}

    /**
     * Limits and delays for restarts of children. The spec of a child can have a limit of its own.
     *
     * @param maxRestarts Number of restarts within the period beyond which a child is quarantined. Applies only if this
     *     or 'within' is set.
     * @param within Period in which restarts are counted.
     * @param backoff Delays before restarts.
     */
    public record Restarts(
            @DefaultValue(RestartDefaults.MAX_RESTARTS + "") int maxRestarts,

            @DefaultValue(RestartDefaults.WITHIN_MINUTES + "m")
            Duration within,

            @DefaultValue Backoff backoff) {

        public Restarts {
            new RestartIntensity(maxRestarts, within); // fails for an invalid value, so that Spring names the property
        }

        public RestartIntensity intensity() {
            return new RestartIntensity(maxRestarts, within);
        }
    }

    /**
     * Delays before restarts. The first restart is immediate.
     *
     * @param initial Delay before the second restart; the first is immediate.
     * @param multiplier Factor between two delays, from 1 to 100.
     * @param max Maximum delay. Unless one of these properties is set, an entity waits at most 10 s.
     * @param jitter Largest part of a delay that is randomly left out, from 0 to 1.
     * @param resetAfter Time that a child must run before its delays begin anew.
     */
    public record Backoff(
            @DefaultValue(RestartDefaults.INITIAL_SECONDS + "s")
            Duration initial,

            @DefaultValue(RestartDefaults.MULTIPLIER + "") double multiplier,
            @DefaultValue(RestartDefaults.MAX_MINUTES + "m") Duration max,
            @DefaultValue(RestartDefaults.JITTER + "") double jitter,

            @DefaultValue(RestartDefaults.RESET_AFTER_MINUTES + "m")
            Duration resetAfter) {

        public Backoff {
            new RestartBackOff(initial, multiplier, max, jitter, resetAfter); // checks the values, as in Restarts
        }

        public RestartBackOff toBackOff() {
            return new RestartBackOff(initial, multiplier, max, jitter, resetAfter);
        }
    }

    /**
     * A child that is started with the application.
     *
     * @param name Name of the child.
     * @param type Value of its @SupervisedChild annotation.
     * @param args Arguments of its constructor, in order. In YAML, quote texts such as "007" or "NO".
     * @param restart When it restarts: 'permanent' (always), 'transient' (after a crash) or 'temporary' (never).
     * @param shutdownTimeout Time that it gets to stop before it is interrupted. By default, a running method may use
     *     the drain-timeout.
     * @param passivateAfter Idle time after which it is passivated, by default never.
     * @param preferredNode Name or address of the node on which it runs whenever possible.
     * @param requiredNode Name or address of the only node on which it may run.
     */
    public record DeclaredChild(
            @Nullable String name,
            @Nullable String type,
            @DefaultValue List<String> args,
            @DefaultValue("permanent") Restart restart,
            @Nullable Duration shutdownTimeout,
            @Nullable Duration passivateAfter,
            @Nullable String preferredNode,
            @Nullable String requiredNode) {

        public DeclaredChild {
            args = List.copyOf(args);
        }
    }

    /**
     * The type of the cluster, and the Hazelcast member that is started when the application configures none.
     *
     * @param type Where the children are kept: in the 'database', or with 'network' in the memory of the nodes. By
     *     default, a DataSource chooses the database, unless cluster.members, cluster.kubernetes.service-dns or
     *     min-nodes is set.
     * @param name Name of the cluster, to which its nodes and stored children belong. The default is
     *     spring.application.name or 'application', and without a database also contains the name of the process's
     *     user.
     * @param port Port for the other nodes. If it is in use, the next nine are tried. Kubernetes pods are asked on this
     *     port.
     * @param members Addresses of the nodes of a cluster without a database. An address without a port gets
     *     cluster.port, and 127.0.0.1 also the next nine.
     * @param networkInterface Address to bind to, such as 10.0.0.7, 10.0.*.*, or 'auto' for a private one. With
     *     PostgreSQL or MySQL, the node chooses one by default, and with a generated key listens on all. Otherwise the
     *     default is 127.0.0.1, or any address with a Kubernetes service.
     * @param heartbeatTimeout Time after which a silent node counts as dead, in whole seconds. The end of a process is
     *     noticed at once.
     * @param outageTolerance Time for which workers and running jobs continue while the database is down, and wait for
     *     a successor after the loss of all nodes. At least three leases, or 'forever'.
     * @param lockDirectory Folder for the lock files by which the processes of one machine notice each other's death,
     *     by default in java.io.tmpdir. Never copy it or share it between machines.
     * @param kubernetes Discovery of other members in Kubernetes.
     * @param ssl Mutual TLS between the members.
     */
    public record Cluster(
            @Nullable ClusterType type,
            @Nullable String name,
            @DefaultValue("5701") int port,
            @DefaultValue("127.0.0.1") List<String> members,
            @Name("interface") @Nullable String networkInterface,
            @DefaultValue("15s") Duration heartbeatTimeout,
            @DefaultValue("2m") String outageTolerance,
            @Nullable String lockDirectory,
            @DefaultValue Kubernetes kubernetes,
            @DefaultValue Ssl ssl) {

        public static final int LAST_PORT = 65_535;

        public Cluster {
            members = List.copyOf(members);
            if (port < 1 || port > LAST_PORT) {
                throw new IllegalArgumentException("the port must be 1 to " + LAST_PORT + ", but is " + port);
            }
            if (heartbeatTimeout.isNegative() || heartbeatTimeout.isZero()) {
                throw new IllegalArgumentException("heartbeat-timeout must be positive, but is " + heartbeatTimeout);
            }
            OutageTolerance.millis(outageTolerance); // fails for an invalid value, so that Spring names the property
        }

        /**
         * Discovery of other members in Kubernetes.
         *
         * @param serviceDns Headless service through which the pods of a cluster without a database find each other,
         *     such as rooms.default.svc.cluster.local.
         */
        public record Kubernetes(@Nullable String serviceDns) {}

        /**
         * Mutual TLS between the members.
         *
         * @param enabled Whether the nodes must use TLS. Turn it off only if something else protects the port.
         * @param bundle SSL bundle with a key and a trust store, which replaces the generated keys. Without a database,
         *     a node beyond loopback needs one.
         * @param allowedNames Subjects or alternative names, one of which a node's certificate must have. By default,
         *     any trusted certificate is accepted.
         */
        public record Ssl(
                @DefaultValue("true") boolean enabled,
                @Nullable String bundle,
                @DefaultValue List<String> allowedNames) {

            public Ssl {
                bundle = enabled ? bundle : null;
                allowedNames = List.copyOf(allowedNames);
            }

            /** Whether the nodes of the database set-up generate their keys. */
            public boolean generatesKeys() {
                return enabled && bundle == null;
            }
        }
    }
}
