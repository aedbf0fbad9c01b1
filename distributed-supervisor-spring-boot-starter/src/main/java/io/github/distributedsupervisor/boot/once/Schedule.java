package io.github.distributedsupervisor.boot.once;

import io.github.distributedsupervisor.boot.internal.ScheduledAnnotations;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.DelayedTask;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.IntervalTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.SimpleTriggerContext;
import org.springframework.util.DigestUtils;
import org.springframework.util.StringValueResolver;

/** The schedule of one {@code @Scheduled} annotation, as Spring reads it. */
final class Schedule {

    /** Later times never come. The limit leaves room to calculate with them. */
    private static final Instant END_OF_TIME = Instant.parse("9999-01-01T00:00:00Z");

    /** By how much the clock of the node that planned a run may have been ahead. */
    private static final Duration SKEW = Duration.ofSeconds(5);

    private static final int LONGEST_TEXT = 190;

    private final ScheduledTask scheduled;
    private final String text;
    private final String scheduler;

    /** The zone of a cron expression that names none. */
    private volatile ZoneId defaultZone = ZoneId.systemDefault();

    private Schedule(ScheduledTask scheduled, Scheduled annotation) {
        this.scheduled = scheduled;
        this.text = textOf(scheduled.getTask(), annotation.zone());
        this.scheduler = annotation.scheduler();
    }

    /**
     * Reads an annotation.
     *
     * @return empty when the schedule is disabled
     * @throws IllegalArgumentException when the annotation is not valid
     */
    static Optional<Schedule> of(Scheduled annotation, StringValueResolver placeholders, Runnable method) {
        return ScheduledAnnotations.read(annotation, placeholders, method).map(task -> new Schedule(task, annotation));
    }

    private static String textOf(Task task, String zone) {
        if (task instanceof CronTask cron) {
            String text = (cron.getExpression() + " " + zone).trim();
            boolean fits = text.length() <= LONGEST_TEXT && text.chars().allMatch(each -> each >= ' ' && each <= '~');
            return fits ? text : "cron " + DigestUtils.md5DigestAsHex(text.getBytes(StandardCharsets.UTF_8));
        }
        if (!(task instanceof IntervalTask interval)) {
            return "once";
        }
        if (interval.getIntervalDuration().isZero()) {
            throw new IllegalArgumentException("'fixedDelay' and 'fixedRate' must be positive");
        }
        return (task instanceof FixedRateTask ? "fixedRate " : "fixedDelay ") + interval.getIntervalDuration();
    }

    /**
     * Returns a text that is the same for equal schedules, and can be the name of a reminder. It does not depend on their
     * order on the method. It leaves out the initial delay, and a zone that comes from a property or from the node.
     */
    String text() {
        return text;
    }

    /** Returns the qualifier of the scheduler; empty for the default one. */
    String scheduler() {
        return scheduler;
    }

    /** Takes the zone of the scheduler's clock, as Spring does. */
    void useZone(ZoneId ofScheduler) {
        defaultZone = ofScheduler;
    }

    Duration initialDelay() {
        return scheduled.getTask() instanceof DelayedTask delayed ? delayed.getInitialDelayDuration() : Duration.ZERO;
    }

    /** Whether it has a first run and no second one, because it has no period or one that never ends. */
    boolean runsOnce() {
        Instant first = scheduled.getTask() instanceof CronTask ? null : next(PastRun.none(Instant.EPOCH));
        return first != null && next(new PastRun(first, first, first)) == null;
    }

    /** Whether a planned time is still to come, and is not the next time of this cron expression in its zone. */
    boolean contradicts(Instant planned, Instant now) {
        if (!(scheduled.getTask() instanceof CronTask) || !planned.isAfter(now.plusSeconds(1))) {
            return false;
        }
        Instant latest = next(PastRun.none(now.plus(SKEW)));
        return latest != null
                && (planned.isAfter(latest) || !planned.equals(next(PastRun.none(planned.minusMillis(1)))));
    }

    ScheduledTask scheduled() {
        return scheduled;
    }

    /** Returns the call of the method. Spring records its result for the endpoint {@code scheduledtasks}. */
    Runnable method() {
        return scheduled.getTask().getRunnable();
    }

    /**
     * Returns when the next run is due. The result depends only on the last run, so that each node calculates the same
     * time.
     *
     * @return null when there are no more runs
     */
    @Nullable
    Instant next(PastRun last) {
        Task task = scheduled.getTask();
        if (task instanceof CronTask cron) {
            SimpleTriggerContext context = new SimpleTriggerContext(Clock.fixed(last.ended(), defaultZone));
            context.update(last.scheduledFor(), last.begun(), last.ended());
            return cron.getTrigger().nextExecution(context);
        }
        if (last.scheduledFor() == null) {
            return after(last.ended(), initialDelay());
        }
        if (task instanceof FixedRateTask rate) {
            return atFixedRate(last.scheduledFor(), last, rate.getIntervalDuration());
        }
        return task instanceof FixedDelayTask delay ? after(last.ended(), delay.getIntervalDuration()) : null;
    }

    /** Rounds up to whole milliseconds, in which the cluster keeps times, so that no two runs have the same time. */
    private static @Nullable Instant after(Instant time, Duration delay) {
        if (delay.compareTo(Duration.ofSeconds(END_OF_TIME.getEpochSecond() - time.getEpochSecond())) > 0) {
            return null;
        }
        return time.plus(delay).plusNanos(999_999).truncatedTo(ChronoUnit.MILLIS);
    }

    /**
     * Skips the times that passed before the run began. If more than one time passed during the run, only the last one
     * is due.
     */
    private static @Nullable Instant atFixedRate(Instant scheduledFor, PastRun last, Duration period) {
        long before = Duration.between(scheduledFor, last.begun()).dividedBy(period);
        long passed = Duration.between(scheduledFor, last.ended()).dividedBy(period);
        return after(scheduledFor, period.multipliedBy(Math.max(before + 1, passed)));
    }
}
