package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.test.internal.witness.CompleteLines;
import io.github.distributedsupervisor.test.internal.witness.WitnessLog;
import io.github.distributedsupervisor.test.internal.witness.WitnessLog.Event;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The counts with which the instances of {@link CounterChild} started, were stored and stopped, read from their logs. */
final class StateHistory {

    /** The instances of each name, by their incarnations. */
    private final Map<String, TreeMap<Long, Life>> lives = new TreeMap<>();

    private final List<Long> storedAt = new ArrayList<>();

    private static final class Life {
        private @Nullable Long startedWith;
        private long stored;
        private @Nullable Long stoppedWith;
        private long stoppedAt;
        private boolean moved;
    }

    /** Reads the files of the processes whose ids match the glob. */
    static StateHistory read(Path directory, String ids) throws IOException {
        StateHistory history = new StateHistory();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, ids + WitnessLog.SUFFIX)) {
            for (Path file : files) {
                CompleteLines.read(file, history::add);
            }
        }
        return history;
    }

    void add(String line) {
        List<String> words = List.of(line.split(" "));
        long nanos = Long.parseLong(words.get(0));
        long count = Long.parseLong(words.get(4));
        Life life = lives.computeIfAbsent(words.get(1), name -> new TreeMap<>())
                .computeIfAbsent(Long.valueOf(words.get(2)), incarnation -> new Life());
        Event event = Event.valueOf(words.get(3).toUpperCase(Locale.ROOT));
        if (event == Event.START) {
            life.startedWith = count;
        } else if (event == Event.STOP) {
            life.stoppedWith = count;
            life.stoppedAt = nanos;
            life.moved = words.contains(StopReason.HANDOFF.name());
        } else if (words.contains(CounterChild.STORED)) {
            life.stored = Math.max(life.stored, count);
            storedAt.add(nanos);
        }
    }

    /** The instances that started with less than the database had confirmed to an earlier one, at any time. */
    List<String> lostCheckpoints() {
        List<String> lost = new ArrayList<>();
        lives.forEach((name, sameName) -> {
            long stored = 0;
            for (Map.Entry<Long, Life> each : sameName.entrySet()) {
                Long count = each.getValue().startedWith;
                if (count != null && count < stored) {
                    lost.add(name + ": incarnation " + each.getKey() + " started with " + count + ", but " + stored
                            + " was stored");
                }
                stored = Math.max(stored, each.getValue().stored);
            }
        });
        return lost;
    }

    /** The instances that did not start with the count with which the one before them had stopped. */
    List<String> statesNotKept() {
        List<String> found = new ArrayList<>();
        lives.forEach((name, sameName) -> sameName.forEach((incarnation, life) -> {
            Map.Entry<Long, Life> before = sameName.lowerEntry(incarnation);
            Long last = before == null ? null : before.getValue().stoppedWith;
            if (last != null && life.startedWith != null && !last.equals(life.startedWith)) {
                found.add(name + ": incarnation " + incarnation + " started with " + life.startedWith + " instead of "
                        + last);
            }
        }));
        return found;
    }

    /** How many checkpoints the database has confirmed after this time. */
    long storedAfter(long nanos) {
        return storedAt.stream().filter(time -> time > nanos).count();
    }

    /** The names of which an instance stopped after this time, for another reason than a move. */
    List<String> stoppedAfter(long nanos) {
        return lives.entrySet().stream()
                .filter(each -> each.getValue().values().stream()
                        .anyMatch(life -> life.stoppedWith != null && life.stoppedAt > nanos && !life.moved))
                .map(Map.Entry::getKey)
                .toList();
    }
}
