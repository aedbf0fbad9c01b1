package io.github.distributedsupervisor.test.internal.transactions;

import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.KeyVariants;
import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.MessageTable.Head;
import io.github.distributedsupervisor.internal.bridge.MessageTable.NewMessage;
import io.github.distributedsupervisor.internal.bridge.NameRules;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.operations.MessageBacklog;
import io.github.distributedsupervisor.test.internal.index.Index;
import io.github.distributedsupervisor.test.internal.transactions.MessageRow.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The durable messages of one supervisor, in memory. Only {@link #put} and {@link #delete} change a row, and they keep the
 * indexes, so that a statement reads little more than the rows that it is about. Safe for use by several threads.
 */
public final class MessageRows {

    /** In the order of {@link MessageTable.Position#rank}. */
    private static final List<State> FAILED = List.of(State.DEAD_LETTER, State.RETRYING, State.REFUSED);

    private final Map<Long, MessageRow> rows = new HashMap<>();

    private final Index<MessageRow, Part, Place> byType =
            new Index<>(row -> new Part(row.type(), row.state()), row -> new Place(row.dueSince(), row.id()));
    private final Index<MessageRow, Part, Place> byReceiver =
            new Index<>(row -> new Part(row.receiver(), row.state()), row -> new Place(row.dueSince(), row.id()));
    private final Index<MessageRow, Part, Long> failedByType =
            new Index<>(row -> row.hasFailed() ? new Part(row.type(), row.state()) : null, MessageRow::id);
    private final Index<MessageRow, String, Long> dueByReceiver =
            new Index<>(row -> row.isDue() ? row.receiver() : null, MessageRow::id);
    private final Index<MessageRow, String, Place> keysOfDue =
            new Index<>(row -> row.isDue() ? row.receiver() : null, row -> new Place(row.key(), row.id()));
    private final Index<MessageRow, String, Place> keysOfRetries =
            new Index<>(row -> row.retryAt() > 0 ? row.receiver() : null, row -> new Place(row.key(), row.id()));
    private final Index<MessageRow, Boolean, Place> timesByDelay =
            new Index<>(MessageRow::delayed, row -> new Place(row.readyAt(), row.id()));
    private final Index<MessageRow, String, Long> byName = new Index<>(MessageRow::name, MessageRow::id);
    private final Index<MessageRow, String, Long> byOrigin = new Index<>(MessageRow::origin, MessageRow::id);

    private final List<Index<MessageRow, ?, ?>> indexes = List.of(
            byType, byReceiver, failedByType, dueByReceiver, keysOfDue, keysOfRetries, timesByDelay, byName, byOrigin);

    /** The names whose rows may outdate each other. */
    private final Set<String> unsettled = new HashSet<>();

    private final Set<String> paused = new HashSet<>();
    private final Consumer<NewMessage> inserted;
    private long lastId;
    private long changes;

    /** The rows of a type or a receiver that are in one state. */
    private record Part(String owner, State state) implements Comparable<Part> {
        @Override
        public int compareTo(Part other) {
            return owner.equals(other.owner) ? state.compareTo(other.state) : owner.compareTo(other.owner);
        }
    }

    /** Orders rows by a time or a key. */
    private record Place(long value, long id) implements Comparable<Place> {

        static Place behind(long value) {
            return new Place(value, Long.MAX_VALUE);
        }

        @Override
        public int compareTo(Place other) {
            return value == other.value ? Long.compare(id, other.id) : Long.compare(value, other.value);
        }
    }

    public MessageRows() {
        this(message -> {});
    }

    public MessageRows(Consumer<NewMessage> inserted) {
        this.inserted = inserted;
    }

    public synchronized MessageRows copy() {
        MessageRows copy = new MessageRows(inserted);
        rows.values().forEach(copy::put);
        copy.paused.addAll(paused);
        copy.lastId = lastId;
        return copy;
    }

    private void put(MessageRow row) {
        if (!row.equals(rows.get(row.id()))) {
            delete(row.id());
            rows.put(row.id(), row);
            indexes.forEach(index -> index.add(row));
            changes++;
            String name = row.name();
            if (name != null && byName.of(name).size() > 1) {
                unsettled.add(name);
            }
        }
    }

    synchronized boolean delete(long id) {
        MessageRow row = rows.remove(id);
        if (row != null) {
            indexes.forEach(index -> index.remove(row));
            changes++;
        }
        return row != null;
    }

    /** Grows with each change of a row. */
    public synchronized long changes() {
        return changes;
    }

    public synchronized boolean isEmpty() {
        return rows.isEmpty();
    }

    private MessageRow row(long id) {
        return Objects.requireNonNull(rows.get(id));
    }

    private MessageRow rowAt(Place place) {
        return row(place.id());
    }

    private Stream<MessageRow> rowsOf(String receiver, State... states) {
        return Stream.of(states)
                .flatMap(state -> byReceiver.of(new Part(receiver, state)).stream())
                .map(this::rowAt);
    }

    private List<MessageRow> allOf(String receiver) {
        return rowsOf(receiver, State.values()).toList();
    }

    private Stream<MessageRow> dueOf(String receiver) {
        return dueByReceiver.of(receiver).stream().map(this::row);
    }

    synchronized void insert(NewMessage message) {
        if (message.isMarker()) { // it is settled at once
            named(Objects.requireNonNull(message.name())).forEach(row -> settle(row, message.dueSince()));
        } else {
            inserted.accept(message);
            put(MessageRow.of(++lastId, message));
        }
    }

    // ---- names

    private List<MessageRow> named(String name) {
        return byName.of(name).stream().map(this::row).toList();
    }

    private void settle(MessageRow row, long sparedUntil) {
        if (NameRules.spares(sparedUntil, row.dueSince())) {
            put(row.asSpared());
        } else if (sparedUntil == NameRules.SPARES_NOTHING || !row.spared()) {
            withdraw(row, 0);
        }
    }

    /** Whether a row has this name, as it is in the table. */
    public synchronized boolean hasName(String name) {
        return !byName.of(name).isEmpty();
    }

    /** Without markers, this finds only the rows of senders that have committed at the same time. */
    synchronized void settle(long now) {
        List<NameRules.Row> rivals = unsettled.stream()
                .flatMap(name -> named(name).stream()
                        .filter(row -> !row.spared())
                        .map(row -> new NameRules.Row(
                                row.id(), name, row.receiver(), row.dueSince(), false, row.state() == State.DELAYED)))
                .toList();
        unsettled.clear();
        NameRules.judge(rivals).outdated().forEach(id -> withdraw(row(id), now));
    }

    private void withdraw(MessageRow row, long now) {
        if (row.isDue() && !row.message().holdsBack(now)) {
            put(row.withoutName());
        } else {
            delete(row.id());
        }
    }

    synchronized boolean isWithdrawn(long id, long now) {
        settle(now);
        MessageRow row = rows.get(id);
        return row == null || row.name() == null;
    }

    // ---- keys

    /** The keys of the due events above a key. */
    synchronized List<Long> keysAfter(String receiver, long key, long limit) {
        NavigableSet<Place> due = keysOfDue.of(receiver);
        return Stream.iterate(
                        due.higher(Place.behind(key)), Objects::nonNull, last -> due.higher(Place.behind(last.value())))
                .limit(limit)
                .map(Place::value)
                .toList();
    }

    private Stream<MessageRow> ofKey(NavigableSet<Place> keys, long key, long afterId) {
        return keys.subSet(new Place(key, afterId), false, Place.behind(key), true).stream()
                .map(this::rowAt);
    }

    synchronized List<KeyRows.First> firstOf(KeyRows.Scope scope, List<Long> keys) {
        List<KeyRows.First> first = new ArrayList<>();
        for (long key : keys.stream()
                .filter(each -> each != KeyRows.NONE)
                .sorted()
                .distinct()
                .toList()) {
            if (ofKey(keysOfDue.of(scope.receiver()), key, 0)
                    .limit(1)
                    .anyMatch(row -> row.variant() != KeyVariants.ANY)) {
                first.addAll(firstOfVariants(scope, key));
                continue;
            }
            long holder = holders(scope, key, 1).mapToLong(MessageRow::id).min().orElse(Long.MAX_VALUE);
            ofKey(keysOfDue.of(scope.receiver()), key, 0)
                    .limit(scope.perKey())
                    .forEach(row -> first.add(new KeyRows.First(key, row.id(), row.hasFailed(), holder < row.id())));
        }
        return first;
    }

    synchronized void replaceKeys(Map<Long, Long> keys) {
        keys.forEach((id, key) -> Optional.ofNullable(rows.get(id)).ifPresent(row -> put(row.withKey(key))));
    }

    private List<KeyRows.First> firstOfVariants(KeyRows.Scope scope, long key) {
        List<KeyVariants.Row> all = Stream.concat(
                        ofKey(keysOfDue.of(scope.receiver()), key, 0)
                                .map(row -> new KeyVariants.Row(row.id(), row.variant(), row.hasFailed(), false)),
                        holders(scope, key, Long.MAX_VALUE)
                                .map(row -> new KeyVariants.Row(row.id(), row.variant(), row.hasFailed(), true)))
                .sorted(Comparator.comparingLong(KeyVariants.Row::id))
                .toList();
        return KeyVariants.firstOfEach(key, all, scope.perKey());
    }

    synchronized List<KeyRows.Failed> failedOfKey(String receiver, long key, long after, int limit) {
        return ofKey(keysOfRetries.of(receiver), key, after)
                .limit(limit)
                .map(row -> new KeyRows.Failed(row.message(), row.variant()))
                .toList();
    }

    /** The first events of each kind that hold back the later ones of their key. */
    private Stream<MessageRow> holders(KeyRows.Scope scope, long key, long ofEachKind) {
        List<NavigableSet<Place>> holders = new ArrayList<>(List.of(keysOfRetries.of(scope.receiver())));
        for (String former : scope.formerReceivers()) {
            holders.add(keysOfRetries.of(former));
            if (scope.isOrdered()) {
                holders.add(keysOfDue.of(former));
            }
        }
        return holders.stream()
                .flatMap(keys -> ofKey(keys, key, 0)
                        .filter(row -> scope.isOrdered() || row.state() != State.DEAD_LETTER)
                        .limit(ofEachKind));
    }

    synchronized List<Long> newestKeys(String receiver, int limit) {
        return dueByReceiver.of(receiver).descendingSet().stream()
                .map(id -> row(id).key())
                .filter(key -> key != KeyRows.NONE)
                .limit(limit)
                .toList();
    }

    synchronized int behind(String receiver, long id, int limit) {
        MessageRow first = rows.get(id);
        return first == null || first.key() == KeyRows.NONE
                ? 0
                : (int) ofKey(keysOfDue.of(receiver), first.key(), id)
                        .filter(row -> KeyVariants.mayBeEqual(first.variant(), row.variant()))
                        .limit(limit)
                        .count();
    }

    synchronized boolean adopt(String receiver) {
        List<MessageRow> keyless =
                ofKey(keysOfDue.of(receiver), KeyRows.NONE, 0).toList();
        keyless.forEach(row -> put(row.withKey(row.id())));
        return !keyless.isEmpty();
    }

    // ---- delivery

    synchronized boolean isDue(long id) {
        MessageRow row = rows.get(id);
        return row != null && row.isDue();
    }

    synchronized List<StoredMessage> next(String receiver, Predicate<StoredMessage> wanted, int limit) {
        return isPaused(receiver)
                ? List.of()
                : dueOf(receiver)
                        .map(MessageRow::message)
                        .filter(wanted)
                        .limit(limit)
                        .toList();
    }

    synchronized List<StoredMessage> dueWithIds(String receiver, List<Long> ids) {
        return isPaused(receiver)
                ? List.of()
                : new TreeSet<>(ids)
                        .stream()
                                .filter(dueByReceiver.of(receiver)::contains)
                                .map(id -> row(id).message())
                                .toList();
    }

    private boolean isPaused(String receiver) {
        return paused.contains(MessageTable.typeOf(receiver));
    }

    synchronized List<Head> heads(String after, int limit) {
        return headsAfter(after).limit(limit).toList();
    }

    /** The same for all receivers of one type. */
    public synchronized List<Head> headsOf(String type) {
        String prefix = type + ":";
        return headsAfter(prefix)
                .takeWhile(head -> head.receiver().startsWith(prefix))
                .toList();
    }

    private Stream<Head> headsAfter(String after) {
        return dueByReceiver.keys().tailSet(after, false).stream()
                .map(receiver -> new Head(
                        receiver, row(dueByReceiver.of(receiver).first()).retryAt()));
    }

    synchronized void releaseDelayed(long now) {
        List.copyOf(timesByDelay.of(true).headSet(Place.behind(now)))
                .forEach(place -> put(rowAt(place).withDelay(false)));
    }

    /** The first time after this one at which a delay or the wait for a retry ends; {@link Long#MAX_VALUE} for none. */
    public synchronized long nextTimeAfter(long now) {
        return timesByDelay.keys().stream()
                .flatMap(delayed -> Stream.ofNullable(timesByDelay.of(delayed).higher(Place.behind(now))))
                .mapToLong(Place::value)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    synchronized Set<String> withMessages(List<String> receivers, boolean alsoDelayed) {
        return receivers.stream()
                .filter(receiver -> !dueByReceiver.of(receiver).isEmpty()
                        || (alsoDelayed
                                && Stream.of(State.DELAYED, State.RETRYING, State.DEAD_LETTER)
                                        .anyMatch(state -> !byReceiver
                                                .of(new Part(receiver, state))
                                                .isEmpty())))
                .collect(Collectors.toSet());
    }

    synchronized void explain(String type, String cause) {
        List.copyOf(byType.of(new Part(type, State.DUE)))
                .forEach(place -> put(rowAt(place).withFailure(new MessageFailure(0, 0, cause))));
    }

    synchronized void deleteOwn(Map<UUID, String> ended) {
        ended.forEach((start, child) -> allOf(child).stream()
                .filter(row -> start.equals(MessageContent.onlyFor(row.message())))
                .forEach(row -> delete(row.id())));
    }

    synchronized Set<String> pausedTypes() {
        return Set.copyOf(paused);
    }

    synchronized void setPaused(String type, boolean pauses) {
        if (pauses) {
            paused.add(type);
        } else {
            paused.remove(type);
        }
    }

    synchronized void deleteEvent(StoredMessage event) {
        MessageRow row = rows.get(event.id());
        if (row != null && row.dueSince() == event.dueSince()) {
            delete(event.id());
        }
    }

    synchronized boolean drop(StoredMessage message) {
        return isStillDue(message) && delete(message.id());
    }

    private boolean isStillDue(StoredMessage read) {
        MessageRow row = rows.get(read.id());
        return row != null
                && row.isDue()
                && row.dueSince() == read.dueSince()
                && row.receiver().equals(read.receiver());
    }

    /** @param waits whether it is delayed until its retry */
    synchronized boolean fail(StoredMessage message, MessageFailure failure, boolean waits) {
        boolean isDue = isStillDue(message);
        if (isDue) {
            put(row(message.id()).withFailure(failure).withDelay(waits));
        }
        return isDue;
    }

    synchronized boolean rename(String former, String receiver) {
        List<MessageRow> found = allOf(former);
        found.forEach(row -> put(row.withReceiver(receiver)));
        return !found.isEmpty();
    }

    synchronized void clear() {
        List.copyOf(rows.keySet()).forEach(this::delete);
        paused.clear();
    }

    synchronized boolean hasAny() {
        return !rows.isEmpty() || !paused.isEmpty();
    }

    // ---- operators

    synchronized Map<String, MessageBacklog> backlog(long now) {
        return byType.keys().stream()
                .map(Part::owner)
                .distinct()
                .collect(Collectors.toMap(type -> type, type -> backlogIn(byType, type, now)));
    }

    synchronized MessageBacklog backlogOf(String receiver, long now) {
        return backlogIn(byReceiver, receiver, now);
    }

    private static MessageBacklog backlogIn(Index<MessageRow, Part, Place> index, String owner, long now) {
        Function<State, NavigableSet<Place>> in = state -> index.of(new Part(owner, state));
        NavigableSet<Place> unreleased = in.apply(State.DELAYED).headSet(Place.behind(now), true);
        long oldest = Stream.of(in.apply(State.DUE), in.apply(State.RETRYING), in.apply(State.DEAD_LETTER), unreleased)
                .filter(places -> !places.isEmpty())
                .mapToLong(places -> places.first().value())
                .reduce(now, Math::min);
        return new MessageBacklog(
                (long) in.apply(State.DUE).size() + in.apply(State.RETRYING).size() + unreleased.size(),
                (long) in.apply(State.DELAYED).size() - unreleased.size(),
                in.apply(State.DEAD_LETTER).size(),
                in.apply(State.REFUSED).size(),
                Duration.ofMillis(now - oldest));
    }

    synchronized Map<String, Long> retrying() {
        return failedByType.keys().stream()
                .filter(part -> part.state() == State.RETRYING)
                .collect(Collectors.toMap(
                        Part::owner, part -> (long) failedByType.of(part).size()));
    }

    synchronized Map<Long, Long> nextAttempts(List<Long> ids) {
        return ids.stream()
                .distinct()
                .flatMap(id -> Stream.ofNullable(rows.get(id)))
                .filter(row -> row.state() == State.RETRYING)
                .collect(Collectors.toMap(MessageRow::id, row -> Math.max(row.retryAt(), row.dueSince())));
    }

    synchronized List<StoredMessage> failedOf(String receiver) {
        return rowsOf(receiver, State.RETRYING, State.DEAD_LETTER)
                .filter(row -> row.isDue() && row.retryAt() > 0)
                .map(MessageRow::message)
                .sorted(Comparator.comparingLong(StoredMessage::id))
                .toList();
    }

    synchronized List<StoredMessage> failed(@Nullable String type, MessageTable.Position after, int limit) {
        List<StoredMessage> page = new ArrayList<>();
        for (int rank = after.rank(); rank < FAILED.size(); rank++) {
            State state = FAILED.get(rank);
            Stream<NavigableSet<Long>> groups = failedByType.keys().stream()
                    .filter(part -> part.state() == state && (type == null || type.equals(part.owner())))
                    .map(failedByType::of);
            page.addAll(lowest(groups, rank == after.rank() ? after.id() : 0, any -> true, limit - page.size()));
        }
        return page;
    }

    synchronized List<StoredMessage> failedById(String type, long after, Predicate<StoredMessage> wanted, int limit) {
        return lowest(FAILED.stream().map(state -> failedByType.of(new Part(type, state))), after, wanted, limit);
    }

    /** Looks only at the messages that the child in this text has sent, and at those whose origin is unknown. */
    synchronized List<StoredMessage> search(byte[] text, long after, Predicate<StoredMessage> wanted, int limit) {
        Stream<String> origins = Stream.of(MessageRow.textOf(text), MessageRow.UNKNOWN_ORIGIN);
        return lowest(origins.distinct().map(byOrigin::of), after, wanted, limit);
    }

    /** The wanted messages with the lowest ids above an id. */
    private List<StoredMessage> lowest(
            Stream<NavigableSet<Long>> groups, long after, Predicate<StoredMessage> wanted, int limit) {
        return groups.flatMap(ids -> ids.tailSet(after, false).stream()
                        .map(id -> row(id).message())
                        .filter(wanted)
                        .limit(limit))
                .sorted(Comparator.comparingLong(StoredMessage::id))
                .limit(limit)
                .toList();
    }

    synchronized boolean repeat(long id) {
        boolean found = hasFailed(id);
        if (found) {
            put(row(id).withFailure(null).withDelay(false));
        }
        return found;
    }

    synchronized boolean discard(long id) {
        return hasFailed(id) && delete(id);
    }

    synchronized boolean deleteAll(String receiver) {
        List<MessageRow> found = allOf(receiver);
        found.forEach(row -> delete(row.id()));
        return !found.isEmpty();
    }

    private boolean hasFailed(long id) {
        MessageRow row = rows.get(id);
        return row != null && row.hasFailed();
    }
}
