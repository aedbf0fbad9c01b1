package io.github.distributedsupervisor.internal.presence;

import io.github.distributedsupervisor.PresenceChange.Reason;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Decides what one watcher is told next. It has at most the names that the watcher knows, and those that exist. */
final class WatchQueue {

    /** Stands for what the watcher has known before this watch. */
    private static final Claim UNSEEN = new Claim(0, new Claim.Source("", "", ""), "", null);

    /**
     * One change.
     *
     * @param claim what has come or gone; null if the watcher has never seen it
     * @param reason null when it has come
     */
    record Event(
            String name, @Nullable Claim claim, @Nullable Reason reason) {}

    private final NameTable table;
    private final Selection selection;
    private final Map<String, Claim> told = new HashMap<>();

    /** The names that may differ from what was told, with the last reason for an end. */
    private final Map<String, Reason> changed = new LinkedHashMap<>();

    /**
     * Begins with all that exists.
     *
     * @param known the names that the watcher takes to be present
     * @param ifNone a name that is reported as gone if nothing exists; or null
     */
    WatchQueue(NameTable table, Selection selection, Collection<String> known, @Nullable String ifNone) {
        this.table = table;
        this.selection = selection;
        selection.namesIn(table, "").forEach(name -> changed.put(selection.shown(name), Reason.UNKNOWN));
        for (String name : ifNone != null && changed.isEmpty() ? List.of(ifNone) : known) {
            if (selection.covers(name)) {
                told.put(name, UNSEEN);
                changed.put(name, Reason.UNKNOWN);
            }
        }
    }

    /** Notes that a stored name, which the selection covers, has another winner. */
    void changed(String stored, @Nullable Reason reason) {
        String name = selection.shown(stored);
        if (!told.containsKey(name) && selection.find(table, name) == null) {
            changed.remove(name);
        } else if (reason == null) {
            changed.putIfAbsent(name, Reason.UNKNOWN);
        } else {
            changed.put(name, reason);
        }
    }

    /** Null when the watcher knows the truth. */
    @Nullable
    Event next() {
        Event event = null;
        while (event == null && !changed.isEmpty()) {
            Map.Entry<String, Reason> first = changed.entrySet().iterator().next();
            event = compare(first.getKey(), first.getValue());
        }
        return event;
    }

    private @Nullable Event compare(String name, Reason reason) {
        Claim now = selection.find(table, name);
        Claim before = told.remove(name);
        Claim seen = UNSEEN.equals(before) ? null : before;
        if (before != null && (now == null || (seen != null && !seen.isSameAs(now)))) {
            if (now == null) { // otherwise its successor is next
                changed.remove(name);
            }
            return new Event(name, seen, reason);
        }
        changed.remove(name);
        if (now == null) {
            return null;
        }
        told.put(name, now);
        return now.isSameAs(seen) ? null : new Event(name, now, null);
    }

    /** How many entries it keeps. */
    int size() {
        return told.size() + changed.size();
    }
}
