package io.github.distributedsupervisor.multijvm.faults;

import static io.github.distributedsupervisor.multijvm.bookings.Point.AFTER_COMMIT;
import static io.github.distributedsupervisor.multijvm.bookings.Point.BEFORE_COMMIT;
import static io.github.distributedsupervisor.multijvm.bookings.Point.BEFORE_LIMIT;
import static io.github.distributedsupervisor.multijvm.bookings.Point.IN_COMMIT;
import static io.github.distributedsupervisor.multijvm.bookings.Point.IN_METHOD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.multijvm.bookings.BookingApplication;
import io.github.distributedsupervisor.multijvm.faults.BookingClients.Call;
import io.github.distributedsupervisor.multijvm.faults.BookingClients.How;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** Each committed event has one effect of a transactional listener and at least one run of a plain one, and no other event arrives. Keys keep their order. */
class DatabaseListenersIT {

    private static final int EVENTS = Integer.getInteger("faults.keyed", 20_000);
    private static final Duration POLL = Duration.ofMillis(500);
    private static final String REPEATED_RUNS = "select count(*) - count(distinct request) from mailed";

    /** Holds at any time, because it is one statement. */
    private static final String VIOLATIONS = """
            with got as (select substr(request, 5) as request from booking where child = 'listener')
            select 'twice: ' || request from got group by request having count(*) > 1
            union all select 'never committed: ' || request from (select request from got union select request from mailed except select request from sent) r
            union all select 'several ids: ' || request from mailed group by request having count(distinct id) > 1
            union all select 'lost or invented events' from (select 1) one where (select count(*) from sent) <>
              (select count(*) from got) + (select count(*) from supervised_message where receiver = 'booking:events')
            union all select 'quarantined: ' || child_name from supervised_child where phase = 'QUARANTINED'
            order by 1 desc limit 10""";

    /** Only the plain listener may repeat a step. It does so late if its node was paused in the method. */
    private static final String DISORDERS = """
            with seen as (select listener, request, step, min(id) as id, count(*) as runs from stepped group by 1, 2, 3)
            select concat('passed: ', s.listener, ' ', s.request) from seen s left join seen p
              on p.listener = s.listener and p.request = s.request and p.step = s.step - 1
              where s.step > 0 and (p.id is null or p.id > s.id)
            union all select concat('twice: ', request) from seen where listener = 'ledger' and runs > 1
            union all select 'missing steps' from (select 1) one where (select count(*) from seen) <>
              6 * greatest(1, (select count(distinct request) from seen))
            limit 10""";

    private static final String WRONG_NUDGES = """
            select concat(request, ': ', min(outcome), ' ', max(outcome), ' ', count(*)) from nudged group by request
            having count(*) <> 2 or min(outcome) <> 'last' or max(outcome) <> 'published' limit 10""";

    private static final String REPEATED_STEPS =
            "select count(*) - count(distinct concat(listener, request, ' ', step)) from stepped";

    private static void start(Bookings bookings) throws Exception {
        bookings.cluster.addOption("-D" + BookingApplication.WITH_LISTENERS + "=true");
        bookings.cluster.addOption("-D" + BookingApplication.WITH_NAMES + "=true");
        bookings.start(bookings.clients::startEvents);
    }

    @Test
    void eachCommittedEventArrivesAndADeploymentRepeatsNoRun() throws Throwable {
        try (DatabaseCluster cluster = DatabaseCluster.create("listeners", 4, 0);
                Bookings bookings = new Bookings(cluster)) {
            BookingFaults faults = new BookingFaults(bookings);
            List<Fault> all = Fault.chosen(
                    new Fault("kill in the commit of a sender", () -> faults.kill("sender", IN_COMMIT)),
                    new Fault("kill of a sender before its hint", () -> faults.kill("sender", AFTER_COMMIT)),
                    new Fault("kill of a listener before its commit", () -> faults.kill("listener", BEFORE_COMMIT)),
                    new Fault("kill of a listener after its commit", () -> faults.kill("listener", AFTER_COMMIT)),
                    new Fault("pause in the method of a listener", () -> faults.pause("listener", IN_METHOD)),
                    new Fault("pause before the deletion", () -> faults.pause("listener", BEFORE_LIMIT)),
                    new Fault("pause after the deletion", () -> faults.pause("listener", BEFORE_COMMIT)),
                    new Fault("pause of open senders", faults::pauseOpenSenders),
                    new Fault("split", () -> faults.split("listener", IN_METHOD)),
                    new Fault("cut of all connections", faults::cutAllConnections),
                    new Fault("late commit of a sender", () -> faults.commitLate("sender")),
                    new Fault("late commit of a listener", () -> faults.commitLate("listener")),
                    new Fault("restart of the database", faults::restartDatabase));
            Bystanders bystanders = new Bystanders(bookings);
            start(bookings);
            for (int i = 0; i < all.size(); i++) {
                bystanders.beginFailures();
                all.get(i).cause().execute();
                bookings.awaitWhole();
                int enough = EVENTS * (i + 1) / all.size();
                bookings.clients.awaitShare(
                        all.size(), () -> bookings.clients.confirmed().size() >= enough);
                assertThat(cluster.database.query(VIOLATIONS))
                        .as("after the %s", all.get(i).name())
                        .isEmpty();
                bystanders.assertUnharmed();
                System.out.println("SEEN " + all.get(i).name() + ": waiting="
                        + bookings.number("select count(*) from supervised_message"));
            }
            bystanders.endFailures();
            judge(bookings, cluster.database::query, call -> true);
            assertThat(cluster.database.query(DISORDERS)).isEmpty();
            assertThat(cluster.database.query(WRONG_NUDGES)).isEmpty();
            assertThat(bookings.number("select count(*) from nudged")).isPositive();
            long repeated = bookings.number(REPEATED_RUNS);
            long repeatedSteps = bookings.number(REPEATED_STEPS);

            bookings.clients.startEvents();
            faults.update();

            judge(bookings, cluster.database::query, call -> true);
            assertThat(bookings.number(REPEATED_RUNS)).isEqualTo(repeated);
            assertThat(cluster.database.query(DISORDERS)).isEmpty();
            assertThat(cluster.database.query(WRONG_NUDGES)).isEmpty();
            assertThat(bookings.number(REPEATED_STEPS)).isEqualTo(repeatedSteps);
        }
    }

