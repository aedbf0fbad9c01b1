package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Replicas that have only the URL of their database find each other on different kinds of machines. */
class DatabaseNoSettingsIT {

    private static final String ADDRESSES = "select address from supervisor_member order by 1";

    @Test
    void twoReplicasThatStartTogetherKeepAStrangerOutAndSurviveAKill() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("no-settings", 3)) {
            cluster.startWithoutSettings(cluster.database.url(), 0, 1);
            serve(cluster, 0, 1);

            assertThat(membersThatAStrangerFinds(cluster, 2)).isOne();
            assertThat(cluster.logOf(0) + cluster.logOf(1)).contains("the peer does not use TLS");

            cluster.node(0).kill();
            cluster.awaitAllRunningOn(1);
            cluster.judge(1).assertOneInstanceOfEach();
        }
    }

    /** The first has a second network with the default route, and the other reaches the database on localhost. */
    @Test
    void replicasWithSeveralInterfacesAndBesideAProxy() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("no-settings-interfaces", 3)) {
            FaultNetwork network = cluster.network;
            String onLocalhost = cluster.database.url().replace(FaultNetwork.DATABASE_ADDRESS, "127.0.0.1");
            network.addInterface(0, "eth1", "10.0.2.15/24");
            network.runOn(0, "ip route add default via 10.0.2.2");
            network.addInterface(1, "docker0", "172.17.0.1/16");
            network.proxyDatabase(1);
            network.addInterface(2, "eth1", "10.0.2.15/24");
            network.proxyDatabase(2);

            cluster.startWithoutSettings(cluster.database.url(), 0);
            cluster.startWithoutSettings(onLocalhost, 1);
            assertThatThrownBy(() -> cluster.startWithoutSettings(onLocalhost, 2))
                    .hasMessageContaining("with end");

            assertThat(cluster.logOf(2)).contains("several addresses", "Set distributed-supervisor.cluster.interface");
            assertThat(cluster.database.query(ADDRESSES))
                    .containsExactly(network.address(0) + ":5701", network.address(1) + ":5701");
            serve(cluster, 0, 1);
            cluster.judge(1).assertOneInstanceOfEach();
        }
    }

    @Test
    void replicasWithOnlyIpv6() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("no-settings-ipv6", 2)) {
            String database = cluster.network.useOnlyIpv6();

            cluster.startWithoutSettings(cluster.database.url().replace(FaultNetwork.DATABASE_ADDRESS, database), 0, 1);

            serve(cluster, 0, 1);
            cluster.node(0).kill();
            cluster.awaitAllRunningOn(1);
            cluster.judge(1).assertOneInstanceOfEach();
        }
    }

    @Test
    void processesOfALaptopGoOnInItsNextNetwork() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("no-settings-laptop", 3)) {
            FaultNetwork network = cluster.network;
            network.useOneMachine();
            cluster.startWithoutSettings(cluster.database.url(), 0, 1);
            serve(cluster, 0, 1);

            network.runOn(0, "ip address del " + network.address(0) + "/24 dev eth0");
            network.runOn(0, "ip address add " + network.address(100) + "/24 dev eth0");
            cluster.startWithoutSettings(cluster.database.url(), 2);

            cluster.awaitSpreadOver(0, 1, 2);
            for (int index = 0; index < 3; index++) {
                cluster.commitAll(index);
            }
            cluster.judge(1).assertOneInstanceOfEach();
        }
    }

    private static void serve(DatabaseCluster cluster, int first, int second) throws Exception {
        cluster.awaitActive(first, second);
        cluster.startChildren(first);
        cluster.awaitSpreadOver(first, second);
        cluster.commitAll(second);
        cluster.load(first, second);
    }

    private static long membersThatAStrangerFinds(DatabaseCluster cluster, int machine) throws Exception {
        List<String> command = new ArrayList<>(cluster.network.commandPrefix(machine));
        command.addAll(List.of(NodeProcess.JAVA, "-XX:TieredStopAtLevel=1", "-cp", ClassPaths.ofTheBuild()));
        command.add(StockMember.class.getName());
        command.addAll(cluster.database.query("select distinct hazelcast_name from supervisor_member"));
        command.addAll(cluster.database.query(ADDRESSES));
        NodeProcess stranger = NodeProcess.launch("stranger", command, cluster.processes.directory());
        try {
            stranger.awaitReady();
            return stranger.ask("members").getOrDefault("members", 0L);
        } finally {
            stranger.kill();
        }
    }
}
