package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Measures how much of the processors this process uses. In an answer to COUNT, 1 means no load, 1,001 means full load,
 * and 0 means that the load is unknown.
 */
public final class ProcessLoad {

    private static final double UNIT = 1_000;
    /** The operating system counts in steps, so a shorter time is not precise enough. */
    private static final long SHORTEST_NANOS = 500_000_000;
    /** The average of a longer time does not say what happens now. */
    private static final long LONGEST_NANOS = 60_000_000_000L;

    private @Nullable Duration cpu;
    private long nanos;
    private long last;

    /** The number for the time since the last call. It is 0 when that was more than a minute ago. */
    synchronized long next() {
        long since = Time.SYSTEM.nanos() - nanos;
        if (cpu != null && since < SHORTEST_NANOS) {
            return last;
        }
        Duration before = cpu;
        cpu = ProcessHandle.current().info().totalCpuDuration().orElse(null);
        nanos += since;
        last = before == null || cpu == null || since > LONGEST_NANOS ? 0 : load(cpu.minus(before), since);
        return last;
    }

    private static long load(Duration used, long since) {
        double cores = (double) used.toNanos() / since;
        return 1 + Math.round(UNIT * Math.min(1, cores / Runtime.getRuntime().availableProcessors()));
    }

    /** Whether the node that answered knows its load. */
    public static boolean isIn(NodeReply reply) {
        return reply.number() > 0;
    }

    /** The load in an answer, from 0 to 1. Only if it {@link #isIn is in it}. */
    public static double in(NodeReply reply) {
        return (reply.number() - 1) / UNIT;
    }
}
