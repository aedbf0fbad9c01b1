package io.github.distributedsupervisor.internal.turn.state;

import io.github.distributedsupervisor.internal.records.Recurrence;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.instance.OwnerLink;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The reminders as one instance sees them: those that its host is to save, and its own changes that no commit has taken
 * yet. Changed on the child's thread only; any thread may read.
 */
public final class Reminders {

    private final OwnerLink link;
    private Map<String, @Nullable Long> changed = Map.of();

    /** The reminder that runs now, or whose end no commit has taken yet; null when there is none. */
    private @Nullable String running;

    /** When it is due in epoch millis, as far as the child can see; null when it is cancelled or done. */
    private @Nullable Long runningDue;

    /** When the child has set it again; null when it has not. */
    private @Nullable Long again;

    private ChildChange.@Nullable EndOfRun endOfRun;
    private int changes;

    /** The host's reminders with the changes applied, so that a turn copies them only once. Null when it is outdated. */
    private @Nullable View view;

    private record View(Map<String, Long> ofHost, Map<String, Long> seen) {}

    /** Those among the {@link #seen} reminders, and the map in which they were found. */
    private Map<String, Recurrence> recurrences = Map.of();

    private @Nullable Map<String, Long> searched;

    public Reminders(OwnerLink link) {
        this.link = link;
    }

    /** When they are due, by name, in epoch millis. */
    public synchronized Map<String, Long> all() {
        Map<String, Long> all = new HashMap<>(seen());
        all.keySet().removeIf(Recurrence::isEntry);
        return all;
    }

    /** Null unless the reminder recurs. */
    @SuppressWarnings("ReferenceEquality") // a turn that sets many reminders searches them only once
    public synchronized @Nullable Recurrence recurrenceOf(String name) {
        Map<String, Long> seen = seen();
        if (seen != searched) {
            Map<String, Recurrence> found = Recurrence.among(seen.keySet().stream());
            recurrences = found.isEmpty() ? Map.of() : found;
            searched = seen;
        }
        return recurrences.get(name);
    }

    /** The same without the changes that no commit has taken. */
    public @Nullable Recurrence savedRecurrenceOf(String name) {
        return Recurrence.among(link.reminders().keySet().stream()).get(name);
    }

    /** In epoch millis; null when there is no such reminder. */
    public synchronized @Nullable Long dueOf(String name) {
        return seen().get(name);
    }

    public synchronized int count() {
        return seen().size();
    }

    @SuppressWarnings("ReferenceEquality") // the host returns the same map while nothing changes
    private Map<String, Long> seen() {
        Map<String, Long> ofHost = link.reminders();
        if (running == null && changed.isEmpty()) {
            return ofHost;
        }
        if (view == null || view.ofHost() != ofHost) {
            view = new View(ofHost, new HashMap<>(ofHost));
            if (running != null) {
                show(running, runningDue);
            }
            changed.forEach(this::show);
        }
        return view.seen();
    }

    private void show(String name, @Nullable Long due) {
        if (view != null) {
            view.seen().compute(name, (same, before) -> due);
        }
    }

    /**
     * Sets a reminder, or cancels it when {@code due} is null. A change of the one that runs now is always saved with the
     * end of the run, because a run that crashes is repeated.
     *
     * @param withTurn whether the change may wait for the commit of its turn
     * @return what must be saved at once
     */
    public synchronized ChildChange plan(String name, @Nullable Long due, boolean withTurn) {
        changes++;
        searched = Recurrence.isEntry(name) ? null : searched;
        if (name.equals(running) && endOfRun == null) {
            runningDue = due;
            again = due;
        } else if (withTurn) {
            changed = changed.isEmpty() ? new LinkedHashMap<>() : changed;
            changed.put(name, due);
        } else {
            return ChildChange.ofRuns(Collections.singletonMap(name, due), null);
        }
        show(name, due);
        return ChildChange.NONE;
    }

    /** Grows whenever the child sets or cancels a reminder. */
    synchronized int changes() {
        return changes;
    }

    public synchronized boolean hasChanged(String name) {
        return changed.containsKey(name);
    }

    /** On the child's thread, for each turn. */
    public boolean anyUncommitted() {
        return endOfRun != null || !changed.isEmpty();
    }

    public synchronized void runBegins(RunningChild.DueRun run) {
        running = run.isReminder() ? run.name() : null;
        runningDue = run.scheduledFor();
        again = null;
        view = null;
    }

    /** When the child has set the running reminder again; null when it has not. */
    public synchronized @Nullable Long again() {
        return again;
    }

    /**
     * Notes that the turn of a run is over.
     *
     * @param end null when the run stays planned
     */
    public synchronized void runEnded(ChildChange.@Nullable EndOfRun end) {
        endOfRun = end;
        running = end == null ? null : running;
        runningDue = again;
        view = null;
    }

    /** Whether a turn has set or cancelled another reminder than the one that runs. */
    public boolean anyPlanned() {
        return !changed.isEmpty();
    }

    /** Like {@link #take}, for a turn that was rolled back. Its run has ended all the same. */
    public ChildChange takeEndOfRun() {
        return ChildChange.ofRuns(Map.of(), take().endOfRun());
    }

    /** Hands the changes over to a commit. */
    public ChildChange take() {
        if (!anyUncommitted()) {
            return ChildChange.NONE;
        }
        synchronized (this) {
            ChildChange change = ChildChange.ofRuns(changed, endOfRun);
            changed = Map.of();
            running = endOfRun == null ? running : null;
            searched = null;
            endOfRun = null;
            view = null;
            return change;
        }
    }
}
