package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.TimeLimits;
import io.github.distributedsupervisor.internal.records.PoisonSuspicion;
import io.github.distributedsupervisor.multijvm.bookings.BookingApplication;
import io.github.distributedsupervisor.multijvm.bookings.Point;
import io.github.distributedsupervisor.multijvm.faults.BookingClients.Call;
import io.github.distributedsupervisor.multijvm.faults.BookingClients.How;
import io.github.distributedsupervisor.multijvm.faults.Bookings.Caught;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/** The faults of the replicas 0 and 1 of {@link Bookings}. Each has ended when its method returns. */
final class BookingFaults {

    private static final Duration TRANSACTION_TIMEOUT = Duration.ofSeconds(10);

    /** For the start of the database's client, which measures the wait. */
    private static final Duration MEASURING = Duration.ofSeconds(1);

    private static final int OPEN_SENDERS = 6;

    private final Random random = new Random(Scenario.SEED);
    private final Bookings bookings;
    private final DatabaseCluster cluster;

    BookingFaults(Bookings bookings) {
        this.bookings = bookings;
        this.cluster = bookings.cluster;
    }

    private Caught catchTurn(String kind, Point point) {
        return switch (kind) {
            case "job" -> catchOnHost("job", kind, point);
            case "listener" -> catchOnHost("booking:events", kind, point);
            default -> bookings.catchTurn(random.nextInt(2), kind, point);
        };
    }

