package io.github.distributedsupervisor;

import java.time.Instant;

/**
 * A run of a schedule or a reminder that is due.
 *
 * @param name the name of the schedule or reminder
 * @param scheduledFor the time for which it was planned. It is the same when the run is repeated after a crash, so use
 *     it together with the names to recognize work that was already done
 * @param firedAt when the child was given this run
 */
public record Due(String name, Instant scheduledFor, Instant firedAt) {

    /**
     * Puts off the run of a reminder. Pass it to {@link ChildContext#remind(String, Instant)} during that run, when the
     * child cannot do the work yet. The run does not count. It stays due with the same {@code scheduledFor} and is given
     * to the child again after a tenth of a second; the child can move meanwhile.
     */
    public static final Instant PUT_OFF = Instant.ofEpochMilli(-1);
}
