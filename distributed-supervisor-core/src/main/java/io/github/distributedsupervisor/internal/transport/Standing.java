package io.github.distributedsupervisor.internal.transport;

import io.github.distributedsupervisor.internal.records.Group;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a node says about itself and the {@link Group} at one moment. It is a part of each announcement, and so of each
 * answer to a lease request.
 *
 * @param id the id of the node in the list. Unlike the id of its member, it stays the same in a merge
 * @param row the newest row that it knows
 * @param proposal the list that it has asked the database to write over this row; null when there is none
 * @param asks whether it wants to be listed. Then it is not listed in this row, and runs no children
 * @param takesChildren false for a node that only calls children, or has handed off its own for good
 * @param hasBeaten whether it has sent a successful beat within its tolerance
 * @param leaseMillis its lease
 * @param toleranceMillis its outage tolerance
 * @param silenceMillis how long ago, at most, a listed node has sent a successful beat; {@link Group#FOREVER} if it knows of no recent one
 */
public record Standing(
        String id,
        Group row,
        @Nullable Set<String> proposal,
        boolean asks,
        boolean takesChildren,
        boolean hasBeaten,
        long leaseMillis,
        long toleranceMillis,
        long silenceMillis) {

    public Standing withoutAsking() {
        return new Standing(
                id, row, proposal, false, takesChildren, hasBeaten, leaseMillis, toleranceMillis, silenceMillis);
    }

    public Standing withSilence(long millis) {
        return new Standing(id, row, proposal, asks, takesChildren, hasBeaten, leaseMillis, toleranceMillis, millis);
    }

    /** Whether the node counts this other one, or itself, as listed. A proposal counts from before it is sent. */
    public boolean keeps(String node) {
        return row.lists(node) && (proposal == null || proposal.contains(node));
    }

    public boolean isListed() {
        return keeps(id);
    }

    /** The host and port in the id of a node. */
    public static String addressOf(String id) {
        return id.substring(id.indexOf('@') + 1);
    }
}
