package io.github.distributedsupervisor.test.internal.transactions;

import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.turn.transactions.KeyRows;
import io.github.distributedsupervisor.internal.turn.transactions.MessageFailure;
import io.github.distributedsupervisor.internal.turn.transactions.MessageTable;
import io.github.distributedsupervisor.internal.turn.transactions.MessageTable.Head;
import io.github.distributedsupervisor.internal.turn.transactions.MessageTable.NewMessage;
import io.github.distributedsupervisor.internal.turn.transactions.NameRules;
import io.github.distributedsupervisor.internal.turn.transactions.StoredMessage;
import io.github.distributedsupervisor.operations.FailedMessage.Status;
import io.github.distributedsupervisor.operations.MessageBacklog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The durable messages of one supervisor, in memory. Safe for use by several threads. */
public final class MessageRows {

    private static final Comparator<MessageTable.Position> LISTED =
            Comparator.comparingInt(MessageTable.Position::rank).thenComparingLong(MessageTable.Position::id);

    private final Map<Long, StoredMessage> rows = new TreeMap<>();
    private final Set<Long> delayed = new HashSet<>();
    private final Map<Long, Long> keys = new HashMap<>();
    private final Map<Long, String> names = new TreeMap<>();
    private final Set<Long> spared = new HashSet<>();
    private final Set<String> paused = new HashSet<>();
    private final Consumer<NewMessage> inserted;
    private long lastId;

    public MessageRows() {
        this(message -> {});
    }

    public MessageRows(Consumer<NewMessage> inserted) {
        this.inserted = inserted;
    }

    public synchronized MessageRows copy() {
        MessageRows copy = new MessageRows(inserted);
        copy.rows.putAll(rows);
        copy.delayed.addAll(delayed);
        copy.keys.putAll(keys);
        copy.names.putAll(names);
        copy.spared.addAll(spared);
        copy.paused.addAll(paused);
        copy.lastId = lastId;
        return copy;
    }

    public synchronized List<StoredMessage> all() {
        return List.copyOf(rows.values());
    }

    synchronized void insert(NewMessage message) {
        String name = message.name();
        if (message.isMarker()) { // it is settled at once
            idsOf(name).forEach(id -> settle(id, message.dueSince()));
            return;
        }
        inserted.accept(message);
        lastId++;
        rows.put(lastId, new StoredMessage(lastId, message.receiver(), message.dueSince(), message.content(), null));
        if (message.delayed()) {
            delayed.add(lastId);
        }
        if (message.key() != KeyRows.NONE) {
            keys.put(lastId, message.key());
        }
        if (name != null) {
            names.put(lastId, name);
        }
    }

    private void settle(long id, long sparedUntil) {
        long dueSince = Objects.requireNonNull(rows.get(id)).dueSince();
        if (NameRules.spares(sparedUntil, dueSince)) {
            spared.add(id);
        } else if (sparedUntil == NameRules.SPARES_NOTHING || !spared.contains(id)) {
            withdraw(List.of(id), 0);
        }
    }

