package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.child.RunningChild;
import io.github.distributedsupervisor.internal.support.LogText;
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
 * the children that had work since the last one. One thread at a time.
 */
final class StuckChildren {

    static final long LONG_MILLIS = 30_000;

    private static final Logger LOG = LogText.logger(StuckChildren.class);

    private final Queue<String> watched = new ConcurrentLinkedQueue<>();
    /** The children to visit. They stay here when a check fails, because they are not reported again. */
    private Set<String> names = new HashSet<>();

    private Map<String, Seen> seen = Map.of();
    private volatile int count;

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
        int stuck = 0;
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
                stuck++;
                current = told(child.name, current, millis);
            }
            now.put(child.name, current);
        }
        names = new HashSet<>(now.keySet());
        seen = now;
        count = stuck;
    }

    private static Seen told(String name, Seen stuck, long millis) {
        StackTraceElement[] stack = stuck.process().currentStack();
        if (!stuck.told() && stack.length == 0) {
            LOG.warn(
                    "child '{}' has not completed the answer to a message for {} ms; its other messages wait for that",
                    name,
                    millis);
        } else if (!stuck.told()) {
            Exception where = new Exception("stack trace of the child");
            where.setStackTrace(stack);
            LOG.warn("child '{}' has been in one of its methods for {} ms", name, millis, where);
        }
        return new Seen(stuck.process(), stuck.step(), stuck.sinceMillis(), true);
    }

    int count() {
        return count;
    }
}
