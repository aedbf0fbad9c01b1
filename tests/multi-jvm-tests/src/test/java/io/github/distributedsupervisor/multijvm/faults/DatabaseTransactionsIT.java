package io.github.distributedsupervisor.multijvm.faults;

import static io.github.distributedsupervisor.multijvm.bookings.Point.AFTER_COMMIT;
import static io.github.distributedsupervisor.multijvm.bookings.Point.BEFORE_COMMIT;
import static io.github.distributedsupervisor.multijvm.bookings.Point.BEFORE_LIMIT;
import static io.github.distributedsupervisor.multijvm.bookings.Point.IN_COMMIT;
import static io.github.distributedsupervisor.multijvm.bookings.Point.IN_METHOD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.TimeLimits;
import io.github.distributedsupervisor.multijvm.bookings.BookingApplication;
import io.github.distributedsupervisor.multijvm.faults.BookingClients.Call;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/**
 * The SQL of transactional children and jobs commits with their turns, whatever fails.
 *
 * <p>Two replicas run a transactional job each second, and two kinds of transactional children: one is
 * {@code Stateful}, and the other loads its row in {@code onStart}. Clients repeat each keyed call until it is
 * answered. The calls also set reminders, terminate children, and throw answers that roll back.
 *
 * <ul>
 *   <li>{@code eachConfirmedCallHasOneRow}: kills and pauses at chosen steps of a turn, a split, cut connections, a
 *       commit that succeeds after its host has given up, a node without the database, a restart of the database, a
 *       rolling update.
 *   <li>{@code behindPgBouncer}: a kill, a pause and cut connections, with PgBouncer in transaction mode.
 *   <li>{@code promotionLosesNoConfirmedCall}: the promotion of a synchronous replica, after cancelled waits for it.
 *   <li>{@code restoredDatabaseWins}: a restore under running nodes. Only calls that were confirmed after the backup
 *       may be gone.
 *   <li>{@code busyChildrenLeaveConnectionsForTheApplication}: 200 busy children and a pool of ten.
 *   <li>{@code withoutTheOwnershipConditionACallHasTwoRows}: a pause, while the application's pool removes the
 *       condition from the statement for the child's row. The checks must then fail.
 * </ul>
 *
 * <p>Each call inserts a row with its key and with the total that the child had afterwards, and no constraint refuses a
 * second one. After each fault, each confirmed call must have exactly one row, each total must be the sum of the
 * earlier rows, and no due time of the job may have two rows. The tests set {@code restart.max-restarts: 0}, so a fault
 * that counted as a crash would quarantine a child and fail them. They shorten {@code cluster.heartbeat-timeout} to 8
 * s.
 */
class DatabaseTransactionsIT {

    private static final int CALLS = Integer.getInteger("faults.keyed", 20_000);

    private static final int BUSY_CHILDREN = 200;

    @Test
    void eachConfirmedCallHasOneRow() throws Throwable {
        try (DatabaseCluster cluster = DatabaseCluster.create("transactions", 4, 0);
                Bookings bookings = new Bookings(cluster)) {
            BookingFaults faults = new BookingFaults(bookings);
            suffer(
                    bookings,
                    CALLS,
                    new Fault("kill in the method", () -> faults.kill("row", IN_METHOD)),
                    new Fault("kill before the commit", () -> faults.kill("state", BEFORE_COMMIT)),
                    new Fault("kill in the commit", () -> faults.kill("row", IN_COMMIT)),
                    new Fault("kill after the commit", () -> faults.kill("state", AFTER_COMMIT)),
                    new Fault("kill in the commit of the job", () -> faults.kill("job", IN_COMMIT)),
                    new Fault("pause in the method", () -> faults.pause("row", IN_METHOD)),
                    new Fault("pause before the child's row", () -> faults.pause("patient", BEFORE_LIMIT)),
                    new Fault("pause before the commit", () -> faults.pause("row", BEFORE_COMMIT)),
                    new Fault("split", faults::split),
                    new Fault("cut of all connections", faults::cutAllConnections),
                    new Fault("cut in the commit", () -> faults.endSessionInCommit("state")),
                    new Fault("late commit", () -> faults.commitLate("state")),
                    new Fault("late commit of the job", () -> faults.commitLate("job")),
                    new Fault("one node without the database", () -> faults.cutOffInCommit("row")),
                    new Fault("restart of the database", faults::restartDatabase),
                    new Fault("rolling update", faults::update));
        }
    }

