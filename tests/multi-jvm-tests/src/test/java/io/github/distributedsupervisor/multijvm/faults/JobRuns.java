package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.test.internal.witness.CompleteLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The runs of all jobs, read from the logs of all {@link JobNode}s. */
final class JobRuns {

    /** The cluster knows at the latest this long after the end of a run that it has ended. */
    private static final long LEARNED = Duration.ofSeconds(1).toNanos();

    /** A kill this close to a due time may come after the row has announced the run, and before the run is logged. */
    private static final long ANNOUNCED = Duration.ofMillis(50).toNanos();

    private static final Map<String, Long> PERIODS =
            Map.of("everySecond", 1_000L, "everyThirdSecond", 3_000L, "atRate", 1_000L);

    private final Map<String, NavigableMap<Long, List<Run>>> jobs = new TreeMap<>();

    /** When the runs ended, by job and due time, in the time of the cluster. A repeated run has its last end. */
    private final Map<String, Map<Long, Long>> reported = new HashMap<>();

    private final List<Fault> faults;

    /** A process was killed or paused. */
    record Fault(String process, long from, long to) {}

    /** @param end null when the process ended during the run */
    record Run(String process, long begin, @Nullable Long end) {}

    /**
     * Counts of one kind of jobs.
     *
     * @param runs how many runs began
     * @param repeated runs that were repeated because a fault had cut them off
     * @param twice runs that were repeated without such a reason
     * @param late due times without a run, for which a late run made up
     * @param skipped the other due times without a run, each with the run before it
     * @param overlaps runs that began before the previous run of the job had ended
     * @param longestGap the longest time without a run of a job that is due every second
     */
    record Counts(
            int runs, int repeated, int twice, int late, List<String> skipped, int overlaps, Duration longestGap) {

        static final Counts NONE = new Counts(0, 0, 0, 0, List.of(), 0, Duration.ZERO);

        Counts plus(Counts other) {
            return new Counts(
                    runs + other.runs,
                    repeated + other.repeated,
                    twice + other.twice,
                    late + other.late,
                    Stream.concat(skipped.stream(), other.skipped.stream()).toList(),
                    overlaps + other.overlaps,
                    longestGap.compareTo(other.longestGap) > 0 ? longestGap : other.longestGap);
        }

        @Override
        public String toString() {
            return "runs=" + runs + " repeated=" + repeated + " twice=" + twice + " late=" + late + " skipped="
                    + skipped.size() + " overlaps=" + overlaps + " longest_gap_ms=" + longestGap.toMillis();
        }
    }

    private JobRuns(List<Fault> faults) {
        this.faults = faults;
    }

