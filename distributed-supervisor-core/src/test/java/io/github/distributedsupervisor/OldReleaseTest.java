package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.transport.Announcement;
import io.github.distributedsupervisor.internal.transport.Electorate;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.MembershipRequest;
import io.github.distributedsupervisor.internal.transport.Receiver;
import io.github.distributedsupervisor.internal.transport.Transport;
import io.github.distributedsupervisor.internal.turn.hosting.PlainCodec;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node does not share a cluster with one that announces the format of a release before 0.7.0. */
class OldReleaseTest {

    private static final int OF_0_6 = 11;

    private final TestCluster cluster = TestCluster.of(1, builder -> builder.childType(ReminderChild.class));
    private final HazelcastInstance member = Hazelcast.newHazelcastInstance(TestCluster.config(cluster.name()));
    private final Transport other = TestTransports.of(member, "default", new PlainCodec(), SizeLimits.NONE);

    @AfterEach
    void stop() {
        member.getLifecycleService().terminate();
        cluster.close();
    }

    private Announcement announcement(NodeState state, int format, String settings) {
        String id = member.getCluster().getLocalMember().getUuid().toString();
        return new Announcement(id, "old", state, 0, settings, 1, Electorate.NONE, null, 0, format, null, "", false);
    }

    /** What a node sees that is about to join. */
    private String settingsShownTo(int format) {
        NodeRequest greeting = new MembershipRequest.Announce(announcement(NodeState.ABSENT, format, ""));
        return await().ignoreExceptions()
                .until(
                        () -> other.control(cluster.nodes.get(0).id(), greeting)
                                .join()
                                .announcement(),
                        Objects::nonNull)
                .settings();
    }

    @Test
    void anOldNodeSeesASettingThatItLacksAndSoDoesNotJoin() {
        assertThat(settingsShownTo(OF_0_6)).containsPattern("(?m)^release=.*stop all nodes");
    }

    @Test
    void aNewNodeDoesNotJoinAnOldOne() {
        other.attach(new Receiver() {
            @Override
            public void deliver(Envelope envelope, Consumer<Reply> replyTo) {}

            @Override
            public void control(NodeRequest request, Consumer<NodeReply> replyTo) {
                if (request instanceof MembershipRequest.Announce announce) {
                    replyTo.accept(NodeReply.announced(announcement(
                            NodeState.READY, OF_0_6, announce.sender().settings())));
                }
            }
        });

        assertThatThrownBy(cluster::add).hasMessageContainingAll("node 'old'", "before 0.7.0", "stop all nodes");
    }
}
