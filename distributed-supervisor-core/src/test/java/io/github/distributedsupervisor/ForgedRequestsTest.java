package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.transport.HazelcastTransport;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.AuditRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import io.github.distributedsupervisor.internal.turn.hosting.PlainCodec;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A node refuses requests that contradict the record of the child. */
class ForgedRequestsTest {

    private static TestCluster cluster;
    private static DistributedSupervisor supervisor;
    private static HazelcastTransport forger;

    @BeforeAll
    static void startTwoNodes() {
        cluster = TestCluster.of(2);
        supervisor = cluster.first();
        forger = TestTransports.of(cluster.nodes.get(1).hazelcast(), "default", new PlainCodec(), SizeLimits.NONE);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static NodeReply.Status send(NodeRequest request) {
        try {
            return forger.control(cluster.nodes.get(0).id(), request)
                    .get(10, TimeUnit.SECONDS)
                    .status();
        } catch (Exception e) {
            throw new AssertionError(request.toString(), e);
        }
    }

    @Test
    void refusesRequestWithWrongIncarnation() {
        String name = TestCluster.nameWhere("forged-", supervisor::isMine);
        ChildRef ref = supervisor.startChild(ChildSpec.of(CounterChild.class).name(name));
        ref.call("increment");
        ChildInfo before = supervisor.whereis(name).orElseThrow();
        for (long forged : List.of(before.incarnation() - 1, before.incarnation() + 1, Long.MAX_VALUE, -1L)) {
            assertThat(send(new ChildRequest.Stop(name, null, forged))).isEqualTo(NodeReply.Status.NONE);
            assertThat(send(ChildRequest.Terminate.of(name, null, forged))).isEqualTo(NodeReply.Status.NONE);
            assertThat(send(new ChildRequest.Release(
                            name, forged, cluster.nodes.get(1).id())))
                    .isEqualTo(NodeReply.Status.NONE);
            assertThat(send(new ChildRequest.Run(name, forged))).isEqualTo(NodeReply.Status.RETRY);
            assertThat(send(new ChildRequest.Restart(name, forged))).isNotEqualTo(NodeReply.Status.NONE);
        }

        assertThat(supervisor.whereis(name)).contains(before);
        assertThat(ref.<Long>call("count")).isEqualTo(1);
        assertThat(CounterChild.EVER_TWO).doesNotContain(name);
    }

    @Test
    void forgedRequestsStartNoSecondInstance() {
        String name = TestCluster.nameWhere("adopted-", each -> !supervisor.isMine(each));
        ChildRef ref = supervisor.startChild(ChildSpec.of(CounterChild.class).name(name));
        ChildInfo before = supervisor.whereis(name).orElseThrow();

        assertThat(send(new ChildRequest.Claim(name, before.incarnation(), StartReason.FAILOVER)))
                .isEqualTo(NodeReply.Status.RETRY);
        send(new AuditRequest.Compare("", Map.of(name, before.incarnation() + 5), null));
        assertThat(send(new ChildRequest.Run(name, before.incarnation()))).isEqualTo(NodeReply.Status.RETRY);
        assertThat(ref.<Long>call("incarnation")).isEqualTo(before.incarnation());
        assertThat(supervisor.whereis(name)).contains(before);
        assertThat(CounterChild.EVER_TWO).doesNotContain(name);
    }

    @Test
    void adoptsWaitingChildOnlyWithItsCurrentIncarnation() {
        supervisor.startChild(ChildSpec.of(CounterChild.class).name("waiting").requiredNode("to-come"));
        ChildInfo before = supervisor.whereis("waiting").orElseThrow();
        assertThat(send(new ChildRequest.Claim("waiting", before.incarnation() - 1, StartReason.FAILOVER)))
                .isEqualTo(NodeReply.Status.RETRY);
        assertThat(supervisor.whereis("waiting")).contains(before);

        assertThat(send(new ChildRequest.Claim("waiting", before.incarnation(), StartReason.FAILOVER)))
                .isEqualTo(NodeReply.Status.OK);
        assertThat(supervisor.terminateChild("waiting")).isTrue();
    }

    @Test
    void refusesMoveToUnknownNode() {
        String name = TestCluster.nameWhere("moved-", supervisor::isMine);
        supervisor.startChild(ChildSpec.of(CounterChild.class).name(name));
        assertThat(send(new ChildRequest.Move(name, UUID.randomUUID().toString())))
                .isNotEqualTo(NodeReply.Status.OK);
        assertThat(supervisor.whereis(name).orElseThrow().status()).isEqualTo(ChildStatus.RUNNING);
    }
}