    @Test
    @SuppressWarnings("try") // the nodes use the pooler
    @DisabledIfSystemProperty(named = FaultMysql.PROPERTY, matches = ".+")
    void behindPgBouncer() throws Throwable {
        try (DatabaseCluster cluster = DatabaseCluster.create("transactions-pooled", 2, 0);
                FaultPooler pooler = new FaultPooler();
                Bookings bookings = new Bookings(cluster)) {
            cluster.addOption("-Dspring.datasource.url=" + FaultPooler.URL);
            BookingFaults faults = new BookingFaults(bookings);
            suffer(
                    bookings,
                    CALLS / 10,
                    new Fault("kill in the commit", () -> faults.kill("state", IN_COMMIT)),
                    new Fault("pause before the commit", () -> faults.pause("row", BEFORE_COMMIT)),
                    new Fault("cut in the commit", () -> faults.endSessionInCommit("job")),
                    new Fault("cut of all connections", faults::cutAllConnections));
        }
    }

    /** The replica stops first, and the commits that wait for it are cancelled, so they look like a success. */
    @Test
    @DisabledIfSystemProperty(named = FaultMysql.PROPERTY, matches = ".+")
    void promotionLosesNoConfirmedCall() throws Throwable {
        try (DatabaseCluster cluster = DatabaseCluster.create("transactions-promotion", 2, 0);
                ReplicatedDatabase servers = new ReplicatedDatabase();
                Bookings bookings = new Bookings(cluster, servers::query)) {
            cluster.addOption("-Dspring.datasource.url=" + ReplicatedDatabase.URL);
            suffer(bookings, CALLS / 20, new Fault("promotion", () -> {
                servers.stopReplica();
                for (int i = 0; i < 16; i++) {
                    servers.cancelWaitingCommits();
                    Thread.sleep(500);
                }
                servers.losePrimaryAndPromote();
            }));
        }
    }

    @Test
    void restoredDatabaseWins() throws Throwable {
        try (DatabaseCluster cluster = DatabaseCluster.create("transactions-restore", 2, 0);
                Bookings bookings = new Bookings(cluster)) {
            BookingFaults faults = new BookingFaults(bookings);
            suffer(
                    bookings,
                    CALLS / 20,
                    new Fault("restore under calls", faults::restoreUnderCalls),
                    new Fault("restore under reads", faults::restoreUnderReads));
        }
    }

    /** Shows that the checks of the other tests can fail. */
    @Test
    void withoutTheOwnershipConditionACallHasTwoRows() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("transactions-control", 2, 0);
                Bookings bookings = new Bookings(cluster)) {
            cluster.addOption("-D" + BookingApplication.WITHOUT_OWNERSHIP + "=true");
            bookings.start();

            new BookingFaults(bookings).pause("patient", BEFORE_LIMIT);

            await().untilAsserted(() -> assertThat(bookings.violations())
                    .anyMatch(violation -> violation.startsWith(BookingAudit.TWO_ROWS)));
            System.out.println("SEEN violations without the condition: "
                    + bookings.violations().size());
        }
    }

    @Test
    void busyChildrenLeaveConnectionsForTheApplication() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("transactions-pool", 1, 0);
                Bookings bookings = new Bookings(cluster)) {
            cluster.start(0);
            bookings.useReplicas(0);
            bookings.awaitWhole();
            bookings.clients.startSlowCalls(BUSY_CHILDREN);
            await("an answer of each child")
                    .atMost(BookingClients.PATIENCE)
                    .until(() -> bookings.clients.confirmed().stream()
                                    .map(Call::child)
                                    .distinct()
                                    .count()
                            == BUSY_CHILDREN);

            List<Integer> heldByOthers = new ArrayList<>();
            List<Duration> waits = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                bookings.clients.awaitMore(1);
                long began = System.nanoTime();
                heldByOthers.add(Integer.valueOf(bookings.ask(0, "borrow")));
                waits.add(Duration.ofNanos(System.nanoTime() - began));
            }

            Collections.sort(heldByOthers);
            System.out.println("SEEN connections held by others: median " + heldByOthers.get(50) + ", most "
                    + heldByOthers.get(99));
            assertThat(heldByOthers.get(50)).isBetween(2, BookingApplication.POOL_SIZE - 2);
            TimeLimits.check("a request beside busy children", Collections.max(waits), Duration.ofMillis(500));
            bookings.judge();
        }
    }

    /** Spreads this number of calls between the faults, if the budget allows it, and checks the tables after each. */
    private static void suffer(Bookings bookings, int calls, Fault... faults) throws Throwable {
        bookings.start();
        int share = calls / faults.length + 1;
        for (Fault fault : Fault.chosen(faults)) {
            long began = System.nanoTime();
            fault.cause().execute();
            bookings.awaitWhole();
            int enough = bookings.clients.confirmed().size() + share;
            bookings.clients.awaitShare(
                    faults.length, () -> bookings.clients.confirmed().size() >= enough);
            bookings.awaitJob();
            bookings.assertTables("after the " + fault.name());
            System.out.println("SEEN " + LocalTime.now(ZoneId.systemDefault()) + " " + fault.name() + ": seconds="
                    + Duration.ofNanos(System.nanoTime() - began).toSeconds() + " confirmed="
                    + bookings.clients.confirmed().size());
        }
        bookings.judge();
    }
}
