package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.multijvm.ledgers.Caller;
import io.github.distributedsupervisor.multijvm.ledgers.Entries;
import io.github.distributedsupervisor.multijvm.ledgers.LedgerLoad;
import io.github.distributedsupervisor.multijvm.ledgers.Note.Kind;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Two replicas of an application with tenants go from the last release to this build, under load and with a step back. When the last
 * old one has gone, the list of nodes gets the <i>mark</i>, and all names and keys get their tenants. A replica is killed meanwhile.
 */
class DatabaseTenantsUpdateIT {

    /** Hazelcast logs this when it has retried one of its operations after a kill, and gets both responses. */
    private static final String REPEATED_RESPONSE = "NormalResponse already responseReceived";

    private static final int LAST_OLD = 3;
    private static final int KILLED = 4;
    private static final int SURVIVOR = 5;
    private static final int TOO_LATE = 6;

    private static final int SLEEPERS = 120;
    private static final String LIGHT = "load 600";
    private static final String HEAVY = "load 100";

    /** A job of the last release has created it without a tenant. */
    private static final String OWNERLESS = "imported";

    /** Its first event waits for a retry until the test removes the obstacle. */
    private static final String HELD = "acme/held";

    /** A late message to a plain name can leave a tombstone there, which is no entity and expires. */
    private static final String PLAIN_NAMES =
            "select child_name from supervised_child where child_type = 'ledger' and not removed"
                    + " and child_name not like 'ledger:~(%'";

    private FaultDatabase database;
    private LedgerReplicas replicas;

    @Test
    void updateUnderLoadKeepsEachTenantsEntitiesMessagesAndKeys() throws Exception {
        try (FaultNetwork network = FaultNetwork.create(TOO_LATE + 1);
                FaultDatabase empty = FaultDatabase.in(network);
                LedgerReplicas nodes =
                        new LedgerReplicas(network, empty, FaultCluster.emptyDirectory("database-tenants-update"))) {
            database = empty;
            replicas = nodes;
            database.execute(Entries.SCHEMA);

            runTheLastRelease();
            replace(0, 2, false);
            replace(2, LAST_OLD, true);
            replace(1, KILLED, false);
            add(SURVIVOR, false);

            beginWhatLastsAcrossTheMark();
            LedgerAudit audit = passTheMarkAndKill();
            finishWhatLastsAcrossTheMark();
            assertTheLastReleaseCannotStart();
            awaitRemindersAfter(System.currentTimeMillis());

            replicas.unload(SURVIVOR);
            replicas.ask(SURVIVOR, "retry-all");
            awaitLastDeliveries();
            System.out.println("SCENARIO database-tenants-update: " + audit.summary());
            audit.assertNoFailure();
            audit.assertNoTwin();
            audit.assertEachArrivedOnceAndInOrder();
            audit.assertTenantsAndUsers();
            assertThat(audit.retriesAcrossTheMark()).isPositive();

            assertOnlyTheOwnerlessHasAPlainName();
            assertStatesEqualRows();
            assertTheOwnerlessWorksAfterItsAssignment();
            assertTwoTenantsUseOneId();
            assertNoErrorIsLogged();
        }
    }

    private void runTheLastRelease() throws Exception {
        replicas.start(true, 0, 1);
        for (int each = 0; each < SLEEPERS; each++) {
            String tenant = LedgerLoad.TENANTS.get(each % LedgerLoad.TENANTS.size());
            assertThat(send(each % 2, Kind.JOB, 1, tenant, tenant + "/" + each)).isOne();
        }
        assertThat(send(0, Kind.JOB, 1, Caller.NONE, OWNERLESS)).isOne();
        for (String tenant : LedgerLoad.TENANTS) {
            assertThat(send(0, Kind.REMIND, 1, tenant, tenant + "/awake")).isOne();
            assertThat(send(1, Kind.REMIND, 6, tenant, tenant + "/dozing")).isOne();
        }
        replicas.ask(0, LIGHT);
        replicas.ask(1, LIGHT);
        awaitWorkOf(0, 1);
    }

    /** As in a Deployment, the next replica starts before the old one stops. */
    private void replace(int old, int next, boolean released) throws Exception {
        add(next, released);
        replicas.terminate(old);
        replicas.awaitEnd(old);
        replicas.awaitActive();
        awaitWorkOf(next);
    }

    private void add(int index, boolean released) throws Exception {
        replicas.start(released, index);
        replicas.ask(index, LIGHT);
        awaitWorkOf(index);
    }

