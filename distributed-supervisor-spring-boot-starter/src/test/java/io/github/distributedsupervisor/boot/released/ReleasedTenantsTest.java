package io.github.distributedsupervisor.boot.released;

import static io.github.distributedsupervisor.boot.released.TenantsFixtureWriter.KEYS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.boot.released.TenantsFixtureWriter.Contract;
import io.github.distributedsupervisor.boot.released.TenantsFixtureWriter.Letter;
import io.github.distributedsupervisor.boot.released.TenantsFixtureWriter.Tenant;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.exception.RequestKeyException;
import io.github.distributedsupervisor.internal.bridge.DelayedMessages;
import io.github.distributedsupervisor.operations.ChildQuery;
import io.github.distributedsupervisor.operations.ChildReport.ScheduleReport;
import io.github.distributedsupervisor.operations.MessageBacklog;
import io.github.distributedsupervisor.operations.MessageOperations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Stored data opens whole, and stays with its tenant: what release 0.7.0 has written with {@link TenantsFixtureWriter}. */
class ReleasedTenantsTest {

    private static final String OF_ACME = " / acme / clerk@acme [ROLE_CLERK]";
    private static final String OF_GLOBEX = " / globex / clerk@globex [ROLE_CLERK]";

    private DistributedSupervisor supervisor;
    private MessageOperations messages;
    private JdbcTemplate sql;

    ScratchDatabase newDatabase() {
        return ScratchDatabase.h2();
    }

    @Test
    void ownersReceiptsRemindersKeysAndNamesOpenWhole() throws Exception {
        Fixture fixture = Fixture.load("04773529", TenantsFixtureWriter.FILE, newDatabase())
                .onTheSameMachine();
        sql = fixture.sql;
        assertThat(sql.queryForObject(
                        "SELECT content FROM supervised_child WHERE child_name = 'contract:1001'", byte[].class))
                .as("the length -12, which marks the gap of format 12")
                .containsSequence(-1, -12);
        sql.update("DELETE FROM filed");
        try (ConfigurableApplicationContext node = fixture.start("node-a", TenantsFixtureWriter.MODE)) {
            supervisor = node.getBean(DistributedSupervisor.class);
            messages = supervisor.operations().messages();

            checkThatOnlyItsOwnTenantHoldsBackAnEvent(node);
            checkOwners();
            checkReceipts();
            assertThat(filed()).as("no retry has run").isEmpty();
            checkRecurringReminders();
            checkKeyedEvents();
            checkDelayedAndNamed();
            checkThatAPurgeErasesOnlyItsTenantsReceipts();

            await().until(messages::backlog, MessageBacklog.NONE::equals);
        }
    }

