package io.github.distributedsupervisor.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.cluster.Address;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.RecommendedHazelcastSettings;
import io.github.distributedsupervisor.TestCluster;
import io.github.distributedsupervisor.TestTransports;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.turn.hosting.PlainCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two real members have each founded a cluster, and then find each other. Hazelcast would let the higher address join. */
@Tag("slow")
class SplitSearchTest {

    private static final String FIRST_DELAY = "hazelcast.merge.first.run.delay.seconds";

    private final String cluster = "split-" + UUID.randomUUID();
    private final List<HazelcastInstance> members = new ArrayList<>();

    private record Side(boolean isOnActiveSide) implements Receiver {
        @Override
        public void deliver(Envelope envelope, Consumer<Reply> replyTo) {}

        @Override
        public void control(NodeRequest request, Consumer<NodeReply> replyTo) {}
    }

    @AfterEach
    void stop() {
        members.forEach(member -> member.getLifecycleService().terminate());
    }

    @Test
    void memberWithoutASupervisorJoinsOneWithAnyActiveSupervisor() {
        startTwo();
        attach(1, "idle", false);
        attach(1, "active", true);

        assertThat(memberThatJoins()).isZero();
    }

    @Test
    void hazelcastChoosesBetweenInactiveSides() {
        startTwo();

        assertThat(memberThatJoins()).isOne();
    }

    @Test
    void splitEndsIfEachSideIsActiveForOneSupervisor() {
        startTwo();
        attach(0, "one", true);
        attach(1, "other", true);

        assertThat(memberThatJoins()).isOne();
    }

    /** A delay that is set after the recommended settings turns Hazelcast's own search on. */
    @Test
    void splitEndsIfTheInactiveSideFollowsOnlyHazelcast() {
        start(config().setProperty(FIRST_DELAY, "1"));
        start(config());
        attach(1, "active", true);

        assertThat(memberThatJoins()).isOne();
    }

    private void startTwo() {
        start(config());
        start(config());
    }

    private Config config() {
        Config config = TestCluster.config(cluster)
                .setProperty(FIRST_DELAY, "1")
                .setProperty("hazelcast.merge.next.run.delay.seconds", "1");
        config.getNetworkConfig().getJoin().getTcpIpConfig().setMembers(List.of());
        return RecommendedHazelcastSettings.applyTo(config);
    }

    private void start(Config config) {
        members.add(Hazelcast.newHazelcastInstance(config));
        members.sort(Comparator.comparing(SplitSearchTest::addressOf));
    }

    private void attach(int member, String supervisor, boolean active) {
        TestTransports.of(members.get(member), supervisor, new PlainCodec(), SizeLimits.NONE)
                .attach(new Side(active));
    }

    /** Lets the members find each other. The one that joins is the younger one afterwards. */
    private int memberThatJoins() {
        List<String> addresses =
                members.stream().map(SplitSearchTest::addressOf).toList();
        members.forEach(member ->
                member.getConfig().getNetworkConfig().getJoin().getTcpIpConfig().setMembers(addresses));
        await().atMost(Duration.ofSeconds(60))
                .until(() -> members.stream()
                        .allMatch(member -> member.getCluster().getMembers().size() == 2));
        return members.get(0).getCluster().getMembers().iterator().next().localMember() ? 1 : 0;
    }

    private static String addressOf(HazelcastInstance member) {
        Address address = member.getCluster().getLocalMember().getAddress();
        return address.getHost() + ":" + address.getPort();
    }
}
