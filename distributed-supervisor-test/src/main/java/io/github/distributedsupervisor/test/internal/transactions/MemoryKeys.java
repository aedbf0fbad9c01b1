package io.github.distributedsupervisor.test.internal.transactions;

import io.github.distributedsupervisor.internal.turn.transactions.KeyRows;
import io.github.distributedsupervisor.internal.turn.transactions.MessageFailure;
import io.github.distributedsupervisor.internal.turn.transactions.StoredMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.springframework.context.annotation.Scope;

/**
 * The events by their keys, as one node sees them.
 *
 * @param rows fails while the node cannot reach the database
 */
record MemoryKeys(Supplier<MessageRows> rows) implements KeyRows {

    @Override
    public Page after(Scope scope, long key, int keys) {
        NavigableMap<Long, List<First>> later = firstByKey(scope).tailMap(key, false);
        List<First> page =
                later.values().stream().limit(keys).flatMap(List::stream).toList();
        return new Page(page, later.size() > keys ? page.get(page.size() - 1).key() : HIGHEST);
    }

    @Override
    public List<First> of(Scope scope, List<Long> keys) {
        Map<Long, List<First>> all = firstByKey(scope);
        all.keySet().retainAll(Set.copyOf(keys));
        return all.values().stream().flatMap(List::stream).toList();
    }

    private NavigableMap<Long, List<First>> firstByKey(Scope scope) {
        NavigableMap<Long, List<First>> first = new TreeMap<>();
        Set<Long> held = new HashSet<>();
        for (MessageRows.Keyed row : rows.get().keyed()) {
            StoredMessage event = row.event();
            boolean isOwn = event.receiver().equals(scope.receiver());
            if (isOwn && row.isDue()) {
                List<First> ofKey = first.computeIfAbsent(row.key(), key -> new ArrayList<>());
                if (ofKey.size() < scope.perKey()) {
                    ofKey.add(new First(row.key(), event.id(), event.failure() != null, held.contains(row.key())));
                }
            }
            boolean waits = event.holdsBack(0) && (scope.isOrdered() || !event.holdsBack(MessageFailure.NEVER - 1));
            if (scope.formerReceivers().contains(event.receiver())
                    ? waits || (scope.isOrdered() && row.isDue())
                    : waits && isOwn) {
                held.add(row.key());
            }
        }
        return first;
    }

    @Override
    public List<Long> newest(String receiver, int limit) {
        return rows.get().keyed().stream()
                .filter(row -> row.isDue() && row.event().receiver().equals(receiver))
                .sorted(Comparator.comparingLong(row -> -row.event().id()))
                .limit(limit)
                .map(MessageRows.Keyed::key)
                .toList();
    }

    @Override
    public List<StoredMessage> withIds(String receiver, List<Long> ids) {
        Set<Long> wanted = Set.copyOf(ids);
        return rows.get().next(receiver, Integer.MAX_VALUE).stream()
                .filter(event -> wanted.contains(event.id()))
                .toList();
    }

    @Override
    public boolean adopt(String receiver) {
        return rows.get().adopt(receiver);
    }

    @Override
    public int behind(String receiver, long id, int limit) {
        List<MessageRows.Keyed> all = rows.get().keyed();
        return (int) all.stream()
                .filter(first -> first.event().id() == id)
                .flatMap(first -> all.stream().filter(row -> row.key() == first.key()))
                .filter(row -> row.isDue()
                        && row.event().id() > id
                        && row.event().receiver().equals(receiver))
                .limit(limit)
                .count();
    }
}
