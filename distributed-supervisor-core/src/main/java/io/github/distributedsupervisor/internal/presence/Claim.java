package io.github.distributedsupervisor.internal.presence;

import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A node says that it has a registration or a running worker under some name.
 *
 * @param stamp greater for a newer claim
 * @param type the type of a worker; empty for a registration
 * @param holder null unless it is a registration of this node
 */
record Claim(long stamp, Source source, String type, Tracker.@Nullable Holder holder) {

    /** A millisecond has room for so many stamps. */
    static final long STAMPS_PER_MILLI = 1 << 16;

    /** All nodes choose the same winner, whatever ids their members have. */
    static final Comparator<Claim> NEWEST_FIRST = Comparator.comparingLong(Claim::stamp)
            .thenComparing(claim -> claim.source().author())
            .reversed();

    /**
     * Where claims come from.
     *
     * @param member the id of the member; {@link #HERE} for this one, whose id changes in a merge
     * @param author differs for each node, and never changes
     * @param nodeName the readable name of the node
     */
    record Source(String member, String author, String nodeName) {
        static final String HERE = "";
    }

    boolean isRegistration() {
        return type.isEmpty();
    }

    boolean isOf(String member) {
        return source.member().equals(member);
    }

    boolean isNewerThan(Claim other) {
        return NEWEST_FIRST.compare(this, other) < 0;
    }

    /** Whether both stand for the same registration, or the same instance of a worker. */
    boolean isSameAs(@Nullable Claim other) {
        return other != null && NEWEST_FIRST.compare(this, other) == 0;
    }
}