    /** Waits until these nodes have sent each kind of note to each tenant again. */
    private void awaitWorkOf(int... indexes) {
        long now = System.currentTimeMillis();
        for (int index : indexes) {
            awaitNumber(
                    "the work of node " + index,
                    6L * LedgerLoad.TENANTS.size(),
                    "select count(distinct (kind, tenant)) from sent"
                            + " where kind <> 'RETRY' and ledger like '%/busy' and sender = 'node-" + index
                            + "' and sent_at > " + now);
        }
    }

    private void beginWhatLastsAcrossTheMark() throws Exception {
        database.execute("insert into obstacle values ('" + HELD + "', 1)");
        sendAll(LAST_OLD, Kind.EVENT, 1, 3, HELD);
        awaitNumber(
                "the event that waits for its retry",
                1,
                "select count(*) from supervised_message where retry_at > 0 and event_key > 0");

        replicas.ask(SURVIVOR, "begin");
        for (String ledger : List.of("acme/0", "globex/busy", "initech/unborn", "acme/only-before")) {
            sendAll(SURVIVOR, Kind.MESSAGE, 1, 3, ledger);
            sendAll(SURVIVOR, Kind.EVENT, 1, 3, ledger);
        }
    }

    /** The kill waits until the casts have crossed the renaming of their ledgers, because it may lose later ones. */
    private LedgerAudit passTheMarkAndKill() throws Exception {
        assertThat(markedAt()).as("the mark, while the last release runs").isZero();
        assertThat(database.query("select child_name from supervised_child where child_name like '%~(%'"))
                .isEmpty();
        replicas.ask(KILLED, HEAVY);
        replicas.ask(SURVIVOR, HEAVY);
        replicas.terminate(LAST_OLD);

        long markedAt = LedgerReplicas.patiently("the mark").until(this::markedAt, time -> time > 0);
        awaitNumber(
                "the new names of the busy ledgers",
                LedgerLoad.TENANTS.size(),
                "select count(*) from supervised_child where child_name like 'ledger:~(%busy'");
        long renamedAt = System.currentTimeMillis();
        sendAll(KILLED, Kind.EVENT, 4, 6, HELD);
        awaitNumber(
                "later casts of both nodes",
                2L * LedgerLoad.TENANTS.size(),
                "select count(distinct (sender, ledger)) from entry where kind = 'CAST' and sent_at > " + renamedAt);

        long killedAt = System.currentTimeMillis();
        replicas.kill(KILLED);
        System.out.println(
                "SEEN plain names at the kill: " + database.query(PLAIN_NAMES).size());
        replicas.awaitEnd(LAST_OLD);
        replicas.awaitActive();
        awaitWorkOf(SURVIVOR);
        replicas.ask(SURVIVOR, LIGHT);
        return new LedgerAudit(database, markedAt, "node-" + KILLED, renamedAt, killedAt, System.currentTimeMillis());
    }

    private long markedAt() throws IOException, InterruptedException {
        return database.number(
                "select coalesce(substring(nodes from '~tenants\\S*-(\\d+) '), '0') from supervisor_group where cluster_name not like '~%'");
    }

    private void finishWhatLastsAcrossTheMark() throws Exception {
        List<String> ledgers = List.of("acme/0", "globex/busy", "initech/unborn");
        for (String ledger : ledgers) {
            sendAll(SURVIVOR, Kind.MESSAGE, 4, 6, ledger);
            sendAll(SURVIVOR, Kind.EVENT, 4, 6, ledger);
        }
        replicas.ask(SURVIVOR, "commit");
        sendAll(SURVIVOR, Kind.EVENT, 7, 9, HELD);
        for (String ledger : ledgers) {
            sendAll(SURVIVOR, Kind.MESSAGE, 7, 9, ledger);
            sendAll(SURVIVOR, Kind.EVENT, 7, 9, ledger);
        }

        awaitNumber(
                "the messages and events of the long transaction",
                2L * (9 * ledgers.size() + 3),
                "select count(*) from entry where sender = 'test' and kind in ('MESSAGE', 'EVENT') and ledger <> '"
                        + HELD + "'");
        assertThat(database.query("select number from entry where ledger = '" + HELD + "'"))
                .as("events that have overtaken the one that waits")
                .isEmpty();
        database.execute("delete from obstacle");
    }

    private void assertTheLastReleaseCannotStart() throws Exception {
        assertThatThrownBy(() -> replicas.start(true, TOO_LATE)).hasMessageContaining("with end");
        replicas.awaitEnd(TOO_LATE);
        assertThat(replicas.logOf(TOO_LATE)).contains("the column nodes of supervisor_group was edited");
    }

