package io.github.distributedsupervisor.boot.internal.setup;

import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.NodeMonitoring;
import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.RestartBackOff;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.internal.cluster.database.FailoverTime;
import io.github.distributedsupervisor.internal.support.RestartDefaults;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.turn.transactions.MessagePolicies;
import io.github.distributedsupervisor.internal.turn.transactions.MessagePolicy;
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
 * @param name Name of the supervisor. Supervisors with the same name on the members of a cluster work together.
 * @param nodeName Readable name of this node, by default the address of its Hazelcast member.
 * @param role What this process does. A client runs no child, job or listener, and joins the cluster only at its first
 *     call. It needs the database set-up, and applies to all supervisors of the process.
 * @param callTimeout Maximum time to wait for the answer to a call that has no timeout of its own. The default
 *     outlasts a failover: it is cluster.heartbeat-timeout, two leases and 4 s, which makes 25 s.
 * @param startTimeout Maximum time that a caller waits until a child is started or terminated.
 * @param handoffTimeout Maximum time that a move waits until the child has handled its current message. After that, the
 *     move is tried again later.
 * @param drainTimeout Maximum time that a shutdown of the application waits until the children have moved to other
 *     nodes.
 * @param sweepInterval Interval at which records, members and local children are compared to repair differences. While
 *     the nodes stay the same, at most every 15th comparison reads all records. The others read only the changed ones.
 * @param minNodes Without a database: a lower bound for the number of nodes that must reach each other to run children.
 *     A majority is always needed, and 'majority' sets no bound. With cluster.kubernetes.service-dns, set a number above
 *     half of the replicas. Use the same value on all nodes.
 * @param lease Time that a node runs its children when it cannot reach the other nodes. The children of
 *     a lost node start on other nodes after this time plus a third, counted from the last contact. Use the same value
 *     on all nodes.
 * @param rebalance Moves of children to balance the nodes.
 * @param mailbox Limits for messages that wait.
 * @param maxMessageSize Maximum size of a message, an answer or the arguments of a child, also within one node.
 * @param maxStateSize Maximum size of the state of a child. A larger state is refused as a checkpoint, and a child
 *     moves without it.
 * @param maxReceiptsSize Maximum size of the receipts of one child for open calls with @Once. Without a
 *     database, its request keys have the same limit for themselves.
 * @param streams Limits for streams.
 * @param messages Delivery of durable messages.
 * @param childThreads Maximum number of children of a node that handle messages at the same time. Has no effect with
 *     virtual threads.
 * @param backupCount Number of backups of each record that other members keep, from 0 to 6. Use the same value on all nodes.
 * @param historySize Number of events, such as starts, crashes and moves of children, that the cluster remembers for
 *     operators. 0 records nothing. At most one for each 16 bytes of the heap.
 * @param restart Limits and delays for restarts of children.
 * @param nodes Names or addresses of the nodes that accept children, by default all nodes. The other nodes can only
 *     send messages to children. Use the same value on all nodes.
 * @param nodeMonitoring Nodes that tell their listeners when a node joins or leaves.
 * @param messagePackages Additional packages whose classes are allowed as messages, answers, arguments and states,
 *     including subpackages. The packages of the application and of the child classes are always allowed.
 * @param answers Unchecked exceptions that are answers instead of crashes for all types of children, with their
 *     packages, such as java.lang.IllegalArgumentException. Subclasses are included.
 * @param propagate Keys of further ThreadLocalAccessors in Micrometer's ContextRegistry whose values travel with each
 *     message. A listed value travels even if it is large or looks like a credential, and a call fails if it cannot.
 * @param propagateExcept Context that stays with the caller: 'security' (the user), 'mdc', 'locale', the key of a
 *     ThreadLocalAccessor bean, or 'all' for everything that 'propagate' does not list.
 * @param tenantKey Key of the ThreadLocalAccessor that holds the tenant. By default a key such as 'tenant' or 'tenantId'.
 * @param children Children that are started with the application, one instance of each in the cluster.
 * @param supervisors Further supervisors by name, each a bean with that name. Properties that they do not set, except
 *     for children, have the values of the first supervisor; cluster, store and enabled apply to all supervisors.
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
        return callTimeout != null ? callTimeout : FailoverTime.callTimeout(cluster.heartbeatTimeout(), lease);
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
     * @param hosts Host names that people use to reach the application, such as ops.example.com or 10.0.0.7. If set,
     *     the endpoint refuses changes that are requested under any other name, which prevents DNS rebinding.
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
     * @param showStates Whether the console shows the saved states of children, without what is marked as @Sensitive.
     */
    public record Console(
            @DefaultValue("false") boolean enabled,
            @DefaultValue("false") boolean showStates) {}

    /**
     * Limits for streams.
     *
     * @param maxOpen Maximum number of streams that the children of this node serve, and of streams that this node
     *     reads. Further subscriptions are refused.
     */
    public record Streams(
            @DefaultValue(Settings.MAX_STREAMS + "") int maxOpen) {}

    /**
     * Delivery of durable messages.
     *
     * @param maxAttempts Number of failed attempts after which a message is a dead letter. 400 attempts take more than a day with the default delays.
     * @param initialDelay Delay before the second attempt. It doubles with each further one.
     * @param maxDelay Longest delay between two attempts.
     * @param retryLaterLimit Time for which a message that throws RetryLaterException is retried
     *     before it is a dead letter.
     * @param concurrency Maximum number of children of one type that handle messages on a node at the same time.
     * @param types Settings that differ for one type of receivers, or one durable listener.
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
     * @param concurrency Replaces messages.concurrency. For a durable listener, it replaces the value of its annotation, and holds for the whole cluster.
     * @param rate Replaces the rate in the annotation of a durable listener, such as 50/s. Children have none.
     * @param timeout Replaces the timeout in the annotation of a durable listener, such as 30s. Children have none.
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
     * @param table Name of the table of the children, with its schema if needed. The other tables lie in the same schema.
     * @param initializeSchema Databases in which missing tables, columns and indexes are created: 'always', 'embedded'
     *     for embedded databases only, or 'never'. By default, in each database that neither Flyway nor Liquibase manages.
     * @param maxConnections Most connections that one node has on the database server for all its supervisors, beside
     *     the application's pool. At least 2. An idle node keeps one.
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
     * @param stableAfter Time that the members must be unchanged before children are moved to balance the nodes.
     * @param maxConcurrentMoves Maximum number of children that each coordinating node moves at the same time to
     *     balance the nodes.
     * @param minResidency Time that a child stays on its node after a move before it may be moved again to balance the
     *     nodes.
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
     * @param capacity Maximum number of messages that wait for one child, and of messages that one node has on the way
     *     to it.
     * @param maxInFlight Maximum number of messages from this node that wait for an answer or acknowledgement.
     * @param maxMemory Maximum memory for messages that wait for the children of this node, by default an eighth of the
     *     heap. The same limit applies again to the messages that this node is sending.
     */
    public record Mailbox(
            @DefaultValue(Settings.MAILBOX_CAPACITY + "") int capacity,
            @DefaultValue(Settings.MAX_IN_FLIGHT + "") int maxInFlight,
            @Nullable DataSize maxMemory) {}

    /**
     * Limits and delays for restarts of children. The spec of a child can have a limit of its own.
     *
     * @param maxRestarts Maximum number of restarts of a child within the period. A child that needs more is
     *     quarantined. Unless this or 'within' is set, the limit quarantines no child.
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
     * @param initial Delay before the second restart of a child; the first restart is immediate.
     * @param multiplier Factor between two delays, from 1 to 100.
     * @param max Maximum delay. Unless one of these properties is set, an entity waits at most 10 s.
     * @param jitter Maximum part of a delay that is randomly left out, from 0 to 1, so that children that crashed at
     *     the same time do not restart at the same time.
     * @param resetAfter Time that a child must run until its delays start again from the beginning.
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
     * @param type Type of the child: the value of its @SupervisedChild annotation.
     * @param args Arguments for the constructor of the child, in their order, each converted to the type of its
     *     parameter. In YAML, quote texts such as "007" or "NO"; otherwise they arrive as 7 and false.
     * @param restart Restart policy of the child: 'permanent' (always), 'transient' (only after a crash) or 'temporary'
     *     (never).
     * @param shutdownTimeout Time that the child gets to stop before it is interrupted. If it is not set, a running method may use the drain-timeout when its node leaves.
     * @param passivateAfter Time without messages after which the child is put to sleep, by default never.
     * @param preferredNode Name or address of the node on which the child runs whenever that node is available.
     * @param requiredNode Name or address of the only node on which the child may run.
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
     * @param type The set-up: 'database' keeps the children and the list of nodes in the database, and 'network' keeps
     *     them in the memory of the nodes. By default it is 'database' with a DataSource, unless cluster.members,
     *     cluster.kubernetes.service-dns or min-nodes is set.
     * @param name Name of the cluster. A node joins only members with the same cluster name, and the stored children
     *     belong to it. The default is spring.application.name, or 'application' without one. Without a database, the
     *     default also contains the name of the user that runs the process.
     * @param port First port to try. If it is in use, the next nine ports are tried. With a Kubernetes service,
     *     the other pods are asked on this port.
     * @param members Addresses of the members of a cluster in memory, with or without a port. Without a port, 'port' is used; on 127.0.0.1, the
     *     next nine ports are tried as well. By default, only members on this machine are found.
     * @param networkInterface Address to bind to, such as 10.0.0.7 or 10.0.*.*, or 'auto' for a private address of this
     *     machine. With PostgreSQL or MySQL, the node chooses its address by default, and listens on all. Otherwise the
     *     default is 127.0.0.1, or any address if a Kubernetes service is given.
     * @param heartbeatTimeout Time without heartbeats after which a member is considered dead, in whole seconds. It matters only for
     *     members that hang or cannot be reached, because the end of a process is noticed at once.
     * @param outageTolerance In the database set-up: time that workers, and runs of jobs that have begun, continue while no
     *     node reaches the database. They wait just as long for a successor after the loss of all active nodes. At least
     *     three leases, or 'forever'.
     * @param lockDirectory Folder for the file by which other processes on this machine see that this one has died, and
     *     take over within seconds. By default a folder of this user in java.io.tmpdir. Never use a folder that is copied
     *     or that other machines share.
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
         * @param serviceDns Name of a headless service that selects the pods of the application, such as
         *     rooms.default.svc.cluster.local. If set, members are found with this service instead of by their
         *     addresses.
         */
        public record Kubernetes(@Nullable String serviceDns) {}

        /**
         * Mutual TLS between the members.
         *
         * @param enabled Whether the members must use TLS. In the database set-up, they generate their keys. Elsewhere, a
         *     node beyond loopback needs a bundle. Turn it off only if something else protects the port.
         * @param bundle Name of an SSL bundle of Spring Boot, with a key and a trust store. If set, only nodes with a
         *     certificate that the bundle trusts can join.
         * @param allowedNames Subjects or alternative names, one of which the certificate of a member must have. By
         *     default, every certificate that the bundle trusts is accepted.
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
