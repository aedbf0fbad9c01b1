package io.github.distributedsupervisor.internal.transactions;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Shares a number of places among groups of work, such as the messages of each type. Each group has a limit. A free place goes to the
 * group that holds the fewest, and equal groups take turns. A group that holds none may use a reserve, so slow work of others
 * never keeps it out. It has no clock and no threads.
 */
public final class AdmissionRule<T> {

    /**
     * The numbers of places.
     *
     * @param shared how many places all groups may hold together
     * @param ofGroup how many one group may hold
     * @param reserve how many more than the shared ones may be held when a group has got its first
     * @param urgent the group for which the last place is kept. It may use the reserve until it holds more than half as
     *     many places as are shared, so that one slow piece of its work does not stop the others
     */
    public record Limits(
            int shared,
            ToIntFunction<String> ofGroup,
            ToIntFunction<String> reserve,
            @Nullable String urgent) {

        public Limits(int shared, ToIntFunction<String> ofGroup, ToIntFunction<String> reserve) {
            this(shared, ofGroup, reserve, null);
        }
    }

    private final Limits limits;
    private final Comparator<T> seniority;

    /** The group that was admitted last comes last. */
    private final Map<String, Group> groups = new LinkedHashMap<>();

    private int held;

    private final class Group {
        final String name;
        final int limit;
        final Set<T> waiting = new TreeSet<>(seniority);
        final Set<T> admitted = new HashSet<>();

        Group(String name) {
            this.name = name;
            this.limit = limits.ofGroup().applyAsInt(name);
        }

        boolean hasRoom() {
            return admitted.size() < limit && held - usableReserve() < limits.shared();
        }

        private int usableReserve() {
            int reserve = limits.reserve().applyAsInt(name);
            if (name.equals(limits.urgent())) {
                return admitted.size() <= limits.shared() / 2 ? reserve : 0;
            }
            return admitted.isEmpty() ? Math.max(0, reserve - keptForUrgent()) : 0;
        }

        T admitNext() {
            T next = waiting.iterator().next();
            waiting.remove(next);
            admitted.add(next);
            held++;
            groups.remove(name);
            groups.put(name, this);
            return next;
        }
    }

    /** Within a group, admits the waiting work in the given order. */
    public AdmissionRule(Limits limits, Comparator<T> seniority) {
        this.seniority = seniority;
        this.limits = limits;
    }

    /** Returns whether the work has got a place. Otherwise it waits. */
    public boolean add(String name, T work) {
        Group group = groups.computeIfAbsent(name, Group::new);
        group.waiting.add(work);
        return group.hasRoom() && group.admitNext().equals(work);
    }

    /** Ends the wait of some work, or frees its place. Returns the work that is admitted in its stead. */
    public List<T> remove(String name, T work) {
        Group group = groups.get(name);
        if (group == null) {
            return List.of();
        }
        group.waiting.remove(work);
        held -= group.admitted.remove(work) ? 1 : 0;
        if (group.waiting.isEmpty() && group.admitted.isEmpty()) {
            groups.remove(name);
        }
        List<T> admitted = new ArrayList<>(1);
        for (Group next = nextGroup(); next != null; next = nextGroup()) {
            admitted.add(next.admitNext());
        }
        return admitted;
    }

    private int keptForUrgent() {
        if (limits.urgent() == null) {
            return 0;
        }
        Group urgent = groups.get(limits.urgent());
        return urgent == null || urgent.admitted.isEmpty() ? 1 : 0;
    }

    private @Nullable Group nextGroup() {
        Group next = null;
        for (Group each : groups.values()) {
            if (!each.waiting.isEmpty()
                    && each.hasRoom()
                    && (next == null || each.admitted.size() < next.admitted.size())) {
                next = each;
            }
        }
        return next;
    }

    boolean isNext(String name, T work) {
        Group group = groups.get(name);
        return group != null && group.waiting.stream().limit(1).anyMatch(work::equals);
    }

    public int waiting(String name) {
        Group group = groups.get(name);
        return group == null ? 0 : group.waiting.size();
    }

    int waiting() {
        return groups.values().stream().mapToInt(group -> group.waiting.size()).sum();
    }

    public boolean hasRoom(String name) {
        return Objects.requireNonNullElseGet(groups.get(name), () -> new Group(name))
                .hasRoom();
    }
}
