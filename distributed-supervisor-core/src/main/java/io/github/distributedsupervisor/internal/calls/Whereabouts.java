package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.internal.calls.content.OwnerNote;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.records.ReceiptStore;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Finds the node of a child. */
interface Whereabouts {

    /** Whether this node has a mailbox for the child now. */
    boolean isHere(String name);

    /** Throws an exception when this node cannot know where the child is. */
    default void requireAccess(String name) {}

    /** Whether a short lease may hold the child, so that it can be had without its host. */
    default boolean mayBeLeased(String name) {
        return false;
    }

    /** See {@link ShortLeases#lineTo}. */
    default ShortLeases.@Nullable Line lineTo(String node) {
        return null;
    }

    /** The stored name of the object that a tenant has registered under this one; null for none. Runs user code. */
    default @Nullable String registeredName(String name, String tenant) {
        return null;
    }

    /** The stamp of the registration that has a name now; 0 for none. */
    default long registrationOf(String name) {
        return 0;
    }

    /** Counts a message that the application itself sends. */
    default void countTraffic() {}

    /** Whether a node has stopped answering, although it is still a member. */
    default boolean isSilent(String node) {
        return false;
    }

    /** Whether a node or the database is known not to answer. */
    default boolean isFailing() {
        return false;
    }

    /** Whether the database refuses writes or does not answer, unless other nodes are known to reach it. */
    default boolean databaseFails() {
        return false;
    }

    /** Null when the receipts of request keys stay in the records. */
    default @Nullable ReceiptStore receipts() {
        return null;
    }

    /** Looks for the child in the records of the cluster. */
    CompletableFuture<Found> find(String name);

    /**
     * Like {@link #find(String)}, for one message.
     *
     * @param owner null unless a caller means the entity of its tenant
     * @param creates whether it may create a child of an on-demand type
     * @param called false if only notifications of the library wait, which take no entity from its holder
     */
    default CompletableFuture<Found> find(String name, @Nullable OwnerNote owner, boolean creates, boolean called) {
        return creates ? find(name) : findExisting(name);
    }

    /** Like {@link #find(String)}, but creates no child of an on-demand type. */
    default CompletableFuture<Found> findExisting(String name) {
        return find(name);
    }

    /**
     * The result of a search.
     *
     * @param exists whether there is such a child
     * @param node the node of the child; null while it is starting or moving
     * @param refusal why it accepts no messages, or null
     * @param delay why it has no node yet, for the exception of callers whose time runs out
     * @param remains the receipts in the tombstone of a child that has ended, or null
     * @param answer what {@code onStart} has thrown instead of letting the child exist, or null
     * @param pauseMillis the least time until the next search
     * @param waitMillis for how long the child is known to have no node, or 0
     * @param storedName the name that it has on its node; null for the same as before
     */
    record Found(
            boolean exists,
            @Nullable String node,
            @Nullable String refusal,
            String delay,
            byte @Nullable [] remains,
            Reply.@Nullable Failed answer,
            long pauseMillis,
            long waitMillis,
            @Nullable String storedName) {

        private static final long REFUSED_MILLIS = 400;

        static final Found NOTHING = ended(null);
        static final Found ON_ITS_WAY = delayed("it is starting, moving or failing over");

        static Found ended(byte @Nullable [] remains) {
            return new Found(false, null, null, "", remains, null, 0, 0, null);
        }

        Found answering(Reply.Failed thrown) {
            return exists ? this : new Found(false, null, null, "", remains, thrown, 0, 0, null);
        }

        static Found at(String node) {
            return new Found(true, node, null, "", null, null, 0, 0, null);
        }

        /** The name matters only on a node, so each other result stays equal to its constant. */
        Found storedAs(String name) {
            return node == null
                    ? this
                    : new Found(exists, node, refusal, delay, remains, answer, pauseMillis, waitMillis, name);
        }

        static Found refused(String why) {
            return new Found(true, null, why, "", null, null, 0, 0, null);
        }

        static Found delayedByStore(String why) {
            return new Found(true, null, null, why, null, null, REFUSED_MILLIS, 0, null);
        }

        boolean isDelayedByStore() {
            return pauseMillis > 0;
        }

        static Found delayed(String why) {
            return delayedFor(0, why);
        }

        static Found delayedFor(long millis, String why) {
            return new Found(true, null, null, why, null, null, 0, millis, null);
        }
    }
}
