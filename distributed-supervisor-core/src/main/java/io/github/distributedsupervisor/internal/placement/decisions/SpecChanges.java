package io.github.distributedsupervisor.internal.placement.decisions;

import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.RestartBackOff;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.SpecNotes.Origin;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the spec of an existing child with a wanted one, and makes one of both. Arguments are compared as bytes. */
public final class SpecChanges {

    private SpecChanges() {}

    /** One phrase for each setting that differs. */
    public static List<String> differences(StoredSpec current, StoredSpec wanted) {
        List<String> found = new ArrayList<>();
        compare(found, "type", current.type(), wanted.type());
        if (!Arrays.equals(current.arguments(), wanted.arguments())) {
            found.add("it has other args");
        }
        compare(found, "restart", current.restart(), wanted.restart());
        // earlier releases did not note whether the default was chosen
        boolean choiceDiffers =
                current.notes().origin() != Origin.UNKNOWN && current.hasOwnShutdown() != wanted.hasOwnShutdown();
        if (choiceDiffers || !inMillis(current.shutdown()).equals(inMillis(wanted.shutdown()))) {
            compare(found, "shutdown", shutdownOf(current), shutdownOf(wanted));
        }
        compare(found, "intensity", limitOf(current), limitOf(wanted));
        compare(found, "backOff", backOffOf(current), backOffOf(wanted));
        compare(found, "node", comparedPin(current, wanted), wanted.pin());
        compare(found, "passivateAfter", timeOf(current.passivateMillis()), timeOf(wanted.passivateMillis()));
        compare(
                found,
                "expireAfter",
                timeOf(current.notes().expireMillis()),
                timeOf(wanted.notes().expireMillis()));
        compare(found, "answers", new TreeSet<>(current.answers()), new TreeSet<>(wanted.answers()));
        compare(found, "schedules", schedulesOf(current), schedulesOf(wanted));
        return found;
    }

    private static void compare(List<String> found, String setting, @Nullable Object current, @Nullable Object wanted) {
        if (!Objects.equals(current, wanted)) {
            found.add("it has " + setting + " " + Objects.toString(current, "none") + " instead of "
                    + Objects.toString(wanted, "none"));
        }
    }

    /** An operator's move is no difference from a declaration or template. */
    static @Nullable NodePin comparedPin(StoredSpec current, StoredSpec wanted) {
        if (!wanted.notes().origin().isDeployed()) {
            return current.pin();
        }
        if (current.notes().origin().isDeployed()) {
            return current.notes().declaredPin();
        }
        return wanted.pin() == null ? null : current.pin();
    }

    /** Records keep whole milliseconds. */
    private static List<Object> inMillis(Shutdown shutdown) {
        return List.of(shutdown.mode(), shutdown.timeout().toMillis());
    }

    private static String shutdownOf(StoredSpec spec) {
        if (!spec.hasOwnShutdown()) {
            return "by default";
        }
        Shutdown shutdown = spec.shutdown();
        return shutdown.mode() == Shutdown.Mode.TIMEOUT
                ? shutdown.timeout().toMillis() + " ms"
                : shutdown.mode().name();
    }

    private static String limitOf(StoredSpec spec) {
        return spec.hasOwnIntensity() ? intensityOf(spec) : "by default";
    }

    private static String backOffOf(StoredSpec spec) {
        RestartBackOff backOff = spec.notes().backOff();
        return backOff == null ? "by default" : backOff.initial() + " to " + backOff.max();
    }

    private static String intensityOf(StoredSpec spec) {
        return spec.intensity().maxRestarts() + " in "
                + Duration.ofMillis(spec.intensity().within().toMillis());
    }

    private static @Nullable Duration timeOf(long millis) {
        return millis == 0 ? null : Duration.ofMillis(millis);
    }

    private static Map<String, String> schedulesOf(StoredSpec spec) {
        Map<String, String> schedules = new TreeMap<>();
        for (PlannedRun run : spec.runs()) {
            if (!run.isReminder()) {
                schedules.put(run.name(), run.schedule() + " (missed: " + run.missed() + ")");
            }
        }
        return schedules;
    }

    /** Changes with each setting and note, but not with runs and reminders. The same on all nodes. */
    public static long fingerprint(StoredSpec spec) {
        String text = Arrays.asList(
                        spec.type(),
                        UUID.nameUUIDFromBytes(spec.arguments()),
                        spec.restart(),
                        shutdownOf(spec),
                        intensityOf(spec),
                        spec.pin(),
                        spec.passivateMillis(),
                        new TreeSet<>(spec.notes().newerAmong(spec.answers())),
                        schedulesOf(spec),
                        spec.notes().origin(),
                        spec.notes().declaredPin(),
                        spec.notes().suspended())
                .toString();
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
    }

    /** Whether the running instance cannot go on under the wanted spec. */
    public static boolean needsStop(StoredSpec current, StoredSpec wanted) {
        return wanted.notes().suspended()
                || !current.type().equals(wanted.type())
                || !Arrays.equals(current.arguments(), wanted.arguments());
    }

    /**
     * The wanted spec with what the child has acquired: its owner, its reminders, the times of unchanged schedules, a pause, and
     * the node that an operator has chosen.
     */
    public static StoredSpec merge(StoredSpec current, StoredSpec wanted, long now) {
        List<PlannedRun> schedules =
                wanted.runs().stream().filter(run -> !run.isReminder()).toList();
        List<PlannedRun> runs = Stream.concat(
                        RunPlanner.begin(wanted.withRuns(schedules), now).runs().stream()
                                .map(run -> continued(current, run)),
                        current.runs().stream().filter(PlannedRun::isReminder))
                .toList();
        boolean samePin = Objects.equals(comparedPin(current, wanted), wanted.pin());
        return wanted.withRuns(runs)
                .paused(current.paused())
                .pinned(samePin ? current.pin() : wanted.pin())
                .ownedBy(current.notes().owner());
    }

    private static PlannedRun continued(StoredSpec current, PlannedRun fresh) {
        for (PlannedRun run : current.runs()) {
            if (!run.isReminder() && run.name().equals(fresh.name())) {
                long next = run.schedule().equals(fresh.schedule()) ? run.next() : fresh.next();
                return new PlannedRun(
                        fresh.name(),
                        fresh.schedule(),
                        fresh.missed(),
                        next,
                        next == run.next() ? run.last() : run.shownLast());
            }
        }
        return fresh;
    }
}
