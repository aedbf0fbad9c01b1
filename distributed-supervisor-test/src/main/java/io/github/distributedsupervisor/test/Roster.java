package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.internal.host.ChildDescriptions;
import io.github.distributedsupervisor.internal.node.NameSearch;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.operations.ChildCounts;
import io.github.distributedsupervisor.operations.ChildQuery;
import io.github.distributedsupervisor.test.internal.index.Index;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The names of the living children of a test, so that operators can count and list them without a look at each. Any thread. */
final class Roster {

    private final Index<ChildRecord, Kind, String> names = new Index<>(Kind::of, ChildRecord::name);

    private record Kind(String type, ChildStatus status, boolean hosted) implements Comparable<Kind> {

        private static final Comparator<Kind> ORDER =
                Comparator.comparing(Kind::type).thenComparing(Kind::status).thenComparing(Kind::hosted);

        static @Nullable Kind of(ChildRecord record) {
            return record.live()
                    ? new Kind(record.spec().type(), ChildDescriptions.statusOf(record), record.host() != null)
                    : null;
        }

        boolean matches(ChildQuery query) {
            return (query.type() == null || query.type().equals(type))
                    && (query.status() == null || query.status() == status)
                    && (query.node() == null || hosted);
        }

        @Override
        public int compareTo(Kind other) {
            return ORDER.compare(this, other);
        }
    }

    /** @param total also counts the matches that are not among the names */
    record Found(List<String> names, long total) {}

    synchronized void replace(@Nullable ChildRecord before, ChildRecord after) {
        if (before != null) {
            names.remove(before);
        }
        names.add(after);
    }

    synchronized ChildCounts counts() {
        return new ChildCounts(names.keys().stream()
                .collect(Collectors.groupingBy(
                        Kind::type,
                        Collectors.groupingBy(
                                Kind::status,
                                Collectors.summingLong(kind -> names.of(kind).size())))));
    }

    /** The first names behind a name. They are one more than the limit if there is a further page. */
    synchronized Found find(ChildQuery query, NameSearch search, String after) {
        List<NavigableSet<String>> groups = names.keys().stream()
                .filter(kind -> kind.matches(query))
                .map(kind -> matching(names.of(kind), search))
                .toList();
        long limit = query.limit() + 1L;
        return new Found(
                groups.stream()
                        .flatMap(group -> group.tailSet(after, false).stream().limit(limit))
                        .sorted()
                        .limit(limit)
                        .toList(),
                groups.stream().mapToLong(NavigableSet::size).sum());
    }

    private static NavigableSet<String> matching(NavigableSet<String> group, NameSearch search) {
        if (search.matchesAll()) {
            return group;
        }
        return search.candidates().stream()
                .map(NameSearch.Candidates::prefix)
                .distinct()
                .flatMap(prefix -> group.tailSet(prefix).stream().takeWhile(name -> name.startsWith(prefix)))
                .filter(search::matches)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
