package io.github.distributedsupervisor.boot.released;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.boot.internal.jdbc.schema.SchemaScript;
import io.github.distributedsupervisor.boot.released.RowsFixtureWriter.Wallet;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.RequestKeyException;
import io.github.distributedsupervisor.operations.ChildReport;
import io.github.distributedsupervisor.operations.ChildReport.ScheduleReport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Stored data opens whole: the table that the real build of a release has written with {@link FixtureWriter}. */
class ReleasedRowsTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    ScratchDatabase newDatabase() {
        return ScratchDatabase.h2();
    }

    /** The first two have a store without a list, the third keeps its records in memory, and the others have rows. */
    @ParameterizedTest
    @FieldSource("io.github.distributedsupervisor.boot.released.ScratchDatabase#RELEASES")
    void rowsOpenWhole(String release) throws Exception {
        Fixture fixture =
                Fixture.load(release, newDatabase()).onTheSameMachine().longAfterTheKill();

        checkWhole(release, fixture);

        // what this build has written over them opens too
        try (ConfigurableApplicationContext node = fixture.start("node-b", settingsOf(release))) {
            DistributedSupervisor supervisor = node.getBean(DistributedSupervisor.class);
            checkOrder(supervisor, "required", 1);
            checkOrder(supervisor, "running", 2);
        }
    }

    /** Such nodes leave the column of the due times as it was when they were switched back from rows. */
    @Test
    void recordsInMemoryOpenWholeAfterTheirNodesHaveLeft() throws Exception {
        Fixture fixture = Fixture.load("bf1dc271", newDatabase());
        fixture.sql.update("UPDATE supervisor_group SET nodes = ''");
        fixture.sql.update("UPDATE supervised_child SET due_at = ?", Long.MAX_VALUE / 2);

        checkWhole("bf1dc271", fixture);
    }

    @Test
    void recordsInMemoryOpenWholeWhenTheirListHasStoppedBeating() throws Exception {
        Fixture fixture = Fixture.load("2260b4f0", newDatabase());
        fixture.sql.update("UPDATE supervisor_group SET lease_millis = 300, tolerance_millis = 5000");
        ScheduledExecutorService oldNode = Executors.newSingleThreadScheduledExecutor();
        try {
            ScheduledFuture<?> beats = oldNode.scheduleWithFixedDelay(
                    () -> fixture.sql.update("UPDATE supervisor_group SET beat = beat + 1"), 0, 100, MILLISECONDS);
            assertThatThrownBy(() -> fixture.start("node-a").close()).hasStackTraceContaining("still running");
            assertThat(fixture.sql.queryForList("SELECT address FROM supervisor_member"))
                    .as("no member has started")
                    .hasSize(1);
            beats.cancel(false);
        } finally {
            oldNode.shutdown();
        }

        checkWhole("2260b4f0", fixture);
    }

    @Test
    void childrenOfAnotherDatabaseOpenWholeAfterTheCopy() throws Exception {
        ScratchDatabase other = ScratchDatabase.h2();
        other.run("earlier-scripts/schema-generic.sql");
        Fixture.load("f4f6c828", ScratchDatabase.h2())
                .sql
                .query("SELECT * FROM supervised_child", (row, number) -> Fixture.valuesOf(row))
                .forEach(row -> other.sql()
                        .update("INSERT INTO supervised_child VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)", row.toArray()));
        Fixture target = newTables();
        target.start("too-early").close();

        CopyRecipe.copyTable(other.sql(), target.sql, "shop");

        checkWhole("f4f6c828", target);
    }

    @Test
    void childrenOfACustomStoreOpenWholeAfterTheCopy() throws Exception {
        Map<String, byte[]> records = Fixture.load("3d7459f", ScratchDatabase.h2())
                .sql
                .query(
                        "SELECT child_name, content FROM supervised_child",
                        (row, number) -> Map.entry(row.getString(1), row.getBytes(2)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        CopyRecipe.OldStore store = new CopyRecipe.OldStore() {
            @Override
            public Set<String> names() {
                return records.keySet();
            }

            @Override
            public Map<String, byte[]> load(Collection<String> names) {
                return names.stream().collect(Collectors.toMap(Function.identity(), records::get));
            }
        };
        Fixture target = newTables();

        CopyRecipe.copyStore(store, target.sql, "shop");

        checkWhole("3d7459f", target);
    }

    @Test
    void childrenUnderTheNameWithTheUserOpenOnlyWithThatName() throws Exception {
        Fixture fixture = Fixture.load("3d7459f", newDatabase());
        fixture.sql.update("UPDATE supervised_child SET cluster_name = 'shop-ann'");

        assertThatThrownBy(() -> fixture.start("node-a").close())
                .hasStackTraceContaining("only under other names")
                .hasStackTraceContaining("'shop-ann'");

        try (ConfigurableApplicationContext node =
                fixture.start("node-a", "distributed-supervisor.cluster.name=shop")) {
            assertThat(node.getBean(DistributedSupervisor.class).whereis("running"))
                    .isEmpty();
        }
        try (ConfigurableApplicationContext node =
                fixture.start("node-a", "distributed-supervisor.cluster.name=shop-ann")) {
            checkOrder(node.getBean(DistributedSupervisor.class), "running", 2);
        }
    }

    private Fixture newTables() throws IOException {
        ScratchDatabase database = newDatabase();
        database.run(SchemaScript.FOLDER + "schema-" + database.platform() + ".sql");
        return Fixture.in(database);
    }

    private static String[] settingsOf(String release) {
        return switch (release) {
            case "3d7459f", "f4f6c828" -> new String[0];
            case "2260b4f0", "bf1dc271" -> ClusterFixtureWriter.MODE;
            case "129bf865" -> TransactionsFixtureWriter.mode(Fixture.NO_DEFAULTS);
            default -> EventsFixtureWriter.mode(Fixture.NO_DEFAULTS);
        };
    }

    private static void checkWhole(String release, Fixture fixture) throws Exception {
        int age = ScratchDatabase.RELEASES.indexOf(release);
        try (ConfigurableApplicationContext node = fixture.start("node-a", settingsOf(release))) {
            DistributedSupervisor supervisor = node.getBean(DistributedSupervisor.class);
            assertThat(fixture.sql.queryForObject(
                            "SELECT nodes FROM supervisor_group WHERE cluster_name NOT LIKE '~%'", String.class))
                    .startsWith("~rows ");
            if (age >= 2) {
                checkAccounts(supervisor);
            }
            if (age >= 3) {
                checkDueTime(node, supervisor);
                checkWallets(supervisor);
            }
            checkConversion(node, supervisor);
            checkChildrenThatRan(supervisor);
            checkSleepers(supervisor);
            checkQuarantine(supervisor);
            if (age >= 1) {
                checkSchedules(supervisor);
            }
            assertThat(supervisor.whereis("terminated")).isEmpty();
            assertThat(info(supervisor, "required").pin()).isEqualTo(new NodePin("node-b", true));
            assertThat(info(supervisor, "required").node()).isNull();
        }
    }

    private static void checkAccounts(DistributedSupervisor supervisor) {
        assertThat(info(supervisor, "durable-sleeping").status()).isEqualTo(ChildStatus.PASSIVE);
        assertThat(supervisor.<Long>call("durable", 0L, PATIENCE)).isEqualTo(11);
        assertThat(supervisor.<Long>call("durable-sleeping", 0L, PATIENCE)).isEqualTo(12);
        assertThat(supervisor.<Long>call("declared", 0L, PATIENCE)).isEqualTo(13);
    }

    /** This build notes the same time for the reminder, so each version finds the rows of the other. */
    private static void checkDueTime(ConfigurableApplicationContext node, DistributedSupervisor supervisor) {
        JdbcTemplate sql = node.getBean(JdbcTemplate.class);
        String asleep = "SELECT due_at FROM supervised_child WHERE child_name = 'wallet:payer' AND phase = 'PASSIVE'";
        List<Long> due = List.of(TimedFixtureWriter.TRIAL_ENDS.toEpochMilli());
        await().until(() -> sql.queryForList(asleep, Long.class), due::equals);
        assertThat(wallet(supervisor, "payer").add(0)).isEqualTo(107);
        await().until(() -> sql.queryForList(asleep, Long.class), due::equals);
        assertThat(supervisor.operations().child("wallet:payer").orElseThrow().schedules())
                .extracting(ScheduleReport::next)
                .containsExactly(TimedFixtureWriter.TRIAL_ENDS);
    }

    private static void checkWallets(DistributedSupervisor supervisor) throws Exception {
        for (int i = 0; i < RowsFixtureWriter.IDS.size(); i++) {
            assertThat(wallet(supervisor, RowsFixtureWriter.IDS.get(i)).add(0)).isEqualTo(i + 1);
        }
        Wallet payer = wallet(supervisor, "payer");
        assertThat(payer.pay("paid", Shop.order(3))).isEqualTo(7);
        assertThatThrownBy(() -> payer.pay("paid", Shop.order(4))).isInstanceOf(RequestKeyException.class);
        assertThatThrownBy(() -> payer.pay("refused", Shop.order(8)))
                .isInstanceOf(RowsFixtureWriter.Refused.class)
                .hasMessage("only 7 left");
        assertThat(payer.add(0)).isEqualTo(107);

        assertThat(wallet(supervisor, "closed").close(1))
                .as("from the tombstone")
                .isEqualTo(42);
        assertThatThrownBy(() -> wallet(supervisor, "closed").add(0)).isInstanceOf(ChildNotFoundException.class);
    }

    private static Wallet wallet(DistributedSupervisor supervisor, String id) {
        return supervisor.existingEntity("wallet", id, Wallet.class);
    }

    /** The values are checked afterwards, so they have passed through both formats. */
    private static void checkConversion(ConfigurableApplicationContext node, DistributedSupervisor supervisor) {
        // only format 7 has the names of constants
        await().untilAsserted(() -> assertThat(node.getBean(JdbcTemplate.class)
                        .queryForList(
                                "SELECT content FROM supervised_child WHERE child_type IN ('order', 'subscription') AND NOT removed",
                                byte[].class))
                .hasSizeGreaterThan(4)
                .allSatisfy(row -> assertThat(new String(row, StandardCharsets.ISO_8859_1))
                        .as("in the arguments and in the state")
                        .containsPattern("(?s)PAID.*SHIPPED")));
        await().until(() -> supervisor.operations().unconvertedRecords() == 0);
    }

    private static void checkChildrenThatRan(DistributedSupervisor supervisor) {
        await().until(() -> supervisor.localChildren().keySet().containsAll(List.of("running", "preferred")));
        long incarnation = checkOrder(supervisor, "running", 2).incarnation();
        assertThatThrownBy(() -> supervisor.call("running", "refuse", PATIENCE)).hasMessageContaining("refused");
        assertThat(checkOrder(supervisor, "running", 2).incarnation())
                .as("the exception is an answer")
                .isEqualTo(incarnation);
        ChildInfo preferred = checkOrder(supervisor, "preferred", 3);
        assertThat(preferred.pin()).isEqualTo(new NodePin("node-a", false));
        assertThat(preferred.restart()).isEqualTo(Restart.TRANSIENT);
    }

    private static void checkSleepers(DistributedSupervisor supervisor) {
        assertThat(info(supervisor, "sleeping").status()).isEqualTo(ChildStatus.PASSIVE);
        assertThat(info(supervisor, "till").status()).isEqualTo(ChildStatus.PASSIVE);
        checkOrder(supervisor, "sleeping", 4);
        assertThat(supervisor.<Long>call("till", 0L, PATIENCE)).isEqualTo(507);
        await().until(() -> info(supervisor, "sleeping").status() == ChildStatus.PASSIVE);
    }

    private static void checkQuarantine(DistributedSupervisor supervisor) {
        ChildReport report = supervisor.operations().child("quarantined").orElseThrow();
        assertThat(report.info().status()).isEqualTo(ChildStatus.QUARANTINED);
        assertThat(report.intensity()).isEqualTo(new RestartIntensity(1, Duration.ofHours(1)));
        assertThat(report.info().failures())
                .extracting(ChildFailure::message)
                .containsExactlyInAnyOrder("told to crash", "told to crash again");
        assertThat(supervisor.releaseFromQuarantine("quarantined")).isTrue();
        checkOrder(supervisor, "quarantined", 5);
    }

    private static void checkSchedules(DistributedSupervisor supervisor) {
        checkOrder(supervisor, "timed", 7);
        Map<String, ScheduleReport> timed = supervisor.operations().child("timed").orElseThrow().schedules().stream()
                .collect(Collectors.toMap(ScheduleReport::name, Function.identity()));
        assertThat(timed).containsOnlyKeys("audit", "trial-over");
        assertThat(timed.get("trial-over").next()).isEqualTo(TimedFixtureWriter.TRIAL_ENDS);
        assertThat(timed.get("audit").schedule()).isEqualTo(TimedFixtureWriter.AUDIT);
        assertThat(timed.get("audit").last().endedAt()).isAfter(Instant.parse("2026-12-29T00:00:00Z"));

        checkOrder(supervisor, "paused", 7);
        ChildReport paused = supervisor.operations().child("paused").orElseThrow();
        assertThat(paused.paused()).isTrue();
        assertThat(paused.schedules()).extracting(ScheduleReport::schedule).containsExactly(TimedFixtureWriter.BILL);
    }

    private static ChildInfo checkOrder(DistributedSupervisor supervisor, String name, int number) {
        Shop.Order order = supervisor.call(name, "state", PATIENCE);
        assertThat(order).as(name).usingRecursiveComparison().isEqualTo(Shop.order(number));
        assertThat(supervisor.<List<Object>>call(name, "arguments", PATIENCE)).containsExactly(Shop.arguments(number));
        return info(supervisor, name);
    }

    private static ChildInfo info(DistributedSupervisor supervisor, String name) {
        return supervisor.whereis(name).orElseThrow();
    }
}
