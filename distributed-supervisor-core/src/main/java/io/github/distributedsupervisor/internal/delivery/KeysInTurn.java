package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.KeyRows.First;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Reads the events of a listener with a key. A cursor goes round the keys, and each read continues where the last one was
 * full, so the keys take turns. After a hint, it goes round once. The table alone decides which event is the first of its
 * key, so this class needs no memory for a key, and a new instance needs nothing from the last one.
 *
 * <p>That cursor passes retries, because new events must not wait for their smaller share. A second one follows at their pace.
 *
 * <p>While many keys are held back, a hint begins no round. A {@link KeyWatch} then names the keys to look up.
 */
final class KeysInTurn implements EventReads {

    /** Bound the time of a read that meets many keys which are held back. */
    private static final int MOST_PAGES = 4;

    private static final int LARGEST_PAGE = 1_000;
    private static final int MOST_LOOKUPS = 200;
    private static final int MOST_OPEN = 2_000;

    /** The search for events without a key may pass the whole backlog, so it gets only a small part of the time. */
    private static final long ADOPTION_PAUSE = 1_000_000_000;

    private static final long LONGEST_ADOPTION_PAUSE = 60 * ADOPTION_PAUSE;

    private static final int PAUSES_PER_ADOPTION = 50;

    /** That factor doubles with each search that finds nothing. */
    private static final int MOST_PAUSES_PER_ADOPTION = 3_200;

    private final KeyRows rows;
    private final KeyRows.Scope scope;
    private final LongSupplier nanos;
    private final BooleanSupplier allLeaveNotes;
    private final KeyWatch watch;

    /** The keys whose events have had to wait so long that they are read again. They keep their turn. */
    private final Set<Long> owed = new LinkedHashSet<>();

    /** The keys that may have another event now. They are looked up, so that they need not wait for a round. */
    private final Set<Long> open = new LinkedHashSet<>();

    /** The ids of the events with which keys have begun their turns. */
    private final Set<Long> openers = new HashSet<>();

    private final Cursor forUntried = new Cursor();
    private final Cursor forRetries = new Cursor();

    private boolean isFirstRound = true;
    private boolean mayLackKeys;
    private long adoptsAt;
    private int pausesPerAdoption = PAUSES_PER_ADOPTION;

    /** Whether a hint waits for the watch. */
    private boolean isHinted;

    /** Whether the last read has failed, or has met a pause, and so has lost its keys. */
    private boolean hasLostKeys;

    /** How many keys are held back at least, as far as the last pass of the first cursor and the later changes tell. */
    private int heldKeys;

    /** The same so far in its current pass. */
    private int heldInPass;

    private static final class Cursor {
        long at = KeyRows.NONE;

        /** How far it has to go until it has seen all that has changed. */
        long toGo;

        void goRound() {
            toGo = KeyRows.HIGHEST;
        }

        void moveTo(long key) {
            toGo = Math.max(0, toGo - (key - at));
            at = key;
        }

        /** Leaves the rest of its way to a copy. */
        Cursor handOver() {
            Cursor copy = new Cursor();
            copy.takeBack(this);
            toGo = 0;
            return copy;
        }

        void takeBack(Cursor copy) {
            at = copy.at;
            toGo = Math.max(toGo, copy.toGo);
        }
    }

    /** @param allLeaveNotes whether no node runs a release without the {@linkplain KeyRows#changesAfter notes} */
    KeysInTurn(KeyRows rows, KeyRows.Scope scope, LongSupplier nanos, BooleanSupplier allLeaveNotes) {
        this.allLeaveNotes = allLeaveNotes;
        this.watch = new KeyWatch(rows, scope.receiver(), nanos);
        this.rows = rows;
        this.scope = scope;
        this.nanos = nanos;
        this.adoptsAt = nanos.getAsLong();
    }

    @Override
    public void hinted() {
        isHinted = true;
    }

    /** Nothing tells of what the listener does under a former name. */
    private boolean mayWatch() {
        return heldKeys > KeyWatch.MANY_HELD && scope.formerReceivers().isEmpty() && allLeaveNotes.getAsBoolean();
    }

