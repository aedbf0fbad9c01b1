package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.BulkStartTest.HesitantChild;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.transport.HazelcastTransport;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import io.github.distributedsupervisor.internal.turn.hosting.PlainCodec;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A repeated or late request gets the same answer as the first one, and does not stop a newer instance. */
@Timeout(60)
class RepeatedRequestsTest {

    private static final byte[] NO_ARGUMENTS =
            new DefaultCodec(RepeatedRequestsTest.class.getClassLoader(), Set.of()).encode(new Object[0]);

    private static final TestDatabase DATABASE = new TestDatabase();

    private static TestCluster cluster;
    private static DistributedSupervisor supervisor;
    private static HazelcastTransport asker;

    @BeforeAll
    static void startTwoNodes() {
        cluster = TestCluster.of(2, builder -> DATABASE.serve(builder).childType(HesitantChild.class));
        supervisor = cluster.first();
        asker = TestTransports.of(cluster.nodes.get(1).hazelcast(), "default", new PlainCodec(), SizeLimits.NONE);
    }

    @AfterAll
    static void stop() {
        DATABASE.gate.countDown();
        cluster.close();
    }

    private static CompletableFuture<NodeReply> send(NodeRequest request) {
        return asker.control(cluster.nodes.get(0).id(), request);
    }

    private static NodeReply.Status answer(NodeRequest request) {
        return await().until(
                        () -> send(request).get(10, TimeUnit.SECONDS).status(),
                        status -> status != NodeReply.Status.RETRY);
    }

    private static void start(String name, UUID id) {
        StoredSpec spec = new StoredSpec("counter", name, NO_ARGUMENTS, Restart.PERMANENT, Shutdown.infinity());
        assertThat(answer(new ChildRequest.Start(spec, id))).isEqualTo(NodeReply.Status.OK);
    }

    private static ChildRequest.Start startOf(String type, String name) {
        return new ChildRequest.Start(
                new StoredSpec(type, name, NO_ARGUMENTS, Restart.PERMANENT, Shutdown.infinity()), UUID.randomUUID());
    }

    private static NodeRequest terminate(String name, UUID id) {
        return new ChildRequest.Terminate(name, id, 0, 0);
    }

    @Test
    void repeatedStartOfDecliningChildIsDeclinedAgain() throws Exception {
        String name = TestCluster.nameWhere("ledger-", prefix -> supervisor.isMine(prefix + "-declines")) + "-declines";
        NodeRequest start = startOf("ledger", name);
        assertThat(answer(start)).isEqualTo(NodeReply.Status.DECLINED);

        assertThat(send(start).get(10, TimeUnit.SECONDS)).isEqualTo(NodeReply.declined("not today"));

        start(name, UUID.randomUUID());
        assertThat(answer(start)).isEqualTo(NodeReply.Status.DECLINED);
    }

    @Test
    void repeatedFailedStartFailsDespiteLaterChild() {
        String name = TestCluster.nameWhere("replaced-", supervisor::isMine);
        StoredSpec spec = new StoredSpec("counter", name, new byte[] {-1}, Restart.PERMANENT, Shutdown.infinity());
        NodeRequest failing = new ChildRequest.Start(spec, UUID.randomUUID());
        assertThat(answer(failing)).isEqualTo(NodeReply.Status.FAILED);

        start(name, UUID.randomUUID());

        assertThat(answer(failing)).isEqualTo(NodeReply.Status.FAILED);
    }

    @Test
    void slowChildOfBatchIsAnsweredWhenRepeated() throws Exception {
        HesitantChild.released = new CountDownLatch(1);
        ChildRequest.Start slow = startOf("hesitant", TestCluster.nameWhere("slow-", supervisor::isMine));
        ChildRequest.Start fast = startOf("counter", TestCluster.nameWhere("fast-", supervisor::isMine));
        try {
            await().untilAsserted(() -> assertThat(send(new ChildRequest.StartMany(List.of(slow, fast)))
                            .get(10, TimeUnit.SECONDS)
                            .answers())
                    .extracting(NodeReply::status)
                    .containsExactly(NodeReply.Status.RETRY, NodeReply.Status.OK));
        } finally {
            HesitantChild.released.countDown();
        }

        assertThat(answer(slow)).isEqualTo(NodeReply.Status.OK);
    }

