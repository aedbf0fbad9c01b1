package io.github.distributedsupervisor.operations;

import io.github.distributedsupervisor.ChildInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of the children that match a {@link ChildQuery}, ordered by their stored names. The pages of one query have
 * each child exactly once that matches from the first page to the last, unless something is {@code unreachable}.
 *
 * @param items the children; may be fewer than the limit, because some stopped in the meantime
 * @param after pass this unchanged to {@link ChildQuery#after(String)} to get the next page; null when this is the last
 *     page
 * @param total how many children match in total, on the nodes that answered. With the records in the database, the
 *     number of sleeping children lags, and a search for a text counts at most 100,000 of them. If there are
 *     several pages, such a search may also count ids that have the text only in their stored form, and very long ids
 * @param unreachable names of the nodes that did not answer in time, or "the database"; their children are missing
 */
public record ChildPage(List<ChildInfo> items, @Nullable String after, long total, List<String> unreachable) {

    /** Copies the lists. */
    public ChildPage {
        items = List.copyOf(items);
        unreachable = List.copyOf(unreachable);
    }
}
