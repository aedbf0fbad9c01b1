package io.github.distributedsupervisor;

import static org.awaitility.Awaitility.await;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.jet.impl.util.Util;
import com.hazelcast.map.IMap;
import com.hazelcast.partition.Partition;
import com.hazelcast.spi.impl.PartitionSpecificRunnable;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.spi.impl.operationservice.OperationService;
import io.github.distributedsupervisor.internal.records.MapAccess;
import io.github.distributedsupervisor.internal.records.PoisonSuspicion;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.transport.MapOperations;
import io.github.distributedsupervisor.internal.turn.hosting.ChildWatch;
import io.github.distributedsupervisor.operations.NodeReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A cluster of Hazelcast members in this JVM, each with a supervisor. They are on one machine, so a crash is a proven death,
 * unless the test asks for {@link #onOwnMachine}.
 */
public final class TestCluster implements AutoCloseable {

    /** Sends each call at once. */
    public static final MapAccess MAPS = new MapOperations(Runnable::run, () -> false);

    private static final Path LOCKS = Path.of("target", "locks");

    static final Duration SWEEP = Duration.ofMillis(500);

    /** A small number, so that the partitions are spread over the members sooner. */
    private static final String PARTITIONS = "31";

    private static final AtomicInteger PORTS =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(10_000));

    private final String name = "test-" + UUID.randomUUID();
    private final UnaryOperator<DistributedSupervisorBuilder> customizer;
    final List<Node> nodes = new ArrayList<>();

    record Node(HazelcastInstance hazelcast, DistributedSupervisor supervisor) {
        String id() {
            return hazelcast.getCluster().getLocalMember().getUuid().toString();
        }

        /** This node, as its own supervisor describes it. */
        SupervisorNode self() {
            return supervisor.nodes().stream()
                    .filter(SupervisorNode::local)
                    .findFirst()
                    .orElseThrow();
        }

        /** Returns how long the supervisor took, without Hazelcast. */
        Duration leave() {
            long begun = System.nanoTime();
            supervisor.drain(Duration.ofSeconds(20));
            supervisor.close();
            Duration took = Duration.ofNanos(System.nanoTime() - begun);
            hazelcast.shutdown();
            return took;
        }

        /** A node that joins just after another one gets its first lease only after some seconds. */
        void awaitLease() {
            await().until(() -> {
                NodeReport.Lease lease = supervisor.operations().local().lease();
                List<SupervisorNode> all = supervisor.nodes();
                return lease.held()
                        || all.size() < lease.needed()
                        || all.stream().noneMatch(SupervisorNode::local);
            });
        }

        void crash() {
            hazelcast.getLifecycleService().terminate();
        }
    }

    private final AtomicLong aheadMillis = new AtomicLong();

    TestCluster(UnaryOperator<DistributedSupervisorBuilder> customizer) {
        this.customizer = customizer;
        CounterChild.forgetInstances();
    }

    /** Starts nodes and waits until the partitions are spread over them, so that children do not move later. */
    static TestCluster of(int size) {
        return of(size, UnaryOperator.identity());
    }

    static TestCluster of(int size, UnaryOperator<DistributedSupervisorBuilder> customizer) {
        TestCluster cluster = new TestCluster(customizer);
        cluster.addTogether(size);
        await().until(cluster::partitionsSpread);
        cluster.nodes.forEach(Node::awaitLease);
        return cluster;
    }

    /** Lets no other node see the lock file of this one, so that it counts as lost after a crash. */
    static DistributedSupervisorBuilder onOwnMachine(DistributedSupervisorBuilder builder) {
        return builder.lockDirectory(LOCKS.resolve(UUID.randomUUID().toString()));
    }

    Node add() {
        return add(clock(() -> 0));
    }

    /**
     * Starts all members before their supervisors. So no partition has to migrate, and no supervisor promises to confirm only the
     * leases of the earlier nodes, for which a later one would wait four seconds.
     */
    void addTogether(int count) {
        List<HazelcastInstance> members = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                members.add(startMember(watchWith(clock(() -> 0))));
            }
            members.forEach(this::add);
        } catch (RuntimeException e) {
            members.forEach(member -> member.getLifecycleService().terminate());
            throw e;
        }
    }

    Time clock(LongSupplier wrongMillis) {
        return new Time() {
            @Override
            public long epochMillis() {
                return SYSTEM.epochMillis() + aheadMillis.get() + wrongMillis.getAsLong();
            }

            @Override
            public long nanos() {
                return SYSTEM.nanos() + TimeUnit.MILLISECONDS.toNanos(aheadMillis.get());
            }
        };
    }

    Node add(Time clock) {
        return add(watchWith(clock));
    }

    private static ChildWatch watchWith(Time clock) {
        return new ChildWatch() {
            @Override
            public Time clock() {
                return clock;
            }
        };
    }

    Node add(ChildWatch watch) {
        return add(startMember(watch));
    }

    private HazelcastInstance startMember(ChildWatch watch) {
        Config config = config(name);
        config.getUserContext().put(ChildWatch.KEY, watch);
        return Hazelcast.newHazelcastInstance(config);
    }

    /** Builds a supervisor on an existing member. */
    Node add(HazelcastInstance hazelcast) {
        DistributedSupervisorBuilder builder = DistributedSupervisor.builder(hazelcast)
                .childType(CounterChild.class)
                .childType(FragileChild.class)
                .childType(RecordingChild.class)
                .childType(SleepingChild.class)
                .childType(LedgerChild.class)
                .childType(LibraryChild.class)
                .lockDirectory(LOCKS)
                .sweepInterval(SWEEP)
                .rebalance(Duration.ofMillis(300), 32)
                .minResidency(Duration.ZERO);
        try {
            Node node = new Node(hazelcast, customizer.apply(builder).build());
            nodes.add(node);
            return node;
        } catch (RuntimeException e) {
            hazelcast.getLifecycleService().terminate();
            throw e;
        }
    }

    public static Config config(String clusterName) {
        Config config = new Config();
        config.setClusterName(clusterName);
        config.setProperty("hazelcast.logging.type", "slf4j");
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.setProperty("hazelcast.socket.bind.any", "false");
        config.setProperty("hazelcast.shutdownhook.enabled", "false");
        config.setProperty("hazelcast.wait.seconds.before.join", "0");
        config.setProperty("hazelcast.partition.count", PARTITIONS);
        config.getMetricsConfig().setEnabled(false);
        RecommendedHazelcastSettings.applyTo(config);
        RecommendedHazelcastSettings.restrictJavaSerialization(config);
        config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
        config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(false);
        config.getNetworkConfig().getJoin().getTcpIpConfig().setEnabled(true);
        config.getNetworkConfig().getJoin().getTcpIpConfig().setMembers(addresses(clusterName));
        config.getNetworkConfig().setPort(nextPort());
        return config;
    }

    /**
     * Below the ports of the starter's tests, which may run at the same time, and below those that the system uses for
     * outgoing connections. Otherwise a member could connect to itself.
     */
    private static int nextPort() {
        while (true) {
            int port = 10_240 + PORTS.getAndIncrement() % 10_000;
            try (ServerSocket free = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return free.getLocalPort();
            } catch (BindException e) {
                // the tests of another JVM have it
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** The addresses of running members only, because a connection to any other takes a second to fail. */
    private static List<String> addresses(String clusterName) {
        List<Cluster> clusters = Hazelcast.getAllHazelcastInstances().stream()
                .filter(each -> each.getConfig().getClusterName().equals(clusterName))
                .map(HazelcastInstance::getCluster)
                .toList();
        List<Member> running = clusters.stream().map(Cluster::getLocalMember).toList();
        // a new member joins through the oldest one; if that one has just stopped, this takes five seconds
        await().until(() -> clusters.stream()
                .allMatch(each -> running.contains(each.getMembers().iterator().next())));
        return running.stream()
                .map(Member::getAddress)
                .map(address -> address.getHost() + ":" + address.getPort())
                .toList();
    }

    /** The configuration for a member that does not have the classes of this library. */
    static String yaml(String clusterName, boolean lite) {
        String members = String.join(", ", addresses(clusterName));
        return """
                hazelcast:
                  cluster-name: %s
                  lite-member: {enabled: %s}
                  properties: {hazelcast.partition.count: %s, hazelcast.phone.home.enabled: false, hazelcast.socket.bind.any: false,
                    hazelcast.shutdownhook.enabled: false, hazelcast.wait.seconds.before.join: 0}
                  network:
                    port: {port: %d}
                    interfaces: {enabled: true, interfaces: [127.0.0.1]}
                    join: {auto-detection: {enabled: false}, multicast: {enabled: false},
                      tcp-ip: {enabled: true, member-list: [%s]}}
                """.formatted(clusterName, lite, PARTITIONS, nextPort(), members);
    }

    /** Blocks the thread of a partition on a member until the future completes. */
    public static void block(HazelcastInstance member, int partition, CompletableFuture<Void> end) {
        Util.getNodeEngine(member).getOperationService().execute(new Block(partition, end));
    }

    private record Block(int getPartitionId, CompletableFuture<Void> end) implements PartitionSpecificRunnable {
        @Override
        public void run() {
            end.join();
        }
    }

    /** Keeps a member from answering requests that belong to no partition, until the future completes. */
    static void blockRequests(HazelcastInstance member, CompletableFuture<Void> end) {
        OperationService operations = Util.getNodeEngine(member).getOperationService();
        for (int i = 0; i < operations.getGenericThreadCount(); i++) {
            operations.execute(new Operation() {
                @Override
                public void run() {
                    end.join();
                }

                @Override
                public boolean returnsResponse() {
                    return false;
                }
            });
        }
    }

    String name() {
        return name;
    }

    DistributedSupervisor first() {
        return nodes.get(0).supervisor();
    }

    void startCounters(int count) {
        for (int i = 0; i < count; i++) {
            first().startChild(ChildSpec.of(CounterChild.class).name("counter-" + i));
        }
    }

    Map<String, ChildInfo> children() {
        return nodes.get(nodes.size() - 1).supervisor().children();
    }

    /** The map of the records. */
    IMap<String, Object> records() {
        return nodes.get(0).hazelcast().getMap("default.children");
    }

    boolean runsOn(String child, SupervisorNode node) {
        return first().whereis(child)
                .filter(info -> info.status() == ChildStatus.RUNNING
                        && info.node() != null
                        && info.node().id().equals(node.id()))
                .isPresent();
    }

    boolean allRunning() {
        Set<String> alive = nodes.stream().map(TestCluster.Node::id).collect(Collectors.toSet());
        return children().values().stream()
                .allMatch(child -> child.status() == ChildStatus.RUNNING
                        && child.node() != null
                        && alive.contains(child.node().id()));
    }

    void setClocksForward(long millis) {
        aheadMillis.addAndGet(millis);
    }

    /** Sets all clocks forward, so that no running child is suspected when its node crashes. */
    void letChildrenRunWell() {
        await().until(this::allRunning);
        setClocksForward(3 * PoisonSuspicion.WELL_MILLIS);
        // if a node dies before it asks for its lease again, its death is dated before the clocks were set forward
        await().pollDelay(Duration.ofSeconds(1)).until(() -> true);
    }

    /** Whether the partitions are spread over all members and each child runs where they place it. */
    boolean settledWherePlaced() {
        return partitionsSpread()
                && children().values().stream()
                        .allMatch(child -> child.status() == ChildStatus.RUNNING
                                && first().nodeFor(child.name())
                                        .orElseThrow()
                                        .id()
                                        .equals(child.node().id()));
    }

    boolean partitionsSpread() {
        HazelcastInstance hazelcast = nodes.get(0).hazelcast();
        long owners = hazelcast.getPartitionService().getPartitions().stream()
                .map(Partition::getOwner)
                .distinct()
                .count();
        // isClusterSafe() copies missing backups again at each call; with polling this takes half a minute
        return owners == hazelcast.getCluster().getMembers().size()
                && !Util.getNodeEngine(hazelcast).getPartitionService().hasOnGoingMigration();
    }

    /** Finds a name that meets a condition. Waits if there is none until the partitions are spread. */
    static String nameWhere(String prefix, Predicate<String> condition) {
        return await().until(
                        () -> IntStream.range(0, 100)
                                .mapToObj(i -> prefix + i)
                                .filter(condition)
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** Crashes all nodes at the same time, so that none takes over the children of another. */
    void killAll() {
        nodes.forEach(node -> new Thread(node::crash).start());
        close();
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.hazelcast().getLifecycleService().terminate());
        nodes.forEach(node -> node.supervisor().close());
    }
}
