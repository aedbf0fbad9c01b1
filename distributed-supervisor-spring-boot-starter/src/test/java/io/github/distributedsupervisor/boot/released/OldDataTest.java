package io.github.distributedsupervisor.boot.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.distributedsupervisor.boot.internal.jdbc.StoreDatabase;
import io.github.distributedsupervisor.boot.internal.jdbc.checks.HiddenChildren;
import io.github.distributedsupervisor.boot.internal.jdbc.members.OldData;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.internal.cluster.database.Successors;
import io.github.distributedsupervisor.internal.records.Group;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.env.MockEnvironment;

/** The steps before a node joins: the check of its name, and the step for old data, with a clock that the test moves. */
class OldDataTest {

    private static final Tables TABLES = new Tables("supervised_child");
    private static final Owner SHOP = new Owner("shop", "default");
    private static final long EPOCH_SECOND = 1_800_000_000;
    private static final long TOLERANCE = 120_000;
    private static final long HOLD = 4_000;
    private static final long SILENCE = 9_000;
    private static final String NODE = "0123456789abcdef@10.0.0.7:5701";

    private final ScratchDatabase database = newDatabase();
    final JdbcTemplate sql = database.sql();
    private final StoreDatabase store = new StoreDatabase(
            database.dataSource(),
            true,
            SupervisorProperties.bind(new MockEnvironment(), BindHandler.DEFAULT)
                    .store());

    private final AtomicLong now = new AtomicLong();
    private LongConsumer afterEachPause = millis -> {};
    private Runnable beforeTheMark = () -> {};
    private Successors successors = Successors.NONE;

    ScratchDatabase newDatabase() {
        return ScratchDatabase.h2();
    }

    @BeforeEach
    void createTables() {
        database.createTablesOf("96f325e4");
    }

    @AfterEach
    void closeConnections() {
        store.close();
    }

    @Test
    void newClusterGetsItsListAtOnce() {
        open(SHOP);

        assertThat(list()).isEqualTo(Group.MARK);
        assertThat(now).hasValue(0);
    }

    @Test
    void listWithTheMarkIsLeftAlone() {
        addList(SHOP, Group.MARK + NODE, TOLERANCE);
        addChildrenWithDueTimes(1);

        open(SHOP);

        assertThat(list()).isEqualTo(Group.MARK + NODE);
        assertThat(dueTimes()).isOne();
    }

    @Test
    void emptyListIsMarkedAtOnceAndItsDueTimesAreCleared() {
        addList(SHOP, "", TOLERANCE);
        addChildrenWithDueTimes(1_100);
        addChild(sql, "staging", "default", "ann");
        sql.update("UPDATE supervised_child SET due_at = 7 WHERE cluster_name = 'staging'");

        open(SHOP);

        assertThat(list()).isEqualTo(Group.MARK);
        assertThat(now).hasValue(0);
        assertThat(dueTimes()).as("that of the other cluster").isOne();
        assertThat(sql.queryForObject("SELECT term FROM supervisor_group", Long.class))
                .as("above the old one, which is ahead of the clock")
                .isEqualTo(EPOCH_SECOND + 51);
    }

    @Test
    void silentListIsMarkedAndPassesOnTheRestOfItsTolerance() {
        Owner rooms = new Owner("shop", "rooms");
        addList(SHOP, NODE, TOLERANCE);
        addList(rooms, NODE, TOLERANCE);

        open(SHOP, rooms);

        assertThat(sql.queryForList("SELECT nodes FROM supervisor_group", String.class))
                .containsExactly(Group.MARK, Group.MARK);
        assertThat(now).as("one wait for both").hasValue(SILENCE);
        assertThat(waits()).containsExactly(TOLERANCE + HOLD - SILENCE, TOLERANCE + HOLD - SILENCE);
    }

    @Test
    void membersWhoseListIsGoneGetTheirTolerance() {
        addChildrenWithDueTimes(1);
        sql.update(
                "INSERT INTO supervisor_member VALUES ('shop', 'p', 'shop-hz5.7', '10.0.0.7:5701', ?)",
                new Timestamp(86_400_000));
        afterEachPause =
                millis -> sql.update("UPDATE supervisor_member SET seen_at = ?", new Timestamp(86_400_000 + millis));

        assertThatThrownBy(() -> open(SHOP)).hasMessageContainingAll("10.0.0.7:5701", "still running");
        afterEachPause = millis -> {};
        long began = now.get();
        open(SHOP);

        assertThat(now.get() - began).isEqualTo(SILENCE);
        assertThat(waits()).containsExactly(TOLERANCE + HOLD - SILENCE);
        assertThat(list()).isEqualTo(Group.MARK);
    }

