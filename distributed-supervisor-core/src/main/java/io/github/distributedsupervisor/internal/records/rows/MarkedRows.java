package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Looks again at the sleeping children of this node's partitions that have one of the marks of {@link DueTimes}: at all of them
 * when the nodes have changed, and otherwise at a few in turn. Writes nothing for those that still cannot wake. One thread at a time.
 */
final class MarkedRows {

    private static final int FEW = 20;

    private final RowParts parts;
    private final DueTimes times;
    private final long mark;

    private @Nullable Object seenWith;
    private int atOnce;
    private String seenUpTo = "";

    MarkedRows(RowParts parts, DueTimes times, long mark) {
        this.parts = parts;
        this.times = times;
        this.mark = mark;
    }

    /** Blocks, and returns whether more is to be done at once. */
    boolean lookAtNext() {
        Set<Object> partitions = parts.ownPartitions();
        Object nodes = parts.nodes();
        Object now = List.of(nodes, partitions);
        if ((mark == RowTable.WAITING && times.hasMarkedWithOther(nodes)) || !now.equals(seenWith)) {
            seenWith = now;
            atOnce = Rows.PAGE;
            seenUpTo = "";
        }
        if (partitions.isEmpty()) {
            return false;
        }
        List<RowTable.Head> page = parts.rows()
                .query(table -> table.heads(Phase.PASSIVE, new RowTable.Head(seenUpTo, 0, 0, mark), mark, atOnce));
        Predicate<String> isOwn = parts.inPartitions(partitions);
        Map<String, RowTable.Head> own = page.stream()
                .filter(head -> isOwn.test(head.name()))
                .collect(Collectors.toMap(RowTable.Head::name, head -> head));
        parts.rows().load(own.keySet(), records -> {
            times.correct(Phase.PASSIVE, records, own);
            return true;
        });
        if (mark == RowTable.UNREADABLE && !own.isEmpty()) {
            dropPlaceholders(own.keySet());
        }
        if (page.size() < atOnce) {
            atOnce = FEW;
            seenUpTo = "";
        } else {
            seenUpTo = page.get(page.size() - 1).name();
        }
        return atOnce > FEW;
    }

    /** With a placeholder in the map, the child would be counted twice. */
    private void dropPlaceholders(Set<String> names) {
        MapWrites.awaitAll(parts.map().named(names).stream()
                .filter(ChildRecord::isUnreadableInStore)
                .map(parts.hints()::drop)
                .toList());
    }
}
