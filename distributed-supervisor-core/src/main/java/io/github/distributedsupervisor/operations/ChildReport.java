package io.github.distributedsupervisor.operations;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The details of one child.
 *
 * @param info the data of its record
 * @param restartsInWindow how many of its restarts count towards its {@link RestartIntensity} now
 * @param intensity how many are allowed
 * @param limited whether more restarts quarantine it. False if the application has set no limit, and for jobs and
 *     listeners
 * @param nextStart when its back-off ends; null when it is in none, or its node did not tell
 * @param mailbox its mailbox; null when it is not running, or its node did not answer
 * @param schedules its schedules and reminders
 * @param paused whether its schedules and reminders are {@linkplain SupervisorOperations#pauseSchedules paused}
 */
public record ChildReport(
        ChildInfo info,
        int restartsInWindow,
        RestartIntensity intensity,
        boolean limited,
        @Nullable Instant nextStart,
        @Nullable MailboxReport mailbox,
        List<ScheduleReport> schedules,
        boolean paused) {

    /**
     * The mailbox of a child.
     *
     * @param size how many messages are waiting
     * @param capacity how many may wait
     * @param oldest how long the oldest message has been waiting; zero when there is none
     */
    public record MailboxReport(int size, int capacity, Duration oldest) {}

    /**
     * A schedule or a reminder of a child.
     *
     * @param name its name
     * @param schedule the times; null for a reminder
     * @param next when it is due next; null for never
     * @param last the last run that has ended; null when there was none
     */
    public record ScheduleReport(
            String name,
            @Nullable Schedule schedule,
            @Nullable Instant next,
            @Nullable RunReport last) {}

    /**
     * A run of a schedule that has ended.
     *
     * @param scheduledFor the time for which it was planned
     * @param firedAt when it began
     * @param endedAt when it ended
     * @param failure the exception that the child reported; null when there was none
     */
    public record RunReport(
            Instant scheduledFor,
            Instant firedAt,
            Instant endedAt,
            @Nullable String failure) {}
}
