package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Finds children of this node that have been busy with one message or method for a long time. Such a child handles no
 * other messages and can neither start nor stop. Its expired messages are removed here. The check visits only
 * the children that had work since the last one. A durable listener counts by its oldest running attempt.
 * One thread at a time.
 */
final class StuckChildren {

    static final long LONG_MILLIS = 30_000;

    private static final Logger LOG = LogText.logger(StuckChildren.class);

    private final Queue<String> watched = new ConcurrentLinkedQueue<>();
    /** The children to visit. They stay here when a check fails, because they are not reported again. */
    private Set<String> names = new HashSet<>();

    private Map<String, Seen> seen = Map.of();
    private volatile Map<String, Long> millisByName = Map.of();

    /** The step in which a child was seen, and since when. */
    private record Seen(RunningChild process, int step, long sinceMillis, boolean told) {}

    /** Includes a child in the next check. Any thread. */
    void watch(String name) {
        watched.add(name);
    }

    void look(Function<String, @Nullable HostedChild> children, long nowMillis) {
        for (String name = watched.poll(); name != null; name = watched.poll()) {
            names.add(name);
        }
        Map<String, Seen> now = new HashMap<>();
        Map<String, Long> stuck = new HashMap<>();
        for (String name : names) {
            HostedChild child = children.apply(name);
            if (child == null) {
                continue;
            }
            RunningChild process = child.process();
            int step = process.currentStep();
            if (step == 0) {
                continue;
            }
            child.mailbox.refuseExpired(TimeUnit.MILLISECONDS.toNanos(nowMillis));
            Seen current = seen.get(child.name);
            if (current == null || current.process() != process || current.step() != step) {
                current = new Seen(process, step, nowMillis, false);
            }
            long millis = nowMillis - current.sinceMillis();
            if (millis >= LONG_MILLIS) {
                stuck.put(child.name, millis);
                if (!current.told()) {
                    warn(child, process.currentStack(), millis);
                    current = new Seen(process, step, current.sinceMillis(), true);
                }
            }
            now.put(child.name, current);
        }
        names = new HashSet<>(now.keySet());
        seen = now;
        millisByName = Map.copyOf(stuck);
    }

    private static void warn(HostedChild child, StackTraceElement[] stack, long millis) {
        if (child.process().isListener()) {
            String type = child.record().spec().type();
            LOG.warn(
                    "listener '{}' has been handling one event for {} ms. To interrupt and retry such attempts, set"
                            + " 'timeout' in its @DurableEventListener, or"
                            + " distributed-supervisor.messages.types.{}.timeout. A socket needs its own read timeout",
                    type,
                    millis,
                    type,
                    traceOf("listener", stack));
        } else if (stack.length == 0) {
            LOG.warn(
                    "child '{}' has not completed the answer to a message for {} ms; its other messages wait for that",
                    child.name,
                    millis);
        } else {
            LOG.warn(
                    "child '{}' has been in one of its methods for {} ms", child.name, millis, traceOf("child", stack));
        }
    }

    private static Exception traceOf(String subject, StackTraceElement[] stack) {
        Exception where = new Exception("stack trace of the " + subject);
        where.setStackTrace(stack);
        return where;
    }

    /** Returns for how long each stuck child had been busy at the last check. Any thread. */
    Map<String, Long> millisByName() {
        return millisByName;
    }
}