    @Test
    void repeatedTerminateGetsTheSameAnswer() {
        UUID id = UUID.randomUUID();
        String name = TestCluster.nameWhere("ended-", supervisor::isMine);
        start(name, id);

        assertThat(answer(terminate(name, id))).isEqualTo(NodeReply.Status.OK);
        assertThat(answer(terminate(name, id))).isEqualTo(NodeReply.Status.OK);
    }

    @Test
    void repeatedTerminateSparesNewChildOfSameName() {
        UUID id = UUID.randomUUID();
        String name = TestCluster.nameWhere("again-", supervisor::isMine);
        start(name, id);
        assertThat(answer(terminate(name, id))).isEqualTo(NodeReply.Status.OK);
        start(name, UUID.randomUUID());

        assertThat(answer(terminate(name, id))).isEqualTo(NodeReply.Status.OK);

        assertThat(supervisor.whereis(name)).isPresent();
        assertThat(supervisor.<Long>call(name, "count")).isZero();
    }

    /** A merge undoes a failed start if the child ran on the other side. It must not undo a termination. */
    @Test
    void terminationOfFailedStartIsRecorded() {
        UUID id = UUID.randomUUID();
        String name = TestCluster.nameWhere("failed-", supervisor::isMine);
        StoredSpec spec = new StoredSpec("counter", name, new byte[] {-1}, Restart.PERMANENT, Shutdown.infinity());
        Registry registry = new Registry(
                new Registry.Place(cluster.nodes.get(0).hazelcast(), TestCluster.MAPS, "default", 1, true),
                Runnable::run,
                new Timer(new ScheduledThreadPoolExecutor(0)),
                () -> false);
        assertThat(answer(new ChildRequest.Start(spec, id))).isEqualTo(NodeReply.Status.FAILED);
        assertThat(registry.named(Set.of(name))).singleElement().matches(ChildRecord::onlyFailedToStart);

        assertThat(answer(terminate(name, id))).isEqualTo(NodeReply.Status.OK);

        assertThat(registry.named(Set.of(name))).singleElement().matches(record -> !record.onlyFailedToStart());
        assertThat(answer(new ChildRequest.Start(spec, id))).isEqualTo(NodeReply.Status.FAILED);
    }

    @Test
    void terminatingCrashedInstanceSparesItsSuccessor() throws Exception {
        String name = TestCluster.nameWhere("crashing-", supervisor::isMine);
        supervisor.startChild(ChildSpec.of(CounterChild.class).name(name));
        long incarnation = supervisor.whereis(name).orElseThrow().incarnation();
        CountDownLatch saving = new CountDownLatch(1);
        DATABASE.gate = saving;
        supervisor.callAsync(name, "crash");
        await().until(() -> CounterChild.LIVE.get(name).get() == 0);
        await().until(() -> DATABASE.blocked.get() > 0); // the store is saving its record

        CompletableFuture<NodeReply> stopped = send(new ChildRequest.Stop(name, null, incarnation));
        CompletableFuture<Boolean> terminated =
                CompletableFuture.supplyAsync(() -> supervisor.terminateChild(new ChildId(name, incarnation)));
        await().during(Duration.ofMillis(300)).until(() -> !stopped.isDone());
        saving.countDown();

        assertThat(stopped.get(10, TimeUnit.SECONDS).status()).isEqualTo(NodeReply.Status.NONE);
        assertThat(terminated.get(10, TimeUnit.SECONDS)).isFalse();
        assertThat(supervisor.<Long>call(name, "incarnation")).isGreaterThan(incarnation);
    }

    @Test
    void restartDuringRestartIsReportedAsDone() {
        SupervisorOperations operations = supervisor.operations();
        String name = TestCluster.nameWhere("restarting-", supervisor::isMine);
        supervisor.startChild(ChildSpec.of(CounterChild.class).name(name));
        SupervisorNode other = cluster.nodes.get(1).self();
        operations.move(name, other);
        await().until(() -> cluster.runsOn(name, other));
        CountDownLatch saving = new CountDownLatch(1);
        DATABASE.gate = saving;
        CompletableFuture<Boolean> first = CompletableFuture.supplyAsync(() -> operations.restart(name));
        await().until(() -> supervisor.whereis(name).orElseThrow().status() == ChildStatus.MOVING);

        assertThat(operations.restart(name)).isTrue();

        saving.countDown();
        assertThat(first.join()).isTrue();
        await().until(() -> cluster.runsOn(name, other));
    }
}
