package io.github.distributedsupervisor;

import com.hazelcast.config.AdvancedNetworkConfig;
import com.hazelcast.config.ClassFilter;
import com.hazelcast.config.Config;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.config.SerializationConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.records.RecordStoreException;
import io.github.distributedsupervisor.internal.transport.SplitSearch;
import java.util.Map;

/**
 * Recommended settings for the Hazelcast instance of a supervisor. The Spring Boot starter applies them to the
 * configurations it knows. Without Spring, apply them before you create the instance.
 *
 * <p>The settings also apply to the application's own maps. There, a change waits for its backups for one second
 * instead of five.
 *
 * <p>The settings do not shorten the wait for a lost migration. On each member, the library itself ends a migration
 * that was lost between the owner of a partition and its destination, and Hazelcast repeats it within seconds. But if
 * the connection between the oldest member and the owner breaks during a migration, or one of an owner that is shutting
 * down, and no member is removed, Hazelcast may wait six minutes for an answer. Calls to the children in the affected
 * partitions can fail meanwhile. The time is the sum of {@code hazelcast.partition.migration.timeout} and {@code
 * hazelcast.operation.call.timeout.millis}, which also apply to the application's own maps.
 */
public final class RecommendedHazelcastSettings {

    private static final Map<String, String> PROPERTIES = Map.of(
            // how long a change waits for a backup on a member that has died; the child waits too
            "hazelcast.operation.backup.timeout.millis", "1000",
            // the pause before a change of a record is tried again while its partition migrates
            "hazelcast.invocation.retry.pause.millis", "100");

    private static final String CONNECT_TIMEOUT = "hazelcast.socket.connect.timeout.seconds";

    /** The default of Hazelcast. */
    private static final int DEFAULT_CONNECT_TIMEOUT_SECONDS = 10;

    /** JDK classes that occur in exceptions and in the configurations that Hazelcast sends to other members. */
    private static final String[] CLASSES = {
        "[B",
        "[Ljava.lang.Object;",
        "[Ljava.lang.StackTraceElement;",
        "[Ljava.lang.Throwable;",
        "java.io.EOFException",
        "java.io.FileNotFoundException",
        "java.io.IOException",
        "java.io.InvalidClassException",
        "java.io.NotSerializableException",
        "java.io.ObjectStreamException",
        "java.io.StreamCorruptedException",
        "java.io.UncheckedIOException",
        "java.net.BindException",
        "java.net.ConnectException",
        "java.net.SocketException",
        "java.net.SocketTimeoutException",
        "java.net.UnknownHostException",
        "java.util.ArrayList",
        "java.util.Arrays$ArrayList",
        "java.util.Collections$EmptyList",
        "java.util.Collections$UnmodifiableCollection",
        "java.util.Collections$UnmodifiableList",
        "java.util.Collections$UnmodifiableRandomAccessList",
        "java.util.ConcurrentModificationException",
        "java.util.HashMap",
        "java.util.HashSet",
        "java.util.Hashtable",
        "java.util.LinkedHashMap",
        "java.util.NoSuchElementException",
        "java.util.Properties",
        "java.util.UUID",
        "java.util.concurrent.CancellationException",
        "java.util.concurrent.CompletionException",
        "java.util.concurrent.ExecutionException",
        "java.util.concurrent.RejectedExecutionException",
        "java.util.concurrent.TimeoutException"
    };
    /** Subpackages are not included. */
    private static final String[] PACKAGES = {
        "java.lang",
        "java.nio.channels",
        SupervisorException.class.getPackageName(),
        RecordStoreException.class.getPackageName()
    };

    private RecommendedHazelcastSettings() {}

    /**
     * Sets each property that has no value yet. Also adds a listener against a fault of Hazelcast 5.7.0, in which a member that is slow to join splits off from its cluster.
     *
     * <p>After a network partition or a long pause, the side that runs no children then joins the one that does, and not
     * the smaller side the larger one. For that, the library takes over Hazelcast's search for the other side, and its
     * delay {@code hazelcast.merge.first.run.delay.seconds}. Multicast keeps Hazelcast's choice.
     *
     * @param config a configuration, after its properties are set and before its instance is created
     * @return the same configuration
     */
    public static Config applyTo(Config config) {
        PROPERTIES.forEach((name, value) -> {
            if (config.getProperty(name) == null) {
                config.setProperty(name, value);
            }
        });
        SlowJoinGuard.addTo(config);
        SplitSearch.addTo(config);
        return config;
    }

