package io.github.distributedsupervisor.test.internal.transactions;

import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The events by their keys, as one node sees them.
 *
 * @param rows fails while the node cannot reach the database
 */
record MemoryKeys(Supplier<MessageRows> rows) implements KeyRows {

    @Override
    public Page after(Scope scope, long key, int keys) {
        List<Long> later = rows.get().keysAfter(scope.receiver(), key, keys + 1L);
        return later.size() > keys
                ? new Page(of(scope, later.subList(0, keys)), later.get(keys - 1))
                : new Page(of(scope, later), HIGHEST);
    }

    @Override
    public List<First> of(Scope scope, List<Long> keys) {
        return rows.get().firstOf(scope, keys);
    }

    @Override
    public List<Keyed> withPlainKeys(String receiver, int limit) {
        return of(new Scope(receiver, List.of(), limit), rows.get().keysAfter(receiver, NONE, limit)).stream()
                .flatMap(first ->
                        withIds(receiver, List.of(first.id())).stream().map(event -> new Keyed(event, first.key())))
                .toList();
    }

    @Override
    public void replaceKeys(Map<Long, Long> keys) {
        rows.get().replaceKeys(keys);
    }

    @Override
    public List<Long> newest(String receiver, int limit) {
        return rows.get().newestKeys(receiver, limit);
    }

    @Override
    public List<StoredMessage> withIds(String receiver, List<Long> ids) {
        return rows.get().dueWithIds(receiver, ids);
    }

    @Override
    public boolean adopt(String receiver) {
        return rows.get().adopt(receiver);
    }

    @Override
    public List<Failed> failed(String receiver, long key, long after, int limit) {
        return rows.get().failedOfKey(receiver, key, after, limit);
    }

    @Override
    public int behind(String receiver, long id, int limit) {
        return rows.get().behind(receiver, id, limit);
    }
}