    @Test
    void provenDeathShortensTheWait() {
        addList(SHOP, NODE, Group.FOREVER);
        successors = NODE::equals;

        open(SHOP);

        assertThat(now).hasValue(3_000 + HOLD);
        assertThat(waits()).containsExactly(0L);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, SILENCE - 1_000})
    void listThatBeatsFailsTheStart(long silentUntil) {
        addList(SHOP, NODE, TOLERANCE);
        addChildrenWithDueTimes(1);
        afterEachPause =
                millis -> sql.update("UPDATE supervisor_group SET beat = beat + 1 WHERE ?", millis > silentUntil);

        assertThatThrownBy(() -> open(new Owner("shop", "added"), SHOP))
                .isInstanceOf(InvalidSupervisorSetupException.class)
                .hasMessageContainingAll(NODE, "still running");

        assertThat(list()).isEqualTo(NODE);
        assertThat(dueTimes()).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", Group.MARK + NODE})
    void nodesMayStillLeaveOrWriteTheMarkThemselves(String last) {
        addList(SHOP, NODE, TOLERANCE);
        afterEachPause = millis ->
                sql.update("UPDATE supervisor_group SET beat = beat + 1, nodes = ?", millis < 10_000 ? NODE : last);

        open(SHOP);

        assertThat(list()).isEqualTo(last.isEmpty() ? Group.MARK : last);
    }

    @Test
    void beatJustBeforeTheMarkPreventsIt() {
        addList(SHOP, NODE, TOLERANCE);
        beforeTheMark = () -> sql.update("UPDATE supervisor_group SET beat = beat + 1");

        assertThatThrownBy(() -> open(SHOP)).hasMessageContaining("still running");

        assertThat(list()).isEqualTo(NODE);
    }

    @Test
    void unlimitedToleranceNeedsTheStatementThatTheFailureGives() {
        addList(SHOP, NODE, Group.FOREVER);

        String action = catchThrowableOfType(InvalidSupervisorSetupException.class, () -> open(SHOP))
                .action();
        sql.update(action.substring(action.indexOf("UPDATE")));
        open(SHOP);

        assertThat(list()).isEqualTo(Group.MARK);
    }

    @Test
    void childrenWithoutAListGetOne() {
        addChildrenWithDueTimes(1);

        open(SHOP);

        assertThat(list()).isEqualTo(Group.MARK);
        assertThat(dueTimes()).isZero();
    }

    @Test
    void runningNodesWriteADeletedListAgainFirst() {
        addChildrenWithDueTimes(1);
        afterEachPause = millis -> {
            if (millis == 2_000) {
                addList(SHOP, Group.MARK + NODE, TOLERANCE);
            }
        };

        open(SHOP);

        assertThat(list()).isEqualTo(Group.MARK + NODE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void severalNodesMayTakeTheStepAtOnce(boolean listed) throws Exception {
        if (listed) {
            addList(SHOP, "", TOLERANCE);
        }
        addChildrenWithDueTimes(1_100);

        TablesTest.atOnce(3, () -> open(SHOP));

        assertThat(list()).isEqualTo(Group.MARK);
        assertThat(dueTimes()).isZero();
    }

    @Test
    void nextNodeFinishesTheStepOfOneThatHasDied() {
        addList(SHOP, NODE, TOLERANCE);
        addChildrenWithDueTimes(1);
        beforeTheMark = () -> {
            throw new IllegalStateException("killed");
        };

        assertThatThrownBy(() -> open(SHOP)).hasMessage("killed");
        assertThat(list()).isEqualTo(NODE);
        assertThat(dueTimes()).as("they are cleared before the mark").isZero();
        beforeTheMark = () -> {};
        open(SHOP);

        assertThat(list()).isEqualTo(Group.MARK);
    }

    @Test
    void copyThatIsNoRecordFailsTheStart() {
        CopyRecipe.copy(sql, "shop", "default", "ann", new byte[] {2, 1});

        assertThatThrownBy(() -> open(SHOP))
                .isInstanceOf(InvalidSupervisorSetupException.class)
                .hasMessageContainingAll("'ann'", "no record");
    }

    @Test
    void clientLeavesOldDataToANode() {
        assertThatCode(() -> step().requireOpened(List.of(SHOP))).doesNotThrowAnyException();
        addChildrenWithDueTimes(1);

        assertThatThrownBy(() -> step().requireOpened(List.of(SHOP))).hasMessageContaining("no node of this release");
        open(SHOP);

        assertThatCode(() -> step().requireOpened(List.of(SHOP))).doesNotThrowAnyException();
    }

    @Test
    void defaultNameMayNotHideChildrenOrMessages() {
        addChild(sql, "shop-ann", "default", "cart");
        addChild(sql, "shop-ann", "rooms", "lobby");
        addChild(sql, "shop-ann2", "default", "cart");
        addMessage("due", 0, null);
        addMessage("later", 7, null);
        addMessage("refused", -1, "no");

        InvalidSupervisorSetupException failure =
                catchThrowableOfType(InvalidSupervisorSetupException.class, () -> refuseHidden("shop"));

        assertThat(failure).hasMessageEndingWith("'due', 'later', 'refused', 'shop-ann', 'shop-ann2'.");
        assertThat(failure.action()).contains("cluster.name");
        List.of("shop-ann", "due", "later", "refused").forEach(this::refuseHidden);
    }

    @Test
    void rowsOfTestsAndOfTerminatedChildrenHideNothing() {
        addChild(sql, "gone", "default", "cart");
        sql.update("UPDATE supervised_child SET removed = TRUE");
        addChild(sql, "test-" + UUID.randomUUID(), "default", "cart");
        addChild(sql, "~commit-check", "default", "cart");
        sql.execute("DROP TABLE supervised_message");

        assertThatCode(() -> refuseHidden("shop")).doesNotThrowAnyException();
    }

    @Test
    void clusterRestartsAfterAnotherHasBegunToShareItsDatabase() {
        open(SHOP);
        addChild(sql, "staging", "default", "cart");

        assertThatCode(() -> refuseHidden("shop")).doesNotThrowAnyException();
    }

    void refuseHidden(String name) {
        new HiddenChildren(store.statements(), TABLES).refuse(name);
    }

    private void open(Owner... owners) {
        step().open(List.of(owners), Duration.ofSeconds(3), () -> TOLERANCE, successors);
    }

    private OldData step() {
        return new OldData(store.statements(), TABLES, new OldData.Time() {
            @Override
            public long millis() {
                return now.get();
            }

            @Override
            public long epochMillis() {
                beforeTheMark.run();
                return EPOCH_SECOND * 1_000;
            }

            @Override
            public void pause(long millis) {
                afterEachPause.accept(now.addAndGet(1_000));
            }
        });
    }

    private void addList(Owner owner, String nodes, long tolerance) {
        sql.update(
                "INSERT INTO supervisor_group VALUES (?, ?, ?, 9, ?, 0, 3000, ?)",
                owner.cluster(),
                owner.supervisor(),
                EPOCH_SECOND + 50,
                nodes,
                tolerance);
    }

    static void addChild(JdbcTemplate sql, String cluster, String supervisor, String name) {
        CopyRecipe.copy(sql, cluster, supervisor, name, new byte[1]);
        sql.update("UPDATE supervised_child SET phase = 'PASSIVE' WHERE phase = 'COPIED'");
    }

    private void addChildrenWithDueTimes(int count) {
        sql.batchUpdate(
                "INSERT INTO supervised_child VALUES ('shop', 'default', ?, 'cart', ?, FALSE, 1, 1, CURRENT_TIMESTAMP, ?, 7)",
                IntStream.range(0, count)
                        .mapToObj(i -> new Object[] {"cart:" + i, i % 2 == 0 ? "PASSIVE" : "RUNNING", new byte[1]})
                        .toList());
    }

    private void addMessage(String cluster, long dueAt, String failure) {
        sql.update(
                "INSERT INTO supervised_message (cluster_name, supervisor_name, receiver, due_at, due_since, failure,"
                        + " content) VALUES (?, 'default', 'ann', ?, 0, ?, ?)",
                cluster,
                dueAt,
                failure,
                new byte[1]);
    }

    private String list() {
        return sql.queryForObject("SELECT nodes FROM supervisor_group", String.class);
    }

    private List<Long> waits() {
        return sql.queryForList("SELECT wait_millis FROM supervisor_group", Long.class);
    }

    private int dueTimes() {
        return sql.queryForObject("SELECT COUNT(*) FROM supervised_child WHERE due_at <> 0", Integer.class);
    }
}
