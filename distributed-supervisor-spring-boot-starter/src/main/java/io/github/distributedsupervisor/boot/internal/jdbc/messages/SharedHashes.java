package io.github.distributedsupervisor.boot.internal.jdbc.messages;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Statements;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.internal.bridge.KeyRows.First;
import io.github.distributedsupervisor.internal.bridge.KeyRows.Scope;
import io.github.distributedsupervisor.internal.bridge.KeyVariants;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds the first events of {@linkplain KeyVariants unequal keys that share a hash}. A key with a variant costs two probes of an index.
 * Only while events of two such keys wait together, a read passes all events of their hash.
 */
record SharedHashes(KeyedMessages keyed, Scope scope) {

    private static final int KEYS_IN_UNION = 25;

    /** The events behind so many first ones wait for a later read. */
    private static final int MOST_ROWS = 10_000;

    /** Replaces the rows of each hash that is shared, and removes the variants from the others. */
    List<First> split(List<First> rows) {
        if (rows.stream().allMatch(row -> row.variant() == KeyVariants.ANY)) {
            return rows;
        }
        Map<Long, List<First>> byKey =
                rows.stream().collect(Collectors.groupingBy(First::key, TreeMap::new, Collectors.toList()));
        Set<Long> shared = sharedAmong(byKey.values().stream()
                .map(ofKey -> ofKey.get(0))
                .filter(first -> first.variant() != KeyVariants.ANY)
                .toList());
        List<First> split = new ArrayList<>();
        byKey.forEach((key, ofKey) -> {
            if (shared.contains(key)) {
                split.addAll(KeyVariants.firstOfEach(key, keyed.due().hints().run(() -> rowsOf(key)), scope.perKey()));
            } else {
                ofKey.forEach(row -> split.add(new First(key, row.id(), row.hasFailed(), row.follows())));
            }
        });
        return split;
    }

    /** The hashes that have another variant than this first event. */
    private Set<Long> sharedAmong(List<First> first) {
        String probe = "(SELECT message_name FROM " + keyed.due().table()
                + " WHERE message_name >= ? AND message_name <= ? ORDER BY message_name"
                + keyed.dialect().limit(1) + ")";
        Set<Long> shared = new HashSet<>();
        for (int from = 0; from < first.size(); from += KEYS_IN_UNION) {
            Map<VariantNames, Long> keys = new HashMap<>();
            List<String> bounds = new ArrayList<>();
            for (First row : first.subList(from, Math.min(first.size(), from + KEYS_IN_UNION))) {
                VariantNames names = VariantNames.of(scope.receiver(), row.key());
                keys.put(names, row.key());
                bounds.addAll(List.of(names.nameOf(KeyVariants.ANY), names.nameOf(row.variant() - 1)));
                bounds.addAll(List.of(names.nameOf(row.variant() + 1), names.nameOf(Long.MAX_VALUE)));
            }
            String sql = String.join(" UNION ALL ", Collections.nCopies(bounds.size() / 2, probe));
            keys.keySet().retainAll(reads().query(sql, (row, number) -> VariantNames.around(row.getString(1)), bounds));
            shared.addAll(keys.values());
        }
        return shared;
    }

    /** One statement has the due events and those that hold them back, because an event can change from one to the other. */
    private List<KeyVariants.Row> rowsOf(long key) {
        String select = "SELECT id, " + KeyedMessages.DETAILS;
        List<Sql> parts = new ArrayList<>(List.of(Sql.of(
                select + ", 0 AS holds FROM " + keyed.ofListener() + " AND event_key = ?",
                keyed.listener(scope),
                key)));
        keyed.holders(scope)
                .forEach(source ->
                        parts.add(Sql.of(select + ", 1" + source.text() + " AND event_key = ?", source.values(), key)));
        VariantNames names = VariantNames.of(scope.receiver(), key);
        return reads().query(
                        "SELECT id, message_name, failed, holds FROM (SELECT x.*, ROW_NUMBER() OVER"
                                + " (PARTITION BY message_name, holds ORDER BY id) AS place FROM ("
                                + parts.stream().map(Sql::text).collect(Collectors.joining(" UNION ALL "))
                                + ") x) y WHERE place <= " + scope.perKey() + " ORDER BY id, holds"
                                + keyed.dialect().limit(MOST_ROWS),
                        (row, number) -> new KeyVariants.Row(
                                row.getLong(1),
                                names.variantIn(row.getString(2)),
                                row.getInt(3) == 1,
                                row.getInt(4) == 1),
                        parts.stream().map(Sql::values).toList());
    }

    private Statements.Runner reads() {
        return keyed.due().statements().of(ConnectionPurpose.BACKGROUND_READ);
    }
}
