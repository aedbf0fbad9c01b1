package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.internal.simulation.Faults;
import io.github.distributedsupervisor.operations.AuditReport;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A coordinator counts missing, duplicate and orphaned children, and they are repaired. */
@Tag("slow")
class AuditorTest {

    private static final int COUNT = 30;
    private static final AuditReport NOTHING = new AuditReport(0, 0, 0);

    /** When it is superseded, its {@code onStop} waits for {@code letGo}. */
    @SupervisedChild("lingering")
    public static class LingeringChild implements Child {

        static volatile CountDownLatch letGo = new CountDownLatch(0);

        @Override
        public Object onCall(Object message) {
            return message;
        }

        @Override
        public void onStop(StopReason reason) throws Exception {
            if (reason == StopReason.SUPERSEDED) {
                letGo.await();
            }
        }
    }

    private Duration sweep = Duration.ofMillis(200);
    private Runnable letReconcile = () -> {};
    private final TestCluster cluster =
            new TestCluster(builder -> builder.childType(LingeringChild.class).sweepInterval(sweep));
    private TestCluster.Node first;
    private TestCluster.Node second;

    @AfterEach
    void stop() {
        letReconcile.run();
        LingeringChild.letGo.countDown();
        cluster.close();
    }

    private void startTwoNodes() {
        cluster.addTogether(2);
        first = cluster.nodes.get(0);
        second = cluster.nodes.get(1);
        await().until(cluster::partitionsSpread); // a child whose move takes long is counted as missing
        cluster.startCounters(COUNT);
        await().until(() -> cluster.settledWherePlaced());
    }

    /** Starts a child on the given node. The first node coordinates its name. */
    private String start(TestCluster.Node host) {
        String name = TestCluster.nameWhere("special-", first.supervisor()::isMine);
        first.supervisor()
                .startChild(ChildSpec.of(LingeringChild.class)
                        .name(name)
                        .requiredNode(host.self().address()));
        assertThat(find(name).node().id()).isEqualTo(host.id());
        return name;
    }

    private ChildInfo find(String name) {
        return first.supervisor().whereis(name).orElseThrow();
    }

    private AuditReport audit(TestCluster.Node node) {
        return node.supervisor().statistics().audit();
    }

    @Test
    void aMissingChildIsCountedAndRepaired() {
        startTwoNodes();
        String name = start(second);
        long before = find(name).incarnation();
        letReconcile = Faults.keepFromReconciling(second.supervisor());
        Faults.lose(second.supervisor(), name);

        await().until(() -> audit(first).missing() == 1);
        letReconcile.run();

        await().until(() -> find(name).incarnation() > before && find(name).status() == ChildStatus.RUNNING);
        assertThat(first.supervisor().<String>call(name, "hello")).isEqualTo("hello");
        assertThat(audit(first)).isEqualTo(new AuditReport(1, 0, 0));
        assertThat(audit(second)).isEqualTo(NOTHING);
    }

    @Test
    void aDuplicateIsCountedAndRepaired() {
        startTwoNodes();
        String name = start(first);
        long before = find(name).incarnation();
        LingeringChild.letGo = new CountDownLatch(1);
        Faults.duplicate(first.supervisor(), second.supervisor(), name);

        await().until(() -> audit(first).duplicate() == 1);
        assertThat(second.supervisor().localChildren()).containsKey(name);
        LingeringChild.letGo.countDown();

        await().until(() -> !second.supervisor().localChildren().containsKey(name));
        assertThat(find(name).incarnation()).isEqualTo(before);
        assertThat(find(name).node().id()).isEqualTo(first.id());
        assertThat(audit(first)).isEqualTo(new AuditReport(0, 1, 0));
        assertThat(audit(second)).isEqualTo(NOTHING);
    }

    @Test
    void anOrphanIsCountedAndRepaired() {
        startTwoNodes();
        String known = start(second);
        String orphan = TestCluster.nameWhere("orphan-", first.supervisor()::isMine);
        first.supervisor().startChild(ChildSpec.of(LingeringChild.class).name(orphan));
        first.supervisor().terminateChild(orphan); // leaves a record; without one, the host would write it again
        LingeringChild.letGo = new CountDownLatch(1);
        Faults.orphan(second.supervisor(), known, orphan);

        await().until(() -> audit(first).orphan() == 1);
        LingeringChild.letGo.countDown();

        await().until(() -> !second.supervisor().localChildren().containsKey(orphan));
        assertThat(first.supervisor().whereis(orphan)).isEmpty();
        assertThat(audit(first)).isEqualTo(new AuditReport(0, 0, 1));
        assertThat(audit(second)).isEqualTo(NOTHING);
    }

    @Test
    void aChildThatWaitsForALostNodeIsNotMissing() {
        TestDatabase database = new TestDatabase();
        try (TestCluster stored = TestCluster.of(
                2,
                builder -> TestCluster.onOwnMachine(database.serve(builder))
                        .lease(Duration.ofMinutes(1))
                        .sweepInterval(sweep))) {
            stored.startCounters(COUNT);
            await().until(() -> stored.settledWherePlaced());
            TestCluster.Node survivor = stored.nodes.get(0);
            int own = survivor.supervisor().localChildren().size();
            long before = audit(survivor).missing();

            stored.nodes.get(1).crash();

            await().until(() -> survivor.supervisor().nodes().size() == 1);
            await().during(sweep.multipliedBy(20)).until(() -> audit(survivor).missing() == before);
            assertThat(survivor.supervisor().localChildren()).hasSize(own).hasSizeLessThan(COUNT);
        }
    }

    @Test
    void countsNothingWhileNodesComeAndGo() {
        sweep = Duration.ofSeconds(1); // a write to the cluster can take as long as three short sweeps
        startTwoNodes();
        TestCluster.Node third = cluster.add();
        await().until(cluster::settledWherePlaced);
        cluster.nodes.remove(third);
        third.leave();
        await().until(cluster::settledWherePlaced);

        await().during(Duration.ofSeconds(1))
                .until(() -> audit(first).equals(NOTHING) && audit(second).equals(NOTHING));
    }
}
