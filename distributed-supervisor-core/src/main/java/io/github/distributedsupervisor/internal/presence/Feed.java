package io.github.distributedsupervisor.internal.presence;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** Decides what this node sends to one other node next. It knows no clock, thread or network. */
final class Feed {

    /** A new session is cheaper than keeping more ended claims for a node that does not answer. */
    static final int MOST_ENDS = 100_000;

    private final NavigableMap<String, Claim> own;
    private final int mostBytes;

    /** The names that have changed since they were sent, with the end of their last claim. */
    private Map<String, Notice.@Nullable End> changed = new LinkedHashMap<>();

    /** The name up to which all claims were listed; null when the list is finished. */
    private @Nullable String listed = "";

    private @Nullable Update open;
    private long session;
    private long sequence;
    private boolean withWorkers;
    private boolean due = true;

    /** @param own the claims of this node, which the caller changes */
    Feed(NavigableMap<String, Claim> own, long session, int mostBytes) {
        this.own = own;
        this.session = session;
        this.mostBytes = mostBytes;
    }

    /** Begins a session, in which all claims are sent again. */
    void restart(long greaterThan) {
        session = Math.max(session, greaterThan) + 1;
        sequence = 0;
        changed = new LinkedHashMap<>();
        listed = "";
        open = null;
        due = true;
    }

    void includeWorkers() {
        if (!withWorkers) {
            withWorkers = true;
            listed = "";
            due = true;
        }
    }

    /** Notes that a claim has begun, or has ended. */
    void changed(String name, Claim claim, Notice.@Nullable End end) {
        if (sequence == 0 || !isWanted(claim)) {
            return; // the list that follows the first update has all claims
        }
        Notice.End earlier = changed.get(name);
        changed.put(name, end == null ? earlier : end.after(earlier));
        due = true;
        if (changed.size() > own.size() + MOST_ENDS) {
            restart(0);
        }
    }

    private boolean isWanted(@Nullable Claim claim) {
        return claim != null && (withWorkers || claim.isRegistration());
    }

    /** Makes a complete update follow, even if nothing has changed. */
    void ask() {
        due = true;
    }

    /** The update that has no answer yet. */
    @Nullable
    Update open() {
        return open;
    }

    /** Whether all was sent and answered. */
    boolean isIdle() {
        return open == null && !due;
    }

    /** The update to send now; null while one is open, or there is no need. The first of a session is empty, because the node may not listen. */
    @Nullable
    Update next(Update.Header header) {
        if (open != null || !due) {
            return null;
        }
        List<Notice> notices = new ArrayList<>();
        boolean complete = sequence > 0 && list(notices, takeChanges(notices));
        due = !complete;
        open = new Update(session, sequence, header, complete, notices);
        return open;
    }

    /** Returns how many bytes are left. */
    private int takeChanges(List<Notice> notices) {
        int room = mostBytes;
        Iterator<Map.Entry<String, Notice.@Nullable End>> all =
                changed.entrySet().iterator();
        while (room > 0 && all.hasNext()) {
            Map.Entry<String, Notice.@Nullable End> change = all.next();
            Claim claim = own.get(change.getKey());
            Notice notice = Notice.of(change.getKey(), isWanted(claim) ? claim : null, change.getValue());
            all.remove();
            notices.add(notice);
            room -= notice.bytes();
        }
        return room;
    }

    /** Goes on with the list of all claims. Returns whether nothing is left to send. */
    private boolean list(List<Notice> notices, int bytes) {
        int room = bytes;
        while (room > 0 && listed != null) {
            Map.Entry<String, Claim> next = own.higherEntry(listed);
            listed = next == null ? null : next.getKey();
            if (next != null && isWanted(next.getValue())) {
                Notice notice = Notice.of(next.getKey(), next.getValue(), null);
                notices.add(notice);
                room -= notice.bytes();
            }
        }
        return listed == null && changed.isEmpty();
    }

    /** The other node has taken the open update. */
    void taken() {
        open = null;
        sequence++;
    }
}
