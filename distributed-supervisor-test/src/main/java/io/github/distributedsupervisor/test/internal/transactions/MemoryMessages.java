package io.github.distributedsupervisor.test.internal.transactions;

import io.github.distributedsupervisor.internal.bridge.EventRows;
import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.MessagePolicies;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.MessageTable.NewMessage;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Head;
import io.github.distributedsupervisor.internal.transport.Batch;
import io.github.distributedsupervisor.operations.MessageBacklog;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The table of durable messages as one node sees it. A message is inserted when its transaction has committed.
 *
 * @param rows fails while the node cannot reach the database
 * @param application the transactions of the node
 * @param children finds the row of a child; null in a test without a cluster, where nothing competes for a receiver
 * @param batchSize how many messages a child reads at once
 */
public record MemoryMessages(
        Supplier<MessageRows> rows,
        Supplier<Transactions> application,
        MessagePolicies policies,
        @Nullable Function<String, Optional<StoredChild>> children,
        int batchSize)
        implements MessageTable, EventRows {

    private static final int BATCH = 50;

    public MemoryMessages(Supplier<MessageRows> rows, Supplier<Transactions> application, MessagePolicies policies) {
        this(rows, application, policies, null);
    }

    public MemoryMessages(
            Supplier<MessageRows> rows,
            Supplier<Transactions> application,
            MessagePolicies policies,
            @Nullable Function<String, Optional<StoredChild>> children) {
        this(rows, application, policies, children, BATCH);
    }

    @Override
    public boolean insertInTransaction(NewMessage message, Runnable committed) {
        MessageRows reached = rows.get(); // now, because nothing may fail after the commit
        Runnable insert = () -> {
            reached.insert(message);
            committed.run();
        };
        return application.get().whenCommitted(message.receiver(), insert)
                || MemoryTransactions.whenTurnCommits(insert);
    }

    @Override
    public boolean hasTransaction(String receiver) {
        return application.get().whenCommitted(receiver, () -> {});
    }

    @Override
    public void insert(NewMessage message) {
        rows.get().insert(message);
    }

    @Override
    public void insertAll(List<NewMessage> messages) {
        MessageRows reached = rows.get();
        synchronized (reached) {
            messages.forEach(reached::insert);
        }
    }

    @Override
    public boolean settleNames(long now) {
        rows.get().settle(now);
        return false;
    }

    @Override
    public boolean isWithdrawn(StoredMessage message, String name, long now) {
        return rows.get().isWithdrawn(message.id(), now);
    }

    @Override
    public Batch next(String receiver) {
        List<StoredMessage> next = rows.get().next(receiver, any -> true, batchSize);
        return Batch.limited(next, next.size() == batchSize);
    }

    @Override
    public boolean fail(StoredMessage message, MessageFailure failure, long incarnation) {
        boolean owned = incarnation == ANY_INCARNATION
                || children == null
                || hasReceiver(message, child -> child.incarnation() == incarnation);
        return owned && rows.get().fail(message, failure, false);
    }

    private boolean hasReceiver(StoredMessage message, Predicate<StoredChild> condition) {
        return children != null
                && children.apply(message.receiver()).filter(condition).isPresent();
    }

    @Override
    public EventRows events() {
        return this;
    }

    @Override
    public List<StoredMessage> due(String receiver, Set<Long> except, boolean withRetries, int limit) {
        return rows.get()
                .next(receiver, row -> !except.contains(row.id()) && (withRetries || row.failure() == null), limit);
    }

    @Override
    public KeyRows keys() {
        return new MemoryKeys(rows);
    }

    @Override
    public StoredMessage whole(StoredMessage event) {
        return event;
    }

    @Override
    public boolean putOff(StoredMessage event, MessageFailure failure, long now) {
        return rows.get().fail(event, failure, failure.dueAt(now) > 0);
    }

    @Override
    public void delete(List<StoredMessage> events) {
        events.forEach(rows.get()::deleteEvent);
    }

    @Override
    public boolean rename(String former, String receiver) {
        return rows.get().rename(former, receiver);
    }

    @Override
    public void clear() {
        rows.get().clear();
    }

    @Override
    public boolean hasAny() {
        return rows.get().hasAny();
    }

    @Override
    public boolean releaseDelayed(long now) {
        rows.get().releaseDelayed(now);
        return false;
    }

    @Override
    public List<Head> heads(String after, int limit) {
        return rows.get().heads(after, limit);
    }

    @Override
    public Map<String, MessageBacklog> backlog(long now) {
        return rows.get().backlog(now);
    }

    @Override
    public MessageBacklog backlogOf(String receiver, long now) {
        return rows.get().backlogOf(receiver, now);
    }

    @Override
    public Map<String, Long> retrying() {
        return rows.get().retrying();
    }

    @Override
    public Map<Long, Long> nextAttempts(List<Long> ids) {
        return rows.get().nextAttempts(ids);
    }

    @Override
    public List<StoredMessage> failed(@Nullable String type, Position after, int limit) {
        return rows.get().failed(type, after, limit);
    }

    @Override
    public List<Long> failedIds(String type, boolean alsoNoted, long after, int limit) {
        Predicate<StoredMessage> wanted =
                row -> alsoNoted || Objects.requireNonNull(row.failure()).retryAt() != 0;
        return rows.get().failedById(type, after, wanted, limit).stream()
                .map(StoredMessage::id)
                .toList();
    }

    @Override
    public List<StoredMessage> failedOf(String receiver) {
        return rows.get().failedOf(receiver);
    }

    @Override
    public int repeat(List<Long> ids) {
        return (int) ids.stream().filter(rows.get()::repeat).count();
    }

    @Override
    public int discard(List<Long> ids) {
        return (int) ids.stream().filter(rows.get()::discard).count();
    }

    @Override
    public int deleteByIds(List<Long> ids) {
        return (int) ids.stream().filter(rows.get()::delete).count();
    }

    @Override
    public boolean drop(StoredMessage message) {
        return !hasReceiver(message, child -> !child.removed()) && rows.get().drop(message);
    }

    @Override
    public boolean explain(String type, String cause) {
        rows.get().explain(type, cause);
        return false;
    }

    @Override
    public Set<String> withMessages(List<String> receivers, boolean alsoDelayed) {
        return rows.get().withMessages(receivers, alsoDelayed);
    }

    @Override
    public void deleteOwn(Map<UUID, String> ended) {
        rows.get().deleteOwn(ended);
    }

    @Override
    public Set<String> pausedTypes() {
        return rows.get().pausedTypes();
    }

    @Override
    public void setPaused(String type, boolean paused) {
        rows.get().setPaused(type, paused);
    }

    @Override
    public boolean deleteAll(String receiver) {
        return rows.get().deleteAll(receiver);
    }

    @Override
    public List<StoredMessage> search(byte[] text, byte[] markOfEvents, long after, int limit) {
        Predicate<StoredMessage> wanted =
                row -> contains(row, text) || (MessageRow.mayBeEvent(row) && !contains(row, markOfEvents));
        return rows.get().search(text, after, wanted, limit);
    }

    private static boolean contains(StoredMessage row, byte[] text) {
        return MessageRow.textOf(row.content()).contains(MessageRow.textOf(text));
    }
}