    /**
     * Restricts Java serialization on the member to the classes of Hazelcast, properties and exceptions. By default,
     * anyone who can reach the port of a member can make it deserialize objects of any class on its class path. This
     * library needs no other classes. An application that uses the same member may need more, for example for {@code
     * Serializable} values of a map.
     *
     * <p>A configuration that already has a filter is not changed. Other serialization formats are not restricted.
     *
     * @param config a configuration, before its instance is created
     * @param packages more packages whose classes are allowed; subpackages are not included
     * @return the same configuration
     */
    public static Config restrictJavaSerialization(Config config, String... packages) {
        SerializationConfig serialization = config.getSerializationConfig();
        if (serialization.getJavaSerializationFilterConfig() == null) {
            ClassFilter allowed = new ClassFilter()
                    .addPrefixes("com.hazelcast.")
                    .addClasses(CLASSES)
                    .addPackages(PACKAGES)
                    .addPackages(packages);
            serialization.setJavaSerializationFilterConfig(new JavaSerializationFilterConfig()
                    .setDefaultsDisabled(true)
                    .setWhitelist(allowed));
        }
        return config;
    }

    /**
     * Gives the members an endpoint of their own ("advanced network") that accepts no clients. It takes over the
     * settings of the network configuration and the property {@code hazelcast.socket.connect.timeout.seconds}. This
     * avoids a fault of Hazelcast 5.5 to 5.7: on the usual endpoint, which also accepts clients, a connection to a
     * member that hangs can block a thread in an endless loop. That thread also serves other connections, so healthy
     * members are then considered dead, one after the other.
     *
     * <p>Hazelcast clients, REST and memcache then need their own endpoints. A configuration that already uses the
     * advanced network is not changed.
     *
     * @param config a configuration, after everything else is set and before its instance is created
     * @return the same configuration
     */
    public static Config membersOnly(Config config) {
        AdvancedNetworkConfig advanced = config.getAdvancedNetworkConfig();
        NetworkConfig network = config.getNetworkConfig();
        if (advanced.isEnabled()) {
            return config;
        }
        ServerSocketEndpointConfig endpoint = new ServerSocketEndpointConfig()
                .setPort(network.getPort())
                .setPortCount(network.getPortCount())
                .setPortAutoIncrement(network.isPortAutoIncrement())
                .setReuseAddress(network.isReuseAddress())
                .setInterfaces(network.getInterfaces())
                .setOutboundPorts(network.getOutboundPorts())
                .setOutboundPortDefinitions(network.getOutboundPortDefinitions())
                .setSocketConnectTimeoutSeconds(connectTimeoutSeconds(config))
                .setSocketInterceptorConfig(network.getSocketInterceptorConfig())
                .setSSLConfig(network.getSSLConfig());
        if (network.getPublicAddress() != null) {
            endpoint.setPublicAddress(network.getPublicAddress());
        }
        advanced.setEnabled(true)
                .setMemberEndpointConfig(endpoint)
                .setJoin(network.getJoin())
                .setMemberAddressProviderConfig(network.getMemberAddressProviderConfig())
                .setIcmpFailureDetectorConfig(network.getIcmpFailureDetectorConfig());
        return config;
    }

    /**
     * An endpoint ignores the property and has no connect timeout of its own. Without one, an attempt to connect that
     * began during a network failure would hold up all others until the operating system tries again, which can take a
     * minute.
     */
    private static int connectTimeoutSeconds(Config config) {
        String seconds = config.getProperty(CONNECT_TIMEOUT);
        return seconds == null ? DEFAULT_CONNECT_TIMEOUT_SECONDS : Integer.parseInt(seconds.trim());
    }
}
