package io.github.distributedsupervisor.boot.internal.jdbc.messages;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.ConnectionPurpose;
import io.github.distributedsupervisor.boot.internal.jdbc.schema.IndexHints;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.MessageTable.Head;
import io.github.distributedsupervisor.internal.bridge.MessageTable.Types;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Walks through the receivers of due messages, and jumps from the first receiver of a halted type to the end of that
 * type. It does not jump where the collation mixes the names with those of a flowing type. Any thread.
 */
final class ReceiverWalk {

    /** Which of these ids is the last depends on the collation. The few ids that follow it are walked as usual. */
    private static final List<String> OUTER_IDS = List.of("", "yyyyyyyy", "zzzzzzzz", "~~~~~~~~");

    /** Pages begin small, because what they read beyond the first receiver of a halted type is wasted. */
    private static final int GROWTH = 4;

    private final DueMessages due;
    private final HeadFinder finder;
    private volatile @Nullable Ends known;

    private record Ends(Types types, Map<String, String> byType) {}

    ReceiverWalk(DueMessages due) {
        this.due = due;
        this.finder = new HeadFinder(due);
    }

    /** Use it inside {@link IndexHints#run}. */
    List<Head> heads(String after, int limit, Types types) {
        return walk(after, limit, types, (last, size) -> finder.heads(last, size));
    }

    /** Like {@link #heads}, but may leave out the receivers whose first message has to wait. */
    List<Head> readyHeads(long now, String after, int limit, Types types) {
        return walk(after, limit, types, (last, size) -> finder.readyHeads(now, last, size));
    }

    private List<Head> walk(String after, int limit, Types types, BiFunction<String, Integer, List<Head>> pages) {
        Map<String, String> ahead = new HashMap<>(endsOf(types));
        ahead.remove(MessageTable.typeOf(after)); // its end may lie before the start of this walk
        List<Head> heads = new ArrayList<>();
        String last = after;
        int size = 1;
        while (heads.size() < limit) {
            size = Math.min(ahead.isEmpty() ? limit : size, limit - heads.size());
            List<Head> page = pages.apply(last, size);
            String end = null;
            for (int i = 0; i < page.size() && end == null; i++) {
                heads.add(page.get(i));
                last = page.get(i).receiver();
                end = ahead.remove(MessageTable.typeOf(last));
            }
            if (end != null) {
                last = end;
                size = 1;
            } else if (page.size() == size) {
                size *= GROWTH;
            } else {
                break;
            }
        }
        return heads;
    }

    private Map<String, String> endsOf(Types types) {
        if (types.halted().isEmpty()) {
            return Map.of();
        }
        Ends ends = known;
        if (ends == null || !ends.types().equals(types)) {
            ends = new Ends(types, endsAmong(outerNames(types), types));
            known = ends;
        }
        return ends.byType();
    }

    /** The server sorts them. The empty first part of the union gives them the collation of the column. */
    private List<String> outerNames(Types types) {
        List<String> names = Stream.concat(types.halted().stream(), types.flowing().stream())
                .flatMap(type -> OUTER_IDS.stream().map(id -> type + ":" + id))
                .toList();
        String sql = "SELECT name FROM (SELECT receiver AS name FROM " + due.table() + " WHERE 1 = 0"
                + " UNION ALL SELECT LEFT(?, 300)".repeat(names.size()) + ") n ORDER BY name";
        return due.statements()
                .of(ConnectionPurpose.BACKGROUND_READ)
                .query(sql, (row, number) -> row.getString(1), names);
    }

    /** Returns the last name of each halted type whose range overlaps that of no flowing type. */
    private static Map<String, String> endsAmong(List<String> sortedNames, Types types) {
        List<String> order = sortedNames.stream().map(MessageTable::typeOf).toList();
        Map<String, String> ends = new HashMap<>();
        for (String halted : types.halted()) {
            int first = order.indexOf(halted);
            int last = order.lastIndexOf(halted);
            if (first >= 0
                    && types.flowing().stream()
                            .allMatch(other -> order.lastIndexOf(other) < first || order.indexOf(other) > last)) {
                ends.put(halted, sortedNames.get(last));
            }
        }
        return ends;
    }
}
