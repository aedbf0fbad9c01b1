package io.github.distributedsupervisor;

import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.spi.CronSyntax;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * Defines the times at which a child runs {@link Child#onSchedule}. Add it to a child with {@link ChildSpec#schedule},
 * or let the child set it with {@link ChildContext#remind(String, Schedule)}. Immutable.
 *
 * <p>{@code Schedule.every} runs at a fixed rate, at most once a second. Cron expressions have the syntax of
 * {@code @Scheduled}. When the clocks change, a skipped time is left out and a repeated time runs twice. All nodes use
 * one clock, which {@code context.now()} returns.
 *
 * <table>
 *   <caption>Result</caption>
 *   <tr><th>Event <th>Result
 *   <tr><td>the node dies during a run <td>the run is retried with the same {@code scheduledFor}
 *   <tr><td>{@code onSchedule} throws <td>the exception decides. The run is retried with back-off, unless the
 *       exception is listed in {@code answers}
 *   <tr><td>its transaction keeps meeting a conflict or a limit of the database <td>a schedule goes on to its next time
 *       after 15 attempts. A reminder stays for an operator after 400, with a due time that never comes
 *   <tr><td>the child moves, or a run exceeds its period <td>the run finishes first; runs never overlap
 *   <tr><td>runs are more than ten seconds late <td>one run makes up for all; with {@code Missed.SKIP}, none does
 *   <tr><td>{@code onSchedule} sets its own reminder again <td>the delay starts at that call; after a crash, the run is
 *       retried first
 *   <tr><td>the child is terminated <td>its schedules and reminders are gone
 * </table>
 *
 * <p>Operators can see the last and next run, run one now, and pause all runs of a child. A pause survives crashes and
 * moves, and what was due meanwhile counts as missed. {@code ChildRanEvent} tells of each run, and in tests
 * {@code ChildProbe.advance} lets the time come.
 *
 * <p>While the database does not answer, the reminder of a durable child can run before it is saved. A reminder that is
 * set in {@code onStop} is saved at once. {@code reminders()} includes changes that are not saved yet.
 */
public final class Schedule {

    private static final Duration SHORTEST = Duration.ofSeconds(1);

    private final @Nullable Duration period;
    private final String expression;
    private final ZoneId zone;
    private final Missed missed;

    /** Loaded at the first use, because most applications have no cron expression in a schedule. */
    private static final class Cron {
        private static final Optional<CronSyntax> SYNTAX = ServiceLoader.load(
                        CronSyntax.class, Schedule.class.getClassLoader())
                .findFirst();

        private static CronSyntax syntax() {
            return SYNTAX.orElseThrow(() -> new IllegalStateException(
                    "cron expressions are not supported without Spring: add distributed-supervisor-spring-boot-starter,"
                            + " or an implementation of " + CronSyntax.class.getName()));
        }
    }

    private Schedule(@Nullable Duration period, String expression, ZoneId zone, Missed missed) {
        this.period = period;
        this.expression = expression;
        this.zone = zone;
        this.missed = missed;
    }

    /**
     * Runs at the times of a cron expression, in the syntax of Spring: second, minute, hour, day of month, month, day
     * of week. For example, {@code 0 0 6 1 * *} is six o'clock on the first day of each month. When clocks are set
     * forward, a time that does not exist is left out. When they are set back, a time that occurs twice runs twice.
     *
     * @param expression the cron expression
     * @param zone the time zone of the expression
     * @return the schedule
     * @throws IllegalArgumentException when the expression is invalid
     * @throws IllegalStateException when there is neither the Spring Boot starter nor another {@link CronSyntax}
     */
    public static Schedule cron(String expression, ZoneId zone) {
        Cron.syntax().next(expression, Instant.EPOCH.atZone(zone));
        return new Schedule(null, expression, zone, Missed.ONCE);
    }

    /**
     * Runs repeatedly at a fixed rate. The first run is one period after the child is started for the first time;
     * restarts and moves do not change the times. Each run is recorded in the cluster. For short periods, {@link
     * ChildContext#scheduleAtFixedRate} costs less.
     *
     * @param period the time between two runs, from one second to a year
     * @return the schedule
     */
    public static Schedule every(Duration period) {
        Settings.positive("period", period);
        if (period.compareTo(SHORTEST) < 0) {
            throw new IllegalArgumentException(
                    "the period of a schedule must be at least " + SHORTEST + ", but is " + period);
        }
        return new Schedule(period, period.toString(), ZoneId.of("Z"), Missed.ONCE);
    }

    /**
     * Parses the text that {@link #toString} returns. A cron expression is checked only when its times are computed.
     *
     * @param text a duration such as {@code PT5M}, or a cron expression and a time zone
     * @return the schedule, with {@link Missed#ONCE}
     */
    public static Schedule parse(String text) {
        int space = text.lastIndexOf(' ');
        return space < 0
                ? every(Duration.parse(text))
                : new Schedule(null, text.substring(0, space), ZoneId.of(text.substring(space + 1)), Missed.ONCE);
    }

    /**
     * Checks the name of a schedule or reminder.
     *
     * @param name 1 to 200 printable ASCII characters
     * @return the name
     * @throws IllegalArgumentException when it is invalid
     */
    public static String checkName(String name) {
        if (name.isEmpty() || name.length() > 200 || !name.chars().allMatch(each -> each >= ' ' && each <= '~')) {
            throw new IllegalArgumentException(
                    "invalid name of a schedule or reminder: use 1 to 200 printable ASCII characters");
        }
        return name;
    }

    /**
     * Sets what happens to missed runs.
     *
     * @param newMissed by default {@link Missed#ONCE}
     * @return a changed copy
     */
    public Schedule missed(Missed newMissed) {
        return new Schedule(period, expression, zone, Objects.requireNonNull(newMissed));
    }

    /**
     * What happens to missed runs.
     *
     * @return whether one run replaces them or they are skipped
     */
    public Missed missed() {
        return missed;
    }

    /**
     * Computes the next time.
     *
     * @param known a time of this schedule, or its beginning
     * @param after not before {@code known}
     * @return the first time of this schedule that is later than {@code after}; empty when there is none
     */
    public Optional<Instant> next(Instant known, Instant after) {
        if (period == null) {
            ZonedDateTime next = Cron.syntax().next(expression, after.atZone(zone));
            return Optional.ofNullable(next).map(ZonedDateTime::toInstant);
        }
        long periods = Duration.between(known, after).dividedBy(period) + 1;
        return Optional.of(known.plus(period.multipliedBy(periods)));
    }

    /** The period or the cron expression with its time zone, as {@link #parse} reads it. */
    @Override
    public String toString() {
        return period == null ? expression + " " + zone : expression;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Schedule schedule
                && toString().equals(schedule.toString())
                && missed == schedule.missed;
    }

    @Override
    public int hashCode() {
        return toString().hashCode();
    }

    /**
     * What happens to the runs of a schedule that were due while nothing could run them, for example because all
     * nodes were down. A run that is at most ten seconds late does not count as missed.
     */
    public enum Missed {
        /** One run replaces all runs that were missed. */
        ONCE,
        /** The child waits for the next regular run. */
        SKIP
    }
}
