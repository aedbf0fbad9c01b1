package io.github.distributedsupervisor.multijvm.faults;

import static io.github.distributedsupervisor.multijvm.bookings.Point.AFTER_COMMIT;
import static io.github.distributedsupervisor.multijvm.bookings.Point.BEFORE_COMMIT;
import static io.github.distributedsupervisor.multijvm.bookings.Point.BEFORE_ROW;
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

/**
 * Each committed durable message takes effect once and in its sender's order, and no other one does, whatever fails.
 *
 * <p>Clients make 20,000 transfers among 100 accounts, of which every fourth ends now and then and returns with its
 * next message. A service sends messages too, and a third of its transactions roll back. The faults are those of {@link DatabaseTransactionsIT}, at
 * chosen steps of senders and of receivers.
 *
 * <p>Each send and each delivery inserts a row. After each fault, each committed message must be either waiting or
 * delivered once, in its sender's order, and no other one may have arrived. At the end, no message waits and the sum is
 * unchanged. When the application's pool turns the deletion of a message into a statement without effect, the checks
 * must fail.
 */
class DatabaseMessagesIT {

    private static final int TRANSFERS = Integer.getInteger("faults.keyed", 20_000);
    private static final Duration POLL = Duration.ofMillis(500);

    /** Holds at any time, because it is one statement. */
    private static final String VIOLATIONS = """
            with got as (select id, substr(request, 5) as request, child from booking where request like 'got-%')
            select 'twice: ' || request from got group by request having count(*) > 1
            union all select 'never committed: ' || request from got left join sent using (request) where sent.id is null
            union all select 'at the wrong receiver: ' || request from got join sent using (request) where child <> 'purse:' || receiver
            union all select 'out of order: ' || request from (
              select request, got.id, lag(coalesce(got.id, 1e18)) over (partition by sender, receiver order by sent.id) as earlier
              from sent left join got using (request)) pairs where earlier > id
            union all select 'lost or invented messages' from (select 1) one where
              (select count(*) from sent) <> (select count(*) from got)
                + (select count(*) from supervised_message where receiver not like 'shaky%')
            union all select 'a state has left its rows at ' || request from (
              select request, total, sum(amount) over (partition by child order by id) as booked from booking) steps where total <> booked
            union all select 'quarantined: ' || child_name from supervised_child where phase = 'QUARANTINED'
            order by 1 desc limit 10""";

    @Test
    void eachCommittedMessageTakesEffectOnceAndInOrder() throws Throwable {
        try (DatabaseCluster cluster = DatabaseCluster.create("messages", 4, 0);
                Bookings bookings = new Bookings(cluster)) {
            BookingFaults faults = new BookingFaults(bookings);
            suffer(
                    bookings,
                    cluster.database::query,
                    TRANSFERS,
                    new Fault("kill in the commit of a sender", () -> faults.kill("sender", IN_COMMIT)),
                    new Fault("kill of a sender before its hint", () -> faults.kill("sender", AFTER_COMMIT)),
                    new Fault("kill of a receiver before its commit", () -> faults.kill("receiver", BEFORE_COMMIT)),
                    new Fault("kill of a receiver after its commit", () -> faults.kill("receiver", AFTER_COMMIT)),
                    new Fault("pause in the method of a receiver", () -> faults.pause("receiver", IN_METHOD)),
                    new Fault("pause after the deletion", () -> faults.pause("receiver", BEFORE_ROW)),
                    new Fault("split", () -> faults.split("receiver", IN_METHOD)),
                    new Fault("cut of all connections", faults::cutAllConnections),
                    new Fault("late commit of a sender", () -> faults.commitLate("sender")),
                    new Fault("late commit of a receiver", () -> faults.commitLate("receiver")),
                    new Fault("restart of the database", faults::restartDatabase),
                    new Fault("rolling update", faults::update));
        }
    }

    @Test
    @DisabledIfSystemProperty(named = FaultMysql.PROPERTY, matches = ".+")
    void promotionLosesNoConfirmedMessage() throws Throwable {
        try (DatabaseCluster cluster = DatabaseCluster.create("messages-promotion", 2, 0);
                ReplicatedDatabase servers = new ReplicatedDatabase();
                Bookings bookings = new Bookings(cluster, servers::query)) {
            cluster.addOption("-Dspring.datasource.url=" + ReplicatedDatabase.URL);
            suffer(bookings, servers::query, TRANSFERS / 20, new Fault("promotion", () -> {
                servers.stopReplica();
                servers.losePrimaryAndPromote();
            }));
        }
    }