    private List<Long> idsOf(@Nullable String name) {
        return names.entrySet().stream()
                .filter(each -> each.getValue().equals(name) && rows.containsKey(each.getKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether a row has this name, as it is in the table. */
    public synchronized boolean hasName(String name) {
        return !idsOf(name).isEmpty();
    }

    /** Without markers, this finds only the rows of senders that have committed at the same time. */
    synchronized void settle(long now) {
        names.keySet().retainAll(rows.keySet());
        spared.retainAll(names.keySet());
        List<NameRules.Row> named = new ArrayList<>();
        names.forEach((id, name) -> {
            StoredMessage row = Objects.requireNonNull(rows.get(id));
            boolean unbegun = !isDue(row) && row.failure() == null;
            if (!spared.contains(id)) {
                named.add(new NameRules.Row(id, name, row.receiver(), row.dueSince(), false, unbegun));
            }
        });
        withdraw(NameRules.judge(named).outdated(), now);
    }

    private void withdraw(List<Long> ids, long now) {
        for (Long id : ids) {
            names.remove(id);
            rows.computeIfPresent(id, (same, row) -> isDue(row) && !row.holdsBack(now) ? row : null);
        }
        delayed.retainAll(rows.keySet());
    }

    synchronized boolean isWithdrawn(long id, long now) {
        settle(now);
        return !names.containsKey(id);
    }

    record Keyed(StoredMessage event, long key, boolean isDue) {}

    /** The events that have a key, by their ids. */
    synchronized List<Keyed> keyed() {
        keys.keySet().retainAll(rows.keySet());
        return rows.values().stream()
                .filter(row -> keys.containsKey(row.id()))
                .map(row -> new Keyed(row, Objects.requireNonNull(keys.get(row.id())), isDue(row)))
                .toList();
    }

    synchronized boolean adopt(String receiver) {
        int before = keys.size();
        due().filter(row -> row.receiver().equals(receiver)).forEach(row -> keys.putIfAbsent(row.id(), row.id()));
        return keys.size() > before;
    }

    private Stream<StoredMessage> due() {
        return rows.values().stream().filter(this::isDue);
    }

    private boolean isDue(StoredMessage row) {
        return !delayed.contains(row.id()) && !has(row, Status.REFUSED);
    }

    private static boolean has(StoredMessage row, Status status) {
        MessageFailure failure = row.failure();
        return failure != null && failure.status() == status;
    }

    synchronized boolean isDue(long id) {
        StoredMessage row = rows.get(id);
        return row != null && isDue(row);
    }

    synchronized List<StoredMessage> next(String receiver, int limit) {
        return paused.contains(MessageTable.typeOf(receiver))
                ? List.of()
                : due().filter(row -> row.receiver().equals(receiver))
                        .limit(limit)
                        .toList();
    }

    synchronized List<StoredMessage> failedOf(String receiver) {
        return due().filter(row -> row.receiver().equals(receiver) && row.holdsBack(0))
                .toList();
    }

    synchronized Set<String> withMessages(Set<String> receivers, boolean alsoDelayed) {
        return rows.values().stream()
                .filter(row -> isDue(row) || (alsoDelayed && delayed.contains(row.id())))
                .map(StoredMessage::receiver)
                .filter(receivers::contains)
                .collect(Collectors.toSet());
    }

    synchronized void explain(String type, String cause) {
        due().filter(row -> row.failure() == null && typeOf(row).equals(type))
                .toList()
                .forEach(row -> note(row.id(), new MessageFailure(0, 0, cause)));
    }

    private static String typeOf(StoredMessage row) {
        return MessageTable.typeOf(row.receiver());
    }

    synchronized void deleteOwn(Map<UUID, String> ended) {
        rows.values().removeIf(row -> MessageContent.isToItself(row) && ended.containsKey(MessageContent.onlyFor(row)));
        delayed.retainAll(rows.keySet());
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

    synchronized boolean delete(long id) {
        return rows.remove(id) != null;
    }

    synchronized void deleteEvent(StoredMessage event) {
        rows.computeIfPresent(event.id(), (id, row) -> row.dueSince() == event.dueSince() ? null : row);
    }

    synchronized boolean drop(StoredMessage message) {
        return isStillDue(message) && delete(message.id());
    }

    private boolean isStillDue(StoredMessage read) {
        StoredMessage row = rows.get(read.id());
        return row != null
                && isDue(row)
                && row.dueSince() == read.dueSince()
                && row.receiver().equals(read.receiver());
    }

    synchronized boolean fail(StoredMessage message, MessageFailure failure) {
        return isStillDue(message) && note(message.id(), failure);
    }

    synchronized boolean rename(String former, String receiver) {
        boolean found = rows.values().stream().anyMatch(row -> row.receiver().equals(former));
        rows.replaceAll((id, row) -> row.receiver().equals(former)
                ? new StoredMessage(id, receiver, row.dueSince(), row.content(), row.failure())
                : row);
        return found;
    }

    synchronized boolean putOff(StoredMessage event, MessageFailure failure, boolean waits) {
        boolean noted = fail(event, failure);
        if (noted && waits) {
            delayed.add(event.id());
        }
        return noted;
    }

    private boolean note(long id, @Nullable MessageFailure failure) {
        return rows.computeIfPresent(
                        id,
                        (same, row) -> new StoredMessage(id, row.receiver(), row.dueSince(), row.content(), failure))
                != null;
    }

    synchronized void clear() {
        rows.clear();
        delayed.clear();
        paused.clear();
    }

    synchronized boolean hasAny() {
        return !rows.isEmpty() || !paused.isEmpty();
    }

    synchronized void releaseDelayed(long now) {
        rows.values().stream()
                .filter(row -> row.dueSince() <= now && !row.holdsBack(now))
                .forEach(row -> delayed.remove(row.id()));
    }

    synchronized List<Head> heads(String after, int limit) {
        TreeMap<String, Head> heads = new TreeMap<>();
        due().forEach(row -> {
            MessageFailure failure = row.failure();
            heads.putIfAbsent(row.receiver(), new Head(row.receiver(), failure == null ? 0 : failure.retryAt()));
        });
        return heads.tailMap(after, false).values().stream().limit(limit).toList();
    }

    synchronized Map<String, MessageBacklog> backlog(long now) {
        return rows.values().stream()
                .collect(Collectors.groupingBy(
                        MessageRows::typeOf,
                        Collectors.collectingAndThen(Collectors.toList(), all -> backlogOf(all, now))));
    }

    synchronized MessageBacklog backlogOf(String receiver, long now) {
        return backlogOf(
                rows.values().stream()
                        .filter(row -> row.receiver().equals(receiver))
                        .toList(),
                now);
    }

    private MessageBacklog backlogOf(List<StoredMessage> all, long now) {
        long dead = all.stream().filter(row -> has(row, Status.DEAD_LETTER)).count();
        long refused = all.stream().filter(row -> has(row, Status.REFUSED)).count();
        List<StoredMessage> due = all.stream()
                .filter(row -> isDue(row) || row.holdsBack(0) || (delayed.contains(row.id()) && row.dueSince() <= now))
                .toList();
        long oldest = due.stream().mapToLong(StoredMessage::dueSince).min().orElse(now);
        return new MessageBacklog(
                due.size() - dead,
                all.size() - due.size() - refused,
                dead,
                refused,
                Duration.ofMillis(Math.max(0, now - oldest)));
    }

    synchronized List<StoredMessage> failed(@Nullable String type, MessageTable.Position after, int limit) {
        return rows.values().stream()
                .filter(row -> row.failure() != null && (type == null || type.equals(typeOf(row))))
                .filter(row -> LISTED.compare(MessageTable.Position.of(row), after) > 0)
                .sorted(Comparator.comparing(MessageTable.Position::of, LISTED))
                .limit(limit)
                .toList();
    }

    synchronized boolean repeat(long id) {
        if (!hasFailed(id)) {
            return false;
        }
        delayed.remove(id);
        return note(id, null);
    }

    synchronized boolean discard(long id) {
        return hasFailed(id) && rows.remove(id) != null;
    }

    synchronized boolean deleteAll(String receiver) {
        boolean found = rows.values().removeIf(row -> row.receiver().equals(receiver));
        delayed.retainAll(rows.keySet());
        return found;
    }

    private boolean hasFailed(long id) {
        StoredMessage row = rows.get(id);
        return row != null && row.failure() != null;
    }
}
