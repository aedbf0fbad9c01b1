package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.bridge.DelayedMessages;
import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.calls.content.Tenants;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Portions;
import io.github.distributedsupervisor.operations.EventKey;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.FailedPage;
import io.github.distributedsupervisor.operations.MessageBacklog;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.operations.TypeBacklog;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers operators about durable messages. Runs on the thread of the caller.
 *
 * @param isOnNodes whether a node has a type
 * @param recent the last count of each type
 * @param changed lets the delivery find what has become due
 */
public record DefaultMessages(
        SendingNode parts, Predicate<String> isOnNodes, Supplier<Map<String, MessageBacklog>> recent, Runnable changed)
        implements MessageOperations, DelayedMessages {

    private static final int MOST_AT_ONCE = 1_000;
    private static final int OF_RECEIVER = 50;
    private static final Pattern CURSOR = Pattern.compile("([0-2])-(\\d{1,18})");

    public DefaultMessages(MessageSender.Parts node) {
        this(node, node::isKnownElsewhere, node.office().counts::recent, node.office()::changed);
    }

    @Override
    public MessageBacklog backlog() {
        return MessageTable.sum(count().values());
    }

    @Override
    public MessageBacklog backlogOf(String receiver) {
        String stored = storedName(receiver);
        return ask(() -> parts.table().backlogOf(stored, parts.time().epochMillis()), MessageBacklog.NONE);
    }

    @Override
    public List<FailedMessage> failedOf(String receiver) {
        String stored = storedName(receiver);
        Map<Long, StoredMessage> rows = new TreeMap<>();
        ask(() -> parts.table().failedOf(stored), List.<StoredMessage>of()).forEach(row -> rows.put(row.id(), row));
        if (stored.endsWith(":" + DurableListener.ID)) { // a failed event is not due until its retry
            String type = MessageTable.typeOf(stored);
            ask(() -> parts.table().failed(type, MessageTable.Position.FIRST, OF_RECEIVER), List.<StoredMessage>of())
                    .forEach(row -> rows.put(row.id(), row));
        }
        return rows.values().stream()
                .filter(row -> row.receiver().equals(stored) && isShown(row))
                .map(this::describe)
                .filter(message -> message.status() != FailedMessage.Status.REFUSED)
                .limit(OF_RECEIVER)
                .toList();
    }

    private String storedName(String receiver) {
        TenantScope.Address address = parts.scope().addressOfOperation(EntityName.stored(receiver));
        return ask(parts.contexts().tenants().upgrade::isPending) ? address.plain() : address.name();
    }

    /** A thread with a tenant sees and changes only what was sent for that tenant. */
    private boolean isShown(StoredMessage row) {
        String current = parts.scope().current();
        if (current == null) {
            return true;
        }
        Tenants tenants = parts.contexts().tenants();
        String sender = tenants.in(Objects.requireNonNullElse(MessageContent.headersOf(row), Map.of()));
        try {
            return sender != null && tenants.areEqual(sender, current);
        } catch (RuntimeException unreadable) {
            return false;
        }
    }

    private FailedMessage describe(StoredMessage row) {
        StoredMessage shown = parts.scope().current() == null
                ? row
                : new StoredMessage(
                        row.id(), TenantNames.plainOf(row.receiver()), row.dueSince(), row.content(), row.failure());
        return MessageParts.describe(parts.types(), shown, Objects.requireNonNull(row.failure()));
    }

    /** The next failed messages that are shown. */
    private List<StoredMessage> failedRows(@Nullable String type, MessageTable.Position first, int limit) {
        List<StoredMessage> shown = new ArrayList<>();
        int atOnce = parts.scope().current() == null ? limit : MOST_AT_ONCE;
        MessageTable.Position after = first;
        while (true) {
            MessageTable.Position from = after;
            List<StoredMessage> rows = ask(() -> parts.table().failed(type, from, atOnce), List.of());
            rows.stream().filter(this::isShown).limit(limit - shown.size()).forEach(shown::add);
            if (rows.size() < atOnce || shown.size() == limit) {
                return shown;
            }
            after = MessageTable.Position.of(rows.get(atOnce - 1));
        }
    }

    /** Tells whether the current thread may change the message with an id. */
    private Predicate<Long> changeable(@Nullable String type) {
        if (parts.scope().current() == null) {
            return id -> true;
        }
        return failedRows(type, MessageTable.Position.FIRST, Integer.MAX_VALUE).stream()
                .map(StoredMessage::id)
                .collect(Collectors.toSet())::contains;
    }

    /** Forgets the failures of a receiver's due messages, whose cause has gone. */
    public void retryOf(String receiver) {
        List<Long> ids = ask(() -> parts.table().failedOf(receiver), List.<StoredMessage>of()).stream()
                .map(StoredMessage::id)
                .toList();
        var unused = change(ids, parts.table()::repeat);
    }

    private Map<String, MessageBacklog> count() {
        return ask(() -> parts.table().backlog(parts.time().epochMillis()), Map.of());
    }

    @Override
    public List<TypeBacklog> backlogByType() {
        Set<String> paused = ask(parts.table()::pausedTypes);
        Map<String, MessageBacklog> counted = count();
        return Stream.of(counted.keySet(), paused, parts.types().receivers())
                .flatMap(Set::stream)
                .distinct()
                .sorted()
                .map(type ->
                        new TypeBacklog(type, counted.getOrDefault(type, MessageBacklog.NONE), paused.contains(type)))
                .toList();
    }

    @Override
    public MessageBacklog recentBacklog() {
        return MessageTable.sum(recent.get().values());
    }

    @Override
    public Map<String, MessageBacklog> recentBacklogByType() {
        Map<String, MessageBacklog> byType = new TreeMap<>(recent.get());
        parts.types().receivers().forEach(type -> byType.putIfAbsent(type, MessageBacklog.NONE));
        return byType;
    }

    @Override
    public void releaseWithin(Duration time) {
        long until = parts.time().epochMillis() + time.toMillis();
        for (boolean more = parts.table().hasAny(); more; ) {
            more = parts.table().releaseDelayed(until);
        }
        changed.run();
    }

    @Override
    public List<FailedMessage> failed(int limit) {
        return failed(null, null, limit).messages();
    }

    @Override
    public FailedPage failed(@Nullable String type, @Nullable String cursor, int limit) {
        return pageOf(cursor, limit, after -> failedRows(type, after, limit + 1));
    }

    @Override
    public FailedPage failedOf(EventKey key, @Nullable String cursor, int limit) {
        FailuresOfKey failures = new FailuresOfKey(parts, key);
        return pageOf(cursor, limit, after -> ask(() -> failures.after(after.id(), limit + 1), List.of()));
    }

    /** @param rowsAfter returns one row more than the limit, if there is one */
    private FailedPage pageOf(
            @Nullable String cursor, int limit, Function<MessageTable.Position, List<StoredMessage>> rowsAfter) {
        if (limit < 1 || limit > MOST_AT_ONCE) {
            throw new IllegalArgumentException("limit must be from 1 to " + MOST_AT_ONCE + ", but is " + limit);
        }
        MessageTable.Position after = cursor == null ? MessageTable.Position.FIRST : positionOf(cursor);
        List<StoredMessage> rows = rowsAfter.apply(after);
        MessageTable.Position last = rows.size() > limit ? MessageTable.Position.of(rows.get(limit - 1)) : null;
        return new FailedPage(
                rows.stream().limit(limit).map(this::describe).toList(),
                last == null ? null : last.rank() + "-" + last.id());
    }

    @Override
    public Map<Long, Instant> nextAttempts(FailedPage page) {
        List<Long> ids = page.messages().stream().map(FailedMessage::id).toList();
        Map<Long, Instant> times = new TreeMap<>();
        if (!ids.isEmpty()) {
            ask(() -> parts.table().nextAttempts(ids)).forEach((id, at) -> times.put(id, Instant.ofEpochMilli(at)));
        }
        return times;
    }

    @Override
    public Map<Long, Long> heldBack(FailedPage page) {
        Map<Long, Long> counts = new TreeMap<>();
        for (FailedMessage event : page.messages()) {
            DurableListener listener = parts.types().listenerOf(MessageTable.typeOf(event.receiver()));
            if (listener != null
                    && listener.concurrencyPerKey() == 1
                    && event.status() != FailedMessage.Status.REFUSED) {
                long count =
                        ask(() -> parts.table().events().keys().behind(event.receiver(), event.id(), MOST_AT_ONCE));
                counts.put(event.id(), count);
            }
        }
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    @Override
    public Map<String, Long> retryingByType() {
        return ask(parts.table()::retrying, Map.of());
    }

    private static MessageTable.Position positionOf(String cursor) {
        Matcher read = CURSOR.matcher(cursor);
        if (!read.matches()) {
            throw new IllegalArgumentException("the cursor does not come from a page of failed messages");
        }
        return new MessageTable.Position(Integer.parseInt(read.group(1)), Long.parseLong(read.group(2)));
    }

    @Override
    public void pause(String type) {
        setPaused(type, true);
    }

    @Override
    public void resume(String type) {
        setPaused(type, false);
    }

    /** A misspelt type must not look paused while its mails go out. */
    private void setPaused(String type, boolean paused) {
        if (!isOnNodes.test(type)) {
            List<String> known = backlogByType().stream().map(TypeBacklog::type).toList();
            if (!known.contains(type)) {
                throw new IllegalArgumentException(
                        "no node and no message has the type '" + LogText.of(type) + "'; there are " + known);
            }
        }
        DurableListener listener = paused ? null : parts.types().listenerOf(type);
        List<String> names = listener == null ? List.of(type) : listener.names(); // a pause outlasts a renaming
        ask(() -> {
            names.forEach(name -> parts.table().setPaused(name, paused));
            return true;
        });
        changed.run();
    }

    @Override
    public boolean repeat(long id) {
        return changeable(null).test(id) && change(List.of(id), parts.table()::repeat) > 0;
    }

    @Override
    public boolean discard(long id) {
        return changeable(null).test(id) && change(List.of(id), parts.table()::deleteByIds) > 0;
    }

    @Override
    public long repeatAll(String type) {
        return changeAll(type, true, parts.table()::repeat);
    }

    @Override
    public long discardAll(String type) {
        // messages that have only waited for a node with their type are sound once there is one
        boolean receives = parts.types().knows(type) ? parts.types().receivers().contains(type) : isOnNodes.test(type);
        return changeAll(type, !receives, parts.table()::discard);
    }

    @Override
    public long repeatAll(EventKey key) {
        return changeAll(key, parts.table()::repeat);
    }

    @Override
    public long discardAll(EventKey key) {
        return changeAll(key, parts.table()::discard);
    }

    /** Reads all ids first, because the next event of the key may fail as soon as this one is gone. */
    private long changeAll(EventKey key, ToIntFunction<List<Long>> statement) {
        FailuresOfKey failures = new FailuresOfKey(parts, key);
        List<Long> ids = new ArrayList<>();
        List<StoredMessage> rows;
        do {
            long after = ids.isEmpty() ? 0 : ids.get(ids.size() - 1);
            rows = ask(() -> failures.after(after, MOST_AT_ONCE), List.of());
            rows.forEach(row -> ids.add(row.id()));
        } while (rows.size() == MOST_AT_ONCE);
        return Portions.split(ids, MOST_AT_ONCE).stream()
                .mapToLong(some -> change(some, statement))
                .sum();
    }

    /** Goes by the ids, so a message that fails again at once is not taken twice. */
    private long changeAll(String type, boolean alsoNoted, ToIntFunction<List<Long>> statement) {
        Objects.requireNonNull(type, "type");
        Predicate<Long> changeable = changeable(type);
        long count = 0;
        List<Long> ids = List.of(0L);
        do {
            long after = ids.get(ids.size() - 1);
            ids = ask(() -> parts.table().failedIds(type, alsoNoted, after, MOST_AT_ONCE), List.of());
            count += ids.isEmpty() ? 0 : change(ids.stream().filter(changeable).toList(), statement);
        } while (ids.size() == MOST_AT_ONCE);
        return count;
    }

    /** Returns whether the receiver had a message. */
    public boolean deleteAll(String receiver) {
        return ask(() -> parts.table().deleteAll(receiver), false);
    }

    private int change(List<Long> ids, ToIntFunction<List<Long>> statement) {
        int count = ids.isEmpty() ? 0 : ask(() -> statement.applyAsInt(ids), 0);
        changed.run();
        return count;
    }

    private <T> T ask(Supplier<T> statement, T withoutMessages) {
        return ask(() -> parts.table().hasAny() ? statement.get() : withoutMessages);
    }

    public static <T> T ask(Supplier<T> statement) {
        try {
            return statement.get();
        } catch (RuntimeException e) {
            throw new SupervisorException(
                    "the database has not answered about durable messages: " + LogText.explain(e), e);
        }
    }
}
