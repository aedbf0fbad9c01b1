package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Knows which children of a test have something to do, so that a call costs the same beside any number of idle ones. It
 * lists them in the order of their creation. Any thread.
 */
final class Agenda {

    private static final Comparator<ProbedLife> OLDEST_FIRST = Comparator.comparingLong(life -> life.number);
    private static final Comparator<Run> EARLIEST_FIRST =
            Comparator.comparingLong(Run::at).thenComparing(Run::life, OLDEST_FIRST);

    private final AtomicLong created = new AtomicLong();
    private final NavigableSet<ProbedLife> busy = new ConcurrentSkipListSet<>(OLDEST_FIRST);

    /** Also has runs that were replaced or cancelled, until they are due. */
    private final NavigableSet<Run> runs = new ConcurrentSkipListSet<>(EARLIEST_FIRST);

    /** When each child may sleep or expire. Only the thread that runs the children uses these two. */
    private final NavigableSet<Run> sweeps = new TreeSet<>(EARLIEST_FIRST);

    private final Map<ProbedLife, Run> sweepOf = new HashMap<>();

    /** The children whose time for that may have changed. */
    private final NavigableSet<ProbedLife> unplanned = new ConcurrentSkipListSet<>(OLDEST_FIRST);

    private record Run(long at, ProbedLife life) {

        static @Nullable Run firstOf(ProbedLife life) {
            PlannedRun first = RunPlanner.first(life.record().spec());
            return first == null ? null : new Run(first.next(), life);
        }
    }

    long nextNumber() {
        return created.incrementAndGet();
    }

    /** Called after a child has got a task, or a message to repeat. */
    void gotWork(ProbedLife life) {
        busy.add(life);
        unplanned.add(life);
    }

    /** Called after each change of a child's record. */
    void changed(ProbedLife life) {
        gotWork(life);
        Run first = Run.firstOf(life);
        if (first != null) {
            runs.add(first);
        }
    }

    /** The children that are not settled. */
    List<ProbedLife> busy() {
        for (ProbedLife life : List.copyOf(busy)) {
            busy.remove(life); // before the check, so that a task from another thread is not missed
            if (!life.isSettled()) {
                busy.add(life);
            }
        }
        return List.copyOf(busy);
    }

    /** The children with a reminder or schedule that becomes due until this time. */
    List<ProbedLife> dueUntil(long epochMillis) {
        List<Run> due = runs.stream().takeWhile(run -> run.at() <= epochMillis).toList();
        due.stream().filter(run -> !run.equals(Run.firstOf(run.life()))).forEach(runs::remove);
        return due.stream()
                .filter(runs::contains)
                .map(Run::life)
                .sorted(OLDEST_FIRST)
                .toList();
    }

    /** The first time after this one at which a child may sleep or expire; {@link Long#MAX_VALUE} for none. */
    long nextSweepAfter(long epochMillis) {
        return plannedSweeps()
                .mapToLong(Run::at)
                .filter(at -> at > epochMillis)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /** The children that may sleep or expire at this time. One that cannot do so yet stays among them. */
    List<ProbedLife> toSweep(long epochMillis) {
        List<ProbedLife> due = plannedSweeps()
                .takeWhile(sweep -> sweep.at() <= epochMillis)
                .map(Run::life)
                .sorted(OLDEST_FIRST)
                .toList();
        unplanned.addAll(due);
        return due;
    }

    private Stream<Run> plannedSweeps() {
        for (ProbedLife life = unplanned.pollFirst(); life != null; life = unplanned.pollFirst()) {
            Run sweep = new Run(life.sweepAt(), life);
            Run earlier = sweepOf.put(life, sweep);
            if (earlier != null) {
                sweeps.remove(earlier);
            }
            sweeps.add(sweep);
        }
        return sweeps.stream();
    }
}
