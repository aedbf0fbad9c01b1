package io.github.distributedsupervisor.multijvm.faults;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.RecommendedHazelcastSettings;
import java.io.IOException;
import java.util.List;

/** A Hazelcast member without a supervisor. Its arguments are the name of a cluster and the addresses of its nodes. */
final class StockMember {

    private StockMember() {}

    public static void main(String[] arguments) throws IOException {
        Config config = new Config().setClusterName(arguments[0]).setProperty("hazelcast.phone.home.enabled", "false");
        JoinConfig join = config.getNetworkConfig().getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).setMembers(List.of(arguments).subList(1, arguments.length));
        HazelcastInstance member = Hazelcast.newHazelcastInstance(RecommendedHazelcastSettings.membersOnly(config));
        Answers.serve(line -> "members=" + member.getCluster().getMembers().size());
    }
}
