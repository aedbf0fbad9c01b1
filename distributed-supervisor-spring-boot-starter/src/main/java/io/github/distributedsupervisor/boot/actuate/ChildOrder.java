package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.operations.ChildPage;
import io.github.distributedsupervisor.operations.ChildQuery;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The order of a list of children. Nodes keep their children ordered by name only. For any other order, all matching
 * children are read and sorted here. This is done only when they fit on the largest page.
 */
final class ChildOrder {

    static final String BY_NAME = "name";
    private static final String DESCENDING = "-";
    private static final int MOST_READ = 10 * ChildQuery.LARGEST_LIMIT;
    private final String text;
    private final Comparator<ChildInfo> comparator;

    private ChildOrder(String text, Comparator<ChildInfo> comparator) {
        this.text = text;
        this.comparator = comparator;
    }

    /**
     * Reads an order.
     *
     * @param text name, type, status, node or restarts, with "-" before it for the reverse; null for {@code name}
     * @throws IllegalArgumentException when it is none of these
     */
    static ChildOrder of(@Nullable String text) {
        String order = text == null || text.isEmpty() ? BY_NAME : text;
        boolean descending = order.startsWith(DESCENDING);
        Comparator<ChildInfo> comparator = comparator(descending ? order.substring(1) : order);
        return new ChildOrder(order, (descending ? comparator.reversed() : comparator).thenComparing(ChildInfo::name));
    }

    private static Comparator<ChildInfo> comparator(String property) {
        return switch (property) {
            case BY_NAME -> Comparator.comparing(ChildInfo::name);
            case "type" -> Comparator.comparing(ChildInfo::type);
            case "status" -> Comparator.comparing(ChildInfo::status);
            case "node" -> Comparator.comparing(ChildOrder::nodeName);
            case "restarts" -> Comparator.comparingInt(ChildInfo::restarts);
            default ->
                throw new IllegalArgumentException(
                        "'sort' is to be name, type, status, node or restarts, with '-' before it for the reverse");
        };
    }

    private static String nodeName(ChildInfo child) {
        SupervisorNode node = child.node();
        return node == null ? "" : node.name();
    }

    /** Returns one page of children in this order, or ordered by name when too many match. The first page decides that. */
    Sorted find(SupervisorOperations operations, ChildQuery query) {
        String after = query.after();
        boolean byName = after == null
                ? text.equals(BY_NAME) || operations.children(query.limit(1)).total() > ChildQuery.LARGEST_LIMIT
                : !OrderCursor.is(after);
        if (byName) {
            return new Sorted(operations.children(query), BY_NAME);
        }
        OrderCursor cursor = after == null ? OrderCursor.FIRST : OrderCursor.of(after);
        ChildPage all = all(operations, query);
        List<ChildInfo> left =
                all.items().stream().filter(cursor::isLeft).sorted(comparator).toList();
        List<ChildInfo> page = left.subList(0, Math.min(query.limit(), left.size()));
        List<ChildInfo> rest = left.subList(page.size(), left.size());
        String next = rest.isEmpty() ? null : cursor.after(page, rest).text();
        return new Sorted(new ChildPage(page, next, all.total(), all.unreachable()), text);
    }

    /** The total lags and can grow, so the children may need more than the largest page. */
    private static ChildPage all(SupervisorOperations operations, ChildQuery query) {
        List<ChildInfo> items = new ArrayList<>();
        Set<String> unreachable = new LinkedHashSet<>();
        String after = null;
        do {
            ChildPage page =
                    operations.children(query.limit(ChildQuery.LARGEST_LIMIT).after(after));
            items.addAll(page.items());
            unreachable.addAll(page.unreachable());
            after = page.after();
        } while (after != null && items.size() < MOST_READ);
        if (after != null) {
            throw new IllegalArgumentException(
                    "too many children match now to sort them; begin again, or sort by name");
        }
        return new ChildPage(items, null, items.size(), List.copyOf(unreachable));
    }

    /**
     * One page of children and its order.
     *
     * @param page the page
     * @param order the order of this page
     */
    record Sorted(ChildPage page, String order) {}
}