    @Override
    public void returned(Event event) {
        (openers.remove(event.id()) ? owed : open).add(event.key());
    }

    @Override
    public void gone(long id, long key) {
        openers.remove(id);
        open.add(key);
    }

    @Override
    public boolean mayFind(boolean withRetries) {
        return isHinted
                || forUntried.toGo > 0
                || !owed.isEmpty()
                || !open.isEmpty()
                || (withRetries && forRetries.toGo > 0);
    }

    @Override
    public boolean awaitsDeletions() {
        return true;
    }

    @Override
    public Read plan(Need need, long now) {
        if (open.size() > MOST_OPEN) {
            forUntried.goRound();
            open.clear();
        }
        boolean watches = !hasLostKeys && mayWatch();
        if (!watches) {
            watch.reset();
        }
        if (!watches && (isHinted || hasLostKeys)) {
            forUntried.goRound();
            mayLackKeys = true;
        }
        Round round = new Round(need, watches && isHinted, mayLackKeys && now - adoptsAt >= 0);
        isHinted = false;
        hasLostKeys = true; // until it ends
        mayLackKeys = mayLackKeys && !round.adopts;
        owed.clear();
        open.clear();
        return round;
    }

    /** Works on copies, because hints and the ends of attempts go on meanwhile. */
    private final class Round implements Read {
        private final KeyChoice choice;
        private final int size;
        private final boolean watches;
        private final boolean adopts;
        private final Set<Long> first = new LinkedHashSet<>(owed);
        private final Set<Long> last = new LinkedHashSet<>(open);
        private final List<Long> firstSeen = new ArrayList<>();
        private final List<Event> events = new ArrayList<>();
        private final Cursor untried = forUntried.handOver();
        private final Cursor retries = forRetries.handOver();
        private boolean hasWrapped = !isFirstRound;
        private boolean hasAdopted;
        private boolean mayHaveMissedKeyless;
        private int held = heldKeys;
        private int heldSoFar = heldInPass;
        private long nextAdoption = adoptsAt;
        private List<KeyChoice.Pick> picks = List.of();

        Round(Need need, boolean watches, boolean adopts) {
            this.watches = watches;
            this.choice = new KeyChoice(scope, need);
            this.size = need.size();
            this.adopts = adopts;
        }

        @Override
        public void run() {
            if (watches) {
                takeChanges();
            }
            if (adopts) {
                adopt();
            }
            boolean isWholeRound = untried.toGo == KeyRows.HIGHEST;
            lookUp(first);
            walk(untried, false);
            if (choice.isFull() && untried.toGo > 0) {
                untried.goRound();
                last.clear();
            } else if (isWholeRound && untried.toGo == 0) {
                last.clear();
            }
            noteLeftRetries();
            walk(retries, true);
            lookUp(last);
            if (untried.toGo > 0 && !choice.isFull()) {
                // many keys are held back or failing, and a new event should not wait until the cursor has passed them
                lookUp(new LinkedHashSet<>(rows.newest(scope.receiver(), MOST_LOOKUPS)));
            }
            noteLeftRetries();
            picks = choice.picks(last);
            fetch();
        }

        private void takeChanges() {
            List<KeyRows.Change> changed = watch.look(held);
            if (changed == null) {
                untried.goRound();
                mayHaveMissedKeyless = true;
            } else {
                changed.forEach(change -> last.add(change.key()));
                // notes end when few events have failed, so the watch must end before that
                held -= (int) changed.stream().filter(KeyRows.Change::isNote).count();
            }
        }

        private void noteLeftRetries() {
            if (choice.hasLeftRetries()) {
                retries.goRound();
            }
        }

        private void adopt() {
            long began = nanos.getAsLong();
            hasAdopted = rows.adopt(scope.receiver());
            long now = nanos.getAsLong();
            long pause = Math.min(LONGEST_ADOPTION_PAUSE, pausesPerAdoption * (now - began));
            nextAdoption = hasAdopted ? now : now + Math.max(ADOPTION_PAUSE, pause);
            if (hasAdopted) {
                untried.goRound();
            }
        }

