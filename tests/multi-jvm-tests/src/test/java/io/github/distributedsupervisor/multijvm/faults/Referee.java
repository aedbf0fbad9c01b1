package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.test.internal.witness.CompleteLines;
import io.github.distributedsupervisor.test.internal.witness.WitnessLog;
import io.github.distributedsupervisor.test.internal.witness.WitnessLog.Event;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the logs of all processes, like {@link WitnessLog}, but knows when each process was paused. An instance counts
 * as running from its first line to its last, except while its process is paused. After a pause it counts as running
 * again if it handles something. If it only stops, it does not, because a replaced instance has to stop.
 */
final class Referee {

    private static final long SILENT_NANOS = 3_000_000_000L;

    private final Map<String, List<Pause>> pauses = new HashMap<>();
    private final Map<String, Map<String, Life>> lives = new TreeMap<>();
    private final List<String> doubleStarts = new ArrayList<>();

    /**
     * A time in which a process was paused.
     *
     * @param process its name and id, as in the name of its file
     * @param stopped a moment after the pause had begun
     * @param resumed a moment before the pause ended
     */
    record Pause(String process, long stopped, long resumed) {}

    /** A time in which two instances of a name ran. */
    record Overlap(String name, Instance older, Instance newer, long from, long to, boolean afterPause) {
        Duration duration() {
            return Duration.ofNanos(to - from);
        }
    }

    /** An instance and where it ran. */
    record Instance(long incarnation, String process) {}

    /** A time in which no instance of a name ran. */
    record Gap(String name, long from, long to, boolean graceful) {
        Duration duration() {
            return Duration.ofNanos(to - from);
        }
    }

    /**
     * A line of the log.
     *
     * @param began when the action began, if the line says so; otherwise {@code nanos}
     * @param due when the action was due, if the line says so; otherwise {@code nanos}
     */
    private record Line(long nanos, Event event, long began, long due) {}

    /** A time in which an instance ran without a pause. */
    private static final class Stretch {
        private final Life life;
        private final @Nullable Pause before;
        private final long from;
        private long to;
        private int handled;
        private boolean firstWasDue;
        private boolean stopped;

        private Stretch(Life life, long from, @Nullable Pause before) {
            this.life = life;
            this.from = from;
            this.to = from;
            this.before = before;
        }

        private boolean resumed() {
            return before != null;
        }

        /** Counts what the instance handled after a pause, except a call that began before it. */
        private void handled(Line line) {
            if (before != null && line.began >= before.stopped()) {
                firstWasDue |= handled == 0 && line.due < before.stopped();
                handled++;
            }
        }
    }

    private static final class Life {
        private final Instance instance;
        private final long start;
        private final List<Stretch> stretches = new ArrayList<>();
        private int nextPause;
        private boolean started;
        private boolean stopped;
        private boolean handedOff;
        private String lastLine = "";

        private Life(Instance instance, long start) {
            this.instance = instance;
            this.start = start;
        }

        private Stretch latest() {
            return stretches.get(stretches.size() - 1);
        }
    }

    Referee(Collection<Pause> known) {
        for (Pause pause : known) {
            pauses.computeIfAbsent(pause.process(), each -> new ArrayList<>()).add(pause);
        }
        pauses.values().forEach(each -> each.sort(Comparator.comparingLong(Pause::stopped)));
    }

