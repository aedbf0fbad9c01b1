package io.github.distributedsupervisor.operations;

import io.github.distributedsupervisor.ChildStatus;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects children and the size of a page. Immutable: each setter returns a changed copy. Write the id of an entity as
 * it was given, as in {@code prefix("subscription:acme/")}.
 *
 * @param prefix the names start with this; empty for all
 * @param contains the names contain this, whatever the case of the letters A to Z; empty for all
 * @param status their status; null for all
 * @param type their type; null for all
 * @param node id, name or address of the node they run on; null for all, including those that are not running
 * @param limit the size of a page, from 1 to {@value #LARGEST_LIMIT}
 * @param after the {@link ChildPage#after} of the previous page; null for the first page
 * @param tenant the id of their tenant as a text; null for that of the thread, or for all if it has none
 */
public record ChildQuery(
        String prefix,
        String contains,
        @Nullable ChildStatus status,
        @Nullable String type,
        @Nullable String node,
        int limit,
        @Nullable String after,
        @Nullable String tenant) {

    /** The largest page. */
    public static final int LARGEST_LIMIT = 1_000;

    /** The first 50 of all children. */
    public static final ChildQuery ALL = new ChildQuery("", "", null, null, null, 50, null, null);

    private static final int LONGEST_TEXT = 1_000;

    /** Checks the limit, and that no text to search for has more than 1,000 characters. */
    public ChildQuery {
        Objects.requireNonNull(prefix, "prefix");
        Objects.requireNonNull(contains, "contains");
        if (Stream.of(prefix, contains, type == null ? "" : type).anyMatch(text -> text.length() > LONGEST_TEXT)) {
            throw new IllegalArgumentException(
                    "prefix, contains and type must each have at most " + LONGEST_TEXT + " characters");
        }
        if (limit < 1 || limit > LARGEST_LIMIT) {
            throw new IllegalArgumentException("limit must be 1 to " + LARGEST_LIMIT + ", but is " + limit);
        }
    }

    /**
     * Selects children whose name starts with a prefix.
     *
     * @param newPrefix empty for all
     * @return a changed copy
     */
    public ChildQuery prefix(String newPrefix) {
        return new ChildQuery(newPrefix, contains, status, type, node, limit, after, tenant);
    }

    /**
     * Selects children whose name contains a text, whatever the case of the letters A to Z.
     *
     * @param part empty for all
     * @return a changed copy
     */
    public ChildQuery contains(String part) {
        return new ChildQuery(prefix, part, status, type, node, limit, after, tenant);
    }

    /**
     * Selects children with a status.
     *
     * @param newStatus null for all
     * @return a changed copy
     */
    public ChildQuery status(@Nullable ChildStatus newStatus) {
        return new ChildQuery(prefix, contains, newStatus, type, node, limit, after, tenant);
    }

    /**
     * Selects children of a type.
     *
     * @param newType null for all
     * @return a changed copy
     */
    public ChildQuery type(@Nullable String newType) {
        return new ChildQuery(prefix, contains, status, newType, node, limit, after, tenant);
    }

    /**
     * Selects children that run on a node.
     *
     * @param newNode its id, name or address; null for all
     * @return a changed copy
     */
    public ChildQuery node(@Nullable String newNode) {
        return new ChildQuery(prefix, contains, status, type, newNode, limit, after, tenant);
    }

    /**
     * Selects the children of a tenant, for code that has none.
     *
     * @param newTenant its id as a text; null for all
     * @return a changed copy
     * @since 0.8.0
     */
    public ChildQuery tenant(@Nullable String newTenant) {
        return new ChildQuery(prefix, contains, status, type, node, limit, after, newTenant);
    }

    /**
     * Sets the size of a page.
     *
     * @param newLimit from 1 to {@value #LARGEST_LIMIT}
     * @return a changed copy
     */
    public ChildQuery limit(int newLimit) {
        return new ChildQuery(prefix, contains, status, type, node, newLimit, after, tenant);
    }

    /**
     * Continues after the previous page.
     *
     * @param newAfter the {@link ChildPage#after} of the previous page; null for the first page
     * @return a changed copy
     */
    public ChildQuery after(@Nullable String newAfter) {
        return new ChildQuery(prefix, contains, status, type, node, limit, newAfter, tenant);
    }
}
