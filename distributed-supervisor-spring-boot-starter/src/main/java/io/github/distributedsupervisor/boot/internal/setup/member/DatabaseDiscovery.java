package io.github.distributedsupervisor.boot.internal.setup.member;

import com.hazelcast.cluster.Address;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import io.github.distributedsupervisor.boot.internal.jdbc.members.MemberTable;
import io.github.distributedsupervisor.internal.support.LogText;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Starts one Hazelcast member that finds the others through the database. It decides nothing about children. */
public final class DatabaseDiscovery implements AutoCloseable {

    /** The settings of Hazelcast that differ from those of a member with listed addresses. */
    public static final Map<String, String> PROPERTIES = Map.of(
            // an address that accepts connections but does not answer holds up a start for this time
            "hazelcast.max.join.seconds",
            "10",
            // the address of a deleted pod answers nothing at all, and must be given up well within that time
            "hazelcast.socket.connect.timeout.seconds",
            "3",
            // the next process at the address of a former member may belong to another database
            "hazelcast.tcp.join.previously.joined.member.address.retention.seconds",
            "0",
            "hazelcast.merge.first.run.delay.seconds",
            "2",
            "hazelcast.merge.next.run.delay.seconds",
            "2");

    private static final Logger LOGGER = LogText.logger(DatabaseDiscovery.class);
    private static final String ENABLED = "hazelcast.discovery.enabled";

    private final Function<String, MemberTable> tables;
    private volatile @Nullable Presence presence;
    private volatile Presence.Search search = Presence.Search.NODES;
    private volatile Consumer<Set<String>> stillMembers = addresses -> {};

    /** Takes a function that opens the table for the name of a Hazelcast cluster. */
    public DatabaseDiscovery(Function<String, MemberTable> tables) {
        this.tables = tables;
    }

    /** Whether a member with this configuration was started by this class. */
    public static boolean isUsedBy(Config config) {
        return joinOf(config).getDiscoveryConfig().getDiscoveryServiceProvider() != null
                && config.getListenerConfigs().stream().anyMatch(each -> each.getImplementation() instanceof Merges);
    }

    /**
     * Creates the member. If it cannot join the others, creates it once more without them; it merges later. A
     * configuration to which a customizer has added another way to find members keeps that way, and uses the rows only
     * for the keys.
     *
     * @param config the configuration, which is changed
     * @param peers learns the keys of the others; null unless the member generates its key
     * @param member creates a member with this configuration
     * @param refused whether the cluster has refused the member because of its settings, which no merge would heal
     */
    public HazelcastInstance join(
            Config config, @Nullable KnownPeers peers, Supplier<HazelcastInstance> member, BooleanSupplier refused) {
        JoinConfig join = joinOf(config);
        boolean findsOtherwise = !isUsedBy(config) && findsMembers(join);
        // a client tries again with the same configuration
        config.getListenerConfigs()
                .removeIf(each ->
                        each.getImplementation() instanceof Merges || each.getImplementation() instanceof RowOnly);
        config.addListenerConfig(new ListenerConfig(findsOtherwise ? new RowOnly(peers) : new Merges()));
        if (findsOtherwise) {
            return member.get();
        }
        config.setProperty(ENABLED, "true");
        join.getDiscoveryConfig()
                .setDiscoveryServiceProvider(settings ->
                        newPresence(config, settings.getDiscoveryNode().getPrivateAddress(), peers));
        try {
            return start(member, Presence.Search.NODES);
        } catch (IllegalStateException e) {
            Presence failed = presence;
            List<Address> others = failed == null ? List.of() : failed.others();
            if (others.isEmpty() || refused.getAsBoolean()) {
                throw e;
            }
            LOGGER.warn(
                    "This member could not join those at {}: one of them accepts connections but does not answer. It"
                            + " may be paused, lie behind a proxy, or have other TLS settings. Or a member of their cluster has"
                            + " lost the database, and cannot learn the key of this one. This member starts alone"
                            + " and joins the others when they answer.",
                    others);
        }
        close();
        return start(member, Presence.Search.NOBODY);
    }

    private Presence newPresence(Config config, Address address, @Nullable KnownPeers peers) {
        Presence made = new Presence(
                tables.apply(config.getClusterName()),
                address,
                peers,
                () -> search,
                still -> stillMembers.accept(still));
        presence = made;
        return made;
    }

    private HazelcastInstance start(Supplier<HazelcastInstance> member, Presence.Search atStart) {
        search = atStart;
        try {
            return member.get();
        } finally {
            search = Presence.Search.ALL;
        }
    }

    /** Sets who gets the addresses whose rows stand still. One listener is enough for all supervisors of the member. */
    public void watchStillMembers(Consumer<Set<String>> listener) {
        stillMembers = listener;
    }

    /** See {@link CompatibleMembers#running}. */
    public List<String> running() {
        Presence current = presence;
        return current == null ? List.of() : current.running();
    }

    private static JoinConfig joinOf(Config config) {
        return config.getAdvancedNetworkConfig().isEnabled()
                ? config.getAdvancedNetworkConfig().getJoin()
                : config.getNetworkConfig().getJoin();
    }

    private static boolean findsMembers(JoinConfig join) {
        return join.getTcpIpConfig().isEnabled()
                || join.getMulticastConfig().isEnabled()
                || join.getKubernetesConfig().isEnabled()
                || join.getAwsConfig().isEnabled()
                || join.getGcpConfig().isEnabled()
                || join.getAzureConfig().isEnabled()
                || join.getEurekaConfig().isEnabled()
                || join.getDiscoveryConfig().isEnabled()
                || join.getDiscoveryConfig().getDiscoveryServiceProvider() != null;
    }

    /** Deletes the address of the member from the database. */
    @Override
    public void close() {
        Presence last = presence;
        if (last != null) {
            last.close();
        }
    }

    /** Keeps the row of a member that has another discovery, which Hazelcast starts and ends in the place of this one. */
    private final class RowOnly implements LifecycleListener, HazelcastInstanceAware {

        private final @Nullable KnownPeers peers;
        private volatile @Nullable Presence own;

        RowOnly(@Nullable KnownPeers peers) {
            this.peers = peers;
        }

        @Override
        public void setHazelcastInstance(HazelcastInstance member) {
            if (own == null) { // Hazelcast calls this twice
                own = newPresence(
                        member.getConfig(), member.getCluster().getLocalMember().getAddress(), peers);
                own.start();
            }
        }

        @Override
        public void stateChanged(LifecycleEvent event) {
            Presence last = own;
            if (last != null && event.getState() == LifecycleEvent.LifecycleState.SHUTDOWN) {
                last.destroy();
            }
        }
    }

    /** A member whose target dies during a merge tries all known addresses, and would end at a silent one. */
    private final class Merges implements LifecycleListener {

        @Override
        public void stateChanged(LifecycleEvent event) {
            switch (event.getState()) {
                case MERGING -> search = Presence.Search.NOBODY;
                case MERGED, MERGE_FAILED -> search = Presence.Search.ALL;
                default -> {}
            }
        }
    }
}