        /** Removes the keys that it has offered. */
        private void lookUp(Set<Long> keys) {
            keys.removeIf(choice::wasOffered);
            if (keys.isEmpty() || choice.isFull()) {
                return;
            }
            List<Long> some = keys.stream().limit(MOST_LOOKUPS).toList();
            Map<Long, List<First>> found = byKey(rows.of(scope, some));
            for (int i = 0; i < some.size() && !choice.isFull(); i++) {
                choice.offer(some.get(i), found.getOrDefault(some.get(i), List.of()), true);
                keys.remove(some.get(i));
            }
        }

        private boolean needsMore(boolean ofRetries) {
            return ofRetries ? choice.needsRetries() : !choice.isFull();
        }

        private void walk(Cursor cursor, boolean ofRetries) {
            int keys = size + 8;
            for (int pages = 0; pages < MOST_PAGES && cursor.toGo > 0 && needsMore(ofRetries); pages++) {
                KeyRows.Page page = rows.after(scope, cursor.at, keys);
                for (Map.Entry<Long, List<First>> key : byKey(page.rows()).entrySet()) {
                    if (!needsMore(ofRetries)) {
                        return;
                    }
                    if (!hasWrapped) {
                        key.getValue().stream()
                                .filter(row -> !(scope.isOrdered() && row.follows()))
                                .forEach(row -> firstSeen.add(row.id()));
                    }
                    if (!ofRetries && scope.isOrdered() && key.getValue().get(0).follows()) {
                        heldSoFar++;
                    }
                    choice.offer(key.getKey(), key.getValue(), ofRetries);
                    cursor.moveTo(key.getKey());
                }
                cursor.moveTo(page.last());
                if (cursor.at == KeyRows.HIGHEST) {
                    cursor.at = KeyRows.NONE;
                    if (!ofRetries) {
                        hasWrapped = true;
                        held = heldSoFar;
                        heldSoFar = 0;
                    }
                }
                keys = Math.max(keys, Math.min(LARGEST_PAGE, 4 * keys));
            }
        }

        private void fetch() {
            if (picks.isEmpty()) {
                return;
            }
            List<Long> ids = picks.stream().map(KeyChoice.Pick::id).toList();
            Map<Long, StoredMessage> due = rows.withIds(scope.receiver(), ids).stream()
                    .collect(Collectors.toMap(StoredMessage::id, row -> row));
            for (KeyChoice.Pick pick : picks) {
                StoredMessage row = due.get(pick.id());
                if (row != null) {
                    events.add(new Event(row, pick.key(), pick.isRetry()));
                } else {
                    last.add(pick.key());
                }
            }
        }

        @Override
        public Found end(long duration) {
            adoptsAt = nextAdoption;
            if (events.isEmpty() && !picks.isEmpty()) {
                return new Found(List.of(), List.of(), duration); // it is paused, and a sweep hints again
            }
            hasLostKeys = false;
            heldKeys = held;
            heldInPass = heldSoFar;
            mayLackKeys |= hasAdopted || mayHaveMissedKeyless;
            if (adopts) {
                pausesPerAdoption =
                        hasAdopted ? PAUSES_PER_ADOPTION : Math.min(MOST_PAUSES_PER_ADOPTION, 2 * pausesPerAdoption);
            }
            isFirstRound = !hasWrapped;
            forUntried.takeBack(untried);
            forRetries.takeBack(retries);
            if (hasAdopted) {
                forUntried.goRound();
            }
            putInFront(owed, first);
            putInFront(open, last);
            Set<Long> found = events.stream().map(Event::id).collect(Collectors.toSet());
            picks.stream()
                    .filter(pick -> pick.opensTurn() && found.contains(pick.id()))
                    .forEach(pick -> openers.add(pick.id()));
            boolean goesOn = untried.toGo > 0 || (retries.toGo > 0 && choice.needsRetries());
            return new Found(events, firstSeen, events.isEmpty() && goesOn ? duration : 0);
        }
    }

    private static Map<Long, List<First>> byKey(List<First> rows) {
        return rows.stream().collect(Collectors.groupingBy(First::key, TreeMap::new, Collectors.toList()));
    }

    private static void putInFront(Set<Long> keys, Set<Long> earlier) {
        earlier.addAll(keys);
        keys.clear();
        keys.addAll(earlier);
    }
}