    /** Nobody calls these ledgers, so only their reminders wake them. */
    private void awaitRemindersAfter(long time) {
        awaitNumber(
                "the ledgers whose reminders go on",
                2L * LedgerLoad.TENANTS.size(),
                "select count(distinct ledger) from entry where kind = 'REMINDER' and number > " + time);
    }

    /** Nobody has called the sleepers since the mark. */
    private void assertOnlyTheOwnerlessHasAPlainName() {
        LedgerReplicas.patiently("the plain names")
                .untilAsserted(() -> assertThat(database.query(PLAIN_NAMES)).containsExactly("ledger:" + OWNERLESS));
    }

    private void awaitLastDeliveries() throws Exception {
        LedgerReplicas.patiently("the last messages and events")
                .until(
                        () -> database.query("select receiver, attempts, failure from supervised_message"),
                        List::isEmpty);
        for (String tenant : LedgerLoad.TENANTS) { // a call waits behind the casts
            assertThat(replicas.ask(SURVIVOR, "entries " + tenant + " " + tenant + "/busy"))
                    .isPositive();
        }
    }

    /** Reminders go on meanwhile, so a state lies between the counts before and after the reading. */
    private void assertStatesEqualRows() throws Exception {
        Map<String, Long> before = rowsOfLedgers();
        Map<String, Long> states = new TreeMap<>();
        for (String ledger : before.keySet()) {
            states.put(ledger, replicas.ask(SURVIVOR, "entries " + tenantOf(ledger) + " " + ledger));
        }
        Map<String, Long> after = rowsOfLedgers();
        assertThat(states)
                .hasSizeGreaterThan(SLEEPERS)
                .allSatisfy((ledger, state) ->
                        assertThat(state).as(ledger).isBetween(before.get(ledger), after.get(ledger)));
    }

    private Map<String, Long> rowsOfLedgers() throws IOException, InterruptedException {
        return database
                .query("select ledger, count(*) from entry where kind <> 'EVENT' and ledger <> '" + OWNERLESS
                        + "' group by ledger")
                .stream()
                .map(row -> row.split("\\|", -1))
                .collect(Collectors.toMap(row -> row[0], row -> Long.valueOf(row[1])));
    }

    private void assertTheOwnerlessWorksAfterItsAssignment() throws Exception {
        assertThat(send(SURVIVOR, Kind.CALL, 1, "globex", OWNERLESS)).isNegative();
        assertThat(database.query("select failure from sent where kind = 'CALL' and ledger = '" + OWNERLESS + "'"))
                .singleElement()
                .asString()
                .contains("assignTenant(\"ledger:" + OWNERLESS + "\"");

        assertThat(replicas.ask(SURVIVOR, "assign ledger:" + OWNERLESS + " acme"))
                .isOne();

        assertThat(send(SURVIVOR, Kind.CALL, 2, "acme", OWNERLESS)).isEqualTo(2);
        assertThat(database.query(PLAIN_NAMES)).isEmpty();
    }

    private void assertTwoTenantsUseOneId() throws Exception {
        assertThat(send(SURVIVOR, Kind.KEYED, 1, "acme", "1001")).isOne();
        assertThat(send(SURVIVOR, Kind.KEYED, 2, "acme", "1001")).isEqualTo(2);
        assertThat(send(SURVIVOR, Kind.KEYED, 2, "globex", "1001")).isOne();
        assertThat(database.query("select seen_tenant from entry where ledger = '1001' order by id"))
                .containsExactly("acme", "acme", "globex");
    }

    /** For example, a renamed row must not pass for one that the database has lost. */
    private void assertNoErrorIsLogged() throws IOException {
        for (int index = 0; index <= SURVIVOR; index++) {
            assertThat(replicas.logOf(index)
                            .lines()
                            .filter(line -> line.contains(" ERROR [") && !line.contains(REPEATED_RESPONSE)))
                    .as("errors of node %d", index)
                    .isEmpty();
        }
    }

    private long send(int index, Kind kind, long number, String tenant, String ledger) throws InterruptedException {
        return replicas.ask(index, "send " + kind + " " + number + " " + tenant + " " + ledger);
    }

    private void sendAll(int index, Kind kind, int first, int last, String ledger) throws InterruptedException {
        for (int number = first; number <= last; number++) {
            assertThat(send(index, kind, number, tenantOf(ledger), ledger))
                    .as("the outcome of sending")
                    .isZero();
        }
    }

    private static String tenantOf(String ledger) {
        return ledger.substring(0, ledger.indexOf('/'));
    }

    private void awaitNumber(String what, long expected, String query) {
        LedgerReplicas.patiently(what).until(() -> database.number(query), number -> number == expected);
    }
}