    @Test
    @DisabledIfSystemProperty(named = FaultMysql.PROPERTY, matches = ".+")
    void promotionLosesNoConfirmedEvent() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("listeners-promotion", 2, 0);
                ReplicatedDatabase servers = new ReplicatedDatabase();
                Bookings bookings = new Bookings(cluster, servers::query)) {
            cluster.addOption("-Dspring.datasource.url=" + ReplicatedDatabase.URL);
            start(bookings);
            servers.stopReplica();
            servers.losePrimaryAndPromote();
            bookings.awaitWhole();
            bookings.clients.awaitMore(500);
            judge(bookings, servers::query, call -> true);
        }
    }

    /** A plain listener may be running an event that the restore takes back, which no library can prevent. */
    @Test
    void restoredDatabaseHasEachEventOrItsEffect() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("listeners-restore", 2, 0);
                Bookings bookings = new Bookings(cluster)) {
            start(bookings);
            String backup = cluster.database.backUp();
            bookings.clients.awaitMore(500);
            cluster.database.restore(backup);
            long restored = System.nanoTime();
            bookings.awaitWhole();
            bookings.clients.awaitMore(500);
            cluster.database.query("delete from mailed where request not in (select request from sent)");
            judge(
                    bookings,
                    sql -> cluster.database.query(sql).stream()
                            .filter(row -> !row.startsWith("several ids"))
                            .toList(),
                    call -> call.began() > restored);
        }
    }

    /**
     * Shows that the checks of the other tests can fail. At an earlier point, the interruption of the method may prevent the commit.
     * At a later one, MySQL has its limit for an idle session already, and ends the transaction.
     */
    @Test
    void withoutTheCheckOfTheDeletionAnEventCountsTwice() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("listeners-control", 2, 0);
                Bookings bookings = new Bookings(cluster)) {
            cluster.addOption("-D" + BookingApplication.WITHOUT_DELETION_CHECK + "=true");
            start(bookings);

            new BookingFaults(bookings).pause("listener", BEFORE_LIMIT);

            await().pollInterval(POLL)
                    .untilAsserted(() -> assertThat(cluster.database.query(VIOLATIONS))
                            .anyMatch(violation -> violation.startsWith("twice")));
        }
    }

    static void judge(Bookings bookings, Bookings.Sql sql, Predicate<Call> counts) throws Exception {
        bookings.clients.stop();
        await().atMost(BookingClients.PATIENCE)
                .pollInterval(POLL)
                .untilAsserted(() -> assertThat(
                                sql.query("select concat(receiver, ' ', failure) from supervised_message limit 9"))
                        .isEmpty());
        assertThat(sql.query(VIOLATIONS)).isEmpty();
        assertThat(sql.query("select request from sent except select request from mailed"))
                .as("events without a run")
                .isEmpty();
        Set<String> sent = Set.copyOf(sql.query("select request from sent"));
        assertThat(bookings.clients.confirmed().stream()
                        .filter(counts)
                        .filter(call -> sent.contains(call.key()) != (call.how() == How.PUBLISH)))
                .as("confirmed calls without their events, and rollbacks with one")
                .isEmpty();
        System.out.println("SCENARIO " + bookings.cluster.processes.scenario() + ": events="
                + bookings.clients.confirmed().size() + " committed=" + sent.size() + " repeated_runs="
                + bookings.number(REPEATED_RUNS));
    }
}
