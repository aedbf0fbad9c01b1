package io.github.distributedsupervisor.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.Schedule;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.exception.ChildReplyException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.test.ChildProbe;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An entity sets a reminder with a cron expression, and knows its attempts. */
class RecurringRemindersTest {

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    public interface Plan {
        void run(String action);

        void receive();

        Map<String, Instant> reminders();
    }

    @SupervisedEntity("plan")
    static class PlanEntity extends EntityChild<Integer> implements Plan {
        private final RecurringRemindersTest test;

        PlanEntity(RecurringRemindersTest test) {
            super(0);
            this.test = test;
        }

        @Override
        public void onStart(ChildContext context) {
            test.defaults.forEach(schedule -> context.remind("bill", schedule));
        }

        @Override
        public void run(String action) {
            for (String word : action.split(" ", -1)) {
                switch (word) {
                    case "daily" -> {
                        context().remind("bill", Schedule.cron("0 0 6 * * *", BERLIN));
                    }
                    case "hourly" -> context().remind("bill", Schedule.every(Duration.ofHours(1)));
                    case "never" -> context().remind("bill", Schedule.cron("0 0 0 30 2 *", BERLIN));
                    case "once" -> context().remind("bill", Duration.ofMinutes(1));
                    case "overdue" -> context().remind("bill", Duration.ofSeconds(Long.MIN_VALUE));
                    case "timer" -> context().schedule(Duration.ofMillis(-1), () -> test.attempts.add("timer"));
                    case "cancel" -> context().cancelReminder("bill");
                    case "attempt" -> context().attempt();
                    case "nudge" -> context().supervisor().events().named("n").publish("hello");
                    case "calm" -> context().supervisor().events().cancel("n");
                    case "refuse" -> throw new ChildReplyException("as the test says");
                    case "later" -> throw RetryLaterException.after(Duration.ofMinutes(30), "as the test says");
                    case "crash" -> throw new ArithmeticException("as the test says");
                    default -> {}
                }
            }
        }

        @Override
        public void onSchedule(Due due) {
            test.runs.add(due.scheduledFor());
            receive();
        }

        @Override
        public void receive() {
            test.attempts.add(context().attempt() + (context().isLastAttempt() ? " last" : ""));
            run(test.script.isEmpty() ? "" : test.script.remove(0));
        }

        @Override
        public Map<String, Instant> reminders() {
            return context().reminders();
        }
    }

    private final List<Instant> runs = new CopyOnWriteArrayList<>();
    private final List<String> attempts = new CopyOnWriteArrayList<>();

    /** What the next attempts do. */
    private final List<String> script = new CopyOnWriteArrayList<>();

    /** What the deployed {@code onStart} sets. */
    private volatile List<Schedule> defaults = List.of();

    private final ChildProbe<PlanEntity> probe = ChildProbe.of(PlanEntity.class, arguments -> new PlanEntity(this))
            .spec(spec -> spec.name("plan:a").passivateAfter(Duration.ofSeconds(5)))
            .start();
    private final Plan plan = probe.as(Plan.class);

    /** Lets the time pass in steps, so that no run is missed. */
    private void pass(int hours) {
        IntStream.range(0, hours).forEach(hour -> probe.advance(Duration.ofHours(1)));
    }

    private void passFirstRun() {
        for (int hour = 0; hour < 26 && runs.isEmpty(); hour++) {
            pass(1);
        }
        assertThat(runs).isNotEmpty();
    }

    @Test
    void itRunsAtEachTimeOfItsZoneUntilItIsCancelled() {
        plan.run("daily");
        assertThat(plan.reminders()).containsOnlyKeys("bill");
        passFirstRun();
        probe.move();
        pass(51);

        ZonedDateTime first = runs.get(0).atZone(BERLIN);
        assertThat(first.toLocalTime()).hasToString("06:00");
        assertThat(runs)
                .containsExactly(
                        first.toInstant(),
                        first.plusDays(1).toInstant(),
                        first.plusDays(2).toInstant());
        plan.run("cancel");
        pass(48);
        assertThat(runs).hasSize(3);
        assertThat(plan.reminders()).isEmpty();
    }

