package io.github.distributedsupervisor.internal.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.KeyRows.First;
import io.github.distributedsupervisor.internal.bridge.KeyRows.Page;
import io.github.distributedsupervisor.internal.bridge.KeyRows.Scope;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.delivery.EventReads.Event;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeysInTurnTest {

    private final Table table = new Table();
    private final Map<Long, Long> known = new HashMap<>();
    private long now;
    private boolean allLeaveNotes = true;
    private KeysInTurn reads = readsWith(1);

    /** Counts the keys that it gives out. */
    private static final class Table implements KeyRows {

        @Override
        public List<Keyed> withPlainKeys(String receiver, int limit) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void replaceKeys(Map<Long, Long> keys) {
            throw new UnsupportedOperationException();
        }

        final NavigableMap<Long, NavigableSet<Long>> due = new TreeMap<>();
        final Set<Long> held = new HashSet<>();
        final Set<Long> failed = new HashSet<>();
        final NavigableMap<Long, Long> keysById = new TreeMap<>();
        final List<Change> notes = new ArrayList<>();
        long lastId;
        long keysRead;

        long add(long key) {
            due.computeIfAbsent(key, any -> new TreeSet<>()).add(++lastId);
            keysById.put(lastId, key);
            return lastId;
        }

        @Override
        public Page after(Scope scope, long key, int keys) {
            List<Long> next =
                    due.tailMap(key, false).keySet().stream().limit(keys).toList();
            return new Page(of(scope, next), next.size() == keys ? next.get(keys - 1) : HIGHEST);
        }

        @Override
        public List<First> of(Scope scope, List<Long> keys) {
            keysRead += keys.size();
            return keys.stream()
                    .flatMap(key -> due.getOrDefault(key, new TreeSet<>()).stream()
                            .limit(scope.perKey())
                            .map(id -> new First(key, id, failed.contains(id), held.contains(key))))
                    .toList();
        }

        @Override
        public List<Change> changesAfter(String receiver, long id, int limit) {
            return Stream.concat(
                            keysById.tailMap(id, false).entrySet().stream()
                                    .map(row -> new Change(row.getKey(), row.getValue(), false)),
                            notes.stream().filter(note -> note.id() > id))
                    .sorted(Comparator.comparingLong(Change::id).reversed())
                    .limit(limit)
                    .toList();
        }

        @Override
        public List<Long> newest(String receiver, int limit) {
            return keysById.descendingMap().values().stream().limit(limit).toList();
        }

        @Override
        public List<StoredMessage> withIds(String receiver, List<Long> ids) {
            return ids.stream()
                    .map(id -> new StoredMessage(id, receiver, 0, new byte[0], null))
                    .toList();
        }

        @Override
        public boolean adopt(String receiver) {
            return false;
        }

        @Override
        public List<Failed> failed(String receiver, long key, long after, int limit) {
            throw new UnsupportedOperationException("only operators ask");
        }

        @Override
        public int behind(String receiver, long id, int limit) {
            throw new UnsupportedOperationException("only operators ask");
        }
    }

    private KeysInTurn readsWith(int perKey) {
        KeysInTurn created =
                new KeysInTurn(table, new Scope("hook:events", List.of(), perKey), () -> now, () -> allLeaveNotes);
        created.hinted();
        return created;
    }

    private EventReads.Read plan(int size, boolean withRetries) {
        return reads.plan(new EventReads.Need(Map.copyOf(known), size, withRetries, 8), now);
    }

    private List<Event> end(EventReads.Read read) {
        List<Event> events = read.end(1).events();
        events.forEach(event -> known.put(event.id(), event.key()));
        return events;
    }

    private List<Event> read(int size, boolean withRetries) {
        EventReads.Read read = plan(size, withRetries);
        read.run();
        return end(read);
    }

    private void finish(Event event) {
        table.due.computeIfPresent(event.key(), (key, ids) -> ids.remove(event.id()) && ids.isEmpty() ? null : ids);
        table.keysById.remove(event.id());
        known.remove(event.id());
        reads.gone(event.id(), event.key());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void aSingleEventPassesTheBacklogOfAnotherKey(int perKey) {
        reads = readsWith(perKey);
        IntStream.range(0, 300).forEach(i -> table.add(50));
        read(1, true).forEach(this::finish);
        long single = table.add(20);
        reads.hinted();

        assertThat(read(1, true)).extracting(Event::id).containsExactly(single);
    }

    @Test
    void anEventThatCommitsLateWaitsForTheRunningOneOfItsKey() {
        table.lastId = 10;
        table.add(5);
        Event running = read(4, true).get(0);
        table.lastId = 0;
        long late = table.add(5);
        reads.hinted();

        assertThat(read(4, true)).isEmpty();
        finish(running);
        assertThat(read(4, true)).extracting(Event::id).containsExactly(late);
    }

    @Test
    void aKeyLeavesOnePlaceToTheOthers() {
        reads = readsWith(20);
        IntStream.range(0, 30).forEach(i -> table.add(5));

        assertThat(read(30, true)).hasSize(7);
    }

    @Test
    void aKeyWhoseEventHasExpiredKeepsItsTurn() {
        LongStream.rangeClosed(1, 50).forEach(table::add);
        Event expired = read(1, true).get(0);
        known.clear();
        reads.returned(expired);

        assertThat(read(1, true)).extracting(Event::id).containsExactly(expired.id());
    }

    @Test
    void aBusyKeyDoesNotPayForTheKeysThatAreHeldBack() {
        LongStream.range(100, 20_100).forEach(key -> {
            table.add(key);
            table.held.add(key);
        });
        IntStream.range(0, 500).forEach(i -> table.add(7));

        while (reads.mayFind(true)) {
            read(4, true).forEach(this::finish);
        }

        assertThat(table.due).doesNotContainKey(7L).hasSize(20_000);
        assertThat(table.keysRead).isLessThan(30_000);
    }

    @Test
    void retriesThatKeepFailingTakeTurns() {
        LongStream.rangeClosed(1, 10).forEach(key -> table.failed.add(table.add(key)));
        Set<Long> tried = new HashSet<>();

        for (int i = 0; i < 5; i++) {
            reads.hinted();
            read(2, true).forEach(event -> tried.add(event.key()));
            known.clear();
        }

        assertThat(tried).hasSize(10);
    }

    private void addKeys(int count) {
        new Random(1).longs(count, 1, KeyRows.HIGHEST).forEach(table::add);
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 100_000})
    void eachKeyGetsItsTurnAtTheSameCostAlthoughEachReadFollowsAHint(int keys) {
        addKeys(keys);
        Set<Long> served = new HashSet<>();

        for (int i = 0; i < keys / 20; i++) {
            reads.hinted();
            for (Event event : read(20, true)) {
                served.add(event.key());
                table.add(event.key()); // so no key runs empty
                finish(event);
            }
        }

        assertThat(served).hasSize(keys);
        assertThat(table.keysRead).isLessThan(2L * keys);
    }

    /** Each retry fails, and is due again at once. A sweep comes after each 10,000 of them. */
    @ParameterizedTest
    @ValueSource(ints = {1_000, 100_000})
    void eachOfManyFailingKeysGetsItsRetry(int keys) {
        addKeys(keys);
        LongStream.rangeClosed(1, keys).forEach(table.failed::add);
        Set<Long> tried = new HashSet<>();

        for (int i = 0; i < keys / 20; i++) {
            if (i % 500 == 0) {
                reads.hinted();
            }
            read(20, true).forEach(event -> tried.add(event.key()));
            known.clear();
        }

        assertThat(tried.size()).isEqualTo(keys);
        assertThat(table.keysRead)
                .as("one round for each sweep, and little for each retry")
                .isLessThan(keys * (3 + keys / 10_000L) + 5_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneReadFindsANewEventBehindManyKeysThatFailOrAreHeldBack(boolean areHeld) {
        addKeys(100_000);
        if (areHeld) {
            table.held.addAll(table.due.keySet());
        } else {
            table.failed.addAll(table.keysById.keySet());
        }
        long fresh = table.add(KeyRows.HIGHEST - 1);

        assertThat(read(20, true)).extracting(Event::id).contains(fresh);
        assertThat(table.keysRead).isLessThan(3_000);
    }

    @Test
    void anOldEventBehindManyHeldKeysIsNotLeftForTheNewOnes() {
        long old = table.add(KeyRows.HIGHEST - 1);
        addKeys(100_000);
        table.held.addAll(table.due.headMap(KeyRows.HIGHEST - 1).keySet());

        for (int i = 0; i < 100; i++) {
            table.add(1 + i);
            reads.hinted();
            read(4, true).forEach(this::finish);
        }

        assertThat(table.keysById).doesNotContainKey(old);
    }

    /** Returns the keys whose events have run. */
    private List<Long> hintAfter(long millis) {
        now += millis * 1_000_000;
        reads.hinted();
        List<Long> served = new ArrayList<>();
        while (reads.mayFind(true)) {
            for (Event event : read(4, true)) {
                served.add(event.key());
                finish(event);
            }
        }
        return served;
    }

    private void holdKeysUntilTheyAreWatched(int keys) {
        LongStream.range(100, 100 + keys).forEach(key -> {
            table.add(key);
            table.held.add(key);
        });
        IntStream.range(0, 3).forEach(sweep -> hintAfter(2_000));
        table.keysRead = 0;
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 1_000})
    void aHeldKeyIsNotReadUntilANoteNamesIt(int keys) {
        holdKeysUntilTheyAreWatched(keys);
        IntStream.range(0, 10).forEach(sweep -> assertThat(hintAfter(2_000)).isEmpty());
        assertThat(table.keysRead).isZero();

        table.add(7);
        assertThat(hintAfter(1)).containsExactly(7L);
        table.held.remove(150L);
        table.notes.add(new KeyRows.Change(++table.lastId, 150, true));
        assertThat(hintAfter(1)).containsExactly(150L);
        assertThat(table.keysRead).isLessThan(5);
    }

    @Test
    void theWatchFindsAnEventThatCommitsAfterALaterOne() {
        holdKeysUntilTheyAreWatched(100);
        long late = table.lastId++;
        table.add(7);
        IntStream.range(0, 9).forEach(each -> hintAfter(100));
        table.lastId = late;
        table.add(8);

        assertThat(hintAfter(10_000)).containsExactly(8L);
        assertThat(table.keysRead).isLessThan(5);
    }

    @Test
    void theWatchFindsEventsWhoseIdsARestoreGivesOutAgain() {
        holdKeysUntilTheyAreWatched(1_000);
        long inBackup = table.lastId;
        LongStream.range(100, 150).forEach(table::add);
        IntStream.range(0, 3).forEach(sweep -> hintAfter(2_000));

        table.keysById.tailMap(inBackup, false).clear();
        table.due.values().forEach(ids -> ids.removeIf(id -> id > inBackup));
        table.lastId = inBackup;
        hintAfter(2_000);
        table.keysRead = 0;

        for (long key = 1; key < 5; key++) {
            table.add(key);
            assertThat(hintAfter(1_000)).containsExactly(key);
        }
        assertThat(table.keysRead).isLessThan(20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"note for all", "many events", "earlier release", "failed read", "gap", "nothing"})
    void aRoundFindsWhatTheWatchCannotName(String cause) {
        holdKeysUntilTheyAreWatched(100);
        table.held.remove(150L);
        assertThat(hintAfter(2_000)).isEmpty();

        switch (cause) {
            case "note for all" -> table.notes.add(new KeyRows.Change(++table.lastId, KeyRows.NONE, true));
            case "many events" -> IntStream.range(0, KeyWatch.MOST_CHANGES).forEach(i -> table.add(101));
            case "earlier release" -> allLeaveNotes = false;
            case "failed read" -> plan(4, true);
            case "gap" -> now += KeyRows.NOTE_MILLIS * 1_000_000;
            default -> IntStream.range(0, 4).forEach(sweep -> hintAfter(10_000));
        }

        assertThat(hintAfter(10_000)).containsExactly(150L);
    }

    @Test
    void theWatchEndsBeforeTheNotesDo() {
        holdKeysUntilTheyAreWatched(40);
        for (long key = 100; key < 140; key++) {
            if (table.held.size() >= KeyRows.MANY_FAILED) {
                table.notes.add(new KeyRows.Change(++table.lastId, key, true));
            }
            table.held.remove(key);
            assertThat(hintAfter(1)).containsExactly(key);
        }
    }

    @Test
    void onlyTheFirstRoundNamesSuspects() {
        List<Long> first = LongStream.rangeClosed(1, 30).mapToObj(table::add).toList();
        LongStream.rangeClosed(1, 30).forEach(table::add);
        List<Long> suspects = new ArrayList<>();

        while (reads.mayFind(true)) {
            EventReads.Read read = plan(4, true);
            read.run();
            EventReads.Found found = read.end(1);
            suspects.addAll(found.firstSeen());
            found.events().forEach(this::finish);
        }

        assertThat(suspects).isEqualTo(first);
    }

    /** Attempts end and events come while a read is under way, and no sweep makes up for a forgotten key. */
    @Test
    void randomRunsKeepTheOrderAndTheLimitAndLeaveNothing() {
        for (int seed = 0; seed < 40; seed++) {
            Random random = new Random(seed);
            int perKey = seed % 2 == 0 ? 1 : 3;
            reads = readsWith(perKey);
            List<Event> running = new ArrayList<>();
            int keys = 1 + random.nextInt(60);
            for (int step = 0; step < 60 || reads.mayFind(true) || !running.isEmpty(); step++) {
                boolean withRetries = random.nextBoolean();
                EventReads.Read read = reads.mayFind(withRetries) ? plan(1 + random.nextInt(6), withRetries) : null;
                Optional.ofNullable(read).ifPresent(EventReads.Read::run);
                for (int i = step < 60 ? random.nextInt(6) : 0; i > 0; i--) {
                    long id = table.add(KeyRows.hashOf("key" + random.nextInt(keys)));
                    if (random.nextInt(4) == 0) {
                        table.failed.add(id);
                    }
                    reads.hinted();
                }
                Collections.shuffle(running, random);
                for (int i = random.nextInt(running.size() + 1); i > 0; i--) {
                    Event event = running.remove(0);
                    if (random.nextInt(5) == 0) {
                        known.remove(event.id());
                        reads.returned(event);
                    } else {
                        finish(event);
                    }
                }
                running.addAll(read == null ? List.of() : end(read));
                for (Event event : running) {
                    assertThat(table.due.getOrDefault(event.key(), new TreeSet<>()).stream()
                                    .limit(perKey))
                            .as("seed %d", seed)
                            .contains(event.id());
                }
                assertThat(running).hasSize(known.size());
            }
            assertThat(table.due).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void theHashOfAKeyNeverChanges() {
        assertThat(KeyRows.hashOf("tenant-1")).isEqualTo(4128890158664178336L);
    }
}
