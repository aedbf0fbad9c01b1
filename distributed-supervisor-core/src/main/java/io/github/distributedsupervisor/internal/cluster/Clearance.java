package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.internal.support.Time;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Remembers whether a member was lost since the nodes agreed that no further one runs children. Not thread-safe. */
public final class Clearance {

    private final Time time;
    /** The members that this node has seen since that agreement. */
    private final Set<String> seen = new HashSet<>();
    /** When the nodes agreed that a lost member runs no children. */
    private final Map<String, Long> agreedLosses = new HashMap<>();

    private @Nullable Long grantedTerm;

    Clearance(Time time) {
        this.time = time;
    }

    void sees(Set<String> members, long forgetBeforeMillis) {
        seen.addAll(members);
        agreedLosses.values().removeIf(at -> at < forgetBeforeMillis);
    }

    public void sees(String member) {
        seen.add(member);
    }

    void grant(long term, Set<String> members) {
        grantedTerm = term;
        seen.removeAll(members);
        seen.forEach(member -> agreedLosses.put(member, time.millis()));
        seen.clear();
        seen.addAll(members);
    }

    boolean holds(long term, Set<String> members) {
        seen.addAll(members);
        return grantedTerm != null && grantedTerm == term && members.containsAll(seen);
    }

    Set<String> members() {
        return Set.copyOf(seen);
    }

    Set<String> lostSince(long sinceMillis, Set<String> members) {
        Set<String> lost = new HashSet<>(seen);
        agreedLosses.forEach((member, at) -> {
            if (at > sinceMillis) {
                lost.add(member);
            }
        });
        lost.removeAll(members);
        return lost;
    }

    void reset() {
        grantedTerm = null;
        seen.clear();
    }
}