    /** Reads the logs of all processes, without the last line if it is incomplete. */
    static Referee read(Path directory, Collection<Pause> pauses) throws IOException {
        Referee referee = new Referee(pauses);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + WitnessLog.SUFFIX)) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                String process = name.substring(0, name.length() - WitnessLog.SUFFIX.length());
                CompleteLines.read(file, line -> referee.add(process, line));
            }
        }
        return referee;
    }

    /** Adds a line. The lines of one process must be added in the order in which they were written. */
    void add(String process, String line) {
        String[] words = line.split(" ");
        long nanos = Long.parseLong(words[0]);
        Instance instance = new Instance(Long.parseLong(words[2]), process);
        Event event = Event.valueOf(words[3].toUpperCase(Locale.ROOT));
        String key = words[2] + "@" + process;
        Life life = lives.computeIfAbsent(words[1], each -> new HashMap<>())
                .computeIfAbsent(key, each -> new Life(instance, nanos));
        if (event == Event.START && !life.stretches.isEmpty()) {
            doubleStarts.add(words[1] + ": incarnation " + words[2] + " started twice on " + process);
        }
        String last = words[words.length - 1];
        life.handedOff |= event == Event.STOP && last.equals(StopReason.HANDOFF.name());
        life.lastLine = line;
        add(life, new Line(nanos, event, nanosIn(last, "began=", nanos), nanosIn(last, "due=", nanos)));
    }

    private static long nanosIn(String word, String prefix, long otherwise) {
        return word.startsWith(prefix) ? Long.parseLong(word.substring(prefix.length())) : otherwise;
    }

    private void add(Life life, Line line) {
        long nanos = line.nanos;
        Event event = line.event;
        List<Pause> known = pauses.getOrDefault(life.instance.process(), List.of());
        boolean resumes = false;
        while (life.nextPause < known.size() && known.get(life.nextPause).stopped() < nanos) {
            resumes |= !life.stretches.isEmpty()
                    && life.latest().to <= known.get(life.nextPause).stopped();
            life.nextPause++;
        }
        life.started |= event == Event.START;
        life.stopped |= event == Event.STOP;
        if (resumes && event != Event.STOP) {
            Pause pause = known.get(life.nextPause - 1);
            life.stretches.add(new Stretch(life, pause.resumed(), pause));
        } else if (life.stretches.isEmpty()) {
            life.stretches.add(new Stretch(life, nanos, null));
        }
        Stretch latest = life.latest();
        boolean onlyStops = event == Event.STOP && (resumes || latest.resumed());
        if (!onlyStops) {
            latest.to = Math.max(latest.to, nanos);
            latest.stopped |= event == Event.STOP;
            if (event != Event.START) {
                latest.handled(line);
            }
        }
    }

    List<Overlap> overlaps() {
        return overlaps(older -> true);
    }

    /** Without those of the one turn that a pause has interrupted. Its entity can have several successors before it ends. */
    List<Overlap> overlapsOfEntities() {
        return overlaps(older -> !older.resumed() || older.handled > 1);
    }

    private List<Overlap> overlaps(Predicate<Stretch> countsAsOlder) {
        List<Overlap> overlaps = new ArrayList<>();
        for (Map.Entry<String, Map<String, Life>> entry : lives.entrySet()) {
            List<Stretch> stretches = stretchesOf(entry.getValue());
            for (int i = 0; i < stretches.size(); i++) {
                Stretch older = stretches.get(i);
                for (int j = i + 1; j < stretches.size() && stretches.get(j).from < older.to; j++) {
                    Stretch newer = stretches.get(j);
                    if (newer.life != older.life && countsAsOlder.test(older)) {
                        overlaps.add(new Overlap(
                                entry.getKey(),
                                older.life.instance,
                                newer.life.instance,
                                newer.from,
                                Math.min(older.to, newer.to),
                                newer.resumed()));
                    }
                }
            }
        }
        return overlaps;
    }

    private static List<Stretch> stretchesOf(Map<String, Life> lives) {
        return lives.values().stream()
                .flatMap(life -> life.stretches.stream())
                .sorted(Comparator.comparingLong(stretch -> stretch.from))
                .toList();
    }

    List<Gap> gaps() {
        List<Gap> gaps = new ArrayList<>();
        for (Map.Entry<String, Map<String, Life>> entry : lives.entrySet()) {
            Stretch last = null;
            for (Stretch stretch : stretchesOf(entry.getValue())) {
                if (last != null && last.to < stretch.from) {
                    gaps.add(new Gap(entry.getKey(), last.to, stretch.from, last.stopped));
                }
                last = last == null || stretch.to > last.to ? stretch : last;
            }
        }
        return gaps;
    }

    /** Finds incarnations that are not greater than all earlier ones of the name. */
    List<String> regressions() {
        List<String> found = new ArrayList<>(doubleStarts);
        for (Map.Entry<String, Map<String, Life>> entry : lives.entrySet()) {
            long highest = Long.MIN_VALUE;
            for (Life life : byStart(entry.getValue())) {
                long incarnation = life.instance.incarnation();
                if (incarnation <= highest) {
                    found.add(entry.getKey() + ": incarnation " + incarnation + " on " + life.instance.process()
                            + " started after " + highest);
                }
                highest = Math.max(highest, incarnation);
            }
        }
        return found;
    }

    private static List<Life> byStart(Map<String, Life> lives) {
        return lives.values().stream()
                .sorted(Comparator.comparingLong(life -> life.start))
                .toList();
    }

    /**
     * The expected names without an instance that still runs after this time. A child that was handed off later is not
     * lost: the log of its new node may have been read before the child started there.
     */
    List<String> lost(long nanos, Collection<String> expected) {
        return expected.stream()
                .filter(name -> !runsOrMoves(after(nanos, name)))
                .sorted()
                .toList();
    }

    private static boolean runsOrMoves(List<Life> byStart) {
        return byStart.stream().anyMatch(life -> !life.stopped)
                || (!byStart.isEmpty() && byStart.get(byStart.size() - 1).handedOff);
    }

    /**
     * The names with several instances that run together after this time. An instance without a stop proves nothing by
     * itself: its log may have been read before the child moved.
     */
    List<String> several(long nanos) {
        return lives.keySet().stream()
                .filter(name -> runTogether(after(nanos, name)))
                .toList();
    }

    private List<Life> after(long nanos, String name) {
        return byStart(lives.getOrDefault(name, Map.of())).stream()
                .filter(life -> life.latest().to > nanos)
                .toList();
    }

    private static boolean runTogether(List<Life> byStart) {
        return IntStream.range(1, byStart.size())
                .anyMatch(i -> byStart.get(i).start < byStart.get(i - 1).latest().to);
    }

    /** The last line of each instance of a name. */
    List<String> lastLines(String name) {
        return byStart(lives.getOrDefault(name, Map.of())).stream()
                .map(life -> life.instance.process() + ": " + life.lastLine)
                .toList();
    }

    /** Instances that logged no stop, and nothing else in the last three seconds of their process. */
    List<String> endedWithoutStop() {
        Map<String, Long> lastLines = new HashMap<>();
        forEachLife((name, life) -> lastLines.merge(life.instance.process(), life.latest().to, Math::max));
        List<String> found = new ArrayList<>();
        forEachLife((name, life) -> {
            long silent = lastLines.getOrDefault(life.instance.process(), 0L) - life.latest().to;
            if (!life.stopped && silent > SILENT_NANOS && !goesOn(name, life)) {
                found.add(name + ": " + life.instance + " ended without a stop");
            }
        });
        return found;
    }

    /** A merge can give a running instance a new incarnation. That one has no start line. */
    private boolean goesOn(String name, Life life) {
        return lives.get(name).values().stream()
                .anyMatch(other -> !other.started
                        && other.instance.process().equals(life.instance.process())
                        && other.start >= life.latest().to);
    }

    private void forEachLife(BiConsumer<String, Life> action) {
        lives.forEach((name, sameName) -> sameName.values().forEach(life -> action.accept(name, life)));
    }

    /**
     * Counts the calls and ticks that instances handled after a pause although they had been replaced during it. A call
     * that began before the pause does not count. A tick that was due before the pause does not count if nothing else
     * was handled: the node checks its lease before each tick, and may have been paused right after that.
     */
    int handledByReplaced() {
        Map<Pause, List<Stretch>> replaced = new HashMap<>();
        for (Map<String, Life> sameName : lives.values()) {
            for (Stretch stretch : stretchesOf(sameName)) {
                if (stretch.before != null && stretch.handled > 0 && wasReplaced(stretch, sameName.values())) {
                    replaced.computeIfAbsent(stretch.before, each -> new ArrayList<>())
                            .add(stretch);
                }
            }
        }
        return replaced.values().stream().mapToInt(Referee::handledBy).sum();
    }

    private static boolean wasReplaced(Stretch stretch, Collection<Life> sameName) {
        return sameName.stream().anyMatch(other -> other.start > stretch.life.start && other.start < stretch.from);
    }

    private static int handledBy(List<Stretch> afterOnePause) {
        int handled =
                afterOnePause.stream().mapToInt(stretch -> stretch.handled).sum();
        return handled == 1 && afterOnePause.get(0).firstWasDue ? 0 : handled;
    }
}
