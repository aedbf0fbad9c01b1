package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.EntityName;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The names of linked children, such as {@code @linked:feed:7/parser}. Each has the name of its parent, so no two parents share one.
 * Their kind is no type of children, so no message to an absent one starts anything. Pure functions.
 */
public final class LinkedNames {

    private static final String KIND = "@linked";
    private static final String PREFIX = KIND + ":";

    private LinkedNames() {}

    /** The stored name without a tenant, for a parent's name in that form. */
    public static String of(String parent, String part) {
        return EntityName.of(KIND, EntityName.readable(parent) + "/" + part.replace('/', '.'));
    }

    public static boolean isLinked(String name) {
        return name.startsWith(PREFIX);
    }

    /** The parent of a child, then the parent of that one, and so on, without their tenant. Empty unless it is linked. */
    public static List<String> ancestorsOf(String name) {
        List<String> ancestors = new ArrayList<>();
        String next = name;
        while (isLinked(next)) {
            String id = EntityName.idOf(next);
            if (id.lastIndexOf('/') < 1) {
                break;
            }
            next = EntityName.stored(id.substring(0, id.lastIndexOf('/')));
            ancestors.add(next);
        }
        return ancestors;
    }

    /** Adds the ancestors to some running children, because a parent waits for the starts and stops of its linked children. */
    public static List<String> withAncestors(List<String> running) {
        List<String> all = running;
        for (String name : running) {
            if (isLinked(name)) {
                all = Stream.concat(all.stream(), ancestorsOf(name).stream()).toList();
            }
        }
        return all;
    }

    /** The names under which the record may be stored that a child belongs to. Only its own, unless it is linked. */
    public static List<String> recordsOf(String name) {
        List<String> ancestors = ancestorsOf(name);
        if (ancestors.isEmpty()) {
            return List.of(name);
        }
        String root = ancestors.get(ancestors.size() - 1);
        String prefix = TenantNames.prefixIn(name);
        return prefix.isEmpty() || root.indexOf(':') < 1
                ? List.of(root)
                : List.of(root, TenantNames.joined(MessageTable.typeOf(root) + prefix.substring(KIND.length()), root));
    }
}
