package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.bridge.EventRows;
import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.MessagePolicies;
import io.github.distributedsupervisor.internal.bridge.MessagePolicy;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.MessageTable.NewMessage;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.records.rows.MemoryRows;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Head;
import io.github.distributedsupervisor.internal.simulation.SimulatedMessages.Rule;
import io.github.distributedsupervisor.internal.transport.Batch;
import io.github.distributedsupervisor.operations.MessageBacklog;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** The table of durable messages as one node sees it. All of them are for the {@link Account}, and none is delayed. */
record SimulatedMessageTable(Simulation simulation, SimulatedMessages messages, MemoryRows.Access connection)
        implements MessageTable {

    /** So small that a receiver often needs several hints. */
    private static final int BATCH = 3;

    @Override
    public MessagePolicies policies() {
        // few attempts, so that a run also has dead letters
        return new MessagePolicies(
                MessagePolicy.USUAL.with(new MessagePolicy.Overrides(null, 10, null, null, null)), Map.of());
    }

    @Override
    public boolean insertInTransaction(NewMessage message, Runnable committed) {
        return connection.run(tables -> {
            messages.current().insert(message, committed);
            return true;
        });
    }

    private NavigableMap<Long, StoredMessage> rows() {
        if (!simulation.calm() && simulation.chance(3)) {
            throw SimulatedTransport.NO_ANSWER;
        }
        return connection.run(tables -> messages.rows);
    }

    @Override
    public Batch next(String receiver) {
        NavigableMap<Long, StoredMessage> rows =
                rows().tailMap(messages.uses(Rule.NO_CURSOR) ? 0 : messages.lastDeleted(), false);
        List<StoredMessage> next = (messages.uses(Rule.LOWEST_FIRST) ? rows : rows.descendingMap())
                .values().stream()
                        .filter(row -> row.receiver().equals(receiver))
                        .limit(BATCH)
                        .toList();
        return Batch.limited(next, next.size() == BATCH);
    }

    /** A late commit may have locked the row. The statement then waits for it, or runs out of time. */
    @Override
    public boolean fail(StoredMessage message, MessageFailure failure, long incarnation) {
        simulation.trace("the row", message.id(), "is to get", failure);
        NavigableMap<Long, StoredMessage> rows = rows();
        if (!simulation.calm() && simulation.chance(40)) {
            throw SimulatedTransport.NO_ANSWER;
        }
        simulation.table.awaitLock();
        StoredChild receiver = connection.run(tables -> tables.children.get(message.receiver()));
        boolean owned = incarnation == ANY_INCARNATION || (receiver != null && receiver.incarnation() == incarnation);
        StoredMessage row = rows.get(message.id());
        if (!owned || row == null || row.dueSince() != message.dueSince()) {
            return false;
        }
        simulation.referee.check(
                failure.retryAt() != MessageFailure.REFUSED && failure.retryAt() != MessageFailure.NEVER,
                () -> "a message is given up that its receiver would take: row " + message.id() + ", " + failure);
        rows.put(
                message.id(),
                new StoredMessage(message.id(), message.receiver(), message.dueSince(), message.content(), failure));
        return true;
    }

    @Override
    public boolean drop(StoredMessage message) {
        NavigableMap<Long, StoredMessage> rows = rows();
        simulation.table.awaitLock();
        StoredChild receiver = connection.run(tables -> tables.children.get(message.receiver()));
        StoredMessage row = rows.get(message.id());
        if ((receiver != null && !receiver.removed()) || row == null || row.dueSince() != message.dueSince()) {
            return false;
        }
        messages.referee.dropped(message.id());
        rows.remove(message.id());
        return true;
    }

    @Override
    public void clear() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean hasAny() {
        return !rows().isEmpty();
    }

    @Override
    public List<Head> heads(String after, int limit) {
        NavigableMap<String, StoredMessage> firsts = new TreeMap<>();
        rows().values().forEach(row -> firsts.putIfAbsent(row.receiver(), row));
        return firsts.tailMap(after, false).values().stream()
                .limit(limit)
                .map(first -> new Head(
                        first.receiver(),
                        first.failure() == null ? 0 : first.failure().retryAt()))
                .toList();
    }

    @Override
    public Set<String> withMessages(List<String> receivers, boolean alsoDelayed) {
        return rows().values().stream()
                .map(StoredMessage::receiver)
                .filter(receivers::contains)
                .collect(Collectors.toSet());
    }

    // ---- not simulated

    @Override
    public List<StoredMessage> failedOf(String receiver) {
        return List.of();
    }

    @Override
    public void deleteOwn(Map<UUID, String> ended) {}

    @Override
    public EventRows events() {
        throw new UnsupportedOperationException("there is no listener");
    }

    @Override
    public Set<String> pausedTypes() {
        return Set.of();
    }

    @Override
    public boolean explain(String type, String cause) {
        throw new UnsupportedOperationException("there is no operator");
    }

    @Override
    public void setPaused(String type, boolean paused) {
        throw new UnsupportedOperationException("there is no operator");
    }

    @Override
    public List<Long> failedIds(String type, boolean alsoNoted, long after, int limit) {
        throw new UnsupportedOperationException("there is no operator");
    }

    @Override
    public void insertAll(List<NewMessage> all) {
        throw new UnsupportedOperationException("each sender has a transaction");
    }

    @Override
    public boolean settleNames(long now) {
        return false;
    }

    @Override
    public boolean isWithdrawn(StoredMessage message, String name, long now) {
        throw new UnsupportedOperationException("no message has a name");
    }

    @Override
    public boolean releaseDelayed(long now) {
        return false;
    }

    @Override
    public MessageBacklog backlogOf(String receiver, long now) {
        throw new UnsupportedOperationException("no operator asks in a simulation");
    }

    @Override
    public Map<String, MessageBacklog> backlog(long now) {
        return Map.of();
    }

    @Override
    public boolean hasTransaction(String receiver) {
        throw new UnsupportedOperationException("each sender has one");
    }

    @Override
    public void insert(NewMessage message) {
        throw new UnsupportedOperationException("each sender has a transaction");
    }

    @Override
    public Map<String, Long> retrying() {
        throw new UnsupportedOperationException("there is no operator");
    }

    @Override
    public Map<Long, Long> nextAttempts(List<Long> ids) {
        throw new UnsupportedOperationException("there is no operator");
    }

    @Override
    public List<StoredMessage> failed(String type, Position after, int limit) {
        throw new UnsupportedOperationException("there is no operator");
    }

    @Override
    public int repeat(List<Long> ids) {
        throw new UnsupportedOperationException("there is no operator");
    }

    @Override
    public int discard(List<Long> ids) {
        throw new UnsupportedOperationException("there is no operator");
    }

    @Override
    public boolean deleteAll(String receiver) {
        throw new UnsupportedOperationException("there is no operator");
    }

    @Override
    public List<StoredMessage> search(byte[] text, byte[] markOfEvents, long after, int limit) {
        throw new UnsupportedOperationException("there is no operator");
    }

    @Override
    public int deleteByIds(List<Long> ids) {
        throw new UnsupportedOperationException("there is no operator");
    }
}