    /** Calls that were confirmed after the backup are gone, together with their messages and all their effects. */
    @Test
    void restoredDatabaseHasEachMessageOrItsEffect() throws Throwable {
        try (DatabaseCluster cluster = DatabaseCluster.create("messages-restore", 2, 0);
                Bookings bookings = new Bookings(cluster)) {
            bookings.start(bookings.clients::startTransfers);
            String backup = cluster.database.backUp();
            bookings.clients.awaitMore(500);
            cluster.database.restore(backup);
            long restored = System.nanoTime();
            bookings.awaitWhole();
            bookings.clients.awaitMore(500);
            judge(bookings, cluster.database::query, call -> call.began() > restored);
        }
    }

    /** Shows that the checks of the other tests can fail. */
    @Test
    void withoutTheDeletionAMessageCountsTwice() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("messages-control", 2, 0);
                Bookings bookings = new Bookings(cluster)) {
            cluster.addOption("-D" + BookingApplication.WITHOUT_DELETION + "=true");
            bookings.start(bookings.clients::startTransfers);

            await().pollInterval(POLL)
                    .untilAsserted(() -> assertThat(cluster.database.query(VIOLATIONS))
                            .anyMatch(violation -> violation.startsWith("twice")));
        }
    }

    /** Spreads this number of transfers between the faults, if the budget allows it, and checks the tables after each. */
    private static void suffer(Bookings bookings, Bookings.Sql sql, int transfers, Fault... all) throws Throwable {
        List<Fault> faults = Fault.chosen(all);
        Bystanders bystanders = new Bystanders(bookings);
        bookings.start(bookings.clients::startTransfers);
        for (int i = 0; i < faults.size(); i++) {
            bystanders.beginFailures();
            faults.get(i).cause().execute();
            bookings.awaitWhole();
            long enough = (long) transfers * (i + 1) / faults.size();
            bookings.clients.awaitShare(faults.size(), () -> transfersOf(bookings) >= enough);
            assertThat(sql.query(VIOLATIONS))
                    .as("after the %s", faults.get(i).name())
                    .isEmpty();
            bystanders.assertUnharmed();
            System.out.println("SEEN " + faults.get(i).name() + ": transfers=" + transfersOf(bookings) + " waiting="
                    + bookings.number("select count(*) from supervised_message"));
        }
        bystanders.endFailures();
        judge(bookings, sql, call -> true);
    }

    private static long transfersOf(Bookings bookings) {
        return bookings.clients.confirmed().stream()
                .filter(call -> call.how() == How.TRANSFER || call.how() == How.CLOSE)
                .count();
    }

    static void judge(Bookings bookings, Bookings.Sql sql, Predicate<Call> counts) throws Exception {
        bookings.clients.stop();
        await("all deliveries")
                .atMost(BookingClients.PATIENCE)
                .pollInterval(POLL)
                .until(() -> bookings.number("select count(*) from supervised_message") == 0);
        assertThat(sql.query(VIOLATIONS)).isEmpty();
        Set<String> sent = Set.copyOf(sql.query("select request from sent"));
        assertThat(bookings.clients.confirmed().stream()
                        .filter(counts)
                        .filter(call -> sent.contains(call.key()) == (call.how() == How.ROLL_BACK)))
                .as("confirmed calls without their messages, and rollbacks with one")
                .isEmpty();
        assertThat(bookings.number("select sum(amount) from booking"))
                .as("the sum")
                .isZero();
        for (String row : sql.query("select child || ' ' || sum(amount) from booking group by child")) {
            String child = row.substring(0, row.indexOf(' '));
            assertThat(child + " " + bookings.clients.total(child)).isEqualTo(row);
        }
        System.out.println("SCENARIO " + bookings.cluster.processes.scenario() + ": transfers=" + transfersOf(bookings)
                + " messages=" + sent.size() + " rolled_back="
                + bookings.clients.confirmed().stream()
                        .filter(call -> call.how() == How.ROLL_BACK)
                        .count() + " failed_attempts=" + bookings.clients.failures());
    }
}