    @Test
    void theSameScheduleKeepsItsTimeAndAnyOtherReminderReplacesIt() {
        plan.run("daily hourly");
        Instant first = plan.reminders().get("bill");
        probe.advance(Duration.ofMinutes(30));
        plan.run("hourly");
        pass(2);
        assertThat(runs).containsExactly(first, first.plusSeconds(3_600));

        plan.run("once");
        pass(48);

        assertThat(runs).hasSize(3);
        assertThat(plan.reminders()).isEmpty();
    }

    private static Schedule hours(int hours) {
        return Schedule.every(Duration.ofHours(hours));
    }

    /** Starts the entity with other code, and returns its next run. */
    private Instant deploy(Schedule... schedules) {
        plan.reminders(); // only an entity that is awake can move
        defaults = List.of(schedules);
        probe.move();
        return plan.reminders().get("bill");
    }

    @Test
    void onStartChangesTheExpressionAndTheZoneThatItHasSet() {
        deploy(hours(5));
        ZoneId tokyo = ZoneId.of("Asia/Tokyo");

        assertThat(deploy(Schedule.cron("0 0 6 29 2 *", BERLIN)).atZone(BERLIN).toString())
                .contains("-02-29T06:00");
        assertThat(deploy(Schedule.cron("0 0 6 29 2 *", tokyo)).atZone(tokyo).toString())
                .contains("-02-29T06:00");
        deploy(Schedule.cron("0 0 7 * * *", tokyo));
        pass(49);

        assertThat(runs).hasSizeBetween(2, 3).allMatch(run -> run.atZone(tokyo).getHour() == 7);
    }

    @Test
    void startsWithOldAndNewCodePostponeNothing() {
        Instant first = deploy(hours(10));
        for (int i = 0; i < 3; i++) {
            pass(1);
            assertThat(deploy(hours(10))).isEqualTo(first);
            assertThat(deploy(hours(12))).isEqualTo(first.plus(Duration.ofHours(2)));
            assertThat(deploy(hours(1), hours(10))).isEqualTo(first);
        }
        assertThat(runs).isEmpty();

        deploy(hours(2));
        pass(1);

        assertThat(runs).containsExactly(first.minus(Duration.ofHours(7)));
    }

    @Test
    void theRunThatWakesAnEntityOutlastsItsSchedule() {
        Instant first = deploy(hours(1));
        probe.advance(Duration.ofMinutes(30));
        defaults = List.of(hours(3));

        pass(4);

        assertThat(runs).containsExactly(first, first.plus(Duration.ofHours(3)));
    }

    @Test
    void aRunThatIsNearOrIsRetriedOutlastsItsSchedule() {
        Instant first = deploy(hours(1));
        script.addAll(Collections.nCopies(13, "crash"));
        probe.advance(Duration.ofHours(1).minusSeconds(4));
        assertThat(deploy(hours(2))).isEqualTo(first);
        probe.advance(Duration.ofMinutes(2));

        defaults = List.of(hours(3)); // it sleeps between its later attempts
        pass(1);

        assertThat(runs).containsOnly(first);
        assertThat(attempts).hasSize(14).endsWith("14");
        assertThat(plan.reminders()).containsEntry("bill", first.plus(Duration.ofHours(3)));
    }

    @Test
    void onStartKeepsWhatAMethodHasSet() {
        Instant first = deploy(hours(1));
        probe.advance(Duration.ofMinutes(10));
        plan.run("hourly");
        assertThat(deploy(hours(1))).isEqualTo(first);
        assertThat(deploy(hours(2))).isEqualTo(first);

        for (String action : List.of("daily", "once")) {
            plan.run(action);
            Instant chosen = plan.reminders().get("bill");
            assertThat(deploy(hours(30))).isEqualTo(chosen);
        }
    }