    /** After a node has returned, a job or listener can move to it before its next run. A job that stays and does not run fails the test. */
    private Caught catchOnHost(String child, String kind, Point point) {
        int host = bookings.hostOf(child);
        CompletableFuture<Caught> caught = CompletableFuture.supplyAsync(
                () -> bookings.catchTurn(host, kind, point), task -> new Thread(task).start());
        await("a run or a move of " + child)
                .atMost(BookingClients.PATIENCE)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> caught.isDone() || bookings.hostOf(child) != host);
        if (caught.isDone()) {
            return caught.join();
        }
        System.out.println("SEEN " + child + " has left node " + host + " before its next run");
        bookings.ask(host, "release");
        return catchOnHost(child, kind, point);
    }

    private static ConditionFactory patiently(String what) {
        return await(what).atMost(BookingClients.PATIENCE).pollInterval(Duration.ofMillis(300));
    }

    private void awaitRow(Caught turn) {
        patiently("the row of " + turn).until(() -> bookings.rowsOf(turn) > 0);
    }

    /** Waits first, because a child that has just started at each of two kills may be quarantined, as the manual says. */
    void kill(String kind, Point point) throws Exception {
        Thread.sleep(2 * PoisonSuspicion.WELL_MILLIS); // the runs before and after its last rollback count separately
        Caught turn = catchTurn(kind, point);
        assertThat(bookings.rowsOf(turn)).as("rows before the kill").isEqualTo(point == Point.AFTER_COMMIT ? 1 : 0);
        cluster.node(turn.node()).kill();
        cluster.start(turn.node());
        awaitRow(turn);
    }

    /** The host continues only when its successor has answered the repetition. */
    void pause(String kind, Point point) throws Exception {
        Caught turn = catchTurn(kind, point);
        cluster.processes.pause(turn.node());
        boolean hasWrittenRow = point == Point.BEFORE_COMMIT;
        awaitFree(
                turn,
                "supervised_child where cluster_name = 'shop' and supervisor_name = 'default' and child_name",
                hasWrittenRow ? DatabaseCluster.LEASE : Duration.ZERO);
        if (kind.equals("row")) {
            awaitFree(turn, "balance where child", hasWrittenRow ? DatabaseCluster.LEASE : TRANSACTION_TIMEOUT);
        }
        awaitRow(turn);
        cluster.processes.resume(turn.node());
        bookings.release(turn);
    }

    /**
     * The paused node keeps the uncommitted rows of several senders, because their transactions have no time limit. Their
     * clients retry on the other node, which must deliver later events meanwhile.
     */
    void pauseOpenSenders() throws Exception {
        int host = bookings.hostOf("booking:events");
        List<Caught> senders = Stream.generate(() -> bookings.catchTurn(host, "sender", Point.BEFORE_COMMIT))
                .limit(OPEN_SENDERS)
                .toList();
        cluster.processes.pause(host);
        bookings.clients.awaitMore(OPEN_SENDERS * BookingApplication.POOL_SIZE);
        long last = bookings.number("select coalesce(max(id), 0) from supervised_message");
        patiently("the events of the other senders")
                .until(() -> bookings.number(
                                "select count(*) from supervised_message where receiver not like 'shaky%' and id <= "
                                        + last)
                        == 0);
        cluster.processes.resume(host);
        bookings.release(senders.get(0));
        senders.forEach(this::awaitRow);
    }

    private void awaitFree(Caught turn, String tableAndColumn, Duration limit) throws Exception {
        String row = tableAndColumn + " = '" + turn.child() + "'";
        assertThat(cluster.database.awaitLocks("select 'free' from " + row + " for update"))
                .contains("free");
        TimeLimits.check(
                "a paused host blocks " + row,
                Duration.ofNanos(System.nanoTime() - turn.since()),
                limit.plus(MEASURING));
    }

    /** Both nodes still reach the database. The caught turn continues when one of them has lost. */
    void split() throws Exception {
        split("patient", Point.BEFORE_LIMIT);
    }

    void split(String kind, Point point) throws Exception {
        Caught turn = catchTurn(kind, point);
        cluster.network.split(0);
        int winner = 1 - cluster.awaitStandbyAmong(0, 1);
        cluster.awaitActive(winner);
        bookings.release(turn);
        awaitRow(turn);
        bookings.clients.awaitMore(100);
        cluster.network.heal();
    }

    void cutAllConnections() throws Exception {
        for (int i = 0; i < 10; i++) {
            bookings.clients.awaitMore(30);
            endSessions(FaultDatabase.Sessions.ALL);
        }
    }

    /** The server takes the commit back, and the host cannot know that. */
    void endSessionInCommit(String kind) throws Exception {
        Caught turn = catchTurn(kind, Point.IN_COMMIT);
        endSessions(FaultDatabase.Sessions.IN_SLOW_COMMIT);
        awaitRow(turn);
    }

    private void endSessions(FaultDatabase.Sessions which) throws Exception {
        assertThat(cluster.database.endSessions(which)).isTrue();
    }

    /** The host gives up waiting, and the commit succeeds afterwards. */
    void commitLate(String kind) throws Exception {
        awaitRow(catchTurn(kind, Point.IN_COMMIT));
    }

    /** The commit succeeds, but neither its answer nor anything else from the database reaches this node. */
    void cutOffInCommit(String kind) throws Exception {
        Caught turn = catchTurn(kind, Point.IN_COMMIT);
        cluster.network.cutOffDatabase(turn.node());
        awaitRow(turn);
        patiently("the answer from the other node")
                .until(() -> bookings.clients.confirmed().stream()
                        .anyMatch(call -> call.key().equals(turn.key())));
        cluster.network.heal();
    }

    /** For long enough that each busy child finds no connection several times. */
    void restartDatabase() throws Exception {
        cluster.database.restartAfter(Duration.ofSeconds(10));
    }

    /** The calls go on, so a restore meets open transactions, and instances that are ahead of their rows. */
    void restoreUnderCalls() throws Exception {
        restoreAfter(() -> {});
    }

    /** No refused write tells the busy children that they are ahead. */
    void restoreUnderReads() throws Exception {
        restoreAfter(() -> {
            bookings.clients.stop();
            bookings.clients.startReads();
        });
        patiently("the states of the backup").untilAsserted(bookings::assertStatesAgreeWithRows);
        bookings.clients.stop();
        bookings.clients.startCalls();
    }

    private void restoreAfter(Runnable change) throws Exception {
        long began = System.nanoTime();
        String backup = cluster.database.backUp();
        bookings.clients.awaitMore(500);
        change.run();
        List<Call> confirmed = bookings.clients.confirmed();
        cluster.database.restore(backup);
        bookings.excuseCallsBetween(began, System.nanoTime());
        BookingAudit restored = bookings.audit();
        assertThat(confirmed)
                .as("calls that the restore has taken back")
                .anyMatch(call -> call.how() == How.ADD && !restored.hasRow(call));
    }

    /** As a Deployment does it. The two replicas get the next two indexes. */
    void update() throws Exception {
        int first = Collections.min(bookings.replicas());
        for (int old = first; old < first + 2; old++) {
            cluster.start(old + 2);
            bookings.useReplicas(old, old + 1, old + 2);
            bookings.awaitWhole();
            cluster.processes.stop(old);
            bookings.useReplicas(old + 1, old + 2);
            bookings.clients.awaitMore(100);
        }
    }
}
