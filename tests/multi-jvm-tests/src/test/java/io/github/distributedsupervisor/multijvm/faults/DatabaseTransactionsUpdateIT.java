package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.RecordsUnderTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** A node of 0.3.0 would write a child back after a restore, so it never shares a cluster with a transactional one. */
@DisabledIfSystemProperty(named = RecordsUnderTest.PROPERTY, matches = "memory")
class DatabaseTransactionsUpdateIT {

    @Test
    void transactionalChildrenWaitForTheLastOlderNodeAndThenKeepItOut() throws Exception {
        assertThat(ClassPaths.BEFORE_TRANSACTIONS)
                .as("the jars that .ci/release builds")
                .isDirectory();
        try (DatabaseCluster cluster = DatabaseCluster.create("transactions-update", 2, 0)) {
            cluster.useRelease(ClassPaths.BEFORE_TRANSACTIONS);
            cluster.start(0);
            assertThat(cluster.node(0).ask("build")).containsEntry("released", 1L);
            cluster.awaitActive(0);
            cluster.useTheBuild();
            try (Bookings bookings = new Bookings(cluster)) {
                cluster.start(1);
                cluster.awaitActive(0, 1);
                assertNothingStarts(bookings);

                cluster.processes.stop(0);
                bookings.useReplicas(1);
                bookings.clients.call(BookingClients.How.ADD, "state:1");
                bookings.clients.call(BookingClients.How.ADD, "row:1");
                bookings.awaitJob();

                assertOlderNodeIsRefused(cluster);
                bookings.clients.startCalls();
                bookings.clients.awaitMore(100);
                bookings.judge();
            }
        }
    }

    private static void assertNothingStarts(Bookings bookings) throws Exception {
        for (String child : new String[] {"state:1", "row:1"}) {
            String answer = bookings.clients.send(1, "ADD " + child + " early 1", BookingClients.PATIENCE);
            System.out.println("SEEN beside an older node: " + answer);
            assertThat(answer).startsWith("failed").contains(child, "transactional", "version");
        }
        await().untilAsserted(
                        () -> assertThat(bookings.cluster.logOf(1)).containsPattern("job.*transactional.*version"));
        assertThat(bookings.number("select (select count(*) from booking) + (select count(*) from job_run)"))
                .isZero();
        for (int node = 0; node < 2; node++) {
            assertThat(bookings.cluster.node(node).ask("status")).containsEntry("quarantined", 0L);
        }
    }

    private static void assertOlderNodeIsRefused(DatabaseCluster cluster) throws Exception {
        cluster.useRelease(ClassPaths.BEFORE_TRANSACTIONS);
        cluster.addOption("-Dspring.main.sources=");
        cluster.addOption("-Ddistributed-supervisor.defaults=v0.3");
        assertThatThrownBy(() -> cluster.start(0)).hasMessageContaining("with end");
        assertThat(cluster.logOf(0)).contains("versions before 0.4 cannot join");
    }
}
