package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.KeyRows.First;
import io.github.distributedsupervisor.internal.bridge.KeyVariants;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Chooses the events of one read among the first ones of the keys that it is offered. It has no clock and no table. */
final class KeyChoice {

    /** @param opensTurn whether it is the first that this read has for its key */
    record Pick(long key, long id, boolean isRetry, boolean opensTurn) {}

    private final EventReads.Need need;
    private final boolean ordered;
    private final int perKey;
    private final Map<Long, Integer> busy = new HashMap<>();
    private final Set<Long> offered = new HashSet<>();

    /** For each key that gets a turn, the events that may begin. */
    private final List<List<Pick>> turns = new ArrayList<>();

    private int untriedTurns;
    private int retryTurns;
    private boolean hasLeftRetries;

    KeyChoice(KeyRows.Scope scope, EventReads.Need need) {
        this.need = need;
        this.ordered = scope.isOrdered();
        this.perKey = Math.max(1, Math.min(scope.perKey(), need.places() - 1));
        need.known().values().forEach(key -> busy.merge(key, 1, Integer::sum));
    }

    /** Whether it has a key for each event that is needed. */
    boolean isFull() {
        return untriedTurns >= need.size();
    }

    /** Whether it would take another retry. */
    boolean needsRetries() {
        return need.withRetries() && retryTurns < need.size();
    }

    boolean wasOffered(long key) {
        return offered.contains(key);
    }

    /**
     * Gives a key its turn, if one of these events may begin. They come by their ids. A key may be offered again if it has had
     * no turn only because its kind of event was not wanted.
     */
    void offer(long key, List<First> first, boolean withRetries) {
        if (wasOffered(key)) {
            return;
        }
        boolean takesRetries = withRetries && needsRetries();
        boolean hasLeft = false;
        List<Pick> turn = new ArrayList<>(1);
        for (First row : first) {
            if (!need.known().containsKey(row.id()) && !(ordered && row.follows()) && hasRoom(row, first, turn)) {
                // the next event of a failing key will probably fail too
                boolean isRetry = row.hasFailed() || row.follows();
                if (isRetry ? takesRetries : !isFull()) {
                    turn.add(new Pick(key, row.id(), isRetry, turn.isEmpty()));
                } else {
                    hasLeft = true;
                    hasLeftRetries |= isRetry;
                }
            }
        }
        if (!turn.isEmpty() || !hasLeft) {
            offered.add(key);
        }
        if (!turn.isEmpty()) {
            turns.add(turn);
            retryTurns += turn.get(0).isRetry() ? 1 : 0;
            untriedTurns += turn.get(0).isRetry() ? 0 : 1;
        }
    }

    /** What runs or is chosen under a hash counts against each key with that hash, unless it is known to be of another. */
    private boolean hasRoom(First row, List<First> first, List<Pick> turn) {
        long taken = (long) busy.getOrDefault(row.key(), 0) + turn.size();
        if (row.variant() != KeyVariants.ANY) {
            Set<Long> chosen = turn.stream().map(Pick::id).collect(Collectors.toSet());
            taken -= first.stream()
                    .filter(other -> !KeyVariants.mayBeEqual(row.variant(), other.variant()))
                    .filter(other -> need.known().containsKey(other.id()) || chosen.contains(other.id()))
                    .count();
        }
        return taken < perKey;
    }

    /** Whether it has left out a retry since the last call. */
    boolean hasLeftRetries() {
        boolean has = hasLeftRetries;
        hasLeftRetries = false;
        return has;
    }

    /**
     * Returns one event of each key, and then further ones in rounds while more are needed.
     *
     * @param leftOver gets the keys that have more
     */
    List<Pick> picks(Set<Long> leftOver) {
        List<Pick> picks = new ArrayList<>();
        int untried = untriedTurns;
        int retries = retryTurns;
        List<List<Pick>> going = new ArrayList<>(turns);
        for (int round = 0; !going.isEmpty(); round++) {
            List<List<Pick>> longer = new ArrayList<>();
            for (List<Pick> turn : going) {
                Pick pick = turn.get(round);
                if (round > 0 && (pick.isRetry() ? retries++ : untried++) >= need.size()) {
                    leftOver.add(pick.key());
                } else {
                    picks.add(pick);
                    if (turn.size() > round + 1) {
                        longer.add(turn);
                    }
                }
            }
            going = longer;
        }
        return picks;
    }
}
