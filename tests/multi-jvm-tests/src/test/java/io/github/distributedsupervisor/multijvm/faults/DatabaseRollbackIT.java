package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.multijvm.bookings.BookingApplication;
import org.junit.jupiter.api.Test;

/** Two replicas under load go from the last release to this build, and back. */
class DatabaseRollbackIT {

    private static final int ADDRESSES = 6;

    @Test
    void callsRemindersAndJobsTakeEffectOnce() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("rollback-calls", ADDRESSES, 0);
                Bookings bookings = new Bookings(cluster)) {
            updateAndRollBack(bookings, bookings.clients::startCalls);

            bookings.judge();
        }
    }

    @Test
    void messagesTakeEffectOnceAndInOrder() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("rollback-messages", ADDRESSES, 0);
                Bookings bookings = new Bookings(cluster)) {
            updateAndRollBack(bookings, bookings.clients::startTransfers);

            DatabaseMessagesIT.judge(bookings, cluster.database::query, call -> true);
        }
    }

    @Test
    void eachCommittedEventArrives() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("rollback-events", ADDRESSES, 0);
                Bookings bookings = new Bookings(cluster)) {
            cluster.addOption("-D" + BookingApplication.WITH_LISTENERS + "=true");
            updateAndRollBack(bookings, bookings.clients::startEvents);

            DatabaseListenersIT.judge(bookings, cluster.database::query, call -> true);
        }
    }

    private static void updateAndRollBack(Bookings bookings, Runnable load) throws Exception {
        DatabaseCluster cluster = bookings.cluster;
        BookingFaults deployments = new BookingFaults(bookings);
        cluster.useLastRelease();
        bookings.start(load);
        assertReleased(bookings, true);

        cluster.useTheBuild();
        deployments.update();
        assertReleased(bookings, false);

        cluster.useLastRelease();
        deployments.update();
        assertReleased(bookings, true);
    }

    private static void assertReleased(Bookings bookings, boolean released) throws InterruptedException {
        for (int replica : bookings.replicas()) {
            assertThat(bookings.cluster.node(replica).ask("build")).containsEntry("released", released ? 1L : 0L);
        }
    }
}
