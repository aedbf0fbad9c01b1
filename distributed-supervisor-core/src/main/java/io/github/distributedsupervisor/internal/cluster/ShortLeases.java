package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.internal.placement.decisions.LeaseHolder;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The short leases, as this process knows them. {@code docs/design/short-lease.md} has their rules. Any thread; no method
 * blocks.
 */
public interface ShortLeases {

    /** For the network set-up. */
    ShortLeases NONE = new ShortLeases() {};

    /** A short lease of this process. Once it is given up, it never holds again. */
    record Own(String id, Lease lease) {}

    /**
     * What decides how a search for an entity goes. A search that began in another situation may hang.
     *
     * @param direct whether it takes the direct path
     * @param unfit the members that do not answer, or have lost their short leases
     */
    record Situation(boolean direct, Set<String> unfit) {

        public static final Situation USUAL = new Situation(false, Set.of());

        public boolean isWorseThan(Situation earlier) {
            return direct && !(earlier.direct && earlier.unfit.containsAll(unfit));
        }
    }

    /** The connection to another member that has, or had, a short lease. */
    interface Line {

        /** Notes an answer of that member. */
        void heard();

        /** Whether it has answered so recently that a call will very likely arrive. */
        boolean hasJustAnswered();

        /** Whether it has answered since the last ping. */
        boolean isAnswered();

        /** Whether it has left a ping unanswered for a while. */
        boolean isSilent();

        /** Whether it is silent, and has lost its lease or is cut off. Its entities can then be had without it. */
        boolean isGone();

        /** Pings it, unless that has just been done. */
        void ping();

        /** Pings it, and runs an action on any thread when a ping has ended. That may be never. */
        void ping(Runnable then);
    }

    /** What the keeper of the lease needs from the children that it holds. No method blocks. */
    interface Held {

        /** Returns the calls that wait for them to their senders, because the lease has lapsed. */
        void returnCalls();

        /** Lets them go on after that. */
        void goOn();

        /** Stops those whose lease was given up. */
        void stopWithoutLease();

        /** Stops the listeners until {@link #goOn}, because their successors wait only for so long. */
        void stopListeners();

        /**
         * Puts entities to sleep for other processes.
         *
         * @param askers the lease that has wished for each
         * @param alsoIdle whether all idle ones sleep too, so that nobody needs to wish for them
         */
        void yieldTo(Map<String, String> askers, boolean alsoIdle);

        /** Sees to those of these entities that are not here, although their rows may still name the lease. */
        void recover(List<String> names);

        /** Puts the entities to sleep whose records name this node by its id from before a merge. */
        void yieldAfterMerge();
    }

    /** False in the network set-up. */
    default boolean exist() {
        return false;
    }

    /** The lease for new claims, which may have lapsed. Null if this process has none. */
    default @Nullable Own own() {
        return null;
    }

    /** Whether a turn may begin under that lease. */
    default boolean holds() {
        Own own = own();
        return own == null ? !exist() : own.lease().holds();
    }

    /** False before the first renewal, and for a standby beside nodes of 0.7.0. */
    default boolean arePermitted() {
        return false;
    }

    default LeaseHolder holderOf(String lease) {
        return LeaseHolder.that(LeaseHolder.State.UNCERTAIN);
    }

    /** How long to wait before asking again whether the lease in this record lets its child run; 0 if it does not any more. */
    default long waitMillis(ChildRecord record) {
        return Long.MAX_VALUE;
    }

    /**
     * The members that may still run a method of a listener: each has a short lease, or has lost it too recently. Null while that
     * is not known, as beside nodes of 0.7.0.
     */
    default @Nullable Set<String> membersThatMayListen() {
        return null;
    }

    default Situation situation() {
        return Situation.USUAL;
    }

    /** Whether the map may not answer, because a member is silent or this node is joining another cluster. */
    default boolean mapMayHang() {
        return false;
    }

    /** Null for this node, and for a member that is not known to have short leases. */
    default @Nullable Line lineTo(String member) {
        return null;
    }

    /** Pings all members, because something takes long. */
    default void pingAll() {}

    /** Asks the holder of an entity to release it. The wish ends soon unless it is repeated. */
    default void wish(ChildRecord held) {}

    /** Repeats a wish if there is one, because the entity was released to another process first. */
    default void keepWish(String name) {}

    default void endWish(String name) {}

    /** Whether another process has this lease, and wishes for the entity. */
    default boolean isWishedBy(String lease, String name) {
        return false;
    }

    /** The longest time between two renewals of a lease of this process. */
    default long longestPauseMillis() {
        return 0;
    }
}
