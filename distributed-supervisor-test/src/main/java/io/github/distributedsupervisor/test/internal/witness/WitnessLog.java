package io.github.distributedsupervisor.test.internal.witness;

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
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks from outside the cluster how the instances of children ran. Each instance writes lines into an append-only
 * file of its process. This class reads the files of all processes. It reports whether a name ever had two instances at
 * the same time, how long it had none, and whether its incarnations grew.
 *
 * <p>A line has the form {@code <nanos> <name> <incarnation> <event> <count>}. More words may follow. All writers must
 * take the nanoseconds from the same clock. On Linux, macOS and Windows, {@link System#nanoTime()} is the same clock
 * for all processes of one machine. The count is the state of the child, such as the number of messages it has handled.
 * An incomplete last line is ignored, because its process was killed or is still writing it.
 *
 * <p>An instance counts as running from its first line to its last line. Not for use by several threads at once.
 */
public final class WitnessLog {

    /** The suffix of the files that {@link #read} reads. */
    public static final String SUFFIX = ".witness";

    private final Map<String, Map<Long, Life>> lives = new TreeMap<>();
    private final List<String> regressions = new ArrayList<>();

    /** What an instance does. */
    public enum Event {
        /** The first line of an instance. */
        START,
        /** The instance is still running. */
        TICK,
        /** The instance handles a call. */
        CALL,
        /** The instance was told to stop. This is its last line. */
        STOP
    }

    /**
     * Two instances of one name at the same time.
     *
     * @param name the name
     * @param older the incarnation that started first
     * @param newer the incarnation that started while the older one was running
     * @param duration from the start of the newer instance to the last line of the one that ended first
     */
    public record Overlap(String name, long older, long newer, Duration duration) {}

    /**
     * The change from one instance of a name to the next.
     *
     * @param name the name
     * @param older the incarnation that ended
     * @param newer the incarnation that followed
     * @param gap from the last line of the older instance to the start of the newer one
     * @param graceful whether the older instance was told to stop; false when it ended without a {@link Event#STOP}
     *     line
     * @param stateKept whether the newer instance started with the count that the older one ended with
     */
    public record Succession(String name, long older, long newer, Duration gap, boolean graceful, boolean stateKept) {}

    private static final class Life {
        private final long incarnation;
        private long start = Long.MAX_VALUE;
        private long last = Long.MIN_VALUE;
        private long firstCount;
        private long lastCount;
        private boolean started;
        private boolean stopped;

        private Life(long incarnation) {
            this.incarnation = incarnation;
        }
    }

    /** Creates an empty log. */
    public WitnessLog() {}

    /**
     * Formats one line, without a line break.
     *
     * @param nanos the time
     * @param name the child's name
     * @param incarnation the incarnation of the instance
     * @param event what the instance does
     * @param count the state of the child
     * @return the line
     */
    public static String line(long nanos, String name, long incarnation, Event event, long count) {
        return nanos + " " + name + " " + incarnation + " " + event.name().toLowerCase(Locale.ROOT) + " " + count;
    }

    /**
     * Reads all files of a directory whose names end with {@link #SUFFIX}.
     *
     * @param directory the directory
     * @return a log with the lines of all files
     * @throws IOException when a file cannot be read
     */
    public static WitnessLog read(Path directory) throws IOException {
        WitnessLog log = new WitnessLog();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
            for (Path file : files) {
                CompleteLines.read(file, log::add);
            }
        }
        return log;
    }

    /**
     * Adds one line. The lines of one instance must be added in the order in which they were written. The order of the
     * instances does not matter.
     *
     * @param line the line
     * @throws IllegalArgumentException when the text is not a valid line
     */
    public void add(String line) {
        String[] words = line.stripTrailing().split(" ", -1);
        if (words.length < 5) {
            throw new IllegalArgumentException("not a line of a witness: " + line);
        }
        long nanos = Long.parseLong(words[0]);
        long incarnation = Long.parseLong(words[2]);
        Event event = Event.valueOf(words[3].toUpperCase(Locale.ROOT));
        add(nanos, words[1], incarnation, event, Long.parseLong(words[4]));
    }

    private void add(long nanos, String name, long incarnation, Event event, long count) {
        Life life = lives.computeIfAbsent(name, each -> new HashMap<>()).computeIfAbsent(incarnation, Life::new);
        if (event == Event.START) {
            if (life.started) {
                regressions.add(name + ": incarnation " + incarnation + " started twice");
            }
            life.started = true;
            life.firstCount = count;
        }
        life.stopped |= event == Event.STOP;
        life.start = Math.min(life.start, nanos);
        if (nanos >= life.last) {
            life.last = nanos;
            life.lastCount = count;
        }
    }

    /**
     * The names that ever had an instance.
     *
     * @return the names, sorted
     */
    public Collection<String> names() {
        return new TreeSet<>(lives.keySet());
    }

    /**
     * Finds instances of one name that ran at the same time.
     *
     * @return one overlap for each instance that started while an earlier one was running. If there were several
     *     earlier ones, the overlap names the one that ended last
     */
    public List<Overlap> overlaps() {
        List<Overlap> overlaps = new ArrayList<>();
        for (Map.Entry<String, Map<Long, Life>> entry : lives.entrySet()) {
            Life longest = null;
            for (Life life : byStart(entry.getValue())) {
                if (longest != null && longest.last > life.start) {
                    Duration duration = Duration.ofNanos(Math.min(longest.last, life.last) - life.start);
                    overlaps.add(new Overlap(entry.getKey(), longest.incarnation, life.incarnation, duration));
                }
                longest = longest == null || life.last > longest.last ? life : longest;
            }
        }
        return overlaps;
    }

    /**
     * Finds instances whose incarnation was not higher than those of all earlier instances of the name.
     *
     * @return descriptions for people
     */
    public List<String> regressions() {
        List<String> found = new ArrayList<>(regressions);
        for (Map.Entry<String, Map<Long, Life>> entry : lives.entrySet()) {
            long highest = Long.MIN_VALUE;
            for (Life life : byStart(entry.getValue())) {
                if (life.incarnation < highest) {
                    found.add(entry.getKey() + ": incarnation " + life.incarnation + " started after " + highest);
                }
                highest = Math.max(highest, life.incarnation);
            }
        }
        return found;
    }

    /**
     * Finds names without a running instance. An instance counts as running if it wrote a line after {@code nanos} and
     * was not told to stop.
     *
     * @param nanos the end of the last fault, plus the time that the repair may take
     * @param expected the names that should have a running instance
     * @return the names that have none
     */
    public List<String> lost(long nanos, Collection<String> expected) {
        List<String> lost = new ArrayList<>();
        for (String name : new TreeSet<>(expected)) {
            boolean lives = this.lives.getOrDefault(name, Map.of()).values().stream()
                    .anyMatch(life -> life.last > nanos && !life.stopped);
            if (!lives) {
                lost.add(name);
            }
        }
        return lost;
    }

    /**
     * The changes from one instance to the next, without instances that overlapped.
     *
     * @return the changes, sorted by name and then by time
     */
    public List<Succession> successions() {
        List<Succession> successions = new ArrayList<>();
        for (Map.Entry<String, Map<Long, Life>> entry : lives.entrySet()) {
            @Nullable Life older = null;
            for (Life newer : byStart(entry.getValue())) {
                if (older != null && older.last <= newer.start) {
                    Duration gap = Duration.ofNanos(newer.start - older.last);
                    boolean kept = older.lastCount == newer.firstCount;
                    successions.add(new Succession(
                            entry.getKey(), older.incarnation, newer.incarnation, gap, older.stopped, kept));
                }
                older = newer;
            }
        }
        return successions;
    }

    /**
     * Calculates how long names had no instance, as a percentile.
     *
     * @param successions some of {@link #successions}
     * @param fraction 0.5 for the median, 1 for the longest time
     * @return zero when there are no successions
     */
    public static Duration gap(Collection<Succession> successions, double fraction) {
        List<Duration> sorted =
                successions.stream().map(Succession::gap).sorted().toList();
        int rank = (int) Math.ceil(fraction * sorted.size());
        return sorted.isEmpty() ? Duration.ZERO : sorted.get(Math.max(0, rank - 1));
    }

    private static List<Life> byStart(Map<Long, Life> lives) {
        return lives.values().stream()
                .sorted(Comparator.comparingLong((Life life) -> life.start).thenComparingLong(life -> life.incarnation))
                .toList();
    }
}