    static JobRuns read(Path directory, List<Fault> faults) throws IOException {
        JobRuns runs = new JobRuns(faults);
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(each -> each.toString().endsWith(JobLog.SUFFIX))
                    .toList()) {
                String name = file.getFileName().toString();
                List<String> lines = new ArrayList<>();
                CompleteLines.read(file, lines::add);
                runs.read(name.substring(0, name.length() - JobLog.SUFFIX.length()), lines);
            }
        }
        return runs;
    }

    private void read(String process, List<String> lines) {
        Map<String, Long> begun = new HashMap<>();
        for (String line : lines) {
            String[] words = line.split(" ");
            String job = words[1];
            long due = Long.parseLong(words[2]);
            long time = Long.parseLong(words[3]);
            switch (words[0]) {
                case JobLog.BEGIN -> begun.put(job + " " + due, time);
                case JobLog.END -> add(job, due, new Run(process, begun.remove(job + " " + due), time));
                default -> reported.computeIfAbsent(job, key -> new HashMap<>()).merge(due, time, Math::max);
            }
        }
        begun.forEach(
                (run, time) -> add(run.split(" ")[0], Long.parseLong(run.split(" ")[1]), new Run(process, time, null)));
    }

    private void add(String job, long due, Run run) {
        jobs.computeIfAbsent(job, key -> new TreeMap<>())
                .computeIfAbsent(due, key -> new ArrayList<>())
                .add(run);
    }

    /** The jobs of which a run began after this time. */
    List<String> begunAfter(long nanos) {
        return jobs.keySet().stream()
                .filter(job -> jobs.get(job).values().stream()
                        .flatMap(Collection::stream)
                        .anyMatch(run -> run.begin() > nanos))
                .toList();
    }

    Counts count(Predicate<String> kind) {
        return jobs.entrySet().stream()
                .filter(each -> kind.test(each.getKey()))
                .map(each -> count(each.getKey(), each.getValue()))
                .reduce(Counts.NONE, Counts::plus);
    }

    private Counts count(String job, NavigableMap<Long, List<Run>> byDue) {
        int repeated = 0;
        int twice = 0;
        for (List<Run> sameTime : byDue.values()) {
            sameTime.sort(Comparator.comparing(Run::begin));
            int cutOff = (int) sameTime.subList(0, sameTime.size() - 1).stream()
                    .filter(this::isCutOff)
                    .count();
            repeated += cutOff;
            twice += sameTime.size() - 1 - cutOff;
        }
        List<Run> inOrder = byDue.values().stream()
                .flatMap(Collection::stream)
                .sorted(Comparator.comparing(Run::begin))
                .toList();
        Long period = PERIODS.get(job.substring(job.indexOf('.') + 1));
        int overlaps = 0;
        long gap = 0;
        for (int i = 1; i < inOrder.size(); i++) {
            Run last = inOrder.get(i - 1);
            long next = inOrder.get(i).begin();
            overlaps += !isCutOff(last) && last.end() != null && last.end() > next ? 1 : 0;
            gap = period != null && period <= 1_000 ? Math.max(gap, next - last.begin()) : 0;
        }
        Counts counts = new Counts(inOrder.size(), repeated, twice, 0, List.of(), overlaps, Duration.ofNanos(gap));
        return period == null ? counts : counts.plus(missing(job, byDue, period));
    }

    /** Like {@link Counts#longestGap}, without the waits for runs that a fault has cut off. */
    Duration longestGapBetweenRuns(Predicate<String> kind) {
        long second = Duration.ofSeconds(1).toNanos();
        long longest = 0;
        for (String job : jobs.keySet().stream().filter(kind).toList()) {
            boolean everySecond = Long.valueOf(1_000).equals(PERIODS.get(job.substring(job.indexOf('.') + 1)));
            List<List<Run>> byDue = List.copyOf(jobs.get(job).values());
            for (int i = 1; everySecond && i < byDue.size(); i++) {
                Run last = Collections.max(byDue.get(i - 1), Comparator.comparing(Run::begin));
                Run next = Collections.min(byDue.get(i), Comparator.comparing(Run::begin));
                if (faults.stream()
                        .noneMatch(fault -> fault.process().equals(last.process())
                                && Math.abs(fault.from() - last.begin() - second) < ANNOUNCED)) {
                    longest = Math.max(longest, next.begin() - last.begin());
                }
            }
        }
        return Duration.ofNanos(longest);
    }

    /** Counts the due times without a run. A run that ended after such a time has made up for it. */
    private Counts missing(String job, NavigableMap<Long, List<Run>> byDue, long period) {
        int late = 0;
        List<String> skipped = new ArrayList<>();
        long end = Long.MIN_VALUE;
        for (long before : byDue.headMap(byDue.lastKey()).keySet()) {
            // an earlier run may have been repeated after this one
            end = Math.max(end, reported.getOrDefault(job, Map.of()).getOrDefault(before, Long.MIN_VALUE));
            for (long time = before + period; time < byDue.higherKey(before); time += period) {
                if (end >= time) {
                    late++;
                } else {
                    skipped.add(job + " at " + time + ", after " + byDue.get(before) + " that ended at " + end);
                }
            }
        }
        return new Counts(0, 0, 0, late, skipped, 0, Duration.ZERO);
    }

    private boolean isCutOff(Run run) {
        long end = run.end() == null ? Long.MAX_VALUE : run.end() + LEARNED;
        return faults.stream()
                .anyMatch(fault ->
                        fault.process().equals(run.process()) && fault.from() < end && fault.to() > run.begin());
    }
}
