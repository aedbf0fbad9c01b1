package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.operations.ChildReport;
import io.github.distributedsupervisor.operations.HistoryEvent;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Schedules and reminders survive the crash of a child, of its node and, with a store, of all nodes. */
class SchedulesTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration HOUR = Duration.ofHours(1);

    private final TestDatabase database = new TestDatabase();
    private TestCluster cluster;

    private void start(int nodes) {
        cluster = TestCluster.of(nodes, builder -> database.serve(builder).childType(ReminderChild.class));
    }

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
        ReminderChild.RUNS.clear();
        ReminderChild.CRASHES.clear();
    }

    @Test
    void schedulesWithSameTimesAreEqual() {
        assertThat(Schedule.every(HOUR)).isEqualTo(Schedule.parse("PT1H")).hasSameHashCodeAs(Schedule.parse("PT1H"));
        assertThat(Schedule.every(HOUR)).isNotEqualTo(Schedule.every(HOUR).missed(Schedule.Missed.SKIP));
    }

    private static ChildSpec spec(String name) {
        return ChildSpec.of(ReminderChild.class).name(name);
    }

    private static List<Instant> timesOf(String name) {
        return ReminderChild.runsOf(name).stream().map(Due::scheduledFor).toList();
    }

    private boolean isAsleep(ChildRef child) {
        return cluster.first().whereis(child.name()).orElseThrow().status() == ChildStatus.PASSIVE;
    }

    private static void awaitRuns(String name, int count) {
        await().until(() -> ReminderChild.runsOf(name).size() >= count);
    }

    private static void assertNoneTwiceNoneMissing(String name) {
        List<Instant> times = timesOf(name);
        assertThat(times)
                .isEqualTo(IntStream.range(0, times.size())
                        .mapToObj(i -> times.get(0).plusSeconds(i))
                        .toList());
    }

    @Tag("slow")
    @Test
    void reminderWakesSleepingChildOnce() {
        start(2);
        ChildRef child = cluster.first().startChild(spec("sleeper").passivateAfter(Duration.ofMillis(1)));
        child.call(Duration.ofSeconds(4));
        await().until(() -> isAsleep(child));

        awaitRuns("sleeper", 1);

        Due due = ReminderChild.runsOf("sleeper").get(0);
        assertThat(due.name()).isEqualTo("wake-up");
        assertThat(due.firedAt()).isAfterOrEqualTo(due.scheduledFor());
        TimeLimits.check(
                "delay of a reminder", Duration.between(due.scheduledFor(), due.firedAt()), Duration.ofSeconds(2));
        await().until(() -> isAsleep(child));
        assertThat(child.<List<String>>call("list")).isEmpty();
        assertThat(ReminderChild.runsOf("sleeper")).hasSize(1);
        await().untilAsserted(() -> assertThat(cluster.first().operations().history("sleeper"))
                .filteredOn(event -> event.kind() == HistoryEvent.Kind.RAN)
                .extracting(HistoryEvent::schedule)
                .containsExactly("wake-up"));
    }

    @Test
    void cancelledReminderDoesNotRun() {
        start(1);
        ChildRef child = cluster.first().startChild(spec("forgetful"));
        assertThat(child.<List<String>>call(SECOND)).containsExactly("wake-up");

        assertThat(child.<Boolean>call("cancel")).isTrue();
        assertThat(child.<Boolean>call("cancel")).isFalse();

        await().pollDelay(SECOND.plus(SECOND)).until(() -> true);
        assertThat(ReminderChild.runsOf("forgetful")).isEmpty();
    }

    @Test
    void crashedRunIsRepeatedForTheSameTime() {
        start(1);
        ReminderChild.CRASHES.put("fragile", 1);
        ChildRef child = cluster.first().startChild(spec("fragile"));
        child.call(Duration.ZERO);

        awaitRuns("fragile", 2);

        assertThat(timesOf("fragile").get(1)).isEqualTo(timesOf("fragile").get(0));
        await().until(() -> child.<List<String>>call("list").isEmpty());
        assertThat(ReminderChild.runsOf("fragile")).hasSize(2);
    }

    @Test
    void crashedReminderRepeatsEvenIfSetAgain() {
        start(1);
        ReminderChild.CRASHES.put("recurring", 1);
        cluster.first().startChild(spec("recurring")).call("remind again");

        awaitRuns("recurring", 3);

        List<Instant> times = timesOf("recurring");
        assertThat(times.get(1)).isEqualTo(times.get(0));
        assertThat(times.get(2)).isAfterOrEqualTo(times.get(1).plusSeconds(1));
    }

    @Test
    void interruptedRunIsRepeatedByNextInstance() {
        start(1);
        ChildSpec impatient = spec("interrupted").shutdown(Shutdown.timeout(Duration.ofMillis(100)));
        cluster.first().startChild(impatient).call("remind endless");
        awaitRuns("interrupted", 1);

        cluster.first().operations().restart("interrupted");

        awaitRuns("interrupted", 2);
        List<Instant> times = timesOf("interrupted");
        assertThat(times.get(1)).isEqualTo(times.get(0));
    }

    @Test
    void leavingNodeLetsARunEnd() {
        start(2);
        String name = TestCluster.nameWhere("slow-", cluster.nodes.get(1).supervisor()::isMine);
        ChildRef child = cluster.first().startChild(spec(name).shutdown(Shutdown.timeout(Duration.ofMillis(100))));
        child.call("remind slow");
        awaitRuns(name, 1);

        cluster.nodes.remove(1).leave();

        await().until(() -> child.<List<String>>call("list").isEmpty());
        assertThat(ReminderChild.runsOf(name)).hasSize(1);
    }

    @Test
    void lastNodeLetsARunEnd() {
        start(1);
        ChildRef child = cluster.first().startChild(spec("last").shutdown(Shutdown.timeout(Duration.ofMillis(100))));
        child.call("remind slow");
        awaitRuns("last", 1);

        cluster.nodes.remove(0).leave();

        cluster.add();
        await().until(() -> cluster.first().<List<String>>call("last", "list").isEmpty());
        assertThat(ReminderChild.runsOf("last")).hasSize(1);
    }

    @Test
    void quarantinedChildRefusesToRunNow() {
        start(1);
        ReminderChild.CRASHES.put("broken", 1);
        ChildRef child =
                cluster.first().startChild(spec("broken").intensity(0, HOUR).schedule("beat", Schedule.every(SECOND)));
        await().until(() -> cluster.first().whereis(child.name()).orElseThrow().status() == ChildStatus.QUARANTINED);

        assertThatThrownBy(() -> cluster.first().operations().runNow("broken", "beat"))
                .hasMessageContaining("release it first");
    }

    @Tag("slow")
    @Test
    void eachRunHappensOnceWhileChildrenMove() {
        cluster = new TestCluster(builder -> builder.childType(ReminderChild.class));
        cluster.add(cluster.clock(() -> 3_000));
        cluster.add(cluster.clock(() -> -3_000));
        await().until(cluster::partitionsSpread);
        List<String> names = IntStream.range(0, 10).mapToObj(i -> "beat-" + i).toList();
        names.forEach(name -> cluster.first().startChild(spec(name).schedule("beat", Schedule.every(SECOND))));
        names.forEach(name -> awaitRuns(name, 2));

        cluster.add(cluster.clock(() -> 0));
        names.forEach(name -> awaitRuns(name, 4));
        cluster.nodes.remove(0).leave();
        names.forEach(name -> awaitRuns(name, 8));

        names.forEach(SchedulesTest::assertNoneTwiceNoneMissing);
    }

    @Tag("slow")
    @Test
    void scheduleContinuesAfterItsNodeDied() {
        start(2);
        String name = TestCluster.nameWhere("survivor-", cluster.nodes.get(1).supervisor()::isMine);
        cluster.first().startChild(spec(name).schedule("beat", Schedule.every(SECOND)));
        awaitRuns(name, 2);
        cluster.letChildrenRunWell();

        cluster.nodes.remove(1).crash();

        int before = ReminderChild.runsOf(name).size();
        awaitRuns(name, before + 3);
        assertThat(timesOf(name)).isSorted();
    }

    @Test
    void missedReminderRunsOnceAfterFullRestart() {
        start(2);
        ChildRef awake = cluster.first().startChild(spec("awake"));
        ChildRef asleep = cluster.first().startChild(spec("asleep").passivateAfter(Duration.ofMillis(1)));
        awake.call(HOUR);
        asleep.call(HOUR);
        await().until(() ->
                isAsleep(asleep) && database.children.get("asleep").phase().equals("PASSIVE"));
        cluster.close();
        assertThat(ReminderChild.RUNS).isEmpty();

        cluster = new TestCluster(builder -> database.serve(builder).childType(ReminderChild.class));
        cluster.add(cluster.clock(() -> 2 * HOUR.toMillis()));

        awaitRuns("awake", 1);
        awaitRuns("asleep", 1);
        await().until(() -> cluster.first().<List<String>>call("awake", "list").isEmpty());
        assertThat(timesOf("awake")).hasSize(1);
        assertThat(timesOf("asleep")).hasSize(1);
    }

    @Tag("slow")
    @Test
    void pausedScheduleStaysPausedAfterFullRestart() {
        start(2);
        cluster.first().startChild(spec("held").schedule("beat", Schedule.every(SECOND)));
        awaitRuns("held", 1);
        assertThat(cluster.first().operations().pauseSchedules("held")).isTrue();
        int before = ReminderChild.runsOf("held").size();
        await().until(() -> database.children.containsKey("held"));
        cluster.close();

        cluster = new TestCluster(builder -> database.serve(builder).childType(ReminderChild.class));
        cluster.add(cluster.clock(() -> HOUR.toMillis()));
        await().until(() -> cluster.first()
                .whereis("held")
                .filter(child -> child.status() == ChildStatus.RUNNING)
                .isPresent());
        SupervisorOperations operations = cluster.first().operations();
        assertThat(operations.child("held").orElseThrow().paused()).isTrue();
        assertThat(operations.runNow("held", "beat")).isFalse();
        await().pollDelay(SECOND).until(() -> true);
        assertThat(ReminderChild.runsOf("held").size()).isBetween(before, before + 1); // one may have been under way

        assertThat(operations.resumeSchedules("held")).isTrue();

        awaitRuns("held", before + 3);
        assertThat(timesOf("held")).isSorted().doesNotHaveDuplicates();
    }

    @Tag("slow")
    @Test
    void pauseAlsoStopsRunsWaitingForBusyChild() {
        start(1);
        ChildRef child = cluster.first().startChild(spec("busy").schedule("beat", Schedule.every(SECOND)));
        child.cast("sleep 2500");

        assertThat(cluster.first().operations().pauseSchedules("busy")).isTrue();

        assertThat(child.<List<String>>call("list")).isEmpty(); // answers when it is free again
        assertThat(ReminderChild.runsOf("busy")).isEmpty();
        cluster.first().operations().resumeSchedules("busy");
        awaitRuns("busy", 3);
        assertNoneTwiceNoneMissing("busy");
    }

    @Test
    void runNowWakesSleepingChild() {
        start(2);
        ChildRef child = cluster.first()
                .startChild(spec("asked").schedule("bill", Schedule.every(HOUR)).passivateAfter(Duration.ofMillis(1)));
        await().until(() -> isAsleep(child));
        SupervisorOperations operations = cluster.first().operations();
        Instant next =
                operations.child("asked").orElseThrow().schedules().get(0).next();

        assertThat(operations.runNow("asked", "bill")).isTrue();

        awaitRuns("asked", 1);
        await().until(() ->
                operations.child("asked").orElseThrow().schedules().get(0).last() != null);
        assertThat(operations.child("asked").orElseThrow().schedules())
                .singleElement()
                .matches(schedule -> next.equals(schedule.next()));
        assertThat(operations.runNow("asked", "other")).isFalse();
        assertThat(operations.runNow("nobody", "bill")).isFalse();
    }

    @Test
    void refusesUnusableSchedules() {
        start(1);
        assertThatThrownBy(() -> Schedule.every(Duration.ofMillis(999)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("PT1S");
        assertThatThrownBy(() -> Schedule.cron("0 0 6 1 * *", java.time.ZoneOffset.UTC))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("starter");
    }

    @Tag("slow")
    @Test
    void recurringReminderSkipsMissedRunsAndIsListedWithItsSchedule() {
        start(1);
        ChildRef child = cluster.first().startChild(spec("recurring"));
        child.call("hourly, skipping");
        Supplier<List<ChildReport.ScheduleReport>> listed = () ->
                cluster.first().operations().child(child.name()).orElseThrow().schedules();
        Instant first = listed.get().get(0).next();

        cluster.setClocksForward(HOUR.multipliedBy(2).plusMinutes(1).toMillis());
        await().until(() -> listed.get().get(0).next().equals(first.plus(HOUR.multipliedBy(2))));
        Instant now = Instant.now().plus(HOUR.multipliedBy(2).plusMinutes(1));
        cluster.setClocksForward(
                Duration.between(now, first.plus(HOUR.multipliedBy(2))).toMillis() - 1_000);

        await().until(() -> listed.get().get(0).next().equals(first.plus(HOUR.multipliedBy(3))));
        assertThat(timesOf("recurring")).containsExactly(first.plus(HOUR.multipliedBy(2)));
        assertThat(listed.get())
                .extracting(ChildReport.ScheduleReport::schedule)
                .containsExactly(Schedule.every(HOUR).missed(Schedule.Missed.SKIP));
        child.call("cancel");
        assertThat(listed.get()).isEmpty();
    }
}