    @Test
    void aRollbackTakesBackEachChangeOfTheSchedule() {
        assertThatThrownBy(() -> plan.run("hourly crash")).isInstanceOf(ArithmeticException.class);
        assertThat(plan.reminders()).isEmpty();
        plan.run("hourly");
        assertThatThrownBy(() -> plan.run("cancel crash")).isInstanceOf(ArithmeticException.class);
        script.addAll(List.of("cancel refuse", "daily refuse", "hourly", "cancel"));

        pass(9);

        assertThat(runs).hasSize(4);
        assertThat(Duration.between(runs.get(0), runs.get(3))).hasHours(3);
        assertThat(plan.reminders()).isEmpty();
    }

    @Test
    void aRunChangesItsOwnSchedule() {
        plan.run("daily");
        script.add("hourly");
        passFirstRun();

        pass(3);

        assertThat(runs).hasSizeGreaterThanOrEqualTo(4);
    }

    @Test
    void eachRunCountsItsOwnAttemptsAlsoAcrossASleep() {
        plan.run("hourly");
        script.addAll(Collections.nCopies(13, "crash"));
        probe.advance(Duration.ofMinutes(62));
        assertThat(attempts).hasSizeBetween(3, 13);
        assertThat(probe.incarnation()).as("it has slept between its attempts").isGreaterThan(2);

        pass(1);

        assertThat(attempts)
                .containsExactlyElementsOf(IntStream.concat(IntStream.rangeClosed(1, 14), IntStream.of(1))
                        .mapToObj(String::valueOf)
                        .toList());
    }

    @Test
    void aMoveKeepsTheNumberOfTheAttemptAndTheRetriesQuick() {
        plan.run("once");
        script.addAll(Collections.nCopies(5, "crash"));
        probe.advance(Duration.ofMinutes(1));

        probe.move();
        probe.move();
        probe.advance(Duration.ofSeconds(3));

        assertThat(attempts).containsExactly("1", "2", "3", "4", "5", "6");
    }

    @Test
    void aMoveKeepsADelayThatTheRunHasAskedFor() {
        ChildProbe<PlanEntity> awake = ChildProbe.of(PlanEntity.class, arguments -> new PlanEntity(this))
                .spec(spec -> spec.name("plan:b").passivateAfter(Duration.ofDays(1)))
                .start();
        awake.as(Plan.class).run("once");
        script.add("later");
        awake.advance(Duration.ofMinutes(1));

        awake.move();
        awake.move();
        awake.advance(Duration.ofMinutes(29));
        assertThat(attempts).containsExactly("1");

        awake.advance(Duration.ofMinutes(10));
        assertThat(attempts).containsExactly("1", "2");
    }

    @Test
    void aMessageKnowsItsAttemptsAndACallHasNone() {
        script.addAll(Collections.nCopies(999, "crash"));

        probe.messages(Plan.class).receive();
        IntStream.range(0, 400).forEach(each -> probe.advance(Duration.ofMinutes(5)));

        assertThat(attempts).startsWith("1", "2").endsWith("399", "400 last");
        assertThat(attempts).filteredOn(each -> each.endsWith("last")).hasSize(1);
        assertThatThrownBy(() -> plan.run("attempt")).hasMessageContaining("has no attempt");
    }

    @Test
    void aNegativeDelayIsDueAtOnce() {
        plan.run("overdue timer");
        probe.advance(Duration.ZERO);

        assertThat(attempts).containsExactlyInAnyOrder("1", "timer");
    }

    @Test
    void aScheduleWithoutATimeIsRefused() {
        assertThatThrownBy(() -> plan.run("never")).hasMessageContaining("has no further time");
    }

    @Test
    void aProbeShowsNamedEvents() {
        plan.run("nudge");
        assertThatThrownBy(() -> plan.run("calm crash")).isInstanceOf(ArithmeticException.class);
        assertThat(probe.isWaiting("n")).isTrue();

        plan.run("calm");

        assertThat(probe.isWaiting("n")).isFalse();
        assertThat(probe.publishedEvents()).containsExactly("hello");
    }
}
