package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.RecordsUnderTest;
import io.github.distributedsupervisor.operations.NodeRole.Kind;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** A cluster of 0.2.0 with many sleeping children is switched to rows under load, then back, and then again. */
@DisabledIfSystemProperty(named = RecordsUnderTest.PROPERTY, matches = "memory")
class DatabaseRowsSwitchIT {

    private static final int SLEEPERS = Integer.getInteger("faults.sleepers", 50_000);
    private static final String GROUP = "sleeper";
    private static final int RINGING = 50;
    private static final int SAMPLE = 500;
    private static final Duration RECENT = Duration.ofMinutes(1);
    private static final String LARGE_HEAP = "900m";
    private static final int SMALL_HEAP_MB = 128;

    private DatabaseCluster cluster;
    private Tallies tallies;
    private long stepBegan = System.nanoTime();

    @Test
    void everyStateAndReminderOutlastsTheSwitchAndTheWayBack() throws Exception {
        assertThat(ClassPaths.BEFORE_ROWS)
                .as("the jars that .ci/release builds")
                .isDirectory();
        try (DatabaseCluster created = DatabaseCluster.create("rows-switch", 4, 0)) {
            cluster = created;
            tallies = new Tallies(cluster);
            fillTheRelease();
            updateWithAKill();
            keepOtherNodesOut();
            goBack();
            openWithASmallHeap();
            tallies.assertLinearizable();
            assertThat(cluster.database.number("select sum(octet_length(content)) from supervised_child"))
                    .as("the bytes in the table, against those of the heap")
                    .isGreaterThan((long) SMALL_HEAP_MB << 20);
        }
    }

    private void fillTheRelease() throws Exception {
        cluster.useHeap(LARGE_HEAP);
        cluster.useRelease(ClassPaths.BEFORE_ROWS);
        tallies.startRecording(0);
        assertThat(cluster.node(0).ask("build")).containsEntry("released", 1L);
        tallies.callAll(0, Tally.FILL, GROUP, SLEEPERS);
        tallies.awaitAsleep(GROUP, SLEEPERS);
        // When its partitions change, 0.2.0 saves each record of the last minute again, and the saves of calls queue
        // behind them.
        Thread.sleep(RECENT.toMillis());
        tallies.callAll(0, Tally.RING, GROUP, RINGING);
        tallies.startRecording(1);
        cluster.awaitActive(0, 1);
        done("the release has its children");
    }

    /** A new node is killed when the last old one has left the list, which is when the switch begins. */
    private void updateWithAKill() throws Exception {
        cluster.useTheBuild();
        tallies.startRecording(2);
        cluster.awaitActive(0, 1, 2);
        cluster.processes.stop(0);
        tallies.startRecording(3);
        cluster.awaitActive(1, 2, 3);
        tallies.awaitProgress(3);
        assertThat(cluster.isMarked()).as("marked beside an old node").isFalse();
        cluster.node(1).terminate();
        cluster.awaitRole(3, role -> role.get("listed") == 2);
        cluster.node(2).kill();
        done("updated, and killed " + (cluster.isMarked() ? "after" : "before") + " the mark");
        cluster.node(1).awaitExit();
        Tallies.patiently("the mark").until(cluster::isMarked);
        done("marked");
        tallies.startRecording(2);
        cluster.awaitActive(2, 3);
        awaitSleepersOnlyInRows(2);
        assertChildrenWork(2, RINGING, SAMPLE);
    }

    private void keepOtherNodesOut() throws Exception {
        cluster.useRelease(ClassPaths.BEFORE_ROWS);
        assertThatThrownBy(() -> cluster.start(0)).hasMessageContaining("with end");
        assertThat(cluster.logOf(0)).contains("cluster.records: none here, database");
        tallies.awaitProgress(2);
        cluster.processes.stop(2, 3);
        long stopped = System.nanoTime();
        tallies.startRecording(0); // now only the list keeps it out

        cluster.useTheBuild();
        cluster.omitRecordsSetting();
        assertThatThrownBy(() -> cluster.start(1)).hasMessageContaining("with end");
        assertThat(cluster.logOf(1)).contains("does not have that setting", "stop all nodes");
        cluster.assertStay(Kind.STANDBY, DatabaseCluster.LEASE.multipliedBy(3), 0);
        assertThat(tallies.childrenThat(TallyLog.Kind.STARTED, stopped)).isZero();
        cluster.processes.stop(0);
        done("other nodes are kept out");
    }

    /** Runs the statement that the refused node has printed. The release then sets reminders and leaves due_at as it is. */
    private void goBack() throws Exception {
        Matcher advice =
                Pattern.compile("UPDATE supervisor_group SET nodes = '' .*").matcher(cluster.logOf(1));
        assertThat(advice.find()).isTrue();
        cluster.database.execute(advice.group());
        cluster.useRelease(ClassPaths.BEFORE_ROWS);
        tallies.startRecording(0);
        cluster.awaitActive(0);
        assertThat(cluster.node(0).ask("entries").get("entries")).isGreaterThanOrEqualTo(SLEEPERS);
        done("the release has opened the table again");
        assertChildrenWork(0, RINGING, SAMPLE);
        tallies.callAll(0, Tally.RING, GROUP, 2 * RINGING);
        tallies.awaitAsleep(GROUP, SLEEPERS);
    }

    /** As after a node has run out of memory: it is dead, and its list has no mark. */
    private void openWithASmallHeap() throws Exception {
        cluster.node(0).kill();
        cluster.useTheBuild();

        cluster.useHeap(SMALL_HEAP_MB + "m");
        tallies.startRecording(0);
        cluster.awaitActive(0);
        assertThat(cluster.isMarked()).isTrue();
        done("a small heap has opened the table");
        awaitSleepersOnlyInRows(0);
        assertChildrenWork(0, 2 * RINGING, SLEEPERS);
        assertThat(cluster.logOf(0)).doesNotContain("OutOfMemoryError");
    }

    private void awaitSleepersOnlyInRows(int index) {
        Tallies.patiently("a small map")
                .until(() -> cluster.node(index).ask("entries").get("entries"), entries -> entries < SAMPLE);
        Tallies.patiently("all due times")
                .until(
                        () -> cluster.database.number(
                                "select count(*) from supervised_child where phase = 'PASSIVE' and due_at = 0"),
                        rows -> rows == 0);
        done("sleeping children are only in the table");
    }

    /** The reminders come first, because a call would wake their children. */
    private void assertChildrenWork(int index, int ringing, int checked) throws Exception {
        long began = System.nanoTime();
        tallies.awaitProgress(index);
        Tallies.patiently("the reminders")
                .until(() -> tallies.childrenThat(TallyLog.Kind.REMINDED, began), rung -> rung == ringing);
        assertThat(tallies.callAll(index, Tally.CHECK, GROUP, checked))
                .as("children with their state and reminder")
                .isEqualTo(checked);
        done(checked + " children are checked");
    }

    private void done(String step) {
        long now = System.nanoTime();
        System.out.println(
                "SEEN " + step + ": " + Duration.ofNanos(now - stepBegan).toMillis() + " ms");
        stepBegan = now;
    }
}