    /** The node of the release has died between the tombstone and the row of its last receipt. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theKeysOfAnEntityThatEndedWithItsPlainNameHoldForItsSuccessor(boolean plainNamesRemain) throws Exception {
        Fixture fixture = Fixture.load("04773529", TenantsFixtureWriter.FILE, newDatabase())
                .onTheSameMachine()
                .longAfterTheKill();
        sql = fixture.sql;
        assertThat(sql.update("DELETE FROM supervised_receipt WHERE expires_at = 4103654431450"))
                .as("the receipt of the key 'last'")
                .isOne();
        if (plainNamesRemain) { // a row that cannot be read is never renamed
            sql.update(
                    "UPDATE supervised_child SET phase = 'PASSIVE', content = ? WHERE child_name = 'contract:1001'",
                    (Object) new byte[] {99});
        } else {
            sql.update("DELETE FROM supervised_child WHERE child_name = 'contract:1001'");
        }
        try (ConfigurableApplicationContext node = fixture.start("node-a", TenantsFixtureWriter.MODE)) {
            supervisor = node.getBean(DistributedSupervisor.class);
            await("names have tenants").until(() -> storedNames().contains("draft:~(globex)2002"));
            Tenant.as("acme", () -> {
                Contract successor = supervisor.entity("contract", "ended", Contract.class);
                successor.amend("one");
                successor.amend("two");

                assertThat(successor.end("last")).isOne();

                assertThat(successor.clauses()).containsExactly("one", "two");
                checkAReceiptThatIsRestoredLateUnderThePlainName(successor);
            });
        }
    }

    private void checkAReceiptThatIsRestoredLateUnderThePlainName(Contract successor) {
        String rename = "UPDATE supervised_receipt SET child_name = ? WHERE child_name = ?";
        sql.update(rename, "in-the-backup", "contract:ended");
        successor.sign("new", "three");
        successor.sign("newer", "four");
        sql.update(rename, "contract:ended", "in-the-backup");

        assertThat(successor.sign("key", "short")).isOne();

        assertThat(successor.clauses()).containsExactly("one", "two", "three", "four");
    }

    private void checkOwners() {
        Tenant.as("globex", () -> {
            assertThatThrownBy(() -> existing("contract", "1001").clauses()).isInstanceOf(ChildNotFoundException.class);
            assertThatThrownBy(() -> existing("draft", "acme/4711").clauses())
                    .isInstanceOf(ChildNotFoundException.class);
            assertThat(existing("tariff", "basic").clauses()).containsExactly("rate of acme", "rate of globex");
            assertThat(supervisor.operations().children(ChildQuery.ALL).items())
                    .extracting(ChildInfo::name)
                    .containsExactly("draft:2002");
            assertThatThrownBy(() -> supervisor
                            .entity("draft", "imported", Contract.class)
                            .clauses())
                    .hasMessageContaining("assignTenant(\"draft:imported\", tenant)");
        });
        Tenant.as("acme", () -> {
            assertThat(existing("contract", "1001").clauses())
                    .isEqualTo(IntStream.rangeClosed(1, KEYS)
                            .mapToObj(i -> "clause " + i)
                            .toList());
            assertThat(existing("draft", "acme/4711").clauses()).containsExactly("of acme");
        });
        await("nobody has called it").until(() -> storedNames().contains("draft:~(globex)2002"));
        assertThatThrownBy(() -> existing("draft", "imported").clauses()).isInstanceOf(OtherTenantException.class);

        supervisor.operations().assignTenant("draft:imported", "acme");

        Tenant.as(
                "acme",
                () -> assertThat(existing("draft", "imported").clauses()).containsExactly("of nobody"));
        Tenant.as(
                "globex", () -> assertThat(existing("draft", "2002").clauses()).containsExactly("of globex"));
        assertThat(storedNames())
                .containsExactlyInAnyOrder(
                        "contract:~(acme)1001",
                        "draft:~(acme)acme~2F4711",
                        "draft:~(acme)imported",
                        "draft:~(globex)2002",
                        "tariff:basic",
                        "letter:events");
    }

    private List<String> storedNames() {
        return sql.queryForList("SELECT child_name FROM supervised_child WHERE phase <> 'REMOVED'", String.class);
    }

    private void checkReceipts() {
        Tenant.as("acme", () -> {
            for (int i = 1; i <= KEYS; i++) {
                assertThat(existing("contract", "1001").sign("key " + i, "clause " + i))
                        .isEqualTo(i);
            }
            assertThatThrownBy(() -> existing("contract", "1001").sign("key 1", "another"))
                    .isInstanceOf(RequestKeyException.class);
            assertThat(existing("draft", "acme/4711").sign("key", "of acme")).isOne();
            assertThat(existing("tariff", "basic").sign("key of acme", "rate of acme"))
                    .isOne();
            assertThat(existing("contract", "ended").end("last")).isOne();
            assertThatThrownBy(() -> existing("contract", "ended").clauses())
                    .isInstanceOf(ChildNotFoundException.class);
        });
        Tenant.as(
                "globex",
                () -> assertThat(existing("tariff", "basic").sign("key of globex", "rate of globex"))
                        .isEqualTo(2));
        Tenant.as(
                "globex",
                () -> assertThatThrownBy(() -> existing("contract", "ended").end("last"))
                        .isInstanceOf(ChildNotFoundException.class));
        Tenant.current().set("acme"); // the job that has made this request had no user
        try {
            assertThat(existing("draft", "imported").sign("key", "of nobody")).isOne();
        } finally {
            Tenant.current().remove();
        }
    }

    private void checkThatAPurgeErasesOnlyItsTenantsReceipts() {
        String receipts = "SELECT COUNT(*) FROM supervised_receipt WHERE child_name LIKE 'contract:%ended'";
        Tenant.as(
                "globex",
                () -> assertThat(supervisor.operations().purge("contract:ended"))
                        .isFalse());
        assertThat(sql.queryForObject(receipts, Integer.class)).isEqualTo(2);

        Tenant.as(
                "acme",
                () -> assertThat(supervisor.operations().purge("contract:ended"))
                        .isTrue());

        assertThat(sql.queryForObject(receipts, Integer.class)).isZero();
        Tenant.as(
                "acme",
                () -> assertThatThrownBy(() -> existing("contract", "ended").end("last"))
                        .as("the answer in its tombstone is gone too")
                        .isInstanceOf(ChildNotFoundException.class));
    }

    private void checkRecurringReminders() {
        String draft = EntityName.ofTenant("acme", "draft:acme/4711");
        assertThat(supervisor.operations().runNow(draft, "bill")).isTrue();

        awaitFiled("bill acme/4711 / acme");
        assertThat(supervisor.operations().child(draft).orElseThrow().schedules())
                .extracting(ScheduleReport::name, ScheduleReport::schedule)
                .containsExactlyInAnyOrder(
                        tuple("bill", TenantsFixtureWriter.MONTHLY), tuple("audit", TenantsFixtureWriter.QUARTERLY));
        assertThat(supervisor
                        .operations()
                        .child("contract:~(acme)1001")
                        .orElseThrow()
                        .schedules())
                .extracting(ScheduleReport::schedule)
                .containsExactly(TenantsFixtureWriter.MONTHLY);
    }

    private void checkThatOnlyItsOwnTenantHoldsBackAnEvent(ApplicationContext node) {
        Tenant.as("acme", () -> node.publishEvent(new Letter("1001", "later")));
        Tenant.as("globex", () -> node.publishEvent(new Letter("1001", "fourth")));

        assertThat(awaitFiled("third" + OF_GLOBEX, "fourth" + OF_GLOBEX)).startsWith("third" + OF_GLOBEX);
    }

    private void checkKeyedEvents() {
        sql.update("DELETE FROM returned");
        messages.repeatAll("letter");

        assertThat(awaitFiled("first" + OF_ACME, "second" + OF_ACME, "later" + OF_ACME))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .containsExactly("first", "second", "later");
    }

    private void checkDelayedAndNamed() {
        Tenant.as("acme", () -> {
            supervisor.events().cancel("nudge/2");
            supervisor.messages().cancel("renewal");
            supervisor.events().cancel("nudge/4");
        });

        ((DelayedMessages) messages)
                .releaseWithin(Duration.between(Instant.now(), Instant.parse("2100-01-05T00:00:00Z")));

        await().until(messages::backlog, MessageBacklog.NONE::equals);
        awaitFiled(
                "nudge of acme" + OF_ACME,
                "nudge of globex" + OF_GLOBEX,
                "nudge of a job",
                "delayed" + OF_ACME,
                "founding" + OF_ACME,
                "from a job / globex");
    }

    /** Returns these lines in their order, and deletes them. */
    private List<String> awaitFiled(String... lines) {
        await().untilAsserted(() -> assertThat(filed()).containsExactlyInAnyOrder(lines));
        List<String> found = filed();
        sql.update("DELETE FROM filed");
        return found;
    }

    private List<String> filed() {
        return sql.queryForList("SELECT CONCAT_WS(' / ', text, tenant, author) FROM filed ORDER BY id", String.class);
    }

    private Contract existing(String type, String id) {
        return supervisor.existingEntity(type, id, Contract.class);
    }
}
